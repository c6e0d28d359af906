/* A comparison as CSV. See compare.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/csv.h"
#include "analysis/compare/compare_private.h"

#define COLUMNS "policy,metric,unit,replications,mean,ci_low,ci_high,censored," \
                "difference,difference_ci_low,difference_ci_high,p_holm,verdict,not_counted," \
                "policy_settings,scenario,experiments,set"

/* These three append a comma and a field, which is empty for NULL or NAN. */
static void put_csv_words(GString *out, const char *text)
{
    g_string_append_c(out, ',');
    if (text)
        analysis_csv_text(out, text);
}

static void put_csv_value(GString *out, double value)
{
    g_string_append_c(out, ',');
    analysis_csv_number(out, value);
}

static void put_csv_estimate(GString *out, const analysis_sample *sample,
                             const analysis_interval *interval)
{
    put_csv_value(out, sample->n > 0 ? sample->mean : NAN);
    put_csv_value(out, interval->known ? interval->low : NAN);
    put_csv_value(out, interval->known ? interval->high : NAN);
}

static void put_csv_difference(const analysis_comparison *c, const analysis_compared *m,
                               guint policy, GString *out)
{
    static const analysis_paired none;
    const bool has = policy > 0 && analysis_comparable(c, m, policy);
    const analysis_paired *d = has ? &m->pairs[policy] : &none;
    put_csv_estimate(out, &d->difference, &d->interval);
    put_csv_value(out, has ? m->p_holm[policy] : NAN);
    put_csv_words(out, policy == 0 ? "baseline" : analysis_verdict_name(c, m, policy));
    put_csv_words(out, has && m->judged ? analysis_not_counted(c, m, policy) : NULL);
}

static void put_csv_origin(const analysis_comparison *c, GString *out)
{
    g_autoptr(GString) numbers = g_string_new(NULL), sets = g_string_new(NULL);
    ANALYSIS_EACH_IN(const int64_t, number, c->experiments)
        g_string_append_printf(numbers, "%s%" G_GINT64_FORMAT, numbers->len ? "," : "", *number);
    ANALYSIS_EACH(const char, set, c->common_sets)
        g_string_append_printf(sets, "%s%s", sets->len ? ", " : "", set);
    put_csv_words(out, c->scenario);
    put_csv_words(out, numbers->len > 0 ? numbers->str : NULL);
    put_csv_words(out, sets->len > 0 ? sets->str : NULL);
}

static bool has_csv_rows(const analysis_comparison *c, const analysis_compared *m)
{
    bool has_value = false;
    for (guint policy = 0; policy < c->n_policies; policy++)
        has_value = has_value || m->cells[policy].sample.n > 0;
    return m->named || (has_value && (m->shown || m->is_price));
}

/* `point` has the fields that precede the policy, each with its comma. */
static void put_csv_comparison(const analysis_comparison *c, const char *point, GString *out)
{
    static const analysis_cell none;
    for (guint policy = 0; policy < c->n_policies; policy++)
        ANALYSIS_EACH(const analysis_compared, m, c->metrics) {
            if (!has_csv_rows(c, m))
                continue;
            const bool applies = analysis_applies(m->row, c->policies[policy]);
            const analysis_cell *cell = applies ? &m->cells[policy] : &none;
            g_string_append(out, point);
            analysis_csv_text(out, c->policies[policy]);
            put_csv_words(out, m->name);
            put_csv_words(out, m->row->stored_unit);
            put_csv_value(out, (double)cell->sample.n);
            put_csv_estimate(out, &cell->sample, &cell->interval);
            put_csv_value(out, cell->accuracy.lower_bound);
            put_csv_difference(c, m, policy, out);
            put_csv_words(out, c->replacements ? c->replacements[policy] : NULL);
            put_csv_origin(c, out);
            for (guint k = 0; !*point && k < c->point_values->len; k++)
                put_csv_words(out, c->point_values->pdata[k]);
            g_string_append_c(out, '\n');
        }
}

void analysis_compare_csv(const analysis_comparison *c, GString *out)
{
    g_string_append(out, COLUMNS);
    ANALYSIS_EACH(const char, key, c->point_keys)
        put_csv_words(out, key);
    g_string_append_c(out, '\n');
    put_csv_comparison(c, "", out);
}

void analysis_points_csv(const GPtrArray *points, const char *const *keys, GString *out)
{
    for (const char *const *key = keys; *key; key++) {
        analysis_csv_text(out, *key);
        g_string_append_c(out, ',');
    }
    g_string_append(out, COLUMNS "\n");
    ANALYSIS_EACH(const analysis_point, point, points) {
        g_autoptr(GString) fields = g_string_new(NULL);
        for (const char *const *key = keys; *key; key++) {
            const char *value = analysis_point_value(point, *key);
            if (value)
                analysis_csv_text(fields, value);
            g_string_append_c(fields, ',');
        }
        put_csv_comparison(point->c, fields->str, out);
    }
}
