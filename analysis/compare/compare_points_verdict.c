/* The verdict on a policy over all points of a sweep. See compare.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/compare/compare_private.h"

/* Every difference that does not count stands as flattered, even if it is not significant. */
static analysis_standing listed_standing(const analysis_comparison *c, const analysis_compared *m,
                                         guint policy)
{
    return analysis_not_counted(c, m, policy) ? ANALYSIS_FLATTERED
                                              : analysis_standing_of(c, m, policy);
}

/* Counts the sweep points at which the policy's mean of a metric is better or worse than the
 * baseline's, as `standing` says, but the difference is not significant. */
static guint count_tendencies(const GPtrArray *points, const char *name, guint policy,
                              analysis_standing standing)
{
    guint n = 0;
    ANALYSIS_EACH(const analysis_point, point, points) {
        const analysis_compared *m = analysis_compare_metric(point->c, name);
        n += m && analysis_undecided(point->c, m, policy) &&
             analysis_seems(point->c, m, policy) == standing;
    }
    return n;
}

/* Counts the sweep points, including the first, that reuse the first point's runs of this policy.
 * Runs are reused if the swept key does not apply to the policy. */
static guint count_shared_points(const GPtrArray *points, guint policy)
{
    const GPtrArray *first = analysis_comparison_at(points, 0)->pairs;
    guint n = 0;
    ANALYSIS_EACH(const analysis_point, point, points)
        n += first->len > 0 && point->c->pairs->len > 0 &&
             ((const analysis_pairing *)point->c->pairs->pdata[0])->run_ids[policy] ==
             ((const analysis_pairing *)first->pdata[0])->run_ids[policy];
    return n;
}

/* " at 80 %", or "" if neither policy has a swept key, so that all points are one comparison. */
static const char *place_words(const GPtrArray *points, guint policy, const char *place)
{
    const bool is_one = points->len > 1 && count_shared_points(points, 0) == points->len &&
                        count_shared_points(points, policy) == points->len;
    return is_one ? "" : analysis_print(" at %s", place);
}

/* "loss at 80 %, 110 %; delay p99 at 7 of 9 points": where a policy has this standing. */
static char *points_with(const GPtrArray *points, guint policy, analysis_standing standing)
{
    enum { MOST_NAMED = 6 };
    GString *out = g_string_new(NULL);
    g_autoptr(GPtrArray) metrics = analysis_points_metrics(points);
    ANALYSIS_EACH(const analysis_compared, any, metrics) {
        g_autoptr(GString) at = g_string_new(NULL);
        guint n = 0;
        ANALYSIS_EACH(const analysis_point, point, points) {
            const analysis_compared *m = analysis_compare_metric(point->c, any->name);
            if (m && listed_standing(point->c, m, policy) == standing)
                g_string_append_printf(at, "%s%s", n++ > 0 ? ", " : "",
                                       analysis_point_name(point));
        }
        if (n == 0)
            continue;
        if (n == points->len)
            g_string_printf(at, "all %u points", n);
        else if (n > MOST_NAMED)
            g_string_printf(at, "%u of %u points", n, points->len);
        g_string_append_printf(out, "%s%s%s", out->len ? "; " : "", any->words,
                               place_words(points, policy, at->str));
        /* Otherwise, readers conclude that the other points show no such difference. */
        const guint others = count_tendencies(points, any->name, policy, standing);
        if (others > 0)
            g_string_append_printf(out, " (and, not significantly, at %u other point%s)", others,
                                   others == 1 ? "" : "s");
    }
    return g_string_free(out, FALSE);
}

/* Returns the reasons why differences of a policy are not counted, as text to follow their list.
 * A single reason keeps its numbers. */
static const char *bias_reasons(const GPtrArray *points, guint policy)
{
    g_autoptr(GString) reasons = g_string_new(NULL);
    const char *reason = NULL;
    guint n = 0;
    ANALYSIS_EACH(const analysis_point, point, points)
        ANALYSIS_EACH(const analysis_compared, m, point->c->metrics) {
            if (listed_standing(point->c, m, policy) != ANALYSIS_FLATTERED)
                continue;
            reason = analysis_flattered(point->c, m, policy);
            analysis_list_bias(reasons, reason);
            n++;
        }
    return n == 0 ? "" : analysis_print(", since %s", n == 1 ? reason : reasons->str);
}

/* Might the difference matter, although no test has shown it? */
static bool might_matter(const analysis_comparison *c, const analysis_compared *m, guint policy)
{
    if (c->pairs->len > 1)
        return analysis_undecided(c, m, policy) && !analysis_trifling(m, policy);
    analysis_standing seems = analysis_seems(c, m, policy);
    return seems == ANALYSIS_BETTER || seems == ANALYSIS_WORSE;
}

/* The point at which the metric has its largest open difference, or NULL. */
static const analysis_point *largest_open(const GPtrArray *points, const char *name, guint policy)
{
    const analysis_point *found = NULL;
    double largest = 0;
    ANALYSIS_EACH(const analysis_point, point, points) {
        const analysis_compared *m = analysis_compare_metric(point->c, name);
        if (!m || !might_matter(point->c, m, policy) ||
            fabs(m->pairs[policy].difference.mean) <= largest)
            continue;
        largest = fabs(m->pairs[policy].difference.mean);
        found = point;
    }
    return found;
}

/* "loss at 90 % from 5.72 % to 0.172 %; ...", with the replications needed if there are tests. */
static char *open_differences(const GPtrArray *points, guint policy, guint open_tests)
{
    GString *out = g_string_new(NULL);
    g_autoptr(GPtrArray) metrics = analysis_points_metrics(points);
    ANALYSIS_EACH(const analysis_compared, any, metrics) {
        const analysis_point *point = largest_open(points, any->name, policy);
        if (!point)
            continue;
        const analysis_compared *m = analysis_compare_metric(point->c, any->name);
        const char *where = place_words(points, policy, analysis_point_name(point));
        g_autofree char *change = analysis_compare_change(m, policy);
        g_autofree char *text = point->c->pairs->len > 1
            ? analysis_compare_undecided_text(point->c, m, policy, where, open_tests)
            : g_strdup_printf("%s%s from %s", m->words, where, change);
        g_string_append_printf(out, "%s%s", out->len ? "; " : "", text);
    }
    return g_strdelimit(g_string_free(out, FALSE), (char[]){ANALYSIS_JOINT, 0}, ' ');
}

static void put_points_warm_up(const GPtrArray *points, guint policy, GString *out)
{
    double most = 0;
    ANALYSIS_EACH(const analysis_point, point, points)
        most = fmax(most, analysis_compare_warm_up_moves(point->c, policy));
    g_autofree char *figure = analysis_compare_digits(most, most);
    if (most > 0)
        g_string_append_printf(out, "In the warm-up, which the metrics exclude, %s makes up to %s "
                               "reassignment%s per run on average.\n",
                               analysis_comparison_at(points, 0)->policies[policy], figure,
                               most == 1 ? "" : "s");
}

/* Names the first point at which the failure met an idle agent, and counts the others. */
static void put_points_idle(const GPtrArray *points, guint policy, GString *out)
{
    const analysis_point *first = NULL;
    guint n = 0;
    ANALYSIS_EACH(const analysis_point, point, points)
        if (point->c->idle[policy].note && n++ == 0)
            first = point;
    if (first)
        g_string_append_printf(out, "%s (at %s%s).\n", first->c->idle[policy].note,
                               analysis_point_name(first), n == 1 ? ""
                               : analysis_print("; idle agents fail at %u of %u points", n,
                                                points->len));
}

void analysis_points_verdict(const GPtrArray *points, guint policy, GString *out)
{
    guint open_tests = 0;
    ANALYSIS_EACH(const analysis_point, point, points)
        open_tests += analysis_compare_open_tests(point->c, policy);
    g_autofree char *better = points_with(points, policy, ANALYSIS_BETTER);
    g_autofree char *worse = points_with(points, policy, ANALYSIS_WORSE);
    g_autofree char *biased = points_with(points, policy, ANALYSIS_FLATTERED);
    g_autofree char *open = open_differences(points, policy, open_tests);
    if (count_shared_points(points, policy) > 1)
        g_string_append_printf(out, "%s lacks a swept key, so its runs are the same at every value "
                               "of that key.\n",
                               analysis_comparison_at(points, 0)->policies[policy]);
    put_points_idle(points, policy, out);
    put_points_idle(points, 0, out);
    if (*better)
        g_string_append_printf(out, "Better: %s.\n", better);
    if (*worse)
        g_string_append_printf(out, "Worse: %s.\n", worse);
    if (*biased)
        g_string_append_printf(out, "Not counted: %s%s.\n", biased,
                               bias_reasons(points, policy));
    bool any = *better || *worse || *biased;
    if (*open)
        g_string_append_printf(out, "The replications (%s) do not decide %s. The largest "
                               "undecided: %s.\n",
                               analysis_points_pairs(points),
                               any ? "other differences" : "any difference", open);
    else
        g_string_append(out, any ? "All other differences are negligible or not significant.\n"
                                 : "At every point, all differences are negligible or not "
                                   "significant.\n");
    if (analysis_compare_assumption(open))
        g_string_append_printf(out, "%s\n", analysis_compare_assumption(open));
    put_points_warm_up(points, policy, out);
    put_points_warm_up(points, 0, out);
}
