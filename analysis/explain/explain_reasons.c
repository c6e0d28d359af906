/* See explain_reasons.h. The rules go from the strongest evidence to the weakest: the cause of the
 * drop, a recorded outage, the outcome of a registration, and events near the loss. Each rule
 * applies only if the run has recorded evidence for it, so the only default is
 * ANALYSIS_REASON_OTHER. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_reasons.h"

#include <math.h>
#include <string.h>

/* A gap is the time between two services, extended by AFTER_S, or the time after the last
 * service. */
typedef struct service_gap {
    const analysis_service *before;     /* NULL: there is no such gap */
    const analysis_service *next;       /* NULL: no agent served the node again */
    const char *trouble;                /* the event that ended `before`; or NULL */
} service_gap;

/* A node that was reassigned also drops packets until its new agent's acknowledgement arrives. */
static double gap_end_s(const analysis_service *next)
{
    if (!next)
        return INFINITY;
    return fmax(next->from_s + AFTER_S, next->decider ? next->event_s : 0);
}

static service_gap gap_at(const analysis_node_story *story, double second)
{
    service_gap gap = {0};
    for (guint i = 1; i <= story->services->len; i++) {
        const analysis_service *before = g_ptr_array_index(story->services, i - 1);
        const analysis_service *next = i < story->services->len
            ? g_ptr_array_index(story->services, i) : NULL;
        if (before->ended && second + 1 > before->to_s && second < gap_end_s(next))
            gap = (service_gap){before, next, next ? next->trouble : story->trouble};
    }
    return gap;
}

/* Returns the end of the node's last stay at home in this gap, among the stays that began before
 * the end of this second; or 0. */
static double left_home_s(const analysis_node_story *story, const service_gap *gap, double second)
{
    double left_s = 0;
    ANALYSIS_EACH_IN(const analysis_pause, pause, story->pauses)
        if (!pause->agent && pause->to_s > gap->before->to_s && pause->from_s < second + 1)
            left_s = pause->to_s;
    return left_s;
}

static bool is_reassignment(const analysis_service *next)
{
    return next && (next->decider || g_strcmp0(next->event, "move") == 0);
}

static bool is_drain_gap(const service_gap *gap)
{
    return g_strcmp0(gap->trouble, "agent-left") == 0 && is_reassignment(gap->next);
}

/* Is the node without service in this second because of a failure? A node that leaves home turns
 * to its last agent, which may have failed in the meantime. */
static bool is_failure_gap(const analysis_evidence *e, const analysis_node_story *story,
                           const service_gap *gap, double second)
{
    ANALYSIS_EACH_IN(const analysis_pause, pause, story->pauses)
        if (pause->agent && second + 1 > pause->from_s && second < pause->to_s + AFTER_S)
            return true;
    if (!gap->before)
        return false;
    const double away_s = left_home_s(story, gap, second);
    const analysis_period first_attempt = {away_s, fmin(away_s, second) + 1};
    if (away_s > 0)
        return away_s < second + 1 && (!gap->next || second < gap->next->from_s) &&
               analysis_was_out(e, gap->before->agent_id, first_attempt);
    return gap->trouble && g_str_has_prefix(gap->trouble, "agent-") && !is_drain_gap(gap);
}

/* Is the node changing its agent in this second? A reassignment explains losses during the whole
 * gap. Any other change of agent explains only the losses within AFTER_S of the new service. */
static bool is_switching(const analysis_evidence *e, const analysis_node_story *story,
                         const service_gap *gap, double second)
{
    if (!gap->before || left_home_s(story, gap, second) > 0)
        return false;
    if (!gap->next)
        return second < gap->before->to_s + RESOLVING_S &&
               analysis_was_told(e, story->id, gap->before);
    return gap->next->agent_id != gap->before->agent_id &&
           (is_reassignment(gap->next) || second + 1 > gap->next->from_s - AFTER_S);
}

static bool is_discovery_stalled(const analysis_evidence *e, double second)
{
    const analysis_lost_message *m = analysis_last_lost(e, false, second);
    return m && m->reason == ANALYSIS_REASON_DISCOVERY;
}

static analysis_reason reason_of_queue(const analysis_evidence *e, int64_t agent, double second)
{
    static const double much = 0.1;
    int64_t at = (int64_t)second;
    if (analysis_met_overload(e, agent, second))
        return ANALYSIS_REASON_OVERLOAD;
    for (int64_t s = at; s > at - RESOLVING_S; s--)
        if (analysis_signalling_share(e, agent, s) >= much)
            return analysis_is_attacked(e, true, second) ? ANALYSIS_REASON_FLOOD
                                                : ANALYSIS_REASON_SIGNALLING;
    return ANALYSIS_REASON_BURST;
}

/* Sets *reason and returns true if the recorded cause alone determines the reason. */
static bool find_reason(const char *cause, analysis_reason *reason)
{
    static const struct {
        const char *cause;
        analysis_reason reason;
    } always[] = {
        {"agent-down", ANALYSIS_REASON_FAILURE}, {"agent-hung", ANALYSIS_REASON_FAILURE},
        {"agent-isolated", ANALYSIS_REASON_FAILURE}, {"link-loss", ANALYSIS_REASON_RADIO},
        {"scripted-loss", ANALYSIS_REASON_SCRIPT}, {"too-big", ANALYSIS_REASON_SIZE},
        {"intercepted", ANALYSIS_REASON_ATTACK}, {"replayed", ANALYSIS_REASON_KEYS},
        {"no-security-association", ANALYSIS_REASON_KEYS}, {"unknown-spi", ANALYSIS_REASON_KEYS},
        {"unprotected", ANALYSIS_REASON_KEYS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(always); i++)
        if (strcmp(always[i].cause, cause) == 0) {
            *reason = always[i].reason;
            return true;
        }
    return false;
}

static bool is_unresolved(const char *cause)
{
    return strcmp(cause, "no-neighbour") == 0 || strcmp(cause, "resolution-queue-full") == 0 ||
           strcmp(cause, "stale-neighbour") == 0;
}

/* Did an agent serve the node? If the node itself dropped the packet, it did not know of an
 * agent. */
static bool is_served(const analysis_node_story *story, const analysis_loss_row *row)
{
    const double second = row->second;
    if (strcmp(row->kind, "mobile-node") == 0)
        return false;
    ANALYSIS_EACH(const analysis_service, s, story->services)
        if (s->from_s < second + 1 && (!s->ended || second < s->to_s))
            return true;
    return false;
}

/* Could an overload have delayed the node's registration? Packets go to the old cell until the
 * Binding Update has passed the agent's queue, and the node drops them until the acknowledgement
 * has passed it. */
static bool is_backlogged(const analysis_evidence *e, const analysis_node_story *story,
                          const analysis_loss_row *row)
{
    const analysis_service *before = NULL, *now = NULL;
    ANALYSIS_EACH(const analysis_service, s, story->services)
        if (s->from_s < row->second + 1) {
            before = now;
            now = s;
        }
    if (!now)
        return false;
    const bool is_new = row->second < now->from_s + INTERVAL_S;
    if (is_new && before && analysis_met_overload(e, before->agent_id, row->second))
        return true;
    const bool waits = is_new || row->second + 1 > now->to_s ||
                       strcmp(row->kind, "mobile-node") == 0 || strcmp(row->cause, "detached") == 0;
    return waits && analysis_met_overload(e, now->agent_id, row->second);
}

/* The service at the end of this second, or NULL. */
static const analysis_service *service_in(const analysis_node_story *story, double second)
{
    ANALYSIS_EACH(const analysis_service, s, story->services)
        if (s->from_s < second + 1 && (!s->ended || second + 1 <= s->to_s))
            return s;
    return NULL;
}

/* Did the packet reach a cell that the node had left because it waited in a long queue? An agent
 * chooses the care-of address before it queues a packet, and a long queue can outlast the overload
 * by minutes. */
static bool has_missed_node(const analysis_evidence *e, const analysis_node_story *story,
                            const analysis_loss_row *row)
{
    const analysis_service *now = service_in(story, row->second);
    return now && strcmp(row->cause, "detached") == 0 &&
           analysis_had_long_queue(e, now->agent_id, row->second);
}

/* Does the node itself drop packets because its registration expired with no failure shortly
 * before, while a working agent or failover is available? A later failure is then not the cause,
 * even if its outage covers the loss. */
static bool has_expired_first(const analysis_evidence *e, const analysis_node_story *story,
                              const analysis_loss_row *row)
{
    const analysis_service *now = service_in(story, row->second);
    const double since_s = analysis_expired_since_s(story, row->second);
    if (isnan(since_s) || strcmp(row->kind, "mobile-node") != 0)
        return false;
    const analysis_period before = {since_s - REGISTERING_S, since_s};
    const analysis_period during = {row->second, row->second + 1};
    const bool has_agent = now ? !analysis_was_out(e, now->agent_id, during) : e->has_failover;
    return has_agent && !analysis_was_out(e, ANALYSIS_ANY_AGENT, before);
}

static bool lacks_binding(const analysis_loss_row *row)
{
    return strcmp(row->cause, "no-binding") == 0 || is_unresolved(row->cause);
}

/* Returns the reason if the redundancy system caused the loss, or else ANALYSIS_REASON_OTHER. After
 * a split brain, the router needs up to RESOLVING_S to learn which agent is still master. */
static analysis_reason reason_of_failover(const analysis_evidence *e,
                                          const analysis_node_story *story,
                                          const analysis_loss_row *row)
{
    if (!e->has_failover || strcmp(row->kind, "mobile-node") == 0)
        return ANALYSIS_REASON_OTHER;
    ANALYSIS_EACH_IN(const analysis_period, period, e->split_brains)
        if (row->second + 1 > period->from_s && row->second < period->to_s + RESOLVING_S)
            return ANALYSIS_REASON_SPLIT_BRAIN;
    return lacks_binding(row) && analysis_lacked_binding(e->r, e->run_id, story, row->second)
        ? ANALYSIS_REASON_UNSYNCHRONISED : ANALYSIS_REASON_OTHER;
}

/* Has the node's first registration yet to take effect? */
static bool is_starting(const analysis_node_story *story, const analysis_loss_row *row)
{
    if (story->services->len == 0)
        return true;
    const analysis_service *first = story->services->pdata[0];
    return row->second < first->from_s + (is_unresolved(row->cause) ? AFTER_S : 0);
}

/* The node itself drops packets until the acknowledgement of its first registration arrives. */
static bool awaits_first_reply(const analysis_node_story *story, const analysis_loss_row *row)
{
    return strcmp(row->kind, "mobile-node") == 0 && row->second < story->registered_s;
}

/* Does a handover drop packets in this way? */
static bool is_typical_of_handover(const analysis_loss_row *row)
{
    return strcmp(row->cause, "detached") == 0 || strcmp(row->cause, "no-link") == 0;
}

/* Returns the reason if the run has recorded what kept the node from getting a new binding, or else
 * ANALYSIS_REASON_OTHER. Such an obstacle explains more than the failure that ended the old
 * binding. */
static analysis_reason reason_of_obstacle(const analysis_evidence *e,
                                          const analysis_node_story *story,
                                          const analysis_loss_row *row)
{
    if (e->has_failover && lacks_binding(row) &&
        analysis_master_lacked_binding(e->r, e->run_id, story, row->second))
        return ANALYSIS_REASON_UNSYNCHRONISED;
    if (is_served(story, row))
        return ANALYSIS_REASON_OTHER;
    if (analysis_follows_rejection(story, ANALYSIS_STATUS_RESOURCES, row->second))
        return ANALYSIS_REASON_REFUSED;
    return is_discovery_stalled(e, row->second) ? ANALYSIS_REASON_DISCOVERY : ANALYSIS_REASON_OTHER;
}

/* The reason if a lost message or an attack preceded the loss; or ANALYSIS_REASON_OTHER. */
static analysis_reason reason_of_earlier_event(const analysis_evidence *e,
                                               const analysis_node_story *story,
                                               const analysis_loss_row *row)
{
    const bool served = is_served(story, row);
    const analysis_reason by_failover = served ? reason_of_failover(e, story, row)
                                               : ANALYSIS_REASON_OTHER;
    if (by_failover != ANALYSIS_REASON_OTHER)
        return by_failover;
    const analysis_lost_message *m = is_unresolved(row->cause) && served
        ? analysis_last_lost(e, true, row->second) : NULL;
    if (m)
        return m->reason;
    m = analysis_last_lost(e, false, row->second);
    if (m && m->reason != ANALYSIS_REASON_DISCOVERY)
        return m->reason;
    const bool will_start = is_starting(story, row) && story->services->len > 0;
    return !will_start && analysis_is_attacked(e, false, row->second) ? ANALYSIS_REASON_ATTACK
                                                                      : ANALYSIS_REASON_OTHER;
}

/* Returns the reason that the node's state at the time suggests, which is the weakest evidence. */
static analysis_reason reason_of_state(const analysis_evidence *e, const analysis_node_story *story,
                                       const analysis_loss_row *row, bool switches)
{
    if (is_starting(story, row))
        return ANALYSIS_REASON_START;
    if (switches)
        return ANALYSIS_REASON_CHANGE;
    if (is_backlogged(e, story, row))
        return ANALYSIS_REASON_BACKLOG;
    if (awaits_first_reply(story, row))
        return ANALYSIS_REASON_START;
    if (has_missed_node(e, story, row))
        return ANALYSIS_REASON_LONG_QUEUE;
    if (analysis_has_expired(e, story, row->second) ||
        !isnan(analysis_expired_since_s(story, row->second)))
        return ANALYSIS_REASON_EXPIRED;
    if (analysis_is_near_handover(e, row->second))
        return ANALYSIS_REASON_HANDOVER;
    return strcmp(row->kind, "mobile-node") == 0 && strcmp(row->cause, "bad-tunnel-source") == 0
        ? ANALYSIS_REASON_OTHER_AGENT : ANALYSIS_REASON_OTHER;
}

/* Infers the reason for a loss whose recorded cause does not determine it. */
static analysis_reason infer_reason(const analysis_evidence *e, const analysis_node_story *story,
                                    const analysis_loss_row *row)
{
    const service_gap gap = gap_at(story, row->second);
    /* The outage of a node that a draining agent reassigns is that of the reassignment. */
    const bool in_outage = !is_drain_gap(&gap) &&
                           analysis_is_in_failure_outage(e->outages, story->id, row->second);
    const bool starts = is_starting(story, row);
    /* The router queues a rejected node's packets until address resolution fails, which may be
     * after the node's session has ended. */
    if (!in_outage && story->left_s > 0 && row->second + 1 > story->left_s)
        return analysis_follows_rejection(story, ANALYSIS_ANY_STATUS, row->second)
            ? ANALYSIS_REASON_REFUSED : ANALYSIS_REASON_LEFT;
    if (!in_outage && is_typical_of_handover(row) &&
        (starts || analysis_is_near_handover(e, row->second)))
        return starts ? ANALYSIS_REASON_START : ANALYSIS_REASON_HANDOVER;
    analysis_reason reason = reason_of_obstacle(e, story, row);
    if (reason != ANALYSIS_REASON_OTHER)
        return reason;
    const bool follows_failure = is_failure_gap(e, story, &gap, row->second);
    if ((in_outage || follows_failure) && has_expired_first(e, story, row))
        return ANALYSIS_REASON_EXPIRED;
    if (follows_failure)
        return ANALYSIS_REASON_FAILURE;
    const analysis_reason setback = gap.before || starts
        ? analysis_setback_reason(story, row->second) : ANALYSIS_REASON_OTHER;
    if (setback == ANALYSIS_REASON_FAILED_TARGET)
        return setback;
    if (in_outage)
        return ANALYSIS_REASON_FAILURE;
    if (analysis_follows_rejection(story, ANALYSIS_ANY_STATUS, row->second))
        return ANALYSIS_REASON_REFUSED;
    const bool switches = is_switching(e, story, &gap, row->second);
    reason = reason_of_earlier_event(e, story, row);
    /* An agent's own decision is better evidence than an attack at the same time. */
    if (reason == ANALYSIS_REASON_ATTACK && switches && gap.next && gap.next->decider)
        return ANALYSIS_REASON_CHANGE;
    if (reason == ANALYSIS_REASON_OTHER)
        reason = setback;
    return reason != ANALYSIS_REASON_OTHER ? reason : reason_of_state(e, story, row, switches);
}

/* Arrivals and departures lose few packets, unless a long queue delays the registration or holds
 * packets until the node has gone. The run does not record which agents a new node asks. */
static analysis_reason reason_with_long_queue(const analysis_evidence *e,
                                              const analysis_node_story *story,
                                              const analysis_loss_row *row, analysis_reason reason)
{
    if (reason == ANALYSIS_REASON_START && !e->has_priority &&
        analysis_had_long_queue(e, ANALYSIS_ANY_AGENT, row->second))
        return ANALYSIS_REASON_QUEUED_START;
    if (reason != ANALYSIS_REASON_LEFT || story->services->len == 0)
        return reason;
    const analysis_service *last = story->services->pdata[story->services->len - 1];
    return strcmp(row->cause, "detached") == 0 &&
           analysis_had_long_queue(e, last->agent_id, row->second)
        ? ANALYSIS_REASON_LONG_QUEUE : reason;
}

analysis_reason analysis_explain_loss(analysis_evidence *e, const analysis_node_story *story,
                                      const analysis_loss_row *row)
{
    analysis_reason reason;
    if (strcmp(row->cause, "queue-full") == 0)
        return reason_of_queue(e, row->place, row->second);
    if (strcmp(row->cause, "link-full") == 0)
        return analysis_reason_of_link(row->kind);
    const bool is_gone = story->left_s > 0 && row->second + 1 > story->left_s;
    if (!is_gone && analysis_has_given_up(story, row->second) &&
        analysis_follows_rejection(story, ANALYSIS_ANY_STATUS, row->second))
        return ANALYSIS_REASON_REFUSED;
    if (!find_reason(row->cause, &reason)) {
        analysis_read_node_evidence(e, story->id);
        reason = reason_with_long_queue(e, story, row, infer_reason(e, story, row));
    }
    /* A node that an attacker has sent to a false agent gets no security association either. */
    const bool is_misled = reason == ANALYSIS_REASON_KEYS && !is_served(story, row) &&
                           analysis_is_attacked(e, false, row->second);
    return is_misled ? ANALYSIS_REASON_ATTACK : reason;
}
