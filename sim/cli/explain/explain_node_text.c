/* Prints the explanation of a node. See explain_text.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/cli/explain/explain_text.h"

#include <math.h>
#include <string.h>

#include "analysis/base/format.h"
#include "analysis/results/clock.h"
#include "analysis/results/losses.h"
#include "analysis/results/metrics.h"
#include "sim/cli/cli.h"
#include "sim/cli/explain/explain_columns.h"

static void put_story_losses(const analysis_node_story *story, GString *out)
{
    enum { MOST = 8 };
    int64_t shown = 0;
    guint n = story->losses->len > MOST ? MOST - 1 : story->losses->len;
    g_string_append(out, "\n  packets  lost at              from         to  why\n");
    for (guint i = 0; i < n; i++) {
        const analysis_node_loss *l = g_ptr_array_index(story->losses, i);
        bool itself = strcmp(l->place, story->node) == 0;
        sim_put_count(out, COUNT, l->packets);
        g_string_append(out, "  ");
        sim_put_cell(out, -NAME, "%s", itself ? "the node" : l->place);
        sim_put_time(out, TIME, story->clock_s, l->from_s);
        sim_put_time(out, TIME, story->clock_s, l->to_s);
        sim_put_words(out, COUNT + 2 + NAME + 2 * TIME, analysis_cause_words(l->cause));
        shown += l->packets;
    }
    if (shown == story->lost)
        return;
    sim_put_count(out, COUNT, story->lost - shown);
    g_string_append_printf(out, "  at %u other places or for other reasons\n",
                           story->losses->len - n);
}

const char *sim_explain_at(double clock_s, double s)
{
    const char *text = analysis_time_text(clock_s, s, 0);
    bool today = isfinite(clock_s) && strlen(text) == strlen("09:15:00");
    return today ? text : analysis_print("'%.0f s'", s);
}

void sim_explain_paragraph(const char *text, GString *out)
{
    if (!text)
        return;
    g_string_append_c(out, '\n');
    sim_cli_add_words(out, 0, 0, text);
}

/* Advise the user on the most frequent reason for losses. */
static void put_advice(const analysis_node_story *story, const char *again, GString *out)
{
    const analysis_reason most = analysis_main_reason(story);
    for (guint i = 0; most == ANALYSIS_REASON_OVERLOAD && i < story->losses->len; i++) {
        const analysis_node_loss *l = g_ptr_array_index(story->losses, i);
        if (l->reason != ANALYSIS_REASON_OVERLOAD)
            continue;
        g_string_append_printf(out, "\nWhy %s was overloaded: mip6sim explain %s --agent %s --at "
                               "%s\n", l->place, again, l->place,
                               sim_explain_at(story->clock_s, l->worst_s));
        return;
    }
    sim_explain_paragraph(story->advice, out);
}

void sim_explain_reasons(const int64_t reasons[ANALYSIS_N_REASONS], const char *other_cause,
                         GString *out)
{
    bool told[ANALYSIS_N_REASONS] = {false};
    for (;;) {
        int most = -1;
        for (int i = 0; i < ANALYSIS_N_REASONS; i++)
            if (!told[i] && reasons[i] > 0 && (most < 0 || reasons[i] > reasons[most]))
                most = i;
        if (most < 0)
            return;
        told[most] = true;
        sim_put_count(out, COUNT, reasons[most]);
        const char *words = analysis_reasons[most].words;
        if (most == ANALYSIS_REASON_OTHER && other_cause)
            words = analysis_print("%s (most frequent cause of the drop: %s)", words,
                                   analysis_cause_words(other_cause));
        sim_put_words(out, COUNT, words);
    }
}

static void put_unserved_row(double clock_s, double from_s, double to_s, const char *text,
                             GString *out)
{
    sim_put_cell(out, -NAME, "  -");
    sim_put_time(out, TIME, clock_s, from_s);
    sim_put_time(out, TIME, clock_s, to_s);
    sim_put_words(out, NAME + 2 * TIME, text);
}

/* Write a row for the time without an agent after the service `before`. */
static void put_gap(const analysis_node_story *story, const analysis_service *before, double to_s,
                    GString *out)
{
    static const double least_s = 0.001;
    const double home_s = analysis_time_at_home(story, before->to_s, to_s);
    const double away_s = to_s - before->to_s - home_s;
    g_autoptr(GString) text = g_string_new(NULL);
    if (home_s >= least_s)
        g_string_printf(text, "for %s it was at home", analysis_format_seconds(home_s));
    if (away_s >= least_s)
        g_string_append_printf(text, "%sfor %s it had no agent", text->len ? ", and " : "",
                               analysis_format_seconds(away_s));
    if (text->len > 0 && before->misled_by)
        g_string_append_printf(text, ": %s had sent it to one that does not exist",
                               before->misled_by);
    const analysis_setback *setback = analysis_setback_in_gap(story, to_s);
    if (away_s >= least_s && setback && setback->sender && !before->misled_by)
        g_string_append_printf(text, ": %s", analysis_setback_words(setback));
    if (text->len > 0)
        put_unserved_row(story->clock_s, before->to_s, to_s, text->str, out);
}

/* Continue the last column of a service's row, since this text is about a part of its period. */
static void put_within_service(const char *text, GString *out)
{
    sim_put_cell(out, -(NAME + 2 * TIME), "%s", "");
    sim_put_words(out, NAME + 2 * TIME, text);
}

/* Prints each agent failure that the node's binding survived, such as a hang. */
static void put_pauses(const analysis_node_story *story, const analysis_service *s, GString *out)
{
    ANALYSIS_EACH_IN(const analysis_pause, pause, story->pauses)
        if (pause->agent && pause->from_s >= s->from_s && pause->from_s < s->to_s)
            put_within_service(analysis_print(
                "(from %s to %s, %s %s, and forwarded nothing)",
                analysis_time_text(story->clock_s, pause->from_s, 1),
                analysis_time_text(story->clock_s, pause->to_s, 1), pause->agent,
                analysis_trouble_words(pause->event)), out);
}

/* Prints the total time within `s` for which several agents could have received the node's packets,
 * so that the serving agent is unknown. */
static void put_contests(const analysis_node_story *story, const analysis_service *s, GString *out)
{
    double first_s = s->to_s, last_s = 0, seconds = 0;
    ANALYSIS_EACH_IN(const analysis_contest, contest, story->contests) {
        const double from_s = MAX(contest->from_s, s->from_s), to_s = MIN(contest->to_s, s->to_s);
        if (to_s <= from_s)
            continue;
        first_s = MIN(first_s, from_s);
        last_s = to_s;
        seconds += to_s - from_s;
    }
    if (seconds > 0)
        put_within_service(analysis_print(
            "(its agent is unknown for %s between %s and %s: its packets could go to several "
            "agents)", analysis_format_seconds(seconds),
            analysis_time_text(story->clock_s, first_s, 1),
            analysis_time_text(story->clock_s, last_s, 1)), out);
}

/* A binding does not show that packets arrived, so relate it to the measured outages. */
static void put_outage_within(const analysis_node_story *story, const analysis_service *s,
                              GString *out)
{
    const double seconds = analysis_time_in_outage(story, s->from_s, s->to_s);
    if (seconds > 0)
        put_within_service(analysis_print("(in an outage for %s of this time)",
                                          analysis_format_seconds(seconds)), out);
}

static void put_services(const analysis_node_story *story, GString *out)
{
    enum { MOST = 40 };
    const analysis_service *before = NULL;
    g_string_append(out, "\n  bound to         from         to  why\n");
    for (guint i = 0; i < MIN(story->services->len, MOST); i++) {
        const analysis_service *s = g_ptr_array_index(story->services, i);
        g_autofree char *why = analysis_service_words(story, i);
        if (before)
            put_gap(story, before, s->from_s, out);
        sim_put_cell(out, -NAME, "  %s", s->agent);
        sim_put_time(out, TIME, story->clock_s, s->from_s);
        if (story->left_s > s->from_s && story->left_s < s->to_s)
            sim_put_time(out, TIME, story->clock_s, story->left_s);
        else if (s->ended)
            sim_put_time(out, TIME, story->clock_s, s->to_s);
        else
            sim_put_cell(out, TIME, "the end");
        sim_put_words(out, NAME + 2 * TIME, why);
        put_contests(story, s, out);
        put_pauses(story, s, out);
        put_outage_within(story, s, out);
        before = s;
    }
    if (story->services->len <= MOST && before && !analysis_node_has_left(story))
        put_gap(story, before, story->left_s > 0 ? story->left_s : story->end_s, out);
    else if (story->services->len > MOST)
        g_string_append_printf(out, "  ... and %u more (--json has all)\n",
                               story->services->len - MOST);
}

static void put_expiries(const analysis_node_story *story, GString *out)
{
    enum { MOST = 3 };
    if (story->expiries->len == 0)
        return;
    g_autoptr(GString) text = g_string_new("Its registration was expired");
    for (guint i = 0; i < MIN(story->expiries->len, MOST); i++) {
        const analysis_expiry *expiry = &g_array_index(story->expiries, analysis_expiry, i);
        g_string_append_printf(text, "%s from %s to %s", i ? "," : "",
                               analysis_time_text(story->clock_s, expiry->from_s, 1),
                               expiry->to_s == story->end_s
                                   ? "the end"
                                   : analysis_time_text(story->clock_s, expiry->to_s, 1));
    }
    g_string_append(text, story->expiries->len > MOST ? " and later." : ".");
    sim_explain_paragraph(text->str, out);
}

/* List the node's longest outages in the order of time. */
static void put_node_outages(const analysis_node_story *story, GString *out)
{
    enum { MOST = 10 };
    guint shown = 0;
    if (story->outages->len > 0)
        g_string_append(out, "\nOutages attributed to a failure or shutdown, with or without a "
                             "binding:\n  direction        from         to  length\n");
    ANALYSIS_EACH_IN(const analysis_node_outage, outage, story->outages) {
        const double length_s = outage->to_s - outage->from_s;
        guint longer = 0;
        ANALYSIS_EACH_IN(const analysis_node_outage, other, story->outages)
            longer += other->to_s - other->from_s > length_s;
        if (longer >= MOST)
            continue;
        shown++;
        sim_put_cell(out, -NAME, "  %s", outage->direction);
        sim_put_time(out, TIME, story->clock_s, outage->from_s);
        sim_put_time(out, TIME, story->clock_s, outage->to_s);
        g_string_append_printf(out, "  %s%s\n", analysis_format_seconds(length_s),
                               outage->censored ? ", unfinished" : "");
    }
    if (shown < story->outages->len)
        g_string_append_printf(out, "  ... and %u shorter (--json has all)\n",
                               story->outages->len - shown);
}

static void put_setbacks(const analysis_node_story *story, GString *out)
{
    enum { MOST = 10 };
    guint n = 0;
    ANALYSIS_EACH_IN(const analysis_setback, setback, story->setbacks) {
        if (setback->succeeded || n++ >= MOST)
            continue;
        if (n == 1)
            g_string_append(out, "\nRegistrations and reassignments that did not succeed, and when "
                                 "they ended:\n");
        sim_put_time(out, TIME, story->clock_s, setback->to_s);
        sim_put_words(out, TIME, analysis_setback_words(setback));
    }
    if (n > MOST)
        g_string_append_printf(out, "  ... and %u more (--json has all)\n", n - MOST);
}

/* Why a download was slow: "for 58.2 s it had no agent". g_free. */
static char *slowness(const analysis_download *d)
{
    static const double much = 0.1;
    GString *why = g_string_new(NULL);
    if (d->home_s > (1 - much) * d->took_s)
        g_string_append(why, "it was at home, where it needs no agent");
    else if (d->outage_s > fmax(d->unserved_s, much * d->took_s))
        g_string_printf(why, "for %s it was in an outage", analysis_format_seconds(d->outage_s));
    else if (!d->agent || d->unserved_s > much * d->took_s)
        g_string_printf(why, "for %s it had no agent", analysis_format_seconds(d->unserved_s));
    else
        g_string_printf(why, "the sampled queue of %s averaged %s packet%s", d->agent,
                        analysis_format_count(round(d->queue)), round(d->queue) == 1 ? "" : "s");
    if (d->lost > 0)
        g_string_append_printf(why, "; %" G_GINT64_FORMAT " lost", d->lost);
    if (d->cause)
        g_string_append_printf(why, "%s: %s", d->lost > 0 ? ", main cause" : "; packets lost then",
                               analysis_cause_words(d->cause));
    if (!d->complete)
        g_string_append(why, "; it was never completed");
    return g_string_free(why, FALSE);
}

static void put_story_downloads(const analysis_node_story *story, GString *out)
{
    if (story->downloads->len == 0)
        return;
    g_string_append_printf(out, "The slowest %s of %s:\n"
                           "  arrived          asked       took  meanwhile\n", story->transfers,
                           story->node);
    ANALYSIS_EACH(const analysis_download, d, story->downloads) {
        g_autofree char *why = slowness(d);
        sim_put_cell(out, -NAME, "  %s", analysis_value_text(ANALYSIS_BYTES, (double)d->bytes));
        sim_put_time(out, TIME, story->clock_s, d->began_s);
        sim_put_cell(out, TIME, "%s", analysis_format_seconds(d->took_s));
        sim_put_words(out, NAME + 2 * TIME, why);
    }
    g_string_append_c(out, '\n');
}

/* Could many of the node's packets still be queued when the run ends? The run counts such packets
 * only for all nodes together. The router holds some for a node without an agent. */
static bool may_have_queued(const analysis_node_story *story)
{
    static const double much = 0.01;
    if (story->sent == story->lost || story->left_s > 0 || story->in_flight_share == 0)
        return false;
    return story->in_flight_share >= much || (story->services->len == 0 && story->lost > 0);
}

void sim_explain_node(const analysis_node_story *story, const char *again, GString *out)
{
    put_story_downloads(story, out);
    const char *lost = analysis_format_count((double)story->lost);
    const char *sent = analysis_format_count((double)story->sent);
    if (story->sent == 0)
        g_string_append_printf(out, "%s had no traffic.\n", story->node);
    else if (story->lost == 0 && story->sent == 1)
        g_string_append_printf(out, "%s did not lose its only packet.\n", story->node);
    else if (story->lost == 0)
        g_string_append_printf(out, "%s lost none of its %s packets.\n", story->node, sent);
    else
        g_string_append_printf(out, "%s lost %s of its %s packet%s (%s; whole run, both "
                               "directions):\n", story->node, lost, sent,
                               story->sent == 1 ? "" : "s",
                               analysis_value_text(ANALYSIS_SHARE, (double)story->lost /
                                                                   (double)story->sent));
    sim_explain_reasons(story->reasons, NULL, out);
    if (may_have_queued(story))
        g_string_append(out, "Packets that were still queued at the end do not count as lost.\n");
    if (story->lost > 0) {
        put_advice(story, again, out);
        put_story_losses(story, out);
    }
    if (story->services->len > 0)
        put_services(story, out);
    else if (analysis_time_at_home(story, 0, INFINITY) > 0)
        g_string_append_printf(out, "It never registered, and was at home for %s.\n",
                               analysis_format_seconds(analysis_time_at_home(story, 0, INFINITY)));
    else
        g_string_append(out, "No agent ever served it.\n");
    if (story->left_s > 0)
        g_string_append_printf(out, "%s left the simulation at %s.\n", story->node,
                               analysis_time_text(story->clock_s, story->left_s, 1));
    put_expiries(story, out);
    put_node_outages(story, out);
    put_setbacks(story, out);
    sim_explain_paragraph(story->takeover_limit, out);
    sim_explain_paragraph(story->attacks, out);
}
