/* Prints what `compare --details` adds below the tables of means. See compare_page.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/compare/compare_page.h"

enum { DIFFERENCE = 25, P = 8, G = 6 };

/* "0.012 t": p with a letter for the method of the test. */
static char *p_text(const analysis_compared *m, guint policy)
{
    static const char *const letters[] = {
        [ANALYSIS_NONE] = "", [ANALYSIS_EQUAL] = " =", [ANALYSIS_T] = " t",
        [ANALYSIS_FLIP] = " f"};
    const char *letter = letters[analysis_tested(m, policy)->method];
    double p = m->p_holm[policy];
    if (isnan(p))
        return g_strdup("-");
    if (p < 0.001)
        return g_strconcat("<.001", letter, NULL);
    return g_strdup_printf("%.3f%s", p, letter);
}

static const char *comparison_paint(const analysis_text_page *p, const char *code)
{
    return p->style->colour ? code : "";
}

static bool has_intervals(const analysis_comparison *c)
{
    return c->pairs->len >= analysis_fewest_runs(c->level);
}

static void put_difference_head(analysis_text_page *p, guint policy)
{
    const analysis_comparison *c = p->c;
    p->above = NULL;
    g_string_append_printf(p->out, "\n%sDifference of %s from %s%s\n\n",
                           comparison_paint(p, "\033[1m"), analysis_policy_label(c, policy),
                           analysis_policy_label(c, 0),
                           comparison_paint(p, "\033[0m"));
    g_autofree char *interval = g_strdup_printf("difference [%.4g %% CI]", 100 * c->level);
    analysis_put_row_label(p->out, "");
    analysis_format_right(p->out, has_intervals(c) ? interval : "difference", DIFFERENCE);
    analysis_format_right(p->out, "p Holm", P);
    analysis_format_right(p->out, "g", G);
    g_string_append_c(p->out, '\n');
}

/* "better" is significant; "better?" is a hint, for a metric that is not tested. */
static void put_mark(analysis_text_page *p, const analysis_compared *m, guint policy)
{
    static const struct { const char *tested, *hint, *colour; } marks[] = {
        [ANALYSIS_UNTESTED] = {"", "", ""}, [ANALYSIS_SAME] = {"", "", ""},
        [ANALYSIS_SMALL] = {"", "", ""}, [ANALYSIS_UNSURE] = {"", "", ""},
        [ANALYSIS_BETTER] = {" better", " better?", "\033[32m"},
        [ANALYSIS_WORSE] = {" worse", " worse?", "\033[31m"}, [ANALYSIS_OTHER] = {" other", "", ""},
        [ANALYSIS_WITHHELD] = {" biased", " biased", ""}};
    analysis_standing hint = analysis_hint_of(p->c, m, policy);
    analysis_standing standing = analysis_standing_of(p->c, m, policy);
    const char *colour = m->judged ? marks[standing].colour : "";
    g_string_append_printf(p->out, "%s%s%s\n", comparison_paint(p, colour),
                           m->judged ? marks[standing].tested : marks[hint].hint,
                           *colour ? comparison_paint(p, "\033[0m") : "");
}

static void put_difference_row(analysis_text_page *p, const analysis_compared *m, guint policy)
{
    g_autofree char *difference = analysis_difference_text(m->row, &m->pairs[policy]);
    g_autofree char *probability = p_text(m, policy);
    double effect = m->pairs[policy].g;
    g_autofree char *g = isnan(effect) ? g_strdup("-")
                       : g_strdup_printf(fabs(effect) >= 99.95 ? "%+.0f" : "%+.1f",
                                         CLAMP(effect, -9999, 9999));
    analysis_put_metric_name(p, m);
    analysis_format_right(p->out, difference, DIFFERENCE);
    analysis_format_right(p->out, probability, P);
    analysis_format_right(p->out, g, G);
    put_mark(p, m, policy);
}

static void put_difference_rows(analysis_text_page *p, guint policy, bool judged)
{
    bool any = judged;
    ANALYSIS_EACH(const analysis_compared, m, p->c->metrics) {
        if (!m->shown || m->judged != judged ||
            !analysis_has_shown_values(p, m, policy, policy + 1))
            continue;
        if (!any)
            g_string_append(p->out, "Exploratory\n");
        any = true;
        put_difference_row(p, m, policy);
    }
}

static void put_percentile_table(analysis_text_page *p)
{
    const analysis_comparison *c = p->c;
    if (!c->delay)
        return;
    g_string_append(p->out, "\nDelay of all packets of these runs\n");
    int label = MAX(ANALYSIS_LABEL_WIDTH, analysis_compare_widest(c) + 2);
    g_string_append_printf(p->out, "%*s%12s%12s%12s%12s\n", label, "", "p50", "p90", "p99",
                           "p99.9");
    for (guint i = 0; i < c->n_policies; i++) {
        const char *name = analysis_policy_label(c, i);
        g_string_append_printf(p->out, "%s%*s", name, label - (int)g_utf8_strlen(name, -1), "");
        for (int k = 0; k < ANALYSIS_PERCENTILES; k++) {
            const analysis_percentile *x = &c->delay[i][k];
            const char *text = isnan(x->value) ? "-" : analysis_format_seconds(x->value);
            analysis_format_right(p->out, text, 12);
        }
        g_string_append_c(p->out, '\n');
    }
}

/* Write when the run of each pair reaches steady state, by policy: "hybrid: 0 25 -". */
static void put_cuts(analysis_text_page *p)
{
    const analysis_comparison *c = p->c;
    enum { MOST = 24 };
    if (!c->has_samples)
        return;
    g_string_append_printf(p->out, "\nMSER-5 truncation point in seconds, by replication%s\n"
                           "(-: no steady state, or fewer than 50 samples)\n",
                           c->mser ? "" : ", not applied");
    for (guint i = 0; i < c->n_policies; i++) {
        g_autoptr(GString) s = g_string_new(analysis_policy_label(c, i));
        g_string_append_c(s, ':');
        for (guint k = 0; k < c->pairs->len && k < MOST; k++) {
            const analysis_pairing *x = g_ptr_array_index(c->pairs, k);
            if (isnan(x->cut_s[i]))
                g_string_append(s, " -");
            else
                g_string_append_printf(s, " %.4g", x->cut_s[i]);
        }
        g_string_append(s, c->pairs->len > MOST ? " ..." : "");
        analysis_format_wrap_to(p->out, analysis_style_width(p->style), s->str);
    }
}

static void put_biases(analysis_text_page *p)
{
    g_autoptr(GPtrArray) reasons = g_ptr_array_new();
    ANALYSIS_EACH(const analysis_compared, m, p->c->metrics)
        for (guint k = 1; m->shown && k < p->c->n_policies; k++)
            analysis_list_reason(reasons, p->c, m, k);
    if (reasons->len > 0)
        analysis_format_wrap_to(p->out, analysis_style_width(p->style),
                                analysis_print("biased: no verdict, since %s.",
                                               analysis_reasons_text(reasons)));
}

static void put_comparison_legend(analysis_text_page *p)
{
    if (p->c->tests == 0)
        return;
    g_string_append(p->out, "\npp: percentage points; g: Hedges' g; t: paired t-test; f: sign-flip "
                    "test;\n?: exploratory. A verdict needs a small p; a shown interval must "
                    "exclude 0.\n");
    put_biases(p);
}

void analysis_put_details(analysis_text_page *p)
{
    const analysis_comparison *c = p->c;
    for (guint k = 1; k < c->n_policies; k++) {
        put_difference_head(p, k);
        put_difference_rows(p, k, true);
        put_difference_rows(p, k, false);
    }
    put_percentile_table(p);
    analysis_compare_way_text(c, p->style, p->out);
    analysis_compare_losses_text(c, p->style, p->out);
    put_cuts(p);
    put_comparison_legend(p);
}
