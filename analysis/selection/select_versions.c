/* See select_versions.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/selection/select_versions.h"

#include "analysis/base/format.h"
#include "analysis/results/versions.h"
#include "analysis/selection/selection_label.h"

static guint count_run_versions(analysis_results *r, const GArray *run_ids)
{
    g_autofree char *ids = analysis_ids(run_ids);
    g_autoptr(GArray) versions = analysis_versions(r, ids);
    g_autoptr(GHashTable) distinct = g_hash_table_new(g_int64_hash, g_int64_equal);
    ANALYSIS_EACH_IN(analysis_version, v, versions)
        g_hash_table_add(distinct, &v->version);
    return g_hash_table_size(distinct);
}

static bool is_network_setting(const char *setting)
{
    static const char *const others[] = {
        "policy.", "system.", "record.", "scenario.seed", "scenario.traffic-seed",
        "scenario.decision-seed", "scenario.replications"};
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
        if (g_str_has_prefix(setting, others[i]))
            return false;
    return *setting != '\0';
}

static bool names_network_key(const char *lines)
{
    g_auto(GStrv) settings = g_strsplit(lines, "\n", -1);
    for (char **setting = settings; *setting; setting++)
        if (is_network_setting(*setting))
            return true;
    return false;
}

/* Did the experiment run the network that its file describes? */
static bool runs_network_of_file(const analysis_experiment *e)
{
    return e->name && !analysis_is_command(e, "plan") && !names_network_key(e->sets) &&
           !names_network_key(e->swept);
}

/* The runs that were made with the scenario file of `last`, as that experiment read it. */
static GPtrArray *runs_of_same_file(const GPtrArray *runs, const analysis_experiment *last)
{
    GPtrArray *own = g_ptr_array_new();
    ANALYSIS_EACH(analysis_experiment_run, x, runs)
        if (x->experiment->scenario == last->scenario && x->experiment->source == last->source)
            g_ptr_array_add(own, x);
    return own;
}

/* The runs of `of_file` whose experiments changed nothing in the network, and all other runs
 * that have the same network, such as a point of a sweep. */
static GPtrArray *runs_of_own_network(analysis_results *r, const GPtrArray *runs,
                                      const GPtrArray *of_file)
{
    g_autoptr(GHashTable) plain = g_hash_table_new(NULL, NULL);
    const analysis_experiment_run *example = NULL;
    ANALYSIS_EACH(analysis_experiment_run, x, of_file)
        if (runs_network_of_file(x->experiment)) {
            g_hash_table_add(plain, x);
            example = x;
        }
    GPtrArray *own = g_ptr_array_new();
    if (!example)
        return own;
    const char *network = analysis_settings_of(r, example->run_id)->network;
    ANALYSIS_EACH(analysis_experiment_run, x, runs) {
        const analysis_experiment *e = x->experiment;
        /* An experiment of release 1.2.0 has no command line, and may have had any --set. */
        const bool is_plain = e->line && g_hash_table_contains(plain, x);
        if (is_plain || (e->scenario == example->experiment->scenario &&
                         e->inputs == example->experiment->inputs &&
                         analysis_settings_of(r, x->run_id)->network == network))
            g_ptr_array_add(own, x);
    }
    return own;
}

/* Replaces the runs by `part` if that has several versions, and returns true in that case. */
static bool narrow_to_versions(analysis_results *r, GPtrArray *runs, GPtrArray *part)
{
    g_autoptr(GArray) ids = analysis_ids_of_runs(part);
    if (count_run_versions(r, ids) < 2)
        return false;
    g_ptr_array_set_size(runs, 0);
    g_ptr_array_extend(runs, part, NULL, NULL);
    return true;
}

/* Rule 30: versions of the same network are preferred to those of the same file. */
void analysis_keep_versions(analysis_results *r, const analysis_select_options *o,
                            bool prefers_last, GPtrArray *runs)
{
    g_autoptr(GPtrArray) labels = g_ptr_array_new();
    ANALYSIS_EACH(const analysis_experiment_run, x, runs)
        if (!g_ptr_array_find(labels, x->at[ANALYSIS_AT_POLICY], NULL))
            g_ptr_array_add(labels, (gpointer)x->at[ANALYSIS_AT_POLICY]);
    const char *policy = analysis_find_policy(labels, o->versions);
    if (!policy)
        return;
    guint kept = 0;
    ANALYSIS_EACH(analysis_experiment_run, x, runs)
        if (x->at[ANALYSIS_AT_POLICY] == policy)
            runs->pdata[kept++] = x;
    g_ptr_array_set_size(runs, (gint)kept);
    const analysis_experiment *last =
        ((const analysis_experiment_run *)runs->pdata[kept - 1])->experiment;
    if (!prefers_last || !last->source)
        return;
    g_autoptr(GPtrArray) of_file = runs_of_same_file(runs, last);
    g_autoptr(GPtrArray) of_network = runs_of_own_network(r, runs, of_file);
    if (!narrow_to_versions(r, runs, of_network))
        narrow_to_versions(r, runs, of_file);
}

const char *analysis_version_name(guint number)
{
    return analysis_print("version %u", number);
}

bool analysis_is_version_name(const char *word)
{
    return g_str_has_prefix(word, "version ");
}

GArray *analysis_chosen_versions(const char *const *words, guint count, GError **error)
{
    g_autoptr(GArray) numbers = g_array_new(FALSE, FALSE, sizeof(guint));
    for (; words && *words; words++) {
        if (!analysis_is_version_name(*words))
            continue;
        guint n = count;
        while (n > 0 && !g_str_equal(*words, analysis_version_name(n)))
            n--;
        if (n == 0 || g_strv_contains(words + 1, *words)) {
            analysis_bad(error, "--policies: `%s` %s", *words, n > 0 ? "is named twice"
                         : analysis_print("does not exist; the last is `version %u`", count));
            return NULL;
        }
        g_array_append_val(numbers, n);
    }
    if (numbers->len == 1) {
        analysis_bad(error, "--policies: name at least two versions, such as "
                            "'version 1,version 2'");
        return NULL;
    }
    if (numbers->len == 0)
        for (guint n = 1; n <= count; n++)
            g_array_append_val(numbers, n);
    return g_steal_pointer(&numbers);
}

/* SQL: the table `numbered`, with the last run of each version, point and replication. The argument
 * is a JSON array of [run_id, version]. Points with a single version count only if there are no
 * others. */
#define NUMBERED_VERSIONS \
    "WITH own AS (SELECT max(run_id) AS run_id, min(run_id) AS first, j.value ->> 1 AS version," \
    "  " ANALYSIS_NETWORK_POINT " AS point, " ANALYSIS_REPLICATION " AS seeds" \
    "  FROM json_each('[%s]') j JOIN run ON run_id = j.value ->> 0 GROUP BY 3, 4, 5)," \
    " shared AS (SELECT point FROM own GROUP BY 1 HAVING count(DISTINCT version) > 1)," \
    " aged AS (SELECT *, min(first) OVER (PARTITION BY version) AS age FROM own" \
    "  WHERE point IN shared OR NOT EXISTS (SELECT 1 FROM shared))," \
    " numbered AS (SELECT *, dense_rank() OVER (ORDER BY age) AS number FROM aged)"

static void clear_version_runs(gpointer version)
{
    g_array_unref(((analysis_version_runs *)version)->run_ids);
}

/* A run is paired if all chosen versions at its point have its replication. */
static GArray *read_paired_versions(analysis_results *r, const char *runs, const GArray *numbers)
{
    g_autoptr(GString) list = g_string_new(NULL);
    ANALYSIS_EACH_IN(const guint, number, numbers)
        g_string_append_printf(list, "%s%u", list->len > 0 ? ", " : "", *number);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0, NUMBERED_VERSIONS ","
        " chosen AS (SELECT numbered.*, j.key AS place, count(*) OVER (PARTITION BY point, seeds)"
        "  AS n FROM numbered JOIN json_each('[%s]') j ON j.value = number)"
        " SELECT number, run_id FROM chosen WHERE (point, n) IN"
        "  (SELECT point, count(DISTINCT number) FROM chosen GROUP BY 1) ORDER BY place, run_id",
        runs, list->str);
    GArray *versions = g_array_new(FALSE, FALSE, sizeof(analysis_version_runs));
    g_array_set_clear_func(versions, clear_version_runs);
    analysis_version_runs last = {0};
    while (analysis_row(r, s)) {
        const char *name = analysis_version_name((guint)sqlite3_column_int(s, 0));
        if (name != last.name) {
            last = (analysis_version_runs){name, g_array_new(FALSE, FALSE, sizeof(int64_t))};
            g_array_append_val(versions, last);
        }
        g_array_append_val(last.run_ids, (int64_t){sqlite3_column_int64(s, 1)});
    }
    return versions;
}

GArray *analysis_paired_versions(analysis_results *r, GArray *run_ids, const char *policy,
                                 const char *const *words, GError **error)
{
    g_autofree char *all = analysis_ids(run_ids);
    g_autoptr(GPtrArray) labels = analysis_texts(r, "SELECT DISTINCT policy FROM run"
                                                    " WHERE run_id IN (%s)", all);
    const char *label = analysis_find_policy(labels, policy);
    if (!label) {
        analysis_bad(error, "%s: has no complete run of `%s`", r->path, policy);
        return NULL;
    }
    g_autofree char *ids = analysis_text(r, "SELECT group_concat(run_id) FROM run WHERE run_id IN"
                                            " (%s) AND policy = %s", all, analysis_sql_text(label));
    g_autoptr(GArray) versions = analysis_versions(r, ids ? ids : "");
    g_autoptr(GString) list = g_string_new(NULL);
    ANALYSIS_EACH_IN(const analysis_version, v, versions)
        g_string_append_printf(list, "%s[%" G_GINT64_FORMAT ", %" G_GINT64_FORMAT "]",
                               list->len > 0 ? ", " : "", v->run_id, v->version);
    const guint count = (guint)analysis_number(r, NUMBERED_VERSIONS
        " SELECT count(DISTINCT number) FROM numbered", list->str);
    g_autoptr(GArray) numbers = analysis_chosen_versions(words, count, error);
    if (!numbers)
        return NULL;
    g_autoptr(GArray) paired = read_paired_versions(r, list->str, numbers);
    g_array_set_size(run_ids, 0);
    ANALYSIS_EACH_IN(const analysis_version_runs, v, paired)
        g_array_append_vals(run_ids, v->run_ids->data, v->run_ids->len);
    if (words)
        analysis_selection_narrow(r, run_ids);
    if (paired->len >= 2)
        return g_steal_pointer(&paired);
    analysis_bad(error, "%s: has no two versions of `%s` with a common replication", r->path,
                 label);
    return NULL;
}
