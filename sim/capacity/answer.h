/* The question and the answer of `mip6sim plan` in words, for the terminal and for the report.
 * Free texts with g_free. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* Does some value satisfy the requirements under some policy? */
bool capacity_has_answer(const capacity_answer *answer);
/* "delay_p99<50 ms and loss_ratio<0.1 %". */
char *capacity_requirements_text(const GPtrArray *requirements);
/* "Which home-agents.count satisfies loss_ratio<1 %?" */
char *capacity_question_text(const capacity_question *question);

/* Does the verdict on the try's value need no `probably`? */
bool capacity_is_significant(const capacity_try *t);
/* "yes", "probably", "probably not" or "no"; a constant. */
const char *capacity_verdict_text(const capacity_try *t);
/* The try that shows what limits the answer: the first value beyond the limit, if there is one. */
const capacity_try *capacity_deciding(const capacity_question *question,
                                      const capacity_policy *policy);
/* Name of the costliest failure, borrowed; NULL if there was no choice of failures. */
const char *capacity_worst_failure(const capacity_question *question,
                                   const capacity_policy *policy);

/* The answer for a policy in a few words: "probably 5 or more". */
char *capacity_short(const capacity_question *question, const capacity_policy *policy);
/* Why the start of the runs beside the limit may bias the answer, or NULL; a constant. */
const char *capacity_start_note(const capacity_question *question, const capacity_policy *policy);
/* The answer with its warnings: "fair:safe without ha1: 5 or more. 4 is not enough." */
char *capacity_headline(const capacity_question *question, const capacity_policy *policy,
                        analysis_results *results);
/* Does the headline of a policy in this one of the years warn of something, or explain a lack of
 * values, which that of the year before does not? */
bool capacity_is_news(const GPtrArray *years, const capacity_answer *answer, guint policy,
                      analysis_results *results);
/* "These numbers include the failed agent.", or NULL if that does not apply; a constant. */
const char *capacity_counts_failed(const capacity_question *question);
/* Offered load of the agents in service at the policy's limit; NAN if there is none. */
double capacity_limit_load(const capacity_question *question, const capacity_policy *policy);
/* These loads for all years (capacity_answer), and what they leave out; NULL if there is none. */
char *capacity_headroom_text(const GPtrArray *years);
/* Sentences (char *) on the bottleneck and on losses, freed with the array. */
GPtrArray *capacity_details(const capacity_question *question, const capacity_policy *policy,
                            analysis_results *results);
/* What a long search has found so far. */
char *capacity_so_far(const capacity_answer *answer);
