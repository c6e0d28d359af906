/* Finds the values of an ordered list that satisfy a condition, in few tries, by bisection. These
 * values are assumed to be adjacent.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

/* Does value i satisfy the condition? 1: yes, 0: no, -1: stop. May be called twice for a value. */
typedef int capacity_range_try(void *user, guint i);

typedef struct capacity_range {
    bool found;
    guint first, last;          /* range of values that satisfy the condition, if `found` */
} capacity_range;

/* Knowledge that saves tries. 0 stands for none. */
typedef struct capacity_range_hints {
    guint inside;               /* tried first if neither end satisfies the condition */
    guint near_limit;           /* the limit is probably here, or a little further inside */
    bool is_ordered;            /* the first value does not stand for `unlimited` */
} capacity_range_hints;

/* n: number of values, above 0. Returns false if a try stopped the search. */
bool capacity_range_search(guint n, capacity_range_hints hints, capacity_range_try *try_one,
                           void *user, capacity_range *out);
