/* Which groups of runs a figure shows, how each looks, and which replication stands for it. See
 * plot_draw.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/accuracy/omitted.h"
#include "analysis/accuracy/run_loss.h"
#include "analysis/accuracy/typical.h"
#include "analysis/base/format.h"
#include "analysis/plot/plot_draw.h"
#include "analysis/results/metrics.h"

/* Dash types tell at most this many points of a sweep apart. */
enum { MOST_DASHES = 5 };

/* ---- colours ------------------------------------------------------------------------------ */

/* These policies have the same colour in all files. */
static const char *const usual_policies[] = {"static-dhaad", "hybrid:tuned", "fair:safe",
                                             "hybrid:safe", "oracle"};

static bool has_text(GPtrArray *texts, const char *text, guint *place)
{
    return g_ptr_array_find_with_equal_func(texts, text, g_str_equal, place);
}

const char *analysis_plot_policy_colour(const analysis_plot *p, const char *policy)
{
    GPtrArray *all = p->subject->policies;
    g_autoptr(GPtrArray) by_colour = g_ptr_array_new();
    guint place = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(usual_policies); i++)
        g_ptr_array_add(by_colour, has_text(all, usual_policies[i], NULL)
                                       ? (gpointer)usual_policies[i] : (gpointer)"");
    ANALYSIS_EACH(char, other, all) {
        if (has_text(by_colour, other, NULL))
            continue;
        if (has_text(by_colour, "", &place))
            by_colour->pdata[place] = other;
        else
            g_ptr_array_add(by_colour, other);
    }
    return analysis_plot_colour(has_text(by_colour, policy, &place) ? (int)place : 0);
}

/* ---- selecting ---------------------------------------------------------------------------- */

static guint series_of_policy(const GArray *all, const char *policy)
{
    guint n = 0;
    ANALYSIS_EACH_IN(const analysis_series, s, all)
        n += strcmp(s->policy, policy) == 0;
    return n;
}

static GPtrArray *select_policies(analysis_plot *p, const GArray *all)
{
    GPtrArray *policies = g_ptr_array_new();
    ANALYSIS_EACH_IN(const analysis_series, s, all)
        if (!has_text(policies, s->policy, NULL))
            g_ptr_array_add(policies, (gpointer)s->policy);
    if (policies->len <= ANALYSIS_MOST_SERIES)
        return policies;
    g_ptr_array_add(policies, NULL);
    g_autofree char *others = g_strjoinv(", ", (char **)policies->pdata + ANALYSIS_MOST_SERIES);
    analysis_plot_note(p, "Not shown: %s (--policies selects them)", others);
    g_ptr_array_set_size(policies, ANALYSIS_MOST_SERIES);
    return policies;
}

double analysis_plot_severity(const analysis_plot *p, const analysis_runs *runs)
{
    const double undelivered = fmax(analysis_metric(p->results, runs, "loss_ratio").mean, 0) +
                               analysis_queued_share(p->results, runs);
    return undelivered + 1e-9 * fmax(analysis_metric(p->results, runs, "busiest_load").mean, 0);
}

/* The place among `points` of the one with the most severe series; the last of equals. */
static guint worst_point(const GArray *all, GPtrArray *points)
{
    guint worst = 0, place;
    double severity = 0;
    ANALYSIS_EACH_IN(const analysis_series, s, all)
        if (s->severity >= severity && has_text(points, s->point, &place)) {
            severity = s->severity;
            worst = place;
        }
    return worst;
}

/* The text of a point continues the name of a policy, as in ", traffic.load=80 %". */
static void tell_omitted_points(analysis_plot *p, const GPtrArray *points, GPtrArray *shown)
{
    enum { MOST_NAMED = 6 };
    g_autoptr(GString) names = g_string_new(NULL);
    guint omitted = 0;
    ANALYSIS_EACH(const char, point, points)
        if (!has_text(shown, point, NULL) && omitted++ < MOST_NAMED)
            g_string_append_printf(names, "%s%s", omitted > 1 ? "; " : "",
                                   point + strspn(point, ", "));
    if (omitted > MOST_NAMED)
        g_string_append_printf(names, "; and %u more", omitted - MOST_NAMED);
    analysis_plot_note(p, "%u of %u points are shown. Not shown: %s (--runs selects them)",
                       shown->len, points->len, names->str);
}

/* The text of a point without its first key, which is the key with the most values. */
static const char *other_keys_of(const char *point)
{
    const char *rest = *point ? strstr(point + 1, ", ") : NULL;
    return rest ? rest : "";
}

/* Returns the points that differ from the worst one only in the first key, or all points if no
 * other does. If the points shown differed in two keys at once, a reader could not tell which of
 * the keys causes a difference. */
static GPtrArray *points_along_one_key(const GArray *all, GPtrArray *points)
{
    const char *fixed = other_keys_of(points->pdata[worst_point(all, points)]);
    g_autoptr(GPtrArray) along = g_ptr_array_new();
    ANALYSIS_EACH(char, point, points)
        if (strcmp(other_keys_of(point), fixed) == 0)
            g_ptr_array_add(along, point);
    return g_ptr_array_ref(along->len > 1 ? along : points);
}

/* Whole points along one key, evenly spread from the first to the last, of which the worst point
 * replaces the nearest. swept: the policies that have several. */
static GPtrArray *select_points(analysis_plot *p, const GArray *all, GPtrArray *swept, guint most)
{
    g_autoptr(GHashTable) known = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) points = g_ptr_array_new();
    ANALYSIS_EACH_IN(const analysis_series, s, all)
        if (has_text(swept, s->policy, NULL) && g_hash_table_add(known, (gpointer)s->point))
            g_ptr_array_add(points, (gpointer)s->point);
    if (points->len <= most)
        return g_steal_pointer(&points);
    g_autoptr(GPtrArray) along = points_along_one_key(all, points);
    most = MIN(most, along->len);
    const guint worst = worst_point(all, along), last = along->len - 1;
    guint nearest = (worst * (most - 1) + last / 2) / last;
    if (most > 2 && worst > 0 && worst < last)      /* keep both ends */
        nearest = CLAMP(nearest, 1, most - 2);
    GPtrArray *shown = g_ptr_array_new();
    for (guint i = 0; i < most; i++) {
        const guint evenly = (i * last + (most - 1) / 2) / (most - 1);
        g_ptr_array_add(shown, along->pdata[i == nearest ? worst : evenly]);
    }
    tell_omitted_points(p, points, shown);
    return shown;
}

/* Colour stands for the policy, and the rest for the point. In a file with a single policy, colours
 * are free to tell points apart. */
static void set_look(const analysis_plot *p, analysis_series *s, guint policy, guint point,
                     guint points)
{
    bool by_point = points > 1 && p->subject->policies->len == 1;
    int style = (int)(points > 1 ? point : policy);
    s->colour = by_point ? analysis_plot_colour(style) : analysis_plot_policy_colour(p, s->policy);
    s->dash = analysis_plot_dash(style);
    s->mark = analysis_plot_point(style);
    s->fill = points > 1 && !by_point ? 0.2 + 0.8 * point / (points - 1) : 1;
}

void analysis_plot_select(analysis_plot *p, GArray *all)
{
    g_autoptr(GPtrArray) policies = select_policies(p, all), swept = g_ptr_array_new();
    ANALYSIS_EACH(char, policy, policies)
        if (series_of_policy(all, policy) > 1)
            g_ptr_array_add(swept, policy);
    guint room = (ANALYSIS_MOST_SERIES - policies->len + swept->len) / MAX(swept->len, 1);
    if (all->len <= ANALYSIS_MOST_IF_COMPLETE)
        room = all->len;
    guint distinct = p->subject->policies->len == 1 ? ANALYSIS_MOST_LINES : MOST_DASHES;
    g_autoptr(GPtrArray) points = select_points(p, all, swept, CLAMP(room, 2, distinct));
    guint kept = 0;
    ANALYSIS_EACH_IN(analysis_series, s, all) {
        guint policy, point = 0;
        bool varies = has_text(swept, s->policy, NULL);
        if (!has_text(policies, s->policy, &policy) ||
            (varies && !has_text(points, s->point, &point)))
            continue;
        set_look(p, s, varies || swept->len == 0 ? policy : 0, point, varies ? points->len : 1);
        g_array_index(all, analysis_series, kept++) = *s;
    }
    g_array_set_size(all, kept);
}

guint analysis_plot_shown(analysis_plot *p)
{
    const analysis_subject *t = p->subject;
    if (p->series)
        return p->series->len;
    p->series = g_array_new(FALSE, FALSE, sizeof(analysis_series));
    for (guint g = 0; g < t->groups->len; g++) {
        const analysis_runs *runs = t->groups->pdata[g];
        const char *point = t->labels[g] + strlen(analysis_subject_name(t, runs->policy));
        analysis_series s = {.policy = runs->policy, .point = point, .index = g,
                             .severity = analysis_plot_severity(p, runs)};
        g_array_append_val(p->series, s);
    }
    analysis_plot_select(p, p->series);
    g_autoptr(GArray) run_ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    for (guint g = 0; g < p->series->len; g++) {
        const GArray *own = analysis_plot_group(p, g)->run_ids;
        g_array_append_vals(run_ids, own->data, own->len);
        p->labels[g] = t->legends[analysis_plot_series(p, g)->index];
    }
    g_free(p->ids);
    p->ids = analysis_ids(run_ids);
    return p->series->len;
}

void analysis_plot_plain_labels(analysis_plot *p)
{
    for (guint g = 0; g < analysis_plot_shown(p); g++)
        p->labels[g] = p->subject->labels[analysis_plot_series(p, g)->index];
}

const analysis_series *analysis_plot_series(const analysis_plot *p, guint g)
{
    return &g_array_index(p->series, analysis_series, g);
}

const analysis_runs *analysis_plot_group(const analysis_plot *p, guint g)
{
    return p->subject->groups->pdata[p->series ? analysis_plot_series(p, g)->index : g];
}

/* ---- what a series measures --------------------------------------------------------------- */

double analysis_plot_bound_reach(const analysis_plot *p, const analysis_runs *runs,
                                 const char *metric)
{
    const analysis_metric_row *row = analysis_metric_row_find(metric);
    const double queued = analysis_is_loss_share(row) && !row->of_class
        ? analysis_queued_share(p->results, runs) : 0;
    const bool is_bound = queued > 0 && analysis_runs_are_censored(p->results, runs, row);
    return is_bound ? analysis_metric(p->results, runs, metric).mean + queued : NAN;
}

const char *analysis_plot_qualified(analysis_plot *p, const char *metric, const char *label)
{
    if (analysis_metric_row_find(metric)->node_counts &&
        analysis_unequal_agents(p->results, p->ids))
        return analysis_print("%s (per unit of capacity)", label);
    if (strcmp(metric, "peak_queue_packets") == 0)
        analysis_plot_note(p, "The peak of a full queue is the size of its buffer");
    return label;
}

/* ---- replications ------------------------------------------------------------------------- */

/* chosen: analysis_typical, one for each point that has several replications. */
static void tell_replications(analysis_plot *p, const GArray *chosen)
{
    if (chosen->len == 0)
        return;
    const analysis_typical *first = &g_array_index(chosen, analysis_typical, 0);
    g_autoptr(GString) list = g_string_new(NULL);
    bool is_same = true;
    ANALYSIS_EACH_IN(const analysis_typical, t, chosen) {
        g_string_append_printf(list, "%s#%" G_GINT64_FORMAT, t > first ? ", " : "", t->replication);
        is_same = is_same && t->replication == first->replication;
    }
    p->replication = is_same ? analysis_print("replication %" G_GINT64_FORMAT, first->replication)
                             : analysis_print("replications %s", list->str);
    if (chosen->len > 1 || p->options->replication > 0)
        analysis_plot_note(p, "The figure shows %s", p->replication);
    else
        analysis_plot_note(p, "The figure shows %s, %s", p->replication,
                           analysis_typical_words(first));
}

static void label_with_run_loss(analysis_plot *p, guint g, int64_t run_id)
{
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, run_id);
    g_autoptr(GArray) one = g_array_new(FALSE, FALSE, sizeof(int64_t));
    const analysis_runs run = {.ids = id, .run_ids = g_array_append_val(one, run_id)};
    const char *plain = p->subject->labels[analysis_plot_series(p, g)->index];
    if (p->labels[g] != plain)      /* see analysis_plot_plain_labels */
        p->labels[g] = (char *)analysis_print("%s%s", plain,
                                              analysis_plot_loss_words(p->subject, &run, ", "));
}

/* Returns the run of group g that has this replication number, or 0 if there is none. */
static int64_t run_of_replication(analysis_plot *p, guint g, int64_t replication)
{
    return (int64_t)analysis_number(p->results,
        "SELECT max(run_id) FROM run WHERE run_id IN (%s) AND replication = %" G_GINT64_FORMAT,
        analysis_plot_group(p, g)->ids, replication);
}

/* All points of a sweep show the same replication, because a difference between replications would
 * look like an effect of the swept key. A point that lacks that replication shows another. */
static analysis_typical replication_to_draw(analysis_plot *p, guint g, const GArray *chosen)
{
    const GArray *run_ids = analysis_plot_group(p, g)->run_ids;
    const int64_t first_id = g_array_index(run_ids, int64_t, 0);
    if (run_ids->len == 1)
        return (analysis_typical){.run_id = first_id};
    const int64_t asked = p->options->replication;
    if (asked > 0)
        return (analysis_typical){.run_id = run_of_replication(p, g, asked), .replication = asked};
    if (chosen->len > 0) {
        analysis_typical same = g_array_index(chosen, analysis_typical, 0);
        same.run_id = run_of_replication(p, g, same.replication);
        if (same.run_id > 0)
            return same;
    }
    return analysis_typical_of(p->results, p->ids, first_id, ANALYSIS_OF_ALL_POINTS);
}

static void choose_replications(analysis_plot *p)
{
    g_autoptr(GArray) chosen = g_array_new(FALSE, FALSE, sizeof(analysis_typical));
    g_autoptr(GPtrArray) points = g_ptr_array_new();
    p->runs = g_array_new(FALSE, FALSE, sizeof(int64_t));
    for (guint g = 0; g < analysis_plot_shown(p); g++) {
        const GArray *run_ids = analysis_plot_group(p, g)->run_ids;
        const char *point = analysis_plot_series(p, g)->point;
        const analysis_typical t = replication_to_draw(p, g, chosen);
        g_array_append_val(p->runs, t.run_id);
        if (run_ids->len > 1 && !has_text(points, point, NULL)) {
            g_ptr_array_add(points, (gpointer)point);
            g_array_append_val(chosen, t);
        }
    }
    for (guint g = 0; g < p->runs->len; g++)
        label_with_run_loss(p, g, g_array_index(p->runs, int64_t, g));
    tell_replications(p, chosen);
}

int64_t analysis_plot_run(analysis_plot *p, guint g)
{
    if (!p->runs)
        choose_replications(p);
    return g_array_index(p->runs, int64_t, g);
}

char *analysis_plot_run_ids(analysis_plot *p)
{
    if (!p->runs)
        choose_replications(p);
    return analysis_ids(p->runs);
}

void analysis_plot_tell_pooled(analysis_plot *p, const char *what)
{
    guint least = G_MAXUINT, most = 0;
    for (guint g = 0; g < analysis_plot_shown(p); g++) {
        least = MIN(least, analysis_plot_group(p, g)->run_ids->len);
        most = MAX(most, analysis_plot_group(p, g)->run_ids->len);
    }
    if (most > 1)
        analysis_plot_note(p, "The %s of %s%u replications are pooled, whereas tables show means "
                              "of runs", what, least < most ? "up to " : "", most);
}

bool analysis_plot_lacks_costs(const analysis_plot *p, const char *metric)
{
    ANALYSIS_EACH(const analysis_runs, runs, p->subject->groups)
        if (analysis_applies(analysis_metric_row_find(metric), runs->policy))
            return false;
    return p->subject->groups->len > 0;
}
