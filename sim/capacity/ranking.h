/* Finds the tries that matter in a search: the costliest failure of a value, and the values at and
 * beyond the limit. All results are borrowed.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* The try of this value with the costliest failure, which may be partial; or NULL. */
capacity_try *capacity_costliest(const capacity_policy *policy, guint index);
/* Like capacity_costliest, but NULL while the value needs further failures. */
capacity_try *capacity_find(const capacity_policy *policy, guint index);
/* The try of this value whose failure leaves the least headroom at an agent, or NULL. */
const capacity_try *capacity_busiest(const capacity_policy *policy, guint index);
/* The same for the tightest resource, which may also be a link or the session limits. */
const capacity_try *capacity_fullest(const capacity_policy *policy, guint index);
/* Number of failures that a value must withstand; 0 if it was not tried. */
guint capacity_n_failures(const capacity_policy *policy, guint index);
/* Has this search left out some of these failures? See select.h. */
bool capacity_omits_failures(const capacity_policy *policy, guint index);
/* capacity_find of each value that was tried, in order. Free the array. */
GPtrArray *capacity_tried(const capacity_policy *policy);
/* That of capacity_tried which comes nearest to satisfying all requirements, or NULL. */
capacity_try *capacity_nearest(const capacity_policy *policy);
/* The try at the limit: the smallest or largest satisfactory value. If there is none, the limit by
 * the relaxed requirements, or else the nearest value. */
capacity_try *capacity_limit(const capacity_question *question, const capacity_policy *policy);
/* The try that shows what limits the answer: the first value beyond the limit if that was tried,
 * otherwise the limit itself. */
const capacity_try *capacity_deciding(const capacity_question *question,
                                      const capacity_policy *policy);
/* Name of the costliest failure; NULL if there was no choice of failures. */
const char *capacity_worst_failure(const capacity_question *question,
                                   const capacity_policy *policy);
/* Do all satisfactory values of a search, or the lack of any, stand without `probably`? */
bool capacity_is_firm_answer(const capacity_policy *policy, const capacity_range *range);
/* The try of the rough search of an answer that has the value and the failure of `t`, and the same
 * verdict. `t` itself if there is none. */
const capacity_try *capacity_rough_twin(const capacity_answer *answer, guint i,
                                        const capacity_try *t);
/* The crash with the value that suffices for a planned outage, under search i of an answer. It may
 * belong to the rough search. NULL if there is none. */
capacity_try *capacity_first_crash(const capacity_answer *answer, guint i);
