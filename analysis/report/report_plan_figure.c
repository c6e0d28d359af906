/* The figure of a plan. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/base/quantity.h"
#include "analysis/compare/compare.h"
#include "analysis/plot/plot_draw.h"
#include "analysis/report/report_html.h"
#include "analysis/report/stored_plan.h"
#include "analysis/results/key_title.h"

typedef struct plan_chart {
    GArray *points;             /* analysis_plan_point */
    GPtrArray *policies;        /* names of the lines; borrowed */
    GPtrArray *values;          /* distinct values of the key, ascending; borrowed */
    const analysis_requirement *requirement;
    char *key_words;
    int year;                   /* the one that is shown, which is the last */
    bool has_crashes;
    bool numeric;               /* values are placed by their size rather than in equal steps */
    double factor;              /* converts the metric to the unit of its axis */
    double most;                /* largest y so far */
} plan_chart;

static double value_number(const char *value)
{
    const char *unit;
    double number;
    return analysis_quantity(value, &number, &unit) ? number : NAN;
}

static gint by_value_number(gconstpointer a, gconstpointer b)
{
    const double x = value_number(*(char *const *)a), y = value_number(*(char *const *)b);
    return isnan(x) || isnan(y) ? !!isnan(x) - !!isnan(y) : (x > y) - (x < y);
}

static void add_distinct(GPtrArray *texts, const char *text)
{
    if (!g_ptr_array_find_with_equal_func(texts, text, g_str_equal, NULL))
        g_ptr_array_add(texts, (gpointer)text);
}

static bool is_charted(const plan_chart *c, const analysis_plan_point *point)
{
    return point->year == c->year;
}

static void survey_points(plan_chart *c)
{
    ANALYSIS_EACH_IN(const analysis_plan_point, point, c->points)
        c->year = MAX(c->year, point->year);
    ANALYSIS_EACH_IN(const analysis_plan_point, point, c->points) {
        if (!is_charted(c, point))
            continue;
        add_distinct(c->policies, point->policy);
        add_distinct(c->values, point->value);
        c->numeric = c->numeric && !isnan(value_number(point->value));
        c->has_crashes = c->has_crashes || point->is_crash;
    }
    g_ptr_array_sort(c->values, by_value_number);
}

static double value_position(const plan_chart *c, const char *value)
{
    guint at = 0;
    g_ptr_array_find_with_equal_func(c->values, value, g_str_equal, &at);
    return c->numeric ? value_number(value) : at;
}

/* Put a tic at each value, unless its label would run into the one before. */
static void put_value_axis(analysis_plot *p, const plan_chart *c)
{
    const double low = value_position(c, c->values->pdata[0]);
    const double high = value_position(c, c->values->pdata[c->values->len - 1]);
    const double span = high > low ? high - low : fmax(fabs(high), 1);
    const double air = 0.08 * span, pixel = (span + 2 * air) / (p->panel.right - p->panel.left);
    analysis_plot_add(p, "set xrange [%.9g:%.9g]", low - air, high + air);
    analysis_plot_x_label(p, c->key_words);
    g_string_append(p->script, "set xtics (");
    double free_from = -INFINITY;
    ANALYSIS_EACH(const char, value, c->values) {
        const double at = value_position(c, value);
        g_autofree char *tic = analysis_plot_quote_tic(value);
        const double half = pixel * (analysis_plot_text_width(p, value, ANALYSIS_NORMAL_FONT) +
                                     ANALYSIS_MARGIN) / 2;
        if (at - half < free_from)
            continue;
        g_string_append_printf(p->script, "%s%s %.9g", isinf(free_from) ? "" : ", ", tic, at);
        free_from = at + half;
    }
    g_string_append(p->script, ") noenhanced\n");
}

/* Was the policy also tried with a crash? If so, those runs give its answer. */
static bool has_crash_points(const plan_chart *c, const char *policy)
{
    ANALYSIS_EACH_IN(const analysis_plan_point, point, c->points)
        if (is_charted(c, point) && point->is_crash && strcmp(point->policy, policy) == 0)
            return true;
    return false;
}

/* Writes the data for one curve of a policy: its results with a crash, or those without. */
static void put_policy_block(analysis_plot *p, plan_chart *c, const char *policy, bool is_crash)
{
    const bool decides = is_crash == has_crash_points(c, policy);
    analysis_plot_block(p, analysis_print("%s%s", policy, is_crash ? ", crash" : ""),
                        "x y low high at_limit");
    ANALYSIS_EACH_IN(const analysis_plan_point, point, c->points) {
        if (strcmp(point->policy, policy) != 0 || !is_charted(c, point) ||
            point->is_crash != is_crash)
            continue;
        const double place = value_position(c, point->value);
        const analysis_sample y = analysis_metric(p->results, &point->runs, c->requirement->metric);
        const analysis_interval k = analysis_plot_interval(&y);
        if (y.n == 0)
            continue;
        analysis_plot_numbers(p, (double[]){place, c->factor * y.mean, c->factor * k.low,
                                            c->factor * k.high,
                                            decides && point->at_limit && point->holds},
                              5);
        c->most = fmax(c->most, c->factor * fmax(y.mean, k.high));
    }
}

/* Begins the panel and sets the axis of the metric. Values far beyond the limit are left off the
 * scale, since they would compress the values near the limit. */
static void put_metric_axis(analysis_plot *p, const plan_chart *c, const char *label)
{
    enum { FARTHEST = 15 };             /* times the limit */
    const double limit = c->factor * c->requirement->value;
    double top = fmax(c->most, limit), least = INFINITY;
    ANALYSIS_EACH_IN(const analysis_plan_point, point, c->points) {
        const analysis_sample y = analysis_metric(p->results, &point->runs, c->requirement->metric);
        if (is_charted(c, point) && y.n > 0 && c->factor * y.mean > limit)
            least = fmin(least, c->factor * y.mean);
    }
    top = fmin(top, fmax(FARTHEST * limit, 1.5 * least));
    analysis_plot_labelled_panel(p, ANALYSIS_WHOLE_WIDTH, 230, label, analysis_plot_tic_room(top));
    analysis_plot_linear(p, 'y', -0.04 * top, analysis_plot_top(top), 0);
    analysis_plot_add(p, "set clip two");
    analysis_plot_note(p, "%s over replications%s. Dashed line: the requirement. Ring: the "
                       "answer%s",
                       c->year > 0 ? analysis_print("Year %d: means", c->year) : "Means",
                       top < c->most ? "; larger ones are off the scale" : "",
                       c->has_crashes ? ". Solid: after a crash. Dotted: planned outage" : "");
}

static void put_plan_line(analysis_plot *p, guint block, guint policy, const char *colour,
                          bool is_dotted, bool is_in_legend)
{
    g_string_append_printf(p->script, "%s index %u using 1:2 with linespoints %s pt %d lc rgb '%s' "
                           "%s, \\\n     ", p->file, block,
                           is_dotted ? "dt 3 lw 1.5 ps 0.5" : "lw 2 ps 0.9",
                           analysis_plot_point((int)policy), colour,
                           is_in_legend ? analysis_plot_title(p, policy) : "notitle");
    g_string_append_printf(p->script, "%s index %u using 1:3:(0):($4 - $3) with "
                           ANALYSIS_PLOT_WHISKER " lc rgb '%s' notitle, \\\n     ", p->file, block,
                           colour);
    g_string_append_printf(p->script, "%s index %u using 1:($5 > 0 ? $2 : NaN) with points pt 6 "
                           "ps 2.2 lw 1.5 lc rgb '%s' notitle, \\\n     ", p->file, block, colour);
}

static void put_plan_lines(analysis_plot *p, const plan_chart *c)
{
    g_string_append(p->script, "plot ");
    for (guint i = 0, block = 0; i < c->policies->len; i++) {
        const char *policy = c->policies->pdata[i];
        const char *colour = analysis_plot_policy_colour(p, policy);
        const bool crashes = has_crash_points(c, policy);
        put_plan_line(p, block++, i, colour, c->has_crashes, !crashes);
        if (crashes)
            put_plan_line(p, block++, i, colour, false, true);
    }
    g_string_append_printf(p->script, "%.9g with lines dt 2 lw 1.5 lc rgb '#555555' notitle\n",
                           c->factor * c->requirement->value);
}

static void draw_plan_chart(analysis_plot *p, plan_chart *c)
{
    const analysis_metric_row *row = analysis_metric_row_find(c->requirement->metric);
    g_autofree char *label = row->name ? analysis_metric_axis(row, &c->factor)
                                       : g_strdup(c->requirement->metric);
    g_ptr_array_set_size(c->policies, (gint)MIN(c->policies->len, ANALYSIS_MOST_LINES));
    ANALYSIS_EACH(const char, policy, c->policies) {
        put_policy_block(p, c, policy, false);
        if (has_crash_points(c, policy))
            put_policy_block(p, c, policy, true);
    }
    analysis_plot_legend(p, (char *const *)c->policies->pdata, (int)c->policies->len);
    put_metric_axis(p, c, label);
    put_value_axis(p, c);
    put_plan_lines(p, c);
}

static void draw_plan(analysis_plot *p)
{
    g_autofree char *key = analysis_plan_text(p->results, "key");
    g_autofree char *text = analysis_plan_text(p->results, "requirement");
    g_autofree char *words = analysis_key_words(p->results, p->ids, key);
    g_autoptr(GArray) points = analysis_plan_points(p->results);
    g_autoptr(GPtrArray) policies = g_ptr_array_new(), values = g_ptr_array_new();
    analysis_requirement *requirement = analysis_requirement_parse(text, NULL);
    plan_chart c = {.points = points, .policies = policies, .values = values, .numeric = true,
                    .requirement = requirement, .key_words = words, .factor = 1};
    survey_points(&c);
    if (requirement && values->len > 0)
        draw_plan_chart(p, &c);
    else
        analysis_plot_nothing(p, "the plan has no values");
    if (requirement)
        analysis_requirement_free(requirement);
}

const analysis_figure analysis_figure_plan = {
    .name = "plan", .title = "Capacity plan", .help = "", .draw = draw_plan};
