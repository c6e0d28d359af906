/* Reads the attacks that a run's [threat] sections made in a period.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_private.h"

#include <math.h>

#include "analysis/base/format.h"
#include "analysis/results/attacks.h"
#include "analysis/results/clock.h"

bool analysis_has_false_load(analysis_results *r, int64_t run_id, const char *agent,
                             analysis_period period)
{
    g_autoptr(sqlite3_stmt) s = analysis_query_attacks(r, run_id, period.from_s, period.to_s);
    while (analysis_row(r, s)) {
        const char *liar = analysis_column(s, ANALYSIS_ATTACK_LIAR);
        if (liar && !analysis_attack_is_honest(s) && (!agent || g_str_equal(agent, liar)))
            return true;
    }
    return false;
}

const char *analysis_attack_words(analysis_results *r, int64_t run_id, double from_s, double to_s)
{
    g_autoptr(sqlite3_stmt) s = analysis_query_attacks(r, run_id, from_s, to_s);
    g_autoptr(GString) text = g_string_new(NULL);
    const double clock_s = analysis_explain_clock(r, run_id);
    while (analysis_row(r, s)) {
        const double at_s = sqlite3_column_double(s, ANALYSIS_ATTACK_FROM_S);
        const double until_s = sqlite3_column_double(s, ANALYSIS_ATTACK_TO_S);
        const char *liar = analysis_column(s, ANALYSIS_ATTACK_LIAR);
        g_string_append_printf(text, "%s[%s] is a %s attack from %s to %s", text->len ? " " : "",
                               analysis_column(s, ANALYSIS_ATTACK_SECTION),
                               analysis_column(s, ANALYSIS_ATTACK_KIND),
                               analysis_time_text(clock_s, at_s, -1),
                               isinf(until_s) ? "the end"
                                              : analysis_time_text(clock_s, until_s, -1));
        if (liar)
            g_string_append_printf(text, ": any load report of %s then states %s of its true load",
                                   liar, analysis_column(s, ANALYSIS_ATTACK_ADMITS));
        g_string_append_c(text, '.');
    }
    return text->len > 0 ? analysis_print("%s", text->str) : NULL;
}
