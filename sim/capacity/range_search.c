/* See range_search.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/range_search.h"

/* Move `good`, which satisfies the condition, as close as possible to `bad`, which does not.
 * If `near` lies between them, start there with strides that double (exponential search). */
static bool bisect(guint *good, guint bad, guint near, capacity_range_try *try_one, void *user)
{
    const bool has_near = MIN(*good, bad) < near && near < MAX(*good, bad);
    for (guint tries = 0, stride = 1; MAX(*good, bad) - MIN(*good, bad) > 1; tries++) {
        guint next = (*good + bad) / 2;
        if (has_near && tries == 0) {
            next = near;
        } else if (has_near && stride < MAX(next, bad) - MIN(next, bad)) {
            next = bad < *good ? bad + stride : bad - stride;
            stride *= 2;
        }
        int holds = try_one(user, next);
        if (holds < 0)
            return false;
        *(holds ? good : &bad) = next;
    }
    return true;
}

/* If neither end satisfies the condition, try the hint, the middle and the quarters. */
static int find_inside(guint n, guint hint, capacity_range_try *try_one, void *user, guint *found)
{
    enum { FINEST = 4 };
    *found = hint;
    const int hinted = hint > 0 ? try_one(user, hint) : 0;
    if (hinted != 0)
        return hinted;
    for (guint parts = 2; parts <= FINEST; parts *= 2)
        for (guint i = 1; i < parts; i += 2) {
            *found = (n - 1) * i / parts;
            int holds = *found > 0 ? try_one(user, *found) : 0;
            if (holds != 0)
                return holds;
        }
    return 0;
}

bool capacity_range_search(guint n, capacity_range_hints hints, capacity_range_try *try_one,
                           void *user, capacity_range *out)
{
    *out = (capacity_range){.last = n - 1};
    int first = try_one(user, 0), last = first < 0 ? -1 : try_one(user, n - 1);
    if (last < 0)
        return false;
    /* A first value of 0 may stand for `unlimited`, and so satisfy what the next values do not. */
    if (first && last && n > 2 && !hints.is_ordered && (first = try_one(user, 1)) < 0)
        return false;
    guint inside = 0;
    int holds = first || last ? 1 : find_inside(n, hints.inside, try_one, user, &inside);
    out->found = holds > 0;
    if (holds <= 0 || (first && last))
        return holds >= 0;
    out->first = first ? 0 : last ? n - 1 : inside;
    out->last = last ? n - 1 : first ? 0 : inside;
    return (first || bisect(&out->first, 0, hints.near_limit, try_one, user)) &&
           (last || bisect(&out->last, n - 1, hints.near_limit, try_one, user));
}
