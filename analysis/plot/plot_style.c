/* The look of figures. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/plot/plot_draw.h"

/* Okabe and Ito's colours, with purple in place of yellow, which is hard to see on white. Green is
 * darker than theirs, for prints in grey. Colours from the ninth on are far from the others and
 * from the red of losses, also for people with deuteranopia. */
static const char *const colours[ANALYSIS_COLOURS] = {
    "#0072b2", "#e69f00", "#004d3a", "#cc79a7", "#000000", "#56b4e9", "#d55e00", "#5d3a9b",
    "#0000ff", "#66dd88", "#661100", "#bb44ff", "#1100aa", "#aa0088", "#0066ff", "#bbbb55",
    "#ddbbbb", "#223355", "#cc7755"};
static const int dashes[] = {1, 2, 4, 5, 3, 1, 2, 4};
static const int points[] = {7, 5, 13, 6, 4, 12, 1, 2};       /* no triangles: PDFs squash them */

const char *analysis_plot_colour(int i)
{
    return colours[(size_t)i % G_N_ELEMENTS(colours)];
}

const char *analysis_plot_agent_colour(int i)
{
    enum { BLACK = 4 };
    return analysis_plot_colour(i < BLACK ? i : i + 1);
}

int analysis_plot_point(int i)
{
    return points[(size_t)i % G_N_ELEMENTS(points)];
}

int analysis_plot_dash(int i)
{
    return dashes[(size_t)i % G_N_ELEMENTS(dashes)];
}

void analysis_plot_add(analysis_plot *p, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_string_append_vprintf(p->script, format, args);
    va_end(args);
    g_string_append_c(p->script, '\n');
}

bool analysis_plot_narrow(const analysis_plot *p)
{
    return 4 * p->width < 3 * ANALYSIS_SCREEN_WIDTH;
}

int analysis_plot_usual_height(const analysis_plot *p, int height)
{
    return analysis_plot_narrow(p) ? height * 2 / 3 : height;
}

int analysis_plot_fit(analysis_plot *p, int height, int least)
{
    p->least_fit.stretch = fmax(p->least_fit.stretch, (double)MIN(least, height) / height);
    return MAX((int)(height * p->fit.stretch + 1e-6), 1);
}

int analysis_plot_height(analysis_plot *p, int height)
{
    enum { LEAST_HEIGHT = 64 };
    return analysis_plot_fit(p, analysis_plot_usual_height(p, height), LEAST_HEIGHT);
}

void analysis_plot_panel(analysis_plot *p, int left, int right, int top, int height)
{
    if (p->panels++ == 1)       /* the first panel has drawn plot->texts */
        analysis_plot_add(p, "unset label");
    analysis_plot_add(p, "set lmargin at screen %d. / W; set rmargin at screen %d. / W", left,
                      right);
    analysis_plot_add(p, "set tmargin at screen 1 - %d. / H; set bmargin at screen 1 - %d. / H",
                      top, top + height);
    /* gnuplot puts the numbers of an SVG further from their tics. */
    const int tics_depth = p->options->format == ANALYSIS_SVG ? 29 : 24;
    p->panel = (analysis_panel){.left = left, .right = right, .top = top, .height = height,
                                .tics_depth = tics_depth};
    p->panel_pixels += CLAMP(top + height - p->height, 0, height);
    p->height = MAX(p->height, top + height);
}

void analysis_plot_bound_arrow(analysis_plot *p, double x, double y, double reach,
                               const char *colour)
{
    g_autofree char *end = isnan(reach)
        ? g_strdup_printf("rto screen 0, screen %d. / H", p->panel.height / 14)
        : g_strdup_printf("to first %.8g, first %.8g", x, reach);
    analysis_plot_add(p, "set arrow from first %.8g, first %.8g %s head %s size screen 8. / W, "
                         "25 fixed lw 1.6 lc rgb '%s' front", x, y, end,
                      isnan(reach) ? "nofilled" : "filled", colour);
}

void analysis_plot_define(analysis_plot *p, const char *name, double value)
{
    char text[G_ASCII_DTOSTR_BUF_SIZE];
    g_string_append_printf(p->definitions, "%s = %s\n", name,
                           g_ascii_formatd(text, sizeof text, "%.6g", value));
}

double analysis_plot_top(double most)
{
    return most > 0 ? most * 1.05 : 1;
}
