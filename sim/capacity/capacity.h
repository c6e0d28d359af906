/* Capacity planning: finds the values of one key of a scenario that satisfy requirements, for a
 * planned outage and after a crash, in each of the coming years.
 *
 * This is the interface for callers. The library neither parses options nor prints. Its results are
 * the structs of tries.h; answer.h, remarks.h and assumptions.h turn them into sentences.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/runner.h"
#include "sim/capacity/setup.h"

/* All members are borrowed, and must outlive the study. */
typedef struct capacity_request {
    const char *file;               /* the scenario */
    sim_inputs inputs;              /* its overrides, and the policies to plan for */
    const char *key, *values;       /* "home-agents.count" and "2..20", as in [sweep] */
    const GPtrArray *requirements;  /* analysis_requirement, without `of_baseline` */
    guint failures;                 /* number of agents that fail */
    bool by_site;                   /* any one site fails instead */
    bool each_site;                 /* with by_site: also answer for each site by itself */
    bool skips_crash;               /* failures are planned outages only */
    guint years;                    /* after this one; 0: there is no growth */
    double growth;                  /* of the number of nodes, in percent a year */
    guint most_runs;                /* of a value; 0: the search decides */
    const char *step;               /* search in fluid mode with this step; may be NULL */
    bool no_sample;                 /* simulate all sessions */
    const char *out;                /* the results file; NULL: results/SCENARIO-plan.db */
} capacity_request;

typedef struct capacity_study {
    capacity_request request;
    capacity_question question;
    sim_plan *own;                  /* the scenario with its own value of the key */
    GPtrArray *ends;                /* sim_plan: the first and the last value under each policy */
    char *out;                      /* the results file */
    GPtrArray *years;               /* capacity_answer, one for each year that was searched */
    /* The remaining members are private. */
    capacity_setup setup;
    capacity_method *method;
    capacity_network *base;         /* of `own` */
    sim_sweep *sweep;               /* owns the values of the key */
    GPtrArray *policies;            /* see capacity_setup */
    GPtrArray *labels;              /* char *: names of the policies in results */
} capacity_study;

/* Errors in the scenario have the domain SIM_CONFIG_ERROR, and all others ANALYSIS_ERROR. */

/* Reads the scenario, checks the request and chooses the method, without any run. Returns NULL with
 * errors appended. Call sim_cli_define_metrics before. */
capacity_study *capacity_study_new(const capacity_request *request, GPtrArray *errors);
/* Fills `years`. Returns false with errors appended, or if the runner has failed. */
bool capacity_study_run(capacity_study *study, const capacity_runner *runner, GPtrArray *errors);
void capacity_study_free(capacity_study *study);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(capacity_study, capacity_study_free)
