/* The values that `mip6sim plan` has tried under each policy, and its verdicts on them. A value is
 * tried once for each failure, and satisfies the requirements if it does so with each of them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "analysis/compare/compare.h"
#include "analysis/explain/explain.h"
#include "sim/capacity/failures.h"
#include "sim/capacity/network.h"
#include "sim/capacity/range_search.h"
#include "sim/runs/batch.h"

typedef struct capacity_verdict {
    bool holds;                 /* the means satisfy all requirements */
    bool sure;                  /* more runs would hardly change `holds`: see evidence.h */
    bool clear;                 /* the interval of the mean excludes the limit */
    bool repeats;               /* so does Student's interval, which ignores rare bad runs */
    size_t needed;              /* number of runs that would make `sure` true */
    double miss;                /* largest mean / limit, or limit / mean for `>`; above 1: fails */
} capacity_verdict;

/* A value with one failure. It owns its members. */
typedef struct capacity_try {
    guint index;                /* of the value */
    const char *value;          /* borrowed */
    capacity_failure *failure;
    guint n_failures;           /* of its value; a confirmation tries only some of them */
    bool is_refutation;         /* the other failures are tried only if the value withstands it */
    sim_plan *plan;             /* its configuration */
    GArray *overrides;          /* what turns the scenario into this configuration */
    capacity_network *network;
    bool is_scaled;             /* `load` or `rate` differs from that of the scenario */
    GArray *run_ids;            /* int64_t: replications 1, 2, ... */
    int64_t events;             /* events in the first run: a measure of its cost */
    double most_loss;           /* see sim_demand_most_loss */
    double busiest;             /* offered load of the busiest agent, mean over the runs */
    double hidden_loss;         /* least loss in the long run if queues still grow; otherwise 0 */
    char *caveat;               /* why the results look better than the network is; or NULL */
    bool is_unsettled;          /* see capacity_policy */
    GHashTable *values;         /* values of the runs by metric, as far as read */
    capacity_verdict alone;     /* on this failure, by the requirements of capacity_current */
    /* Verdicts on the value with all its failures, by the original and the relaxed requirements. */
    capacity_verdict asked, eased;
} capacity_try;

/* If no value satisfies a policy's requirement on loss: the losses with the nearest value, as
 * shares of the packets sent. One recorded run shows how the mean divides among reasons. */
typedef struct capacity_rest {
    guint index;                /* of the value */
    double lost, by[ANALYSIS_N_REASONS];
    char *site;                 /* the site whose link dropped most packets; or NULL */
    /* Relaxed: these allow the losses that no capacity prevents. NULL if that would not suffice. */
    GPtrArray *requirements;
} capacity_rest;

/* The search for a policy. */
typedef struct capacity_policy {
    char *name;
    const char *dead_site;      /* if not NULL, only the failure of this site is tried */
    /* analysis_requirement, owned: the first n_stated are those of the user that concern the
     * policy. The others limit the loss that would flatter them. */
    GPtrArray *requirements;
    guint n_stated;
    bool sizes_buffers;         /* the varied key is a queue limit */
    GPtrArray *tries;           /* capacity_try, by index */
    capacity_range asked, eased;     /* values that satisfy the original or relaxed requirements */
    capacity_rest *rest;        /* may be NULL; owned */
    /* The next members concern samples of the sessions: see sample.h. */
    guint enlarged;             /* see capacity_setup */
    capacity_range possible;         /* see bounds.h; not `found` if it was not computed */
    char *samples;              /* the answer of each sample, if the first two left doubt; owned */
    bool is_final;              /* no larger sample follows */
    bool is_unsettled;          /* although one might change the answer */
} capacity_policy;

/* How the networks are simulated: see method.h. The arrays hold overrides. */
typedef struct capacity_method {
    bool samples;               /* the search uses a sample of the sessions, where it can */
    bool assumes_steady_start;  /* which the scenario does not ask for */
    bool is_beyond_packets;     /* packet-level runs would take too long */
    GArray *assumed;            /* for all runs */
    GArray *rough_steps;        /* fluid mode, for a search that packets confirm; or NULL */
    GArray *final_steps;        /* packet level, for that confirmation; or NULL */
} capacity_method;

/* What was asked. All members are borrowed. */
typedef struct capacity_question {
    const char *key;
    const GArray *values;       /* sim_override, in ascending order */
    const GPtrArray *requirements;      /* analysis_requirement */
    guint failures;             /* number of agents that are down, from --failures N */
    bool by_site;               /* --failures site */
    bool grows;                 /* --growth was given */
    double growth;              /* in percent a year */
    const capacity_method *method;
} capacity_question;

/* The answer for one year. */
typedef struct capacity_answer {
    const capacity_question *question;
    guint year;
    double nodes;               /* in this year, with the scenario's own value of the key */
    GPtrArray *policies;        /* capacity_policy without dead_site; owned */
    GPtrArray *sites;           /* capacity_policy for each policy and dead_site, if wanted */
    struct capacity_answer *rough;      /* the answer that this one confirms; owned; or NULL */
} capacity_answer;

/* Open a results file. Returns an exit code; errors are printed. */
int capacity_results(const char *db, analysis_results **results);

capacity_answer *capacity_answer_new(const capacity_question *question);
void capacity_answer_free(capacity_answer *answer);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(capacity_answer, capacity_answer_free)
/* Add a search, without tries. name: the label of the policy. dead_site: borrowed; may be NULL. */
void capacity_begin(capacity_answer *answer, const char *name, const char *dead_site);
/* The searches of an answer: those for the policies come first, then those for single sites. */
guint capacity_n_searches(const capacity_answer *answer);
capacity_policy *capacity_search_at(const capacity_answer *answer, guint i);
/* Free the policy's `rest`. */
void capacity_forget_rest(capacity_policy *policy);

/* The override that gives the varied key one of its values, and that value alone. */
const sim_override *capacity_varied(const capacity_question *question, guint index);
const char *capacity_value(const capacity_question *question, guint index);
/* A try without configuration and runs. */
capacity_try *capacity_try_new(const capacity_question *question, guint index,
                               const capacity_failure *failure);
void capacity_try_free(capacity_try *t);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(capacity_try, capacity_try_free)
/* Takes ownership of the try. */
void capacity_add(capacity_policy *policy, capacity_try *t);
/* Remove the tries of a value. */
void capacity_forget(capacity_policy *policy, guint index);

/* The try of this value with the costliest failure, which may be partial; or NULL. */
capacity_try *capacity_costliest(const capacity_policy *policy, guint index);
/* Like capacity_costliest, but NULL while the value needs further failures. */
capacity_try *capacity_find(const capacity_policy *policy, guint index);
/* Number of failures that a value must withstand; 0 if it was not tried. */
guint capacity_n_failures(const capacity_policy *policy, guint index);
/* capacity_find of each value that was tried, in order. Borrowed; free the array. */
GPtrArray *capacity_tried(const capacity_policy *policy);
/* That of capacity_tried which comes nearest to satisfying all requirements, or NULL. */
capacity_try *capacity_nearest(const capacity_policy *policy);
/* The try at the limit: the smallest or largest satisfactory value. If there is none, the limit by
 * the relaxed requirements, or else the nearest value. */
capacity_try *capacity_limit(const capacity_question *question, const capacity_policy *policy);

/* The verdict on the try's value: by the relaxed requirements if there are any. */
const capacity_verdict *capacity_current(const capacity_policy *policy, const capacity_try *t);
capacity_range *capacity_current_range(capacity_policy *policy);
bool capacity_is_eased(const capacity_policy *policy);
/* Is this a requirement such as loss_ratio<1 %? */
bool capacity_limits_loss(const analysis_requirement *r);
