/* The network that a configuration describes. The planner changes a scenario by overrides, and
 * reads here what came of them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/question.h"
#include "sim/runs/batch.h"

/* How a [traffic] section states its amount. */
typedef enum capacity_stated {
    CAPACITY_PER_NODE,          /* by `node-rate`, or by keys of the traffic model */
    CAPACITY_BY_RATE,
    CAPACITY_BY_LOAD
} capacity_stated;

typedef struct capacity_traffic {
    const char *name;           /* of the section; interned */
    capacity_stated stated;
    double amount;              /* `rate` in bit/s, or `load` in percent */
    double bps, nodes;          /* total rate at 100 % of the schedule, and nodes that share it */
} capacity_traffic;

typedef struct capacity_network {
    guint agents;               /* all, including those that are down */
    /* The next six describe the moment with the highest load. */
    guint in_service;
    double capacity_bps;        /* of the agents in service; INFINITY if unlimited */
    double smallest_bps;        /* capacity of the smallest of them */
    double load;                /* offered utilisation of these agents; NAN if unknown */
    double bindings;            /* the sum of their `max-bindings`; INFINITY if unlimited */
    double binding_load;        /* `nodes` over that sum */
    double heaviest_node;       /* the load that one node can put on the smallest agent or link */
    double mean_load;           /* mean of the offered utilisation after the warm-up */
    double excess;              /* share of the packets of that period beyond the capacity */
    double nodes, crowd;        /* see model_demand_nodes; nodes of the flash crowd */
    int64_t scale;              /* one in so many of `nodes` is simulated */
    double traffic_bps;         /* sum over `traffic` */
    GArray *traffic;            /* capacity_traffic */
    char *kinds;                /* capacity_kind of each agent, to compare networks */
    char *capacities;           /* "4 of 10 Mbit/s, 1 of 40 Mbit/s at lyon" */
    char *narrow_links;         /* "`rate` of [site c], 100 kbit/s": links of limited rate; or "" */
    bool has_trace;
    bool has_traffic;           /* packets are offered after the warm-up */
    bool herds;                 /* the policy may send a burst of sessions to one agent */
    bool has_sessions;          /* nodes arrive and leave at random */
    bool has_downloads;         /* some traffic is elastic */
    bool has_crowd_traffic;     /* there is a flash crowd, and it sends */
    bool has_failures;          /* agents fail during the run */
    bool has_peak_load, has_mean_load;      /* see model_settings_has_peak_load */
    double final_rate;          /* packet rate at the end, over its mean after the warm-up */
    double started_s;           /* time by which the initial nodes have started */
    double warm_up_s, end_s;    /* the period that metrics cover */
} capacity_network;

/* NULL if the configuration is invalid, or if its trace is gone. */
capacity_network *capacity_network_new(const sim_config *config);
void capacity_network_free(capacity_network *network);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(capacity_network, capacity_network_free)

/* "40 Gbit/s", "unlimited"; kept until the program ends. */
const char *capacity_rate_text(double bps);

/* Append overrides, such as "traffic.load=27.5 %", with which each node of `network` sends what it
 * sends in `base`: `load` and `rate` alone would follow the capacity, and ignore the nodes. times:
 * growth of the total traffic, or 1. Returns whether any override was needed. */
bool capacity_hold_traffic(const capacity_network *base, const capacity_network *network,
                           double times, GArray *overrides);
/* Append overrides that multiply the number of nodes of a scenario. */
void capacity_grow_nodes(const sim_config *config, double times, GArray *overrides);
/* Why the varied key does not change what it should between two networks. */
typedef enum capacity_sameness {
    CAPACITY_DIFFERENT,
    CAPACITY_SAME_AGENT_COUNT,
    CAPACITY_SAME_AGENT_SETTINGS,
    CAPACITY_SAME_NODE_COUNT,
    CAPACITY_SAME_TRAFFIC
} capacity_sameness;

capacity_sameness capacity_compare_networks(const capacity_question *question,
                                            const capacity_network *a, const capacity_network *b);
