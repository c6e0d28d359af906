/* Time axes. See plot_draw.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/format.h"
#include "analysis/plot/plot_draw.h"
#include "analysis/results/clock.h"

/* Label of a tic: "08:00", with seconds if tics are less than a minute apart. */
static char *label_of(double clock_s, double t_s, double step)
{
    enum { MINUTE = 60, HOURS_AND_MINUTES = 5, SECONDS = 3 };
    const char *text = analysis_time_text(clock_s, t_s, 0);
    return step < MINUTE ? g_strdup(text) : g_strdup_printf("%.*s%s", HOURS_AND_MINUTES, text,
                                                            text + HOURS_AND_MINUTES + SECONDS);
}

/* The first tic at a round time of day, and the smallest step at which the labels have room. */
static double first_clock_tic(const analysis_plot *p, double clock_s, double from_s, double to_s,
                              double *step)
{
    enum { MOST_TICS = 10, LABEL_GAP = 10 };
    const double pixels_per_s = (p->panel.right - p->panel.left) / (to_s - from_s);
    for (int most = MOST_TICS;; most--) {
        const double first = analysis_clock_tics(clock_s, from_s, to_s, most, step);
        double before = -INFINITY, needed = 0;      /* widths in pixels */
        for (int i = 0; first + i * *step <= to_s; i++) {
            g_autofree char *label = label_of(clock_s, first + i * *step, *step);
            const int width = analysis_plot_text_width(p, label, ANALYSIS_NORMAL_FONT);
            needed = fmax(needed, (before + width) / 2 + LABEL_GAP);
            before = width;
        }
        if (most == 1 || needed <= *step * pixels_per_s)
            return first;
    }
}

/* A label that would leave the picture on the right is omitted. */
static void put_clock_tics(analysis_plot *p, double clock_s, double from_s, double to_s,
                           bool labelled)
{
    const double pixels_per_s = (p->panel.right - p->panel.left) / (to_s - from_s);
    double step;
    const double first = first_clock_tic(p, clock_s, from_s, to_s, &step);
    g_string_append(p->script, "set xtics (");
    for (int i = 0; first + i * step <= to_s; i++) {
        char at[G_ASCII_DTOSTR_BUF_SIZE];
        const double t_s = first + i * step;
        g_autofree char *label = label_of(clock_s, t_s, step);
        const bool fits = analysis_plot_text_width(p, label, ANALYSIS_NORMAL_FONT) / 2.0 <=
                          (to_s - t_s) * pixels_per_s + ANALYSIS_RIGHT;
        g_string_append_printf(p->script, "%s'%s' %s", i > 0 ? ", " : "",
                               labelled && fits ? label : "",
                               g_ascii_formatd(at, sizeof at, "%.10g", t_s));
    }
    g_string_append(p->script, ")\n");
}

static void put_time_tics(analysis_plot *p, double from_s, double to_s, bool labelled)
{
    const double clock_s = analysis_clock_of(p->results, p->ids);
    to_s = to_s > from_s ? to_s : from_s + 1;
    analysis_plot_linear(p, 'x', from_s, to_s, 0);
    if (isnan(clock_s))
        analysis_plot_add(p, "set format x '%s'", labelled ? "%g" : "");
    else
        put_clock_tics(p, clock_s, from_s, to_s, labelled);
}

static const char *time_axis_words(const analysis_plot *p)
{
    const bool has_clock = !isnan(analysis_clock_of(p->results, p->ids));
    const char *time = has_clock ? "time of day" : "simulated time, s";
    return analysis_print("%s%s", time, p->shaded ? " (shaded: warm-up)" : "");
}

void analysis_plot_time(analysis_plot *p, double from_s, double to_s, G_GNUC_UNUSED int most)
{
    put_time_tics(p, from_s, to_s, false);
}

void analysis_plot_time_labels(analysis_plot *p, double from_s, double to_s, G_GNUC_UNUSED int most)
{
    put_time_tics(p, from_s, to_s, true);
    analysis_plot_add(p, "set xlabel '%s'", time_axis_words(p));
}

analysis_time_range analysis_plot_window(analysis_plot *p, double from_s, double to_s)
{
    const double *from = p->options->from_s, *to = p->options->to_s;
    analysis_time_range w = {from ? *from : from_s, to ? *to : to_s};
    if (from || to)
        analysis_plot_note(p, "Losses are those of the whole run after the warm-up");
    /* One option alone may lie beyond the other end of the figure's own window. */
    if (w.from_s >= w.to_s && to && !from)
        w.from_s = 0;
    if (w.from_s >= w.to_s && from && !to)
        w.to_s = analysis_number(p->results, "SELECT max(simulated_ns) / 1e9 FROM run"
                                             " WHERE run_id IN (%s)", p->ids);
    return w;
}

bool analysis_plot_clip(const analysis_plot *p, double *from_s, double *to_s)
{
    if (p->options->from_s)
        *from_s = fmax(*from_s, *p->options->from_s);
    if (p->options->to_s)
        *to_s = fmin(*to_s, *p->options->to_s);
    return *from_s <= *to_s;
}

void analysis_plot_time_axis(analysis_plot *p, double from_s, double to_s, bool labelled)
{
    put_time_tics(p, from_s, to_s, labelled);
    if (labelled)
        analysis_plot_x_label(p, time_axis_words(p));
}

/* The shade lies behind the data, whose colours must match the legend. */
void analysis_plot_warm_up_in(analysis_plot *p, int64_t run_id, double from_s, const char *colour)
{
    double end_s = analysis_warm_up_s(p->results, run_id);
    char end[G_ASCII_DTOSTR_BUF_SIZE];
    if (end_s <= from_s) {
        analysis_plot_add(p, "unset object 1");
        return;
    }
    p->shaded = true;
    analysis_plot_add(p, "set object 1 rectangle from graph 0, graph 0 to first %s, graph 1 behind "
                      "clip fc rgb '%s' fs solid noborder",
                      g_ascii_formatd(end, sizeof end, "%.10g", end_s), colour);
}

void analysis_plot_warm_up(analysis_plot *p, int64_t run_id, double from_s)
{
    analysis_plot_warm_up_in(p, run_id, from_s, "#e8e8e8");
}

void analysis_plot_tell_standby(analysis_plot *p)
{
    if (analysis_any(p->results, "SELECT 1 FROM run_param WHERE run_id IN (%s)"
                                 " AND key = 'system.kind' AND value = 'active-standby'", p->ids))
        analysis_plot_note(p, "A standby agent counts as in service, without load");
}
