/* Writes the stories of explain.h as JSON. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_private.h"

#include <math.h>

#include "analysis/base/json.h"
#include "analysis/results/losses.h"

static void put_service(const analysis_node_story *story, guint i, GString *out)
{
    const analysis_service *s = g_ptr_array_index(story->services, i);
    g_autofree char *why = analysis_service_words(story, i);
    analysis_json_begin(out, 4, NULL, '{');
    analysis_json_text(out, "agent", s->agent);
    analysis_json_number(out, "from_s", s->from_s);
    analysis_json_number(out, "to_s", s->to_s);
    analysis_json_number(out, "outage_s", analysis_time_in_outage(story, s->from_s, s->to_s));
    analysis_json_text(out, "event", s->event);
    analysis_json_text(out, "why", why);
    if (s->site) {
        analysis_json_text(out, "site", s->site);
        analysis_json_text(out, "node_site", s->node_site);
        analysis_json_number(out, "least_load_there", s->least);
    }
    if (s->decider) {
        analysis_json_text(out, "decided_by", s->decider);
        analysis_json_text(out, "branch", s->branch);
        analysis_json_text(out, "compared",
                           !s->by_queue ? "nodes" : story->rates ? "load" : "queue");
        analysis_json_number(out, "own", s->own);
        analysis_json_number(out, "target", s->target);
        analysis_json_number(out, "information_age_s", s->age_s);
    }
    analysis_json_close(out, "}");
}

void analysis_reasons_json(const int64_t reasons[ANALYSIS_N_REASONS], GString *out)
{
    int64_t occasions[ANALYSIS_N_OCCASIONS];
    analysis_occasions_of(reasons, occasions);
    analysis_json_open(out, "occasions", '{');
    for (int i = 0; i < ANALYSIS_N_OCCASIONS; i++)
        analysis_json_number(out, analysis_occasion_name((analysis_occasion)i),
                             (double)occasions[i]);
    analysis_json_close(out, "}");
    analysis_json_open(out, "reasons", '{');
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        if (reasons[i] > 0)
            analysis_json_number(out, analysis_reasons[i].name, (double)reasons[i]);
    analysis_json_close(out, "}");
}

static void put_json_downloads(const analysis_node_story *story, GString *out)
{
    analysis_json_begin(out, 2, "slowest_downloads", '[');
    ANALYSIS_EACH(const analysis_download, d, story->downloads) {
        analysis_json_begin(out, 4, NULL, '{');
        analysis_json_number(out, "from_s", d->began_s);
        analysis_json_number(out, "took_s", d->took_s);
        analysis_json_number(out, "bytes", (double)d->bytes);
        analysis_json_number(out, "lost_packets", (double)d->lost);
        analysis_json_bool(out, "complete", d->complete);
        analysis_json_text(out, "agent", d->agent);
        analysis_json_number(out, "unserved_s", d->unserved_s);
        analysis_json_number(out, "outage_s", d->outage_s);
        analysis_json_number(out, "agent_queue_packets", d->queue);
        analysis_json_text(out, "cause", d->cause);
        analysis_json_close(out, "}");
    }
    analysis_json_close(out, "]");
}

static void put_json_setbacks(const analysis_node_story *story, GString *out)
{
    analysis_json_begin(out, 2, "failed_attempts", '[');
    ANALYSIS_EACH_IN(const analysis_setback, setback, story->setbacks) {
        if (setback->succeeded)
            continue;
        analysis_json_begin(out, 4, NULL, '{');
        analysis_json_text(out, "agent", setback->agent);
        analysis_json_number(out, "ended_s", setback->to_s);
        analysis_json_text(out, "sent_by", setback->sender);
        analysis_json_number(out, "status", setback->status ? (double)setback->status : NAN);
        analysis_json_text(out, "why", analysis_setback_words(setback));
        analysis_json_close(out, "}");
    }
    analysis_json_close(out, "]");
}

static void put_json_outages(const analysis_node_story *story, GString *out)
{
    analysis_json_begin(out, 2, "outages", '[');
    ANALYSIS_EACH_IN(const analysis_node_outage, outage, story->outages) {
        analysis_json_begin(out, 4, NULL, '{');
        analysis_json_text(out, "direction", outage->direction);
        analysis_json_number(out, "from_s", outage->from_s);
        analysis_json_number(out, "to_s", outage->to_s);
        analysis_json_bool(out, "censored", outage->censored);
        analysis_json_close(out, "}");
    }
    analysis_json_close(out, "]");
}

void analysis_node_story_json(const analysis_node_story *story, GString *out)
{
    analysis_json_open(out, NULL, '{');
    analysis_json_text(out, "node", story->node);
    analysis_json_number(out, "sent_packets", (double)story->sent);
    analysis_json_number(out, "lost_packets", (double)story->lost);
    analysis_reasons_json(story->reasons, out);
    analysis_json_begin(out, 2, "losses", '[');
    ANALYSIS_EACH(const analysis_node_loss, l, story->losses) {
        analysis_json_begin(out, 4, NULL, '{');
        analysis_json_text(out, "at", l->place);
        analysis_json_text(out, "cause", l->cause);
        analysis_json_text(out, "words", analysis_cause_words(l->cause));
        analysis_json_text(out, "occasion",
                           analysis_occasion_name(analysis_reasons[l->reason].occasion));
        analysis_json_text(out, "reason", analysis_reasons[l->reason].name);
        analysis_json_number(out, "packets", (double)l->packets);
        analysis_json_number(out, "from_s", l->from_s);
        analysis_json_number(out, "to_s", l->to_s);
        analysis_json_number(out, "seconds", (double)l->seconds);
        analysis_json_close(out, "}");
    }
    analysis_json_close(out, "]");
    analysis_json_begin(out, 2, "agents", '[');
    for (guint i = 0; i < story->services->len; i++)
        put_service(story, i, out);
    analysis_json_close(out, "]");
    put_json_outages(story, out);
    put_json_setbacks(story, out);
    put_json_downloads(story, out);
    analysis_json_close(out, "}");
}

/* A value that a sample of sessions does not represent is written as null. */
static double unless_sampled(const analysis_agent_story *story, double value)
{
    return story->is_sample ? NAN : value;
}

static void put_json_agent(const analysis_agent_story *story, const analysis_agent_load *a,
                           GString *out)
{
    analysis_json_begin(out, 4, NULL, '{');
    analysis_json_text(out, "agent", a->name);
    analysis_json_number(out, "capacity_bps", a->capacity_bps > 0 ? a->capacity_bps : NAN);
    analysis_json_number(out, "offered_bps", a->nodes_bps);
    analysis_json_number(out, "load", a->nodes_load);
    analysis_json_number(out, "measured_bps", a->offered_bps);
    analysis_json_number(out, "measured_load", a->load);
    analysis_json_number(out, "signalling", unless_sampled(story, a->signalling));
    analysis_json_number(out, "lost_messages", unless_sampled(story, (double)a->lost_messages));
    analysis_json_number(out, "queue_packets", (double)a->queue_packets);
    analysis_json_number(out, "nodes", unless_sampled(story, (double)a->nodes));
    analysis_json_number(out, "lost_packets", (double)a->lost);
    analysis_json_number(out, "rejected_at_max_bindings",
                         unless_sampled(story, (double)a->rejected));
    analysis_json_number(out, "advertised_percent", a->advertised);
    analysis_json_text(out, "failure", a->failure);
    analysis_json_close(out, "}");
}

/* The member name "" stands for the nodes that no agent served again. */
static void put_refuges(const analysis_agent_failure *f, GString *out)
{
    analysis_json_open(out, "nodes_went_to", '{');
    ANALYSIS_EACH(const analysis_refuge, refuge, f->refuges)
        analysis_json_number(out, refuge->agent ? refuge->agent : "", (double)refuge->nodes);
    analysis_json_close(out, "}");
}

void analysis_agents_json(const analysis_agent_story *story, GString *out)
{
    analysis_json_begin(out, 2, "agents", '[');
    for (guint i = 0; i < story->agents->len; i++)
        put_json_agent(story, g_ptr_array_index(story->agents, i), out);
    analysis_json_close(out, "]");
    analysis_json_bool(out, "nodes_include_abandoned_bindings", story->has_abandoned_bindings);
}

static void put_json_nodes(const analysis_agent_story *story, const char *member,
                           const GPtrArray *nodes, GString *out)
{
    analysis_json_begin(out, 2, member, '[');
    ANALYSIS_EACH(const analysis_heavy_node, n, nodes) {
        g_autofree char *why = analysis_stay_words(story, n);
        analysis_json_begin(out, 4, NULL, '{');
        analysis_json_text(out, "node", n->name);
        analysis_json_number(out, "bps", n->bps);
        analysis_json_number(out, "pps", n->pps);
        analysis_json_number(out, "since_s", n->since_s);
        analysis_json_number(out, "left_s", n->left_s);
        analysis_json_text(out, "stay", n->stay);
        analysis_json_text(out, "why", why);
        analysis_json_close(out, "}");
    }
    analysis_json_close(out, "]");
}

void analysis_agent_story_json(const analysis_agent_story *story, GString *out)
{
    analysis_json_open(out, NULL, '{');
    analysis_json_text(out, "agent", story->self->name);
    analysis_json_number(out, "from_s", story->from_s);
    analysis_json_number(out, "to_s", story->to_s);
    analysis_json_bool(out, "overloaded", analysis_is_overloaded(story));
    if (story->failure) {
        analysis_json_text(out, "failure", story->failure->kind);
        analysis_json_number(out, "failed_s", story->failure->began_s);
        analysis_json_number(out, "back_s", story->failure->ended_s);
    }
    if (story->failure && !story->is_sample) {
        analysis_json_number(out, "nodes_at_failure", (double)story->failure->nodes);
        analysis_json_number(out, "nodes_hit", (double)story->failure->hit);
        analysis_json_number(out, "other_nodes_hit", (double)story->failure->foreign);
        analysis_json_number(out, "outage_mean_s", story->failure->outage_s);
        analysis_json_bool(out, "only_nodes_with_probes", story->failure->is_of_probes);
        analysis_json_number(out, "first_served_again_s", story->failure->first_s);
        analysis_json_number(out, "last_served_again_s", story->failure->last_s);
        put_refuges(story->failure, out);
    }
    if (story->inherited) {
        analysis_json_text(out, "inherited_from", story->inherited->agent);
        analysis_json_number(out, "inherited_nodes", (double)story->inherited->nodes);
        analysis_json_number(out, "inherited_bps", story->inherited->bps);
        analysis_json_number(out, "inherited_nodes_of_all_failures",
                             (double)story->inherited->all_nodes);
        analysis_json_number(out, "inherited_bps_of_all_failures", story->inherited->all_bps);
    }
    analysis_json_text(out, "other_cause", story->other_cause);
    analysis_json_number(out, "nodes_with_traffic", unless_sampled(story, (double)story->n_nodes));
    analysis_json_number(out, "nodes_moved", unless_sampled(story, (double)story->moved));
    analysis_agents_json(story, out);
    put_json_nodes(story, "heaviest_nodes", story->nodes, out);
    put_json_nodes(story, "heaviest_arrivals", story->arrivals, out);
    analysis_json_close(out, "}");
}
