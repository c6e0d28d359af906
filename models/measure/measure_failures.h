/* Measurements of failures: what they do to traffic, and to the agents that still serve.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"
#include "models/measure/downtime.h"

/* A failure that has begun. Its number is its position in the list, from 1. */
typedef struct failed {
    const model_failure *what;
    int64_t began_ns, ended_ns;     /* ended_ns: SIM_NEVER during the failure */
    uint32_t nodes_bound;           /* nodes with traffic that were registered with the agent */
    bool has_groups;                /* nodes register with VRRP groups instead of agents */
    uint32_t groups;                /* a bit for each group whose master the agent was */
    uint32_t nodes_hit;             /* nodes that lost a packet because of the failure */
    uint32_t bound_hit;             /* nodes_hit that were registered with the agent */
    /* Of nodes_bound, those that have lost no packet so far, although they sent or were sent one in
     * the first second of the failure. */
    uint32_t bound_active;
    int64_t recovered_ns;           /* see the metric recovery_time; 0: there was no outage */
    /* Its orphans are the nodes, measured or not, that were registered with the agent and still
     * need another one. */
    uint32_t orphans;
    bool had_orphans, had_takeover;
    int64_t adopted_ns;             /* when an agent in service got the last orphan; 0: none did */
    bool fails_back;                /* other agents were the masters of its groups at its return */
    balance survivors;              /* load of the serving agents, if at least two */
    /* from the agent's return until its load reaches SHARE of the mean; -1: not seen */
    int64_t share_ns;
    int64_t has_share_ns;           /* likewise, until it last rose to SHARE; 0: it is below */
    /* from the agent's return until its load was last compared with that of others over a whole
     * load window; 0: never */
    int64_t compared_ns;
    /* the agent's largest load after its return, over the mean of all serving agents; -1: not
     * measured */
    double overshoot;
    bool window_open;               /* the registration storm is still being measured */
} failed;

/* A time in which a node is registered with one agent. from, to: how many failures had begun when
 * it began and when it ended. */
typedef struct stay {
    uint16_t agent;                 /* or NO_AGENT */
    uint32_t from, to;
} stay;

typedef struct node_failures {
    uint32_t seen;                  /* how many failures had begun when the node last registered */
    uint16_t agent;                 /* the agent of the node's last registration */
    uint32_t master;                /* under VRRP, the master of that group at the time */
    stay now, before;               /* the node's current registration, and the one before */
    uint16_t target;                /* agent to which the node must move, or NO_AGENT */
    int64_t switched_ns;            /* when the node was told to move there */
    uint16_t left;                  /* failed agent that the node has left, or NO_AGENT */
    uint32_t left_failure;          /* number of that failure */
    /* the failure that has made the node switch, or during which its binding has expired, since
     * the node last registered; or 0 */
    uint32_t displaced_by;
    uint32_t orphaned_by;           /* the last failure whose orphan the node has ceased to be */
    uint32_t hit_by;                /* the last failure to which it has lost a packet, or 0 */
    int64_t registered_ns;          /* when the node last registered */
    int64_t first_registered_ns;
    int64_t rejected_ns;            /* when an agent first rejected it since it registered, or 0 */
    uint8_t cause_when_registered[2];   /* why it had no path at first_registered_ns: up, down */
    bool is_stranded;               /* it has lost its service, and no failure explains that */
    bool is_unattributed;           /* see the metric failure_nodes_unattributed */
    bool watched;                   /* the node has a flow */
} node_failures;

typedef struct agent_failures {
    uint32_t last;                  /* number of the agent's last failure, or 0 */
    bool failing;
    bool returning;                 /* the agent is back, and its load is compared with the mean */
    uint32_t bound;                 /* watched nodes registered with the agent */
    uint32_t registered;            /* all nodes registered with the agent */
    int64_t bu_second;              /* second for which bu_now counts Binding Updates */
    uint32_t bu_now, bu_peak;
    uint32_t storm_packets;         /* longest queue of the storm before the warm-up ended */
    uint64_t storm_bytes;
} agent_failures;

/* What happened before the first failure, and therefore needs no failure to happen again. */
typedef struct failure_baseline {
    bool has_interruptions;         /* a binding expired, or a node was unreachable for long */
    uint64_t delivered, dropped;    /* packets; dropped: in a way that can hit signalling */
} failure_baseline;

struct failures {
    failure_baseline baseline;
    GArray *all;                    /* struct failed */
    node_failures *nodes;
    agent_failures *agents;
    GHashTable *by_id;              /* entity of an agent -> index + 1 */
    GHashTable *hit;                /* set of failure << 32 | node that was hit */
    GHashTable *active;             /* the same kind of set, for the nodes of bound_active */
    GArray *outages;                /* model_outage */
    uint64_t lost_in_outages;       /* application packets, sent after the warm-up */
    uint32_t storm_bu;              /* most Binding Updates of an agent in a second, in any storm */
    uint32_t storm_packets;
};

static inline failed *model_failed(const struct failures *f, uint32_t number)
{
    return &g_array_index(f->all, failed, number - 1);
}

/* measure_outages.c */

void model_failures_trace(model_measure *m, uint32_t node, const mip6_trace *trace);
/* An agent has created a binding for the node. */
void model_failures_bound(model_measure *m, uint32_t node, uint32_t agent);
/* An application packet was lost, or delivered. */
void model_failures_lost(model_measure *m, unsigned cause);
void model_failures_delivered(model_measure *m, const sim_packet *packet);
/* The node has left the simulation. */
void model_failures_gone(model_measure *m, uint32_t node);

typedef struct model_blame {
    uint32_t failure;               /* 0: none */
    bool is_direct;                 /* the forwarding state points to a failure */
} model_blame;

/* The failure that explains a node's current period without a path. fate: the present one, which
 * has no cause if the period is ending. */
model_blame model_failures_blame(model_measure *m, uint32_t node, const model_path *period,
                                 const model_fate *fate);
/* A period that was attributed to a failure ends now. */
void model_failures_add_outage(model_measure *m, uint32_t node, bool to_node,
                               const model_path *period, bool censored);
/* Extends the recovery_time of the period's failure. Returns false if the rest of the period does
 * not count for that. */
bool model_failures_delay_recovery(model_measure *m, uint32_t node, const model_path *period);
/* The node has lost a packet to the failure. It counts once for each failure. */
void model_failures_count_hit(model_measure *m, uint32_t node, uint32_t failure);
/* The failure of the agent that has itself lost this packet, or 0. */
uint32_t model_failures_at_agent(const model_measure *m, sim_id where, const sim_packet *packet,
                                 unsigned cause);

/* measure_failures.c */

void model_failures_new(model_measure *m);
void model_failures_free(model_measure *m);
/* The warm-up has ended. Call this before the peaks of agents are reset. */
void model_failures_warm(model_measure *m);
/* Call this when all agents were measured for a second. */
void model_failures_second(model_measure *m, int64_t second);
/* The metric takeover_time, or NAN. */
double model_failures_takeover_s(const model_measure *m);
/* Write the rows that are still missing: of failures and their storms. */
void model_failures_rows(model_measure *m);

/* failure_survival.c: Kaplan and Meier's estimate of how long outages last. */

typedef struct model_survival {
    guint n, unfinished;            /* number of outages; number that had not ended */
    double longest_s;               /* the longest outage seen, whether it had ended or not */
    double mean_s;                  /* mean time up to longest_s */
    double median_s, p99_s;         /* below 0: unknown, because too few outages have ended */
} model_survival;

/* outages: model_outage. class_of: class of each node, to count outages of class_index alone; may
 * be NULL. */
model_survival model_survival_of(const GArray *outages, const uint32_t *class_of,
                                 uint32_t class_index);
