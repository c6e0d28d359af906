/* sim/cli/range_search: which values are found, and how few are tried.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>

#include "sim/capacity/range_search.h"

typedef struct truth {
    guint first, last;          /* of those that satisfy it; first > last: none */
    guint stop;                 /* try that says stop; 0: none */
    guint tried[64], n;
} truth;

static int ask(void *user, guint i)
{
    truth *t = user;
    if (t->stop && t->n + 1 == t->stop)
        return -1;
    bool known = false;
    for (guint k = 0; k < t->n; k++)
        known = known || t->tried[k] == i;
    if (!known)
        t->tried[t->n++] = i;
    return i >= t->first && i <= t->last;
}

static void finds(guint n, guint first, guint last, guint most_tries)
{
    truth t = {.first = first, .last = last};
    capacity_range range;
    cr_assert(capacity_range_search(n, (capacity_range_hints){0}, ask, &t, &range));
    cr_assert_eq(range.found, first <= last, "%u..%u of %u", first, last, n);
    if (range.found)
        cr_assert(range.first == first && range.last == last, "%u..%u of %u: got %u..%u", first,
                  last, n, range.first, range.last);
    cr_assert_leq(t.n, most_tries, "%u..%u of %u: %u tries", first, last, n, t.n);
}

Test(capacity_range_search, the_limits_are_found_in_few_tries)
{
    for (guint n = 1; n <= 40; n++)
        for (guint i = 0; i < n; i++) {
            finds(n, i, n - 1, 8);      /* from i on */
            finds(n, 0, i, 8);          /* up to i */
        }
    finds(1000, 700, 999, 12);
    finds(19, 3, 8, 11);                /* neither end: found at the middle or a quarter */
    finds(19, 12, 14, 11);
    finds(19, 20, 0, 5);                /* none */
    finds(1, 1, 0, 1);
}

Test(capacity_range_search, a_hint_saves_tries_and_never_changes_the_limit)
{
    enum { N = 40 };
    for (guint near = 1; near < N - 1; near++)
        for (guint limit = 0; limit < N; limit++) {
            truth both[] = {{.first = limit, .last = N - 1}, {.first = 0, .last = limit}};
            for (truth *t = both; t < both + 2; t++) {
                capacity_range range;
                const capacity_range_hints hints = {.near_limit = near};
                cr_assert(capacity_range_search(N, hints, ask, t, &range));
                cr_assert(range.found && range.first == t->first && range.last == t->last);
                if ((t == both ? limit - 1 : limit + 1) == near)
                    cr_assert_leq(t->n, 4, "limit %u, hint %u: %u tries", limit, near, t->n);
            }
        }
}

Test(capacity_range_search, it_ends_when_it_is_told_to)
{
    for (guint stop = 1; stop <= 5; stop++) {
        truth t = {.first = 7, .last = 39, .stop = stop};
        capacity_range range;
        cr_assert_not(capacity_range_search(40, (capacity_range_hints){0}, ask, &t, &range));
        cr_assert_eq(t.n, stop - 1);
    }
}
