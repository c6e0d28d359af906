/* See explain_reasons.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_reasons.h"

#include <math.h>
#include <string.h>

/* After this time in the new cell, a node has usually sent its Binding Update. */
enum { HANDOVER_S = 1 };

/* Why the service `before` ended. next and trouble may be NULL. */
static analysis_reason reason_after(const analysis_node_story *story,
                                    const analysis_service *before, const analysis_service *next,
                                    const char *trouble)
{
    const bool is_drained = g_strcmp0(trouble, "agent-left") == 0 && next &&
                            g_strcmp0(next->event, "move") == 0;
    if (trouble && g_str_has_prefix(trouble, "agent-") && !is_drained)
        return ANALYSIS_REASON_FAILURE;
    if (analysis_time_at_home(story, before->to_s, next ? next->from_s : story->end_s) > 0)
        return ANALYSIS_REASON_HANDOVER;
    return next || !analysis_node_has_left(story) ? ANALYSIS_REASON_CHANGE : ANALYSIS_REASON_LEFT;
}

analysis_reason analysis_gap_at(const analysis_node_story *story, double second)
{
    ANALYSIS_EACH_IN(const analysis_pause, pause, story->pauses)
        if (pause->agent && second + 1 > pause->from_s && second < pause->to_s + RESOLVING_S)
            return ANALYSIS_REASON_FAILURE;
    for (guint i = 1; i <= story->services->len; i++) {
        const analysis_service *before = g_ptr_array_index(story->services, i - 1);
        const analysis_service *next = i < story->services->len
            ? g_ptr_array_index(story->services, i) : NULL;
        const char *trouble = next ? next->trouble : story->trouble;
        if (before->ended && second + 1 > before->to_s &&
            (!next || second < next->from_s + AFTER_S))
            return reason_after(story, before, next, trouble);
    }
    return ANALYSIS_REASON_OTHER;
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

/* False if the cause alone does not tell the reason. */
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

/* Will an agent serve the node soon? After a refusal it takes some seconds to find another one. */
static bool is_served_soon(const analysis_node_story *story, double second)
{
    ANALYSIS_EACH(const analysis_service, s, story->services)
        if (s->from_s > second && s->from_s < second + RESOLVING_S)
            return true;
    return false;
}

/* The reason for a loss shortly after a service began, or ANALYSIS_REASON_OTHER. Until the
 * acknowledgement has passed the agent's queue, the node itself drops packets. */
static analysis_reason reason_of_arrival(const analysis_evidence *e,
                                         const analysis_node_story *story,
                                         const analysis_loss_row *row)
{
    const analysis_service *before = NULL, *now = NULL;
    ANALYSIS_EACH(const analysis_service, s, story->services)
        if (s->from_s < row->second + 1) {
            before = now;
            now = s;
        }
    if (!now)
        return ANALYSIS_REASON_OTHER;
    if (row->second >= now->from_s + INTERVAL_S)
        return strcmp(row->kind, "mobile-node") == 0 &&
               analysis_met_overload(e, now->agent_id, row->second)
            ? ANALYSIS_REASON_BACKLOG : ANALYSIS_REASON_OTHER;
    if (analysis_met_overload(e, now->agent_id, row->second) ||
        (before && analysis_met_overload(e, before->agent_id, now->from_s)))
        return ANALYSIS_REASON_BACKLOG;
    if (strcmp(row->kind, "mobile-node") != 0)
        return ANALYSIS_REASON_OTHER;
    return before ? ANALYSIS_REASON_CHANGE : ANALYSIS_REASON_START;
}

/* The reason if the redundancy system has lost the packet, or ANALYSIS_REASON_OTHER. After a split
 * brain, the router takes a while to learn which agent has remained. */
static analysis_reason reason_of_failover(const analysis_evidence *e,
                                          const analysis_node_story *story,
                                          const analysis_loss_row *row)
{
    if (!e->has_failover || strcmp(row->kind, "mobile-node") == 0)
        return ANALYSIS_REASON_OTHER;
    ANALYSIS_EACH_IN(const analysis_period, period, e->split_brains)
        if (row->second + 1 > period->from_s && row->second < period->to_s + RESOLVING_S)
            return ANALYSIS_REASON_SPLIT_BRAIN;
    const bool lacks_binding = strcmp(row->cause, "no-binding") == 0 || is_unresolved(row->cause);
    return lacks_binding && analysis_lacked_binding(e->r, e->run_id, story, row->second)
        ? ANALYSIS_REASON_UNSYNCHRONISED : ANALYSIS_REASON_OTHER;
}

/* Why no agent served the node, or why its packets could not be routed. otherwise: the reason if no
 * lost message, refusal or attack explains it better. */
static analysis_reason reason_of_gap(analysis_evidence *e, const analysis_node_story *story,
                                     const analysis_loss_row *row, analysis_reason otherwise)
{
    analysis_read_messages(e, story->id);
    bool served = is_served(story, row);
    const analysis_reason recorded = analysis_setback_reason(story, row->second, otherwise);
    if (e->has_failover && (strcmp(row->cause, "no-binding") == 0 || is_unresolved(row->cause)) &&
        analysis_master_lacked_binding(e->r, e->run_id, story, row->second))
        return ANALYSIS_REASON_UNSYNCHRONISED;
    if (!served && is_discovery_stalled(e, row->second))
        return ANALYSIS_REASON_DISCOVERY;
    if (otherwise == ANALYSIS_REASON_FAILURE)
        return otherwise;
    if (recorded == ANALYSIS_REASON_FAILED_TARGET ||
        (recorded == ANALYSIS_REASON_REFUSED && !served))
        return recorded;
    const analysis_reason by_failover = served ? reason_of_failover(e, story, row)
                                               : ANALYSIS_REASON_OTHER;
    if (by_failover != ANALYSIS_REASON_OTHER)
        return by_failover;
    const analysis_lost_message *m = is_unresolved(row->cause) && served
        ? analysis_last_lost(e, true, row->second) : NULL;
    if (m)
        return m->reason;
    bool changes = otherwise == ANALYSIS_REASON_CHANGE && is_served_soon(story, row->second);
    if (!served && !changes && analysis_was_refused(e, story, row->second))
        return ANALYSIS_REASON_REFUSED;
    m = analysis_last_lost(e, false, row->second);
    if (m && m->reason != ANALYSIS_REASON_DISCOVERY)
        return m->reason;
    bool starting = otherwise == ANALYSIS_REASON_START && story->services->len > 0;
    if (!starting && analysis_is_attacked(e, false, row->second))
        return ANALYSIS_REASON_ATTACK;
    if (recorded != ANALYSIS_REASON_OTHER)
        return recorded;
    return otherwise == ANALYSIS_REASON_OTHER ? reason_of_arrival(e, story, row) : otherwise;
}

/* An agent tunnels to the node's old cell until it has processed the Binding Update. If that takes
 * longer than a handover, the update was lost or is waiting in a queue. */
static analysis_reason reason_of_handover(analysis_evidence *e, const analysis_node_story *story,
                                          const analysis_loss_row *row)
{
    if (strcmp(row->cause, "detached") != 0 ||
        analysis_time_since_cell(e, story->id, row) < HANDOVER_S)
        return ANALYSIS_REASON_HANDOVER;
    analysis_read_messages(e, story->id);
    const analysis_lost_message *m = analysis_last_lost(e, false, row->second);
    if (m && m->reason != ANALYSIS_REASON_DISCOVERY)
        return m->reason;
    ANALYSIS_EACH(const analysis_service, s, story->services)
        if (s->from_s < row->second + 1 && row->second < s->to_s &&
            analysis_met_overload(e, s->agent_id, row->second))
            return ANALYSIS_REASON_BACKLOG;
    return ANALYSIS_REASON_HANDOVER;
}

/* What looks like a change of agent may be part of an outage that a failure has caused. A binding
 * may also have ended without any switch, for example because it expired. */
static analysis_reason confirm_change(const analysis_evidence *e, const analysis_node_story *story,
                                      double second)
{
    if (analysis_is_in_failure_outage(e->outages, story->id, second))
        return ANALYSIS_REASON_FAILURE;
    bool was_overloaded = false;
    for (guint i = 1; i <= story->services->len; i++) {
        const analysis_service *before = g_ptr_array_index(story->services, i - 1);
        const analysis_service *next = i < story->services->len
            ? g_ptr_array_index(story->services, i) : NULL;
        if (!before->ended || second + 1 <= before->to_s ||
            (next && second >= next->from_s + INTERVAL_S))
            continue;
        if (next ? next->agent_id != before->agent_id : analysis_was_told(e, story->id, before))
            return ANALYSIS_REASON_CHANGE;
        was_overloaded = analysis_met_overload(e, before->agent_id, second);
    }
    return was_overloaded ? ANALYSIS_REASON_BACKLOG : ANALYSIS_REASON_OTHER;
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
    if (!is_gone && analysis_has_given_up(story, row->second))
        return ANALYSIS_REASON_REFUSED;
    if (find_reason(row->cause, &reason))
        return reason;
    const analysis_service *first = story->services->len ? story->services->pdata[0] : NULL;
    double since_s = first ? first->from_s + (is_unresolved(row->cause) ? AFTER_S : 0) : INFINITY;
    bool started = row->second >= since_s;
    bool moving = strcmp(row->cause, "detached") == 0 || strcmp(row->cause, "no-link") == 0;
    analysis_reason gap = started ? analysis_gap_at(story, row->second) : ANALYSIS_REASON_START;
    if (moving && is_gone)
        return ANALYSIS_REASON_LEFT;
    if (moving && started)
        return gap == ANALYSIS_REASON_LEFT ? gap : reason_of_handover(e, story, row);
    if (moving)
        return gap;
    if (is_gone && gap == ANALYSIS_REASON_LEFT)
        return gap;
    reason = reason_of_gap(e, story, row, gap);
    return reason == ANALYSIS_REASON_CHANGE ? confirm_change(e, story, row->second) : reason;
}
