/* Queues over time, in a lane for each agent. See figure_time.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/base/agent_limit.h"
#include "analysis/base/format.h"
#include "analysis/base/metrics.h"
#include "analysis/figures/failure_marks.h"
#include "analysis/figures/figure_time.h"
#include "analysis/figures/overflow_marks.h"

enum { LANES_HEIGHT = 144, LANE_LEAST = 17, LANE_MOST = 56, LANE_GAP = 5, NAME_GAP = 10 };

#define AREA "lc rgb '#8fbfdd'"
#define PEAK "lines lw 1.3 dt (6,4) lc rgb '#d55e00'"

/* A single lane is as high as two, because the label of the y axis needs that length. */
static int lane_step(const agents *a)
{
    return a->n_named > 1 ? CLAMP(LANES_HEIGHT / a->n_named, LANE_LEAST, LANE_MOST) : 2 * LANE_MOST;
}

/* The room for names on the right of the lanes. */
static int name_room(const analysis_plot *p, const agents *a)
{
    int longest = ANALYSIS_RIGHT;
    ANALYSIS_EACH(const char, name, a->names)
        longest = MAX(longest, analysis_plot_text_width(p, name, ANALYSIS_NORMAL_FONT));
    return MIN(longest, p->width * 3 / 10);
}

enum { MOST_ABSENCES = 100, FIRST_TAG = 100, WORDS_GAP = 8, BAR_GAP = 16 };

static const char *absence_words(const analysis_agent_samples *agent, const analysis_absence *away)
{
    if (away->failed)
        return away->drains ? "shut down" : "failed";
    return analysis_agent_is_down(agent) ? "down" : "not joined";
}

/* The pixel of a lane at which a time lies; times outside the view are at its ends. */
static double lane_pixel(const analysis_plot *p, const series *s, double t_s)
{
    return (p->panel.right - p->panel.left) * (CLAMP(t_s, s->from_s, s->to_s) - s->from_s) /
           (s->to_s - s->from_s);
}

/* Does the queue stay below a label between two pixels of its lane? */
static bool is_free_of_queue(const analysis_plot *p, const series *s, const agents *a,
                             const analysis_agent_samples *agent, double from, double to)
{
    bool is_high = false;       /* a sample holds until the next one */
    ANALYSIS_EACH_IN(const analysis_load_sample, sample, agent->samples) {
        const double at = lane_pixel(p, s, sample->t_s);
        if (at >= to || (is_high && at > from))
            break;
        is_high = (double)sample->queue_packets > a->highest / 4;
    }
    return !is_high;
}

/* Say why an agent is absent: on its bar, or beside a bar that is too short, where the label must
 * keep clear of other bars and of the queue. Without room, the caption gives the reason. *taken:
 * the pixel up to which earlier bars and labels reach, or -INFINITY. */
static void label_absence(analysis_plot *p, const series *s, const agents *a,
                          const analysis_agent_samples *agent, const analysis_absence *away,
                          double *taken)
{
    const char *words = absence_words(agent, away);
    const double width = analysis_plot_text_width(p, words, ANALYSIS_SMALL_FONT) + WORDS_GAP;
    const double from = lane_pixel(p, s, away->from_s), to = lane_pixel(p, s, away->to_s);
    double free_to = lane_pixel(p, s, s->to_s);
    ANALYSIS_EACH_IN(const analysis_absence, other, agent->absences)
        if (other->from_s >= away->to_s && other->from_s < s->to_s)
            free_to = fmin(free_to, lane_pixel(p, s, other->from_s) - BAR_GAP);
    const bool fits_after = to + width <= free_to &&
                            is_free_of_queue(p, s, a, agent, to, to + width);
    const bool fits_before = from - width >= fmax(*taken + BAR_GAP, 0) &&
                             is_free_of_queue(p, s, a, agent, from - width, from);
    const double begin = to - from > width ? (from + to - width) / 2
                       : fits_after ? to : fits_before ? from - width : NAN;
    if (isnan(begin)) {
        analysis_plot_warn(p, "The bar of %s that begins %.6g s into the run means: %s",
                           agent->name, away->from_s, words);
        return;
    }
    *taken = fmax(*taken, begin + width);
    analysis_plot_add(p, "set label '%s' at first %.10g, graph 0.5 center front boxed font SMALL",
                      words, s->from_s + (s->to_s - s->from_s) * (begin + width / 2) /
                                             lane_pixel(p, s, s->to_s));
}

/* Draw a bar through the lane while the agent is out of service; a drain is not part of it. Of
 * consecutive bars with the same reason, such as "failed", only the first is labelled. Returns the
 * number of bars. */
static int mark_absences(analysis_plot *p, const series *s, const agents *a,
                         const analysis_agent_samples *agent)
{
    int n = 0;
    double taken = -INFINITY;
    const char *said = "";
    ANALYSIS_EACH_IN(const analysis_absence, whole, agent->absences) {
        analysis_absence away = *whole;
        away.from_s = fmax(whole->stopped_s, s->from_s);
        away.to_s = fmin(whole->to_s, s->to_s);
        if (away.to_s <= away.from_s || n == MOST_ABSENCES)
            continue;
        if (strcmp(absence_words(agent, &away), said) != 0)
            label_absence(p, s, a, agent, &away, &taken);
        said = absence_words(agent, &away);
        taken = fmax(taken, lane_pixel(p, s, away.to_s));
        analysis_plot_add(p, "set arrow %d from %.10g, graph 0.5 to %.10g, graph 0.5 nohead lw 3 "
                          "lc rgb '#000000'", FIRST_TAG + n++, away.from_s, away.to_s);
    }
    return n;
}

double analysis_time_peak(analysis_plot *p, const char *ids)
{
    return fmax(0, analysis_number(p->results, "SELECT max(value) FROM metric WHERE run_id IN (%s)"
                                               " AND name = 'peak_queue_packets'", ids));
}

/* The plot element for the line at an agent's measured peak, or "". The line begins after the
 * warm-up, as the measurement does. */
static const char *peak_line(analysis_plot *p, int64_t run_id, const analysis_agent_samples *agent,
                             double *most)
{
    const double peak = analysis_number(p->results,
        "SELECT max(value) FROM metric WHERE run_id = %" G_GINT64_FORMAT " AND node_id = %"
        G_GINT64_FORMAT " AND name = 'peak_queue_packets'", run_id, agent->id);
    if (!(peak > 0))
        return "";
    *most = fmax(*most, peak);
    return analysis_print(", x < %.10g ? NaN : %.1f with " PEAK,
                          analysis_warm_up_s(p->results, run_id), peak);
}

/* The loss in a panel's heading has all causes, so this says how much of it the red marks are. */
static const char *overflow_words(analysis_plot *p, const char *id)
{
    if (!analysis_has_table(p->results, "measured_loss"))
        return "";
    const double share = analysis_number(p->results,
        "SELECT (SELECT total(packets) FROM measured_loss WHERE run_id = %s"
        " AND cause = 'queue-full') / value FROM metric WHERE run_id = %s"
        " AND name = 'sent_packets' AND node_id IS NULL", id, id);
    if (!(share > 0))
        return "";
    return analysis_print("; %s lost in full agent queues", analysis_plot_percent(share));
}

/* The peak queue varies widely between replications, so the heading adds a mean that differs. */
static const char *mean_peak_words(analysis_plot *p, guint g, double peak)
{
    const analysis_sample all = analysis_metric(p->results, analysis_plot_group(p, g),
                                                "peak_queue_packets");
    if (all.n < 2 || round(all.mean) == peak)
        return "";
    return analysis_print(" (mean of %zu runs: %s)", all.n, analysis_format_count(round(all.mean)));
}

/* A queue can exceed its limit, because it always accepts signalling that has priority. */
static const char *priority_words(analysis_plot *p, int64_t run_id)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(p->results, run_id,
        "SELECT node_id, value FROM metric WHERE run_id = ?1 AND name = 'peak_queue_packets'"
        " AND node_id IS NOT NULL AND EXISTS (SELECT 1 FROM run_param WHERE run_id = ?1"
        " AND key GLOB 'home-agent*.signalling-priority' AND value = 'on')"
        " ORDER BY value DESC LIMIT 1");
    if (!analysis_row(p->results, s))
        return "";
    const double limit = analysis_agent_limit(p->results, run_id, sqlite3_column_int64(s, 0),
                                              "queue-limit", "agent-queue-limit");
    return limit > 0 && sqlite3_column_double(s, 1) > limit
        ? analysis_print(", limit %s plus signalling", analysis_format_count(limit)) : "";
}

static void put_peak_heading(analysis_plot *p, guint g)
{
    const int64_t run_id = analysis_plot_run(p, g);
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, run_id);
    const double peak = analysis_time_peak(p, id);
    const char *when = analysis_warm_up_s(p->results, run_id) > 0 ? "after warm-up" : "of the run";
    if (peak > 0)
        analysis_plot_heading(p, analysis_print("peak queue %s: %s packet%s%s%s%s", when,
                                                analysis_format_count(peak), peak == 1 ? "" : "s",
                                                mean_peak_words(p, g, peak),
                                                priority_words(p, run_id), overflow_words(p, id)),
                              ANALYSIS_SMALL_FONT);
}

static void put_lane(analysis_plot *p, const series *s, const agents *a, guint g, guint i,
                     double *most)
{
    const int room = name_room(p, a);
    const char *name = analysis_plot_shorten(p, a->names->pdata[i], ANALYSIS_NORMAL_FONT, room);
    g_autofree char *quoted = analysis_plot_quote(name);
    analysis_plot_add(p, "set label 3 %s noenhanced at screen %d. / W, graph 0.5 left", quoted,
                      p->panel.right + NAME_GAP);
    if (analysis_time_put_samples(p, s, a, g, i, most) == 0) {
        analysis_plot_add(p, "set label 4 'not in this run' at graph 0.5,0.45 center");
        analysis_plot_add(p, "plot NaN notitle");
        return;
    }
    const analysis_agent_samples *agent = analysis_time_agent(a, g, i);
    int bars = mark_absences(p, s, a, agent);
    const int overflows = analysis_plot_mark_overflows(p, a->panels[g].run_id, agent, s->from_s,
                                                       s->to_s);
    analysis_plot_add(p, "plot %s index %d with filledcurves x1 " AREA ", "
                      "%s index %d with lines lw 1.2 lc rgb '#00507d'%s", p->file, p->blocks - 1,
                      p->file, p->blocks - 1, peak_line(p, a->panels[g].run_id, agent, most));
    analysis_plot_unmark_overflows(p, overflows);
    if (bars > 0)
        analysis_plot_add(p, "unset for [tag = %d:%d] arrow tag", FIRST_TAG, FIRST_TAG + bars - 1);
}

void analysis_time_put_lanes(analysis_plot *p, const series *s, agents *a, guint g, double *most)
{
    const int step = lane_step(a), right = p->width - ANALYSIS_MARGIN - name_room(p, a) - NAME_GAP;
    int lane = 0;
    analysis_plot_heading(p, p->labels[g], ANALYSIS_LARGE_FONT);
    put_peak_heading(p, g);
    const int top = p->top + ANALYSIS_HEADING_GAP;
    analysis_plot_y_label(p, s->label, top, step * a->n_named);
    analysis_time_choose_agents(p, s, a, g, 1);
    for (guint i = 0; i < a->names->len; i++) {
        if (!a->named[i])
            continue;
        const bool is_lowest = g + 1 == p->shown && lane + 1 == a->n_named;
        analysis_plot_panel(p, p->left, right, top + step * lane, step - LANE_GAP);
        if (lane == 0 && s->around)
            analysis_plot_mark_failures(p, a->panels[g].run_id);
        if (lane == 0 || is_lowest)
            analysis_plot_time_axis(p, s->from_s, s->to_s, is_lowest);
        put_lane(p, s, a, g, i, most);
        analysis_plot_add(p, "unset label");
        lane++;
    }
    p->top = p->height + PANEL_GAP;
}

double analysis_time_lane_tic(double most)
{
    static const double steps[] = {8, 6, 5, 4, 3, 2.5, 2, 1.5, 1};
    double decade = pow(10, floor(log10(most)));
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++)
        if (steps[i] * decade <= most * (1 + 1e-9))
            return steps[i] * decade;
    return most;
}

static void put_lanes_legend(analysis_plot *p, const char *runs)
{
    char *labels[3] = {(char *)"samples"};
    const char *styles[3] = {"lines lw 9 " AREA};
    int n = 1;
    if (analysis_time_peak(p, runs) > 0) {
        labels[n] = (char *)"peak, also between samples";
        styles[n++] = PEAK;
    }
    if (analysis_plot_has_overflows(p, runs)) {
        labels[n] = (char *)"overflow";
        styles[n++] = "lines lw 5 lc rgb '" ANALYSIS_OVERFLOW_COLOUR "'";
    }
    analysis_plot_legend_panel(p, labels, styles, n);
}

void analysis_time_begin_lanes(analysis_plot *p)
{
    g_autofree char *runs = analysis_plot_run_ids(p);
    for (guint g = 0; g < p->shown; g++) {
        const char *id = analysis_print("%" G_GINT64_FORMAT, analysis_plot_run(p, g));
        const char *aliased = analysis_aliased_queue_note(p->results, id, 1);
        if (aliased)
            analysis_plot_warn(p, "Under %s, %s", analysis_plot_group(p, g)->policy, aliased);
    }
    put_lanes_legend(p, runs);
    analysis_plot_add(p, "unset key; set xtics scale 0.4; set ytics (TIC) font SMALL");
    analysis_plot_add(p, "set style textbox opaque noborder margins 0.5,0.1");
}
