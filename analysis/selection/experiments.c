/* See experiments.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/selection/experiments.h"

#include <string.h>

#include "analysis/base/files.h"
#include "analysis/base/format.h"

static void recorded_experiment_free(gpointer p)
{
    analysis_experiment *e = p;
    g_ptr_array_unref(e->keys);
    g_ptr_array_unref(e->overridden);
    g_ptr_array_unref(e->runs);
    g_ptr_array_unref(e->first_runs);
    g_free(e);
}

bool analysis_is_command(const analysis_experiment *e, const char *name)
{
    return g_strcmp0(e->name, name) == 0;
}

const char *analysis_file_condition(analysis_results *r, const char *file)
{
    g_autofree char *path = file ? analysis_path_from(r->path, file) : NULL;
    if (!path)
        return "1";
    g_autoptr(GPtrArray) files = analysis_texts(r,
        "SELECT DISTINCT file FROM experiment WHERE file NOT NULL AND request_id IN"
        " (SELECT request_id FROM request JOIN run USING (run_id) WHERE status = 'complete')");
    const bool was_run = g_ptr_array_find_with_equal_func(files, path, g_str_equal, NULL);
    g_autoptr(GPtrArray) own = g_ptr_array_new();
    g_ptr_array_add(own, path);
    ANALYSIS_EACH(char, other, files)
        if (!was_run && !analysis_is_file_from(r->path, other))
            g_ptr_array_add(own, other);
    return analysis_print("(file IS NULL OR file IN (%s))",
                          analysis_sql_list((const char *const *)own->pdata, own->len));
}

/* Release 1.2.0 did not record the keys of a sweep, and a reused run has those of all its sweeps.
 * The sweep's own keys have several values, or at least a value in each of its runs. */
static const char *keys_of_earlier_sweep(analysis_results *r, const analysis_experiment *e)
{
    g_autofree char *keys = analysis_text(r,
        "WITH own AS (SELECT run_id FROM request JOIN run USING (run_id) WHERE request_id = %"
        G_GINT64_FORMAT ") SELECT group_concat(key || char(10), '')" ANALYSIS_BY_KEY
        " FROM sweep_point WHERE run_id IN own GROUP BY key HAVING count(DISTINCT value) > 1"
        " OR count(*) = (SELECT count(*) FROM own)", e->number);
    return g_intern_string(keys ? keys : "");
}

static void read_experiment_keys(analysis_results *r, analysis_experiment *e)
{
    static const char *const of_other_dimensions[] = {
        "policy.name", "policy.profile", "system.kind", "scenario.seed", "scenario.traffic-seed",
        "scenario.decision-seed", NULL};
    if (!e->swept)
        e->swept = analysis_is_command(e, "sweep") ? keys_of_earlier_sweep(r, e) : "";
    g_auto(GStrv) keys = g_strsplit(e->swept, "\n", -1);
    for (char **key = keys; *key; key++)
        if (**key && !g_strv_contains(of_other_dimensions, *key))
            g_ptr_array_add(e->keys, (gpointer)g_intern_string(*key));
    e->overridden = g_ptr_array_new();
    g_auto(GStrv) lines = g_strsplit(analysis_print("%s%s", e->swept, e->sets), "\n", -1);
    for (char **line = lines; *line && **line; line++)
        g_ptr_array_add(e->overridden, (gpointer)g_intern_string(g_strdelimit(*line, "=", '\0')));
}

/* SQL: the hashes of a run's input files, except those that its experiment sweeps. */
#define INPUTS(condition) \
    "ifnull((SELECT group_concat(key || sha256)" ANALYSIS_BY_KEY " FROM run_input i" \
    " WHERE i.run_id = run.run_id AND key " condition " 'policy.*'" \
    " AND NOT instr(ifnull(swept, ''), key || char(10))), '')"

enum {
    OF_NUMBER, OF_RUN_ID, OF_POLICY, OF_SEEDS, OF_MAKER, OF_NAME, OF_SCENARIO, OF_CODE, OF_SOURCE,
    OF_INPUTS, OF_LINE, OF_FILE, OF_SETS, OF_PLANNED, OF_SWEPT
};

#define REQUESTED_RUNS \
    "SELECT ifnull(request_id, 1 << 62), run_id, policy, " ANALYSIS_REPLICATION "," \
    " ifnull(policy_sha256, '') || " ANALYSIS_SERIES " || " INPUTS("GLOB") "," \
    " command, run.scenario, code_version, source_sha256, " INPUTS("NOT GLOB") "," \
    " command_line, file, ifnull(sets, ''), ifnull(planned, 0), swept" \
    " FROM run LEFT JOIN request USING (run_id) LEFT JOIN experiment USING (request_id)" \
    " LEFT JOIN run_policy USING (run_id)" \
    " WHERE status = 'complete' AND run.scenario = ifnull(?2, run.scenario) AND %s" \
    " ORDER BY 1, position, run_id"

static analysis_experiment *experiment_in_row(analysis_results *r, sqlite3_stmt *s)
{
    analysis_experiment *e = g_new(analysis_experiment, 1);
    *e = (analysis_experiment){
        .number = sqlite3_column_int64(s, OF_NUMBER), .name = analysis_column(s, OF_NAME),
        .scenario = analysis_column(s, OF_SCENARIO), .code = analysis_column(s, OF_CODE),
        .source = analysis_column(s, OF_SOURCE), .inputs = analysis_column(s, OF_INPUTS),
        .line = analysis_column(s, OF_LINE), .file = analysis_column(s, OF_FILE),
        .sets = analysis_column(s, OF_SETS), .planned = sqlite3_column_int64(s, OF_PLANNED),
        .swept = analysis_column(s, OF_SWEPT), .keys = g_ptr_array_new(),
        .runs = g_ptr_array_new_with_free_func(g_free), .first_runs = g_ptr_array_new()};
    read_experiment_keys(r, e);
    return e;
}

bool analysis_may_share_file(const analysis_experiment *a, const analysis_experiment *b)
{
    return a->scenario == b->scenario && (a->file == b->file || !a->file || !b->file);
}

/* Rule 13: each experiment is compared with the last one that read its scenario file. */
static void mark_superseded(const GPtrArray *experiments)
{
    g_autoptr(GPtrArray) last_of_files = g_ptr_array_new();
    for (guint i = experiments->len; i-- > 0;) {
        analysis_experiment *e = experiments->pdata[i];
        const analysis_experiment *last = NULL, *newest = experiments->pdata[experiments->len - 1];
        ANALYSIS_EACH(const analysis_experiment, other, last_of_files)
            last = !last && analysis_may_share_file(e, other) ? other : last;
        if (!last && e->source)
            g_ptr_array_add(last_of_files, e);
        e->is_edited = last && e->source && e->source != last->source;
        e->is_superseded = e->is_edited || e->code != newest->code;
    }
}

GPtrArray *analysis_read_experiments(analysis_results *r, const char *scenario, const char *file)
{
    GPtrArray *experiments = g_ptr_array_new_with_free_func(recorded_experiment_free);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0, REQUESTED_RUNS,
                                               analysis_file_condition(r, file));
    sqlite3_bind_text(s, 2, scenario, -1, SQLITE_STATIC);
    for (analysis_experiment *e = NULL; analysis_row(r, s);) {
        if (!e || e->number != sqlite3_column_int64(s, OF_NUMBER)) {
            const analysis_experiment *previous = e;
            e = experiment_in_row(r, s);
            e->previous = previous;
            g_ptr_array_add(experiments, e);
        }
        const analysis_experiment_run run = {
            .run_id = sqlite3_column_int64(s, OF_RUN_ID), .experiment = e,
            .at = {[ANALYSIS_AT_POLICY] = analysis_column(s, OF_POLICY),
                   [ANALYSIS_AT_SEEDS] = analysis_column(s, OF_SEEDS)},
            .maker = analysis_column(s, OF_MAKER)};
        g_ptr_array_add(e->runs, g_memdup2(&run, sizeof run));
        if (!analysis_run_of_policy(e->first_runs, run.at[ANALYSIS_AT_POLICY]))
            g_ptr_array_add(e->first_runs, e->runs->pdata[e->runs->len - 1]);
    }
    mark_superseded(experiments);
    return experiments;
}

static void read_run_point(analysis_results *r, const char *keys, analysis_experiment_run *run)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run->run_id,
        "SELECT key || value FROM sweep_point WHERE run_id = ?1 AND key IN (%s) ORDER BY key",
        keys);
    g_autoptr(GString) point = g_string_new(NULL);
    guint n = 0;
    while (analysis_row(r, s))
        g_string_append_printf(point, "%s%s", n++ > 0 ? "\n" : "", analysis_column(s, 0));
    run->at[ANALYSIS_AT_POINT] = g_intern_string(point->str);
    run->has_all_keys = n == run->experiment->keys->len;
}

void analysis_experiment_locate(analysis_results *r, const analysis_experiment *e)
{
    const char *keys = analysis_sql_list((const char *const *)e->keys->pdata, e->keys->len);
    ANALYSIS_EACH(analysis_experiment_run, run, e->runs) {
        const char **at = run->at;
        if (at[ANALYSIS_AT_POINT])
            return;
        at[ANALYSIS_AT_POINT] = g_intern_static_string("");
        run->has_all_keys = true;
        if (e->keys->len > 0)
            read_run_point(r, keys, run);
        at[ANALYSIS_AT_PAIR] = analysis_print("%s\n%s", at[ANALYSIS_AT_POINT],
                                              at[ANALYSIS_AT_SEEDS]);
        at[ANALYSIS_AT_PLACE] = analysis_print("%s\n%s", at[ANALYSIS_AT_POLICY],
                                               at[ANALYSIS_AT_PAIR]);
        const char *place = at[ANALYSIS_AT_PLACE], *end = g_strrstr(place, ", replication");
        at[ANALYSIS_AT_CELL] = end ? analysis_print("%.*s", (int)(end - place), place) : place;
    }
}

static int64_t first_run_id(const analysis_experiment *e)
{
    return ((const analysis_experiment_run *)e->runs->pdata[0])->run_id;
}

const analysis_settings *analysis_experiment_settings(analysis_results *r,
                                                      const analysis_experiment *e)
{
    return analysis_settings_of(r, first_run_id(e));
}

bool analysis_networks_differ(analysis_results *r, const analysis_experiment *a,
                              const analysis_experiment *b, const GPtrArray *exempt)
{
    const analysis_swept_settings own = {analysis_experiment_settings(r, a), exempt};
    g_autoptr(GPtrArray) changed = a->inputs == b->inputs ? g_ptr_array_new() : analysis_texts(r,
        "SELECT key FROM run_input WHERE run_id IN (%" G_GINT64_FORMAT ", %" G_GINT64_FORMAT ")"
        " AND key NOT GLOB 'policy.*' GROUP BY key HAVING count(DISTINCT sha256) > 1",
        first_run_id(a), first_run_id(b));
    ANALYSIS_EACH(const char, key, changed)
        if (!analysis_sweeps_key(own, g_intern_string(key)))
            return true;
    return analysis_settings_differ(own.settings, analysis_experiment_settings(r, b), exempt,
                                    ANALYSIS_NETWORK_KEYS);
}

bool analysis_has_several_policies(const analysis_experiment *e)
{
    return e->first_runs->len > 1;
}

const analysis_experiment_run *analysis_run_of_policy(const GPtrArray *runs, const char *policy)
{
    ANALYSIS_EACH(const analysis_experiment_run, x, runs)
        if (x->at[ANALYSIS_AT_POLICY] == policy)
            return x;
    return NULL;
}

GArray *analysis_ids_of_runs(const GPtrArray *runs)
{
    GArray *ids = g_array_sized_new(FALSE, FALSE, sizeof(int64_t), runs->len);
    ANALYSIS_EACH(const analysis_experiment_run, run, runs)
        g_array_append_vals(ids, &run->run_id, 1);
    return ids;
}
