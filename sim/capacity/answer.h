/* The question and the answer in words, for the terminal and for the report. `years` has a
 * capacity_answer for each year; without growth it has one. Free texts with g_free, unless they are
 * const. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* "delay_p99<50 ms and loss_ratio<0.1 %". */
char *capacity_requirements_text(const GPtrArray *requirements);
/* "Which home-agents.count satisfies loss_ratio<1 %?" */
char *capacity_question_text(const capacity_question *question);

/* The answer for a policy: "2 anchors per site are enough to meet loss_ratio<1 %, also after a
 * crash. Limit: bit rate; the busiest anchor is at 86 % after the crash of barcelona." */
char *capacity_summary(const GPtrArray *years, guint policy);
/* Values in a few words: "5 or more", "none". */
char *capacity_range_text(const capacity_question *question, const capacity_range *range);
/* The result of one search in a few words: "probably 5 or more". */
char *capacity_short(const capacity_question *question, const capacity_policy *policy);
/* The offered load of all agents at each limit, and what it leaves out; NULL if there is none. */
char *capacity_headroom_text(const GPtrArray *years);

/* "yes", "probably", "probably not" or "no". */
const char *capacity_verdict_text(const capacity_try *t);
/* "bit rate", "packet rate", "sessions" or "link"; NULL if no resource decides. */
const char *capacity_limit_word(const capacity_question *question, const capacity_policy *policy);
/* "anchor" or "agent". */
const char *capacity_noun(const capacity_question *question);
/* A value of the varied key with its noun: "5 agents", "traffic.load = 80 %". */
const char *capacity_named_value(const capacity_question *question, const char *value);
/* "86 %". */
const char *capacity_load_text(double load);
/* "this year", "next year" or "in year 2". */
const char *capacity_year_text(guint year);
