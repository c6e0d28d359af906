/* See explain.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_private.h"

#include <math.h>
#include <string.h>

#include "analysis/results/clock.h"
#include "analysis/results/scale_label.h"

/* The default of record.sample depends on the size of the run, so the samples must tell. */
static bool is_sampled_each_second(analysis_results *r, int64_t run_id)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "SELECT ifnull((SELECT min(t_ns) FROM ha_sample WHERE run_id = ?1 AND t_ns > 0),"
        " simulated_ns) <= 1e9 AND value IN ('default', '1 s') FROM run JOIN run_param"
        " USING (run_id) WHERE run_id = ?1 AND key = 'record.sample'");
    return analysis_row(r, s) && sqlite3_column_int(s, 0);
}

const char *analysis_history_options(analysis_results *r, int64_t run_id)
{
    static const char *const keys[] = {"record.node-history", "record.events", "record.decisions"};
    g_autoptr(GString) options = g_string_new(NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++)
        if (!analysis_setting_is(r, run_id, keys[i], "on"))
            g_string_append_printf(options, " --set %s=on", keys[i]);
    if (!is_sampled_each_second(r, run_id))
        g_string_append(options, " --set 'record.sample=1 s'");
    return options->len > 0 ? g_intern_string(options->str + 1) : NULL;
}

bool analysis_explains(analysis_results *r, int64_t run_id)
{
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, run_id);
    /* The histories of the first releases lack the table signal_work. */
    return analysis_scale_of(r, id) <= 1 && analysis_has_table(r, "signal_work") &&
           !analysis_history_options(r, run_id);
}

sqlite3_stmt *analysis_explain_query(analysis_results *r, int64_t run_id, int64_t id,
                                     const char *text, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *sql = g_strdup_vprintf(format, args);
    va_end(args);
    sqlite3_stmt *s = analysis_query(r, run_id, "%s", sql);
    sqlite3_bind_int64(s, 2, id);
    if (text)
        sqlite3_bind_text(s, 3, text, -1, SQLITE_TRANSIENT);
    return s;
}

sqlite3_stmt *analysis_period_query(analysis_results *r, int64_t run_id, int64_t mn_id,
                                    int64_t agent, analysis_period period, const char *sql)
{
    sqlite3_stmt *s = analysis_query(r, run_id, "%s", sql);
    sqlite3_bind_int64(s, 2, mn_id);
    sqlite3_bind_int64(s, 3, agent);
    sqlite3_bind_double(s, 4, round(period.from_s * 1e9));
    sqlite3_bind_double(s, 5, round(period.to_s * 1e9));
    return s;
}

int64_t analysis_explain_find(analysis_results *r, int64_t run_id, const char *kind,
                              const char *name, GError **error)
{
    int64_t id = -1;
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, 0, name,
        "SELECT node_id FROM node WHERE run_id = ?1 AND name = ?3 AND kind = '%s'",
        kind);
    if (analysis_row(r, s))
        id = sqlite3_column_int64(s, 0);
    if (id < 0)
        analysis_bad(error, "there is no %s `%s` in this run",
                     strcmp(kind, "home-agent") == 0 ? "home agent" : "mobile node", name);
    return id;
}

double analysis_in_flight(analysis_results *r, int64_t run_id, double *share)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "SELECT total(iif(name = 'in_flight_packets', value, 0)),"
        " total(iif(name = 'sent_packets', value, 0)) FROM metric WHERE run_id = ?1"
        " AND node_id IS NULL AND name IN ('in_flight_packets', 'sent_packets')");
    const double packets = analysis_row(r, s) ? sqlite3_column_double(s, 0) : 0;
    *share = packets > 0 ? packets / sqlite3_column_double(s, 1) : 0;
    return packets;
}

double analysis_explain_clock(analysis_results *r, int64_t run_id)
{
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, run_id);
    return analysis_clock_of(r, id);
}

double analysis_setting_s(analysis_results *r, int64_t run_id, const char *key)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, 0, key,
        "SELECT quantity(value) FROM run_param WHERE run_id = ?1 AND key = ?3");
    return analysis_row(r, s) ? sqlite3_column_double(s, 0) : 0;
}

bool analysis_setting_is(analysis_results *r, int64_t run_id, const char *key, const char *value)
{
    g_autofree char *recorded = analysis_recorded(r, run_id, key);
    return g_strcmp0(recorded, value) == 0;
}
