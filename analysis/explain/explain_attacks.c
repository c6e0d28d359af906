/* Reads the attacks that a run's [threat] sections made in a period.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_private.h"

#include <math.h>

#include "analysis/base/clock.h"
#include "analysis/base/format.h"

enum { SECTION, KIND, LIAR, ADMITS, FROM_S, TO_S };

#define THREAT_KEY(name) \
    "(SELECT value FROM run_param WHERE run_id = ?1 AND key = section || '." name "')"

/* An attack whose `until` was not given lasts to the end of the run. */
static sqlite3_stmt *query_attacks(analysis_results *r, int64_t run_id, analysis_period period)
{
    sqlite3_stmt *s = analysis_query(r, run_id,
        "SELECT * FROM (SELECT section, kind,"
        "  iif(kind = 'false-load', " THREAT_KEY("from") ", NULL), " THREAT_KEY("admits") ","
        "  ifnull(quantity(" THREAT_KEY("at") "), 0) AS from_s,"
        "  ifnull(nullif(quantity(" THREAT_KEY("until") "), 0), 9e999) AS to_s"
        "  FROM (SELECT substr(key, 1, length(key) - length('.kind')) AS section, value AS kind"
        "   FROM run_param WHERE run_id = ?1 AND key GLOB 'threat *.kind'))"
        " WHERE to_s > ?2 AND from_s < min(?3, (SELECT simulated_ns / 1e9 FROM run"
        "  WHERE run_id = ?1)) ORDER BY from_s, section");
    sqlite3_bind_double(s, 2, period.from_s);
    sqlite3_bind_double(s, 3, period.to_s);
    return s;
}

bool analysis_has_false_load(analysis_results *r, int64_t run_id, const char *agent,
                             analysis_period period)
{
    g_autoptr(sqlite3_stmt) s = query_attacks(r, run_id, period);
    while (analysis_row(r, s)) {
        const char *liar = analysis_column(s, LIAR);
        const bool is_honest = g_strcmp0(analysis_column(s, ADMITS), "100 %") == 0;
        if (liar && !is_honest && (!agent || g_str_equal(agent, liar)))
            return true;
    }
    return false;
}

const char *analysis_attack_words(analysis_results *r, int64_t run_id, double from_s, double to_s)
{
    g_autoptr(sqlite3_stmt) s = query_attacks(r, run_id, (analysis_period){from_s, to_s});
    g_autoptr(GString) text = g_string_new(NULL);
    const double clock_s = analysis_explain_clock(r, run_id);
    while (analysis_row(r, s)) {
        const double until_s = sqlite3_column_double(s, TO_S);
        g_string_append_printf(text, "%s[%s] is a %s attack from %s to %s", text->len ? " " : "",
                               analysis_column(s, SECTION), analysis_column(s, KIND),
                               analysis_time_text(clock_s, sqlite3_column_double(s, FROM_S), -1),
                               isinf(until_s) ? "the end"
                                              : analysis_time_text(clock_s, until_s, -1));
        if (analysis_column(s, LIAR))
            g_string_append_printf(text, ": any load report of %s then states %s of its true load",
                                   analysis_column(s, LIAR), analysis_column(s, ADMITS));
        g_string_append_c(text, '.');
    }
    return text->len > 0 ? analysis_print("%s", text->str) : NULL;
}
