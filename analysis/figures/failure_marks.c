/* See failure_marks.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/figures/failure_marks.h"

enum { MOST_FAILURES = 20 };

const char *analysis_plot_failure_word(analysis_plot *p)
{
    const double drains = analysis_number(p->results,
        "SELECT avg(kind = 'leave') FROM failure WHERE run_id IN (%s)", p->ids);
    return drains == 1 ? "drain" : drains > 0 ? "failure or drain" : "failure";
}

void analysis_plot_mark_failures(analysis_plot *p, int64_t run)
{
    static const char *const looks[] = {ANALYSIS_FAILURE_START, ANALYSIS_FAILURE_END};
    int n = 0;
    analysis_plot_add(p, "unset arrow");
    g_autoptr(sqlite3_stmt) q = analysis_query(p->results, 0,
        "SELECT began_ns / 1e9, ended_ns / 1e9 FROM failure WHERE run_id = %" G_GINT64_FORMAT
        " ORDER BY failure LIMIT %d", run, MOST_FAILURES);
    if (analysis_number(p->results, "SELECT count(*) FROM failure WHERE run_id = %" G_GINT64_FORMAT,
                        run) > MOST_FAILURES)
        analysis_plot_warn(p, "Only the first %d failures of a run have such lines", MOST_FAILURES);
    while (analysis_row(p->results, q))
        for (int end = 0; end < 2; end++) {
            char at[G_ASCII_DTOSTR_BUF_SIZE];
            g_ascii_formatd(at, sizeof at, "%.10g", sqlite3_column_double(q, end));
            if (sqlite3_column_type(q, end) != SQLITE_NULL)
                analysis_plot_add(p, "set arrow %d from %s, graph 0 to %s, graph 1 nohead %s",
                                  ++n, at, at, looks[end]);
        }
}
