/* The question that a capacity plan answers, and how its networks are simulated.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/compare/compare.h"
#include "sim/scenario/override.h"

/* What method.h has chosen, and why. The arrays hold overrides, and all members are owned. */
typedef struct capacity_method {
    bool samples;               /* the search uses a sample of the sessions, where it can */
    bool assumes_steady_start;  /* although the scenario does not ask for it */
    bool is_beyond_packets;     /* packet-level runs would take too long */
    double packet_level_s;      /* estimated processor time of such a run */
    const char *only_step;      /* static or borrowed: all runs are given this step; or NULL */
    bool advises_step;          /* runs are slow, and fluid mode would be possible */
    GArray *assumed;            /* for all runs */
    GArray *rough_steps;        /* fluid mode, for a search that packets confirm; or NULL */
    GArray *final_steps;        /* packet level, for that confirmation; or NULL */
    /* The remaining members say what has ruled out an approximation. Each may be NULL or empty. */
    const char *unscaled_metric;        /* borrowed: a required metric that a sample lacks */
    GPtrArray *sample_obstacles;        /* char *: see model_obstacle */
    GPtrArray *sample_limits;           /* char *: see model_scale_largest */
    char *fluid_obstacle, *steady_obstacle;
    char *crash_obstacle;       /* a sample does not support this crash, so none is simulated */
} capacity_method;

/* All members are borrowed. */
typedef struct capacity_question {
    const char *key;                    /* that is varied: "site *.agents" */
    const GArray *values;               /* sim_override, in ascending order */
    const GPtrArray *requirements;      /* analysis_requirement */
    guint failures;                     /* number of agents that fail */
    bool by_site;                       /* any one site fails */
    bool crashes;                       /* the failure is also tried as a crash */
    bool grows;                         /* there is an answer for each year */
    double growth;                      /* in percent a year */
    bool has_anchors;                   /* sites or direct discovery: agents stand for anchors */
    const capacity_method *method;
} capacity_question;

/* The override that gives the varied key one of its values, and that value alone. */
const sim_override *capacity_varied(const capacity_question *question, guint index);
const char *capacity_value(const capacity_question *question, guint index);
/* Is the varied key one of `keys` in one of `sections`? Both are lists with blanks between their
 * words; NULL stands for any. */
bool capacity_varies(const capacity_question *question, const char *sections, const char *keys);
/* Is the varied key the number of agents, in all or at sites? */
bool capacity_varies_agents(const capacity_question *question);

/* Is this an upper limit on one of these metrics of the whole network? The list has blanks between
 * its names. */
bool capacity_is_limit_on(const analysis_requirement *r, const char *metrics);
/* Is this a requirement on one of these metrics, for all nodes or for a class or a site? */
bool capacity_is_about(const analysis_requirement *r, const char *metrics);
/* Is the requirement on a failure itself, so that it covers a crash that lies in the warm-up? */
bool capacity_is_on_failure(const analysis_requirement *r);
/* The number of requirements (analysis_requirement) that are not on a failure itself. */
guint capacity_n_lasting(const GPtrArray *requirements);
/* The strictest of the requirements (analysis_requirement) that capacity_is_limit_on selects, or
 * NULL. */
const analysis_requirement *capacity_limit_on(const GPtrArray *requirements, const char *metrics);

/* Lists of metrics for the functions above. */
#define CAPACITY_LOSS_METRICS "loss_ratio lost_packets"
#define CAPACITY_LOAD_METRICS "busiest_load peak_load mean_load"
#define CAPACITY_REFUSAL_METRICS "never_served_nodes refused_nodes failed_registrations"
#define CAPACITY_DELAY_METRICS "delay_mean delay_p50 delay_p90 delay_p99 delay_p999 delay_max"
#define CAPACITY_DOWNLOAD_METRICS \
    "download_time_mean download_time_p50 download_time_p99 small_download_time_mean " \
    "small_download_time_p99 slowest_nodes_rate goodput downloads downloads_unfinished " \
    "small_downloads small_downloads_unfinished"
