/* Measurements of failures: what they do to traffic, and to the agents that still serve.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"
#include "models/measure/measure_internal.h"

/* A failure that has begun. Its number is its position in the list, from 1. */
typedef struct failed {
    const model_failure *what;
    int64_t began_ns, ended_ns;     /* ended_ns: SIM_NEVER during the failure */
    uint32_t nodes_bound;           /* measured nodes that were registered with the agent */
    bool has_groups;                /* nodes register with VRRP groups instead of agents */
    uint32_t groups;                /* a bit for each group whose master the agent was */
    uint32_t nodes_hit;             /* nodes that lost a packet because of the failure */
    uint32_t bound_hit;             /* nodes_hit that were registered with the agent */
    /* Of nodes_bound, those that have lost no packet so far, although they sent or were sent one in
     * the first second of the failure. */
    uint32_t bound_active;
    int64_t last_loss_ns;           /* see the metric recovery_time; 0: no packet was lost */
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

typedef struct outage {
    int64_t began_ns, last_ns;      /* when the first and the last packet were lost */
    /* When the router last queued a packet of this flow for address resolution; 0: never. */
    int64_t held_ns;
    int64_t before_held_ns;         /* time of the last lost or held packet before held_ns */
    uint32_t failure;               /* number of the failure; 0: there is no outage now */
    bool served;                    /* the node has registered since the last packet was lost */
    bool is_waiting;                /* a transfer has lost a packet, and will retransmit */
    bool is_indirect;               /* no loss was traced to the failed agent itself */
    /* The streak is the packets lost since the last delivery or registration, for which no failure
     * has been found yet. These are the times of its first and last loss; 0: there is no streak. */
    int64_t streak_ns, streak_last_ns;
    int64_t cleared_ns;             /* when the previous outage or streak ended */
} outage;

/* A time in which a node is registered with one agent. from, to: how many failures had begun when
 * it began and when it ended. */
typedef struct stay {
    uint16_t agent;                 /* or NO_AGENT */
    uint32_t from, to;
} stay;

typedef struct node_failures {
    outage direction[2];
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
    bool rejected;                  /* by an agent, since the node last registered */
    bool is_stranded;               /* it has lost its service, and no failure explains that */
    bool has_unattributed_streak;   /* see the metric failure_nodes_unattributed */
    bool watched;                   /* has flows that are measured */
    bool gone;                      /* has left the simulation, and has not registered since */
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
    bool has_interruptions;         /* a binding expired, or a node had a long streak of losses */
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
    /* int64_t, ns: from an outage's last loss until a packet was sent that arrived */
    GArray *gaps;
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
/* A packet was lost, perhaps by a failure. is_by_old_agent: see model_measure_lost_by_move. */
void model_failures_lost(model_measure *m, sim_id where, const sim_packet *packet, unsigned cause,
                         bool is_by_old_agent);
/* Counts the lost packet if its node is in an outage. Call it after model_failures_lost. */
void model_failures_count_loss(model_measure *m, uint32_t node, const sim_packet *packet);
/* Call this when the router queues a data packet to wait for address resolution. */
void model_failures_held(model_measure *m, const sim_packet *packet);
/* The arguments are those of model_measure_delivered. */
void model_failures_recovered(model_measure *m, const sim_packet *packet, uint32_t via);
/* The node has left the simulation. */
void model_failures_gone(model_measure *m, uint32_t node);
/* Close outages that last until the end of the run. */
void model_failures_close_outages(model_measure *m);

/* measure_failures.c */

void model_failures_new(model_measure *m);
void model_failures_free(model_measure *m);
/* The warm-up has ended. Call this before the peaks of agents are reset. */
void model_failures_warm(model_measure *m);
/* Call this when all agents were measured for a second. */
void model_failures_second(model_measure *m, int64_t second);
/* The metric takeover_time, or NAN. */
double model_failures_takeover_s(const model_measure *m);
/* Write the rows that are still missing: of failures, their storms, and outages that have not
 * ended. */
void model_failures_rows(model_measure *m);

/* failure_survival.c: Kaplan and Meier's estimate of how long outages last. */

typedef struct model_survival {
    guint n, unfinished;            /* number of outages; number that had not ended */
    double longest_s;               /* the longest outage seen, whether it had ended or not */
    double mean_s;                  /* mean time up to longest_s */
    double median_s, p99_s;         /* below 0: unknown, because too few outages have ended */
    double unobserved_s;            /* the mean of unobserved_ns; NAN without outages */
} model_survival;

/* outages: model_outage. class_of: class of each node, to count outages of class_index alone; may
 * be NULL. */
model_survival model_survival_of(const GArray *outages, const uint32_t *class_of,
                                 uint32_t class_index);
