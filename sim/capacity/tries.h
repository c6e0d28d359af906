/* The values that the planner has tried under each policy, and its verdicts on them. A value is
 * tried once for each failure, and satisfies the requirements if it does so with each of them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/explain/explain.h"
#include "analysis/notes/notes.h"
#include "sim/capacity/network.h"
#include "sim/capacity/outage.h"
#include "sim/capacity/question.h"
#include "sim/capacity/range_search.h"
#include "sim/runs/batch.h"

/* Why a network does not work, whatever was required of it: see health.h. */
typedef enum capacity_fault {
    CAPACITY_NO_FAULT,
    CAPACITY_HEAVY_LOSS,
    CAPACITY_OVERLOAD,
    CAPACITY_BLOCKING
} capacity_fault;

/* Why the runs of a try may look better than the network is. */
typedef enum capacity_caveat {
    CAPACITY_NO_CAVEAT,
    CAPACITY_STILL_DOWN,        /* see unbounded */
    CAPACITY_GROWING_QUEUES,    /* see postponed_loss */
    CAPACITY_CENSORED,          /* see censored_metric */
    CAPACITY_LATE_IN_TRACE      /* a crash was judged on a later part of the mobility trace */
} capacity_caveat;

typedef struct capacity_verdict {
    bool holds;                 /* the network works, and the means satisfy all requirements */
    bool is_significant;        /* more runs would hardly change `holds` */
    bool interval_excludes;     /* the confidence interval of the mean excludes the limit */
    bool student_excludes;      /* so does Student's interval, which ignores rare bad runs */
    size_t needed;              /* number of runs with which the sequential test would decide */
    double miss;                /* largest mean / limit, or limit / mean for `>`; above 1: fails */
} capacity_verdict;

/* What followed a crash. Times count from the crash, in seconds. */
typedef struct capacity_recovery {
    capacity_crash crash;
    double outage_s;            /* until the last node was served again, mean over the runs */
    double longest_outage_s;    /* the same in the worst run */
    /* The next members ignore requirements on the failure itself, such as failure_outage_mean,
     * which no later period can meet or miss. */
    bool is_restored;           /* the measured period meets the requirements */
    double holds_again_s;       /* until the requirements held again; NAN: not within watched_s */
    double watched_s;
} capacity_recovery;

/* A "try" is one value of the varied key with one failure, together with its runs and their
 * verdict. It owns its members. */
typedef struct capacity_try {
    guint index;                /* of the value */
    const char *value;          /* borrowed */
    capacity_failure *failure;
    guint n_failures;           /* of its value; a confirmation tries only some of them */
    bool is_refutation;         /* the other failures are tried only if the value withstands it */
    sim_plan *plan;             /* its configuration */
    GArray *overrides;          /* sim_override: what turns the scenario into this configuration */
    capacity_network *network;  /* with the failed agents out of service */
    bool is_scaled;             /* `load` or `rate` differs from that of the scenario */
    guint rough_runs;           /* with which the rough search has accepted this try, or 0 */
    capacity_recovery *recovery;        /* NULL unless the failure is a crash */

    /* The remaining members describe its runs. */
    GArray *run_ids;            /* int64_t: replications 1, 2, ... */
    GHashTable *values;         /* see values.h */
    int64_t events;             /* events in the first run: a measure of its cost */
    double most_loss;           /* see sim_demand_most_loss */
    bool is_limited_by_packets; /* `capacity-packets` is the tighter limit of the busiest agent */
    double postponed_loss;      /* least loss in the long run if queues still grow; otherwise 0 */
    const char *censored_metric;        /* borrowed: it is only a lower bound; or NULL */
    /* analysis_requirement, borrowed: the upper limits that fail whatever the mean, because nodes
     * were still down when a run ended. */
    GSList *unbounded;
    capacity_caveat caveat;
    GPtrArray *notes;           /* analysis_note of all its runs; NULL before the first */
    bool is_unsettled;          /* see capacity_policy */
    capacity_fault fault;       /* the first check of health.h that it fails */
    capacity_verdict alone;     /* on this failure, by the requirements of capacity_current */
    /* Verdicts on the value with all its failures, by the stated and the relaxed requirements. */
    capacity_verdict stated, relaxed;
} capacity_try;

/* The losses with the nearest value, if no value satisfies a policy's limit on loss. They are
 * shares of the packets sent. One recorded run shows how the mean divides among the reasons. */
typedef struct capacity_losses {
    guint index;                /* of the value */
    double lost, by[ANALYSIS_N_REASONS];
    const char *advice[ANALYSIS_N_REASONS];     /* see analysis_advice */
    char *site;                 /* the site whose link dropped most packets; or NULL */
    /* Relaxed limits, which allow the losses that no capacity prevents. NULL if even they would not
     * suffice. */
    GPtrArray *requirements;
} capacity_losses;

/* The answer that one sample of the sessions gave. */
typedef struct capacity_sampled {
    capacity_range range;
    int64_t scale;
} capacity_sampled;

/* The search for one policy. That after a crash has no tries if no value suffices for a planned
 * outage. */
typedef struct capacity_policy {
    char *name;
    const char *dead_site;      /* if not NULL, only the failure of this site is tried */
    GPtrArray *requirements;    /* analysis_requirement, borrowed: those that concern the policy */
    bool sizes_buffers;         /* the varied key is a queue limit */
    GPtrArray *tries;           /* capacity_try, by index */
    capacity_range stated, relaxed;     /* values that satisfy the stated or relaxed requirements */
    capacity_losses *losses;    /* may be NULL; owned */
    capacity_range possible;    /* values outside it fail; not `found` if that is unknown */
    int easier;                 /* 1 or -1: higher or lower values have less load; 0: unknown */
    int64_t recovery_ns;        /* time that nodes were seen to need after a crash, or 0 */

    /* The next members concern samples of the sessions: see sample.h. */
    guint enlarged;             /* see capacity_setup */
    GArray *samples;            /* capacity_sampled; empty unless the first two left doubt */
    bool is_final;              /* no larger sample follows */
    bool is_unsettled;          /* although one might change the answer */
} capacity_policy;

/* The answer for one year, and either for a planned outage or after a crash. */
typedef struct capacity_answer {
    const capacity_question *question;
    guint year;
    double nodes;               /* in this year, with the scenario's own value of the key */
    GPtrArray *policies;        /* capacity_policy without dead_site; owned */
    GPtrArray *sites;           /* capacity_policy for each policy and dead_site, if wanted */
    /* The answer in fluid mode or with a small sample, which this one confirms; owned; or NULL. */
    struct capacity_answer *rough;
    struct capacity_answer *crash;      /* the answer after a crash; owned; or NULL */
} capacity_answer;

capacity_answer *capacity_answer_new(const capacity_question *question);
void capacity_answer_free(capacity_answer *answer);
/* Adds a search without tries. name: the label of the policy. dead_site: borrowed; may be NULL. */
void capacity_begin(capacity_answer *answer, const char *name, const char *dead_site);
/* The searches of an answer: those for the policies come first, then those for single sites. */
guint capacity_n_searches(const capacity_answer *answer);
capacity_policy *capacity_search_at(const capacity_answer *answer, guint i);
/* The index of the policy of search i, among the policies of the question. */
guint capacity_policy_index(const capacity_answer *answer, guint i);
/* Search i after a crash, or NULL if no crash was tried for it. */
const capacity_policy *capacity_crash_search(const capacity_answer *answer, guint i);
/* The search whose result a planner must follow: that after a crash if there is one. */
const capacity_policy *capacity_decisive_search(const capacity_answer *answer, guint i);
/* Does some value satisfy the requirements under some policy? A crash is not considered. */
bool capacity_has_answer(const capacity_answer *answer);
void capacity_forget_losses(capacity_policy *policy);

/* A try without configuration and runs. */
capacity_try *capacity_try_new(const capacity_question *question, guint index,
                               const capacity_failure *failure);
void capacity_try_free(capacity_try *t);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(capacity_try, capacity_try_free)
/* Takes ownership of `t`. */
void capacity_add(capacity_policy *policy, capacity_try *t);
/* Removes the tries of a value. */
void capacity_forget(capacity_policy *policy, guint index);

/* The verdict on the try's value: by the relaxed requirements if there are any. */
const capacity_verdict *capacity_current(const capacity_policy *policy, const capacity_try *t);
capacity_range *capacity_current_range(capacity_policy *policy);
bool capacity_is_relaxed(const capacity_policy *policy);
/* Returns a note of the try's runs that casts doubt on their verdict, or NULL. */
const analysis_note *capacity_doubt(const capacity_try *t);
/* Does this verdict on a try stand without the word `probably`? */
bool capacity_is_firm(const capacity_verdict *verdict, const capacity_try *t);
/* Does a crash fail only a requirement on the failure itself, while the network recovers? */
bool capacity_fails_only_in_outage(const capacity_try *t);
