/* What a run recorded around the losses of its nodes: overloads, signalling, lost messages and
 * attacks.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/explain/explain_private.h"

/* All values are seconds. A lost registration message can explain losses for REGISTERING_S, and a
 * lost neighbour discovery message for RESOLVING_S. REGISTERING_S exceeds the longest
 * retransmission timeout of a Binding Update, 32 s (MAX_BINDACK_TIMEOUT). INTERVAL_S is the time
 * between rows of table node_load. Neighbours on the home link learn of a change within AFTER_S. */
enum { REGISTERING_S = 40, RESOLVING_S = 5, INTERVAL_S = 10, AFTER_S = 2 };

/* A lost signalling message. */
typedef struct analysis_lost_message {
    double second;
    double registered_s;        /* when the node next completed a registration; or INFINITY */
    bool resolves;              /* true: neighbour discovery; false: registration */
    analysis_reason reason;     /* reason given to the packet losses that follow from it */
} analysis_lost_message;

typedef struct analysis_evidence {
    analysis_results *r;
    int64_t run_id;
    GHashTable *overloads;      /* node_id of an agent -> GArray of analysis_overload */
    /* `loads` maps the text "AGENT INTERVAL" to the agent's load (double) in that interval. It is
     * filled only for runs that did not record periods of overload. */
    GHashTable *loads;
    /* `signalling` maps the text "AGENT SECOND" to the share of that second (double) which the
     * agent spent on signalling. */
    GHashTable *signalling;
    GArray *threats;
    bool has_failover;
    bool has_priority;          /* signalling does not wait behind data */
    GArray *split_brains;       /* analysis_period */
    GHashTable *outages;        /* as analysis_read_failure_outages returns them */
    GArray *failures;           /* the periods in which agents were out of service */
    GArray *long_queues;        /* the periods in which packets waited for a second or more */
    double handover_s;          /* the longest handover latency that the settings allow */
    int64_t mn_id;              /* node of the next three members; -1: none was read yet */
    GArray *messages;           /* analysis_lost_message, by time */
    GArray *cell_changes;       /* double: when the node changed its cell */
    GArray *expiries;           /* double: when its registration expired */
} analysis_evidence;

/* Packets that a node lost at one place, for one cause, in one second. */
typedef struct analysis_loss_row {
    int64_t place;              /* node_id */
    const char *kind, *cause;   /* kind: of the place, such as `access-router` */
    double second;
} analysis_loss_row;

analysis_evidence *analysis_evidence_new(analysis_results *results, int64_t run_id);
void analysis_evidence_free(analysis_evidence *e);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(analysis_evidence, analysis_evidence_free)

/* Was the agent overloaded in this second, or so shortly before or after it that its queue may have
 * been full? */
bool analysis_met_overload(const analysis_evidence *e, int64_t agent, double second);
/* The nearest second in which the agent was overloaded; `second` itself if none is recorded. */
double analysis_nearest_overload(const analysis_evidence *e, int64_t agent, double second);
/* The share of this second that the agent spent on signalling. */
double analysis_signalling_share(const analysis_evidence *e, int64_t agent, int64_t second);
bool analysis_is_attacked(const analysis_evidence *e, bool by_flood, double second);
enum { ANALYSIS_ANY_AGENT = -1 };
/* Were packets at the agent, or at ANALYSIS_ANY_AGENT, waiting for a second or more, around this
 * second? */
bool analysis_had_long_queue(const analysis_evidence *e, int64_t agent, double second);
/* Was the agent, or ANALYSIS_ANY_AGENT, out of service at any time of this period? */
bool analysis_was_out(const analysis_evidence *e, int64_t agent, analysis_period period);
/* Returns the reason for a loss on a full link at this kind of place, such as `access-router`. */
analysis_reason analysis_reason_of_link(const char *kind);

/* Load a node's lost messages, changes of cell and expiries, which the functions below need. */
void analysis_read_node_evidence(analysis_evidence *e, int64_t mn_id);
/* Returns the last lost message that may still affect this second, or NULL. `resolves` selects
 * neighbour discovery (true) or registration messages (false). A lost Binding Update or
 * Acknowledgement is ignored once the node has registered successfully. */
const analysis_lost_message *analysis_last_lost(const analysis_evidence *e, bool resolves,
                                                double second);
/* Was the node told to switch agents in the last seconds of this service? */
bool analysis_was_told(const analysis_evidence *e, int64_t mn_id, const analysis_service *service);
/* Does this second overlap a handover of the node, or the second after it? */
bool analysis_is_near_handover(const analysis_evidence *e, double second);
/* If the node's registration is expired in this second, returns when it expired; otherwise NAN. */
double analysis_expired_since_s(const analysis_node_story *story, double second);
/* Did the node's registration expire in the REGISTERING_S before this second, with no new service
 * since then? */
bool analysis_has_expired(const analysis_evidence *e, const analysis_node_story *story,
                          double second);
