/* See select_by_settings.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/selection/select_by_settings.h"

#include <string.h>

#include "analysis/results/programs.h"
#include "analysis/results/recency.h"
#include "analysis/results/versions.h"
#include "analysis/selection/excluded_runs.h"

typedef struct chooser {
    analysis_results *r;
    const analysis_select_options *o;
    GPtrArray *setups, *runs;   /* elements: setup; candidate. The newest come last. */
    bool compares;              /* of the chosen set; see analysis_selected_runs */
} chooser;

/* ---- reading -------------------------------------------------------------------------------- */

static void setup_free(gpointer p)
{
    setup *s = p;
    g_ptr_array_unref(s->swept);
    g_array_unref(s->differences);
    g_free(s);
}

static setup *setup_new(chooser *c, sqlite3_stmt *run)
{
    setup *s = g_new0(setup, 1);
    *s = (setup){.scenario = analysis_column(run, 1), .policy = analysis_column(run, 2),
                 .code = analysis_column(run, 3), .swept = g_ptr_array_new(),
                 .settings = analysis_settings_of(c->r, sqlite3_column_int64(run, 0)),
                 .differences = g_array_new(FALSE, FALSE, sizeof(difference))};
    if (c->o->varied)
        g_ptr_array_add(s->swept, (gpointer)g_intern_string(c->o->varied));
    g_ptr_array_add(c->setups, s);
    return s;
}

static void setup_read_swept(setup *s, analysis_results *r, int64_t run_id)
{
    g_autoptr(sqlite3_stmt) point = analysis_query(r, run_id,
        "SELECT key FROM sweep_point WHERE run_id = ?1");
    while (analysis_row(r, point)) {
        const char *key = analysis_column(point, 0);
        if (!g_ptr_array_find(s->swept, key, NULL))
            g_ptr_array_add(s->swept, (gpointer)key);
    }
}

bool analysis_is_among(const GArray *run_ids, int64_t id)
{
    guint i = 0;
    while (run_ids && i < run_ids->len && g_array_index(run_ids, int64_t, i) != id)
        i++;
    return !run_ids || i < run_ids->len;
}

static bool is_whole(const candidate *x)
{
    return strcmp(x->status, "complete") == 0;
}

static void chooser_read(chooser *c)
{
    g_autoptr(GHashTable) known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autofree char *among = c->o->among ? analysis_ids(c->o->among) : g_strdup(ANALYSIS_ALL_RUNS);
    g_autoptr(sqlite3_stmt) s = analysis_query(c->r, 0,
        "SELECT run_id, scenario, policy, code_version, config_sha256, status,"
        " coalesce(fingerprint, ''), " ANALYSIS_REPLICATION ", "
        ANALYSIS_SERIES " <> '' FROM run WHERE run_id IN (%s) AND scenario = ifnull(?2, scenario)"
        " ORDER BY " ANALYSIS_RECENCY, among);
    sqlite3_bind_text(s, 2, c->o->scenario, -1, SQLITE_STATIC);
    while (analysis_row(c->r, s)) {
        int64_t id = sqlite3_column_int64(s, 0);
        char *config = g_strdup_printf("%s\n%s\n%s\n%s", sqlite3_column_text(s, 1),
                                       sqlite3_column_text(s, 2), sqlite3_column_text(s, 3),
                                       sqlite3_column_text(s, 4));
        setup *of = g_hash_table_lookup(known, config);
        of = of ? of : setup_new(c, s);
        g_hash_table_replace(known, config, of);
        candidate *x = g_new0(candidate, 1);
        *x = (candidate){.id = id, .of = of, .status = analysis_column(s, 5),
                         .fingerprint = analysis_column(s, 6),
                         .replication = analysis_column(s, 7),
                         .is_program = sqlite3_column_int(s, 8)};
        setup_read_swept(of, c->r, id);
        of->whole = of->whole || is_whole(x);
        g_ptr_array_add(c->runs, x);
    }
}

/* ---- what belongs together ------------------------------------------------------------------ */

static const char *setup_value(const setup *s, const char *key)
{
    return analysis_settings_value(s->settings, key);
}

static analysis_swept_settings swept_setup(const setup *s)
{
    return (analysis_swept_settings){s->settings, s->swept};
}

static bool setups_alike(const setup *a, const setup *b)
{
    if (a->code != b->code || a->scenario != b->scenario)
        return false;
    g_autoptr(GPtrArray) keys = analysis_differing_keys(swept_setup(a), swept_setup(b),
                                                        ANALYSIS_NETWORK_KEYS, 1);
    return keys->len == 0;
}

/* Setups that differ from `first` by policy and sweep alone. A run may be a point of two sweeps, so
 * each setup must also fit the one added before. */
static GPtrArray *setups_around(const chooser *c, setup *first)
{
    GPtrArray *set = g_ptr_array_new();
    g_ptr_array_add(set, first);
    first->seen = true;
    for (guint i = c->setups->len; i-- > 0;) {
        setup *s = c->setups->pdata[i];
        const setup *last = set->pdata[set->len - 1];
        if (s == first || !setups_alike(first, s) || !setups_alike(last, s))
            continue;
        s->seen = true;
        g_ptr_array_add(set, s);
    }
    return set;
}

/* Policies with a complete run. */
static guint count_policies(const GPtrArray *set)
{
    g_autoptr(GHashTable) all = g_hash_table_new(NULL, NULL);
    ANALYSIS_EACH(const setup, s, set)
        if (s->whole)
            g_hash_table_add(all, (gpointer)s->policy);
    return g_hash_table_size(all);
}

/* Does each of these policies have a complete run? */
static bool has_policies(const GPtrArray *set, const char *const *policies)
{
    for (; policies && *policies; policies++) {
        bool has = false;
        ANALYSIS_EACH(const setup, s, set)
            has = has || (s->whole && analysis_is_policy(s->policy, *policies));
        if (!has)
            return false;
    }
    return true;
}

/* ---- choosing ------------------------------------------------------------------------------- */

static candidate *last_whole(const chooser *c)
{
    for (guint i = c->runs->len; i-- > 0;)
        if (is_whole(c->runs->pdata[i]))
            return c->runs->pdata[i];
    return NULL;
}

/* Mark the setups of the best set by `fits`. Returns one of them. */
static const setup *choose_set(chooser *c)
{
    enum { OLDER = 1, UNSWEPT, ALONE, COMPARES };
    const candidate *last = last_whole(c);
    const setup *best = last->of;
    g_autoptr(GPtrArray) chosen = NULL;
    guint most = 0;
    for (guint i = c->runs->len; i-- > 0 && most < COMPARES;) {
        const candidate *x = c->runs->pdata[i];
        if (x->of->seen || !is_whole(x))
            continue;
        g_autoptr(GPtrArray) set = setups_around(c, x->of);
        bool has = has_policies(set, c->o->policies), now = x->of->code == last->of->code;
        guint rank = !has ? 0 : !now ? OLDER : count_policies(set) < 2 ? ALONE : COMPARES;
        if (c->o->prefers_sweep && ((const setup *)set->pdata[0])->swept->len == 0)
            rank = MIN(rank, UNSWEPT);
        if (chosen && rank <= most)
            continue;
        most = rank;
        best = set->pdata[0];
        g_clear_pointer(&chosen, g_ptr_array_unref);
        chosen = g_steal_pointer(&set);
    }
    ANALYSIS_EACH(setup, s, chosen)
        s->fits = true;
    c->compares = most == COMPARES;
    return best;
}

/* Does a point of the chosen sweep have this value? Then the value is no reason to omit a run. */
static bool is_chosen_value(const chooser *c, const char *key, const char *value)
{
    ANALYSIS_EACH(const setup, s, c->setups)
        if (s->fits && analysis_sweeps_key(swept_setup(s), key) && setup_value(s, key) == value)
            return true;
    return false;
}

static bool has_section_of(const setup *s, const char *key)
{
    ANALYSIS_EACH(const char, own, s->settings->keys)
        if (analysis_is_same_section(own, key))
            return true;
    return false;
}

static difference difference_in(const char *subject, const char *value, const char *chosen)
{
    g_autofree char *id = g_strjoin("\n", value ? "set" : "unset", subject, chosen, NULL);
    return (difference){g_intern_string(subject), value, chosen, g_intern_string(id)};
}

/* The keys of a section that only one setup has are one difference. Their values would mislead,
 * since they may well be those that the other setup has by default. */
static void add_unmatched_key(setup *s, const setup *chosen, const char *key)
{
    difference d = difference_in(key, setup_value(s, key), setup_value(chosen, key));
    if (!has_section_of(d.value ? chosen : s, key)) {
        g_autofree char *header = g_strdup_printf("[%.*s]", (int)(analysis_key_name(key) - key),
                                                  key);
        d = difference_in(header, d.value ? "" : NULL, d.value ? NULL : "");
    }
    if (!find_difference(s, &d))
        g_array_append_val(s->differences, d);
}

/* Record these keys as the setup's differences, first those that both setups have. */
static void note_differences(const chooser *c, setup *s, const setup *chosen, const GPtrArray *keys)
{
    ANALYSIS_EACH(const char, key, keys) {
        const difference d = difference_in(key, setup_value(s, key), setup_value(chosen, key));
        if (d.value && d.chosen && (s->fits || !is_chosen_value(c, key, d.value)))
            g_array_append_val(s->differences, d);
    }
    ANALYSIS_EACH(const char, key, keys)
        if (!setup_value(s, key) || !setup_value(chosen, key))
            add_unmatched_key(s, chosen, key);
}

/* NULL if the setup is kept, or if its differences are the reason. newest: last setup of each
 * policy, which displaces earlier ones. */
static const char *why_left_out(const chooser *c, setup *s, const setup *chosen, GHashTable *newest)
{
    if (s->scenario != chosen->scenario) {
        g_autofree char *text = g_strdup_printf("scenario `%s`", s->scenario);
        return g_intern_string(text);
    }
    if (s->code != chosen->code)
        return "another version of the program";
    const setup *last = g_hash_table_lookup(newest, s->policy);
    const setup *other = !s->fits ? chosen : last ? last : s;
    g_autoptr(GPtrArray) keys = analysis_differing_keys(
        swept_setup(s), swept_setup(other), s->fits ? ANALYSIS_ALL_KEYS : ANALYSIS_NETWORK_KEYS,
        G_MAXUINT);
    note_differences(c, s, other, keys);
    if (s->fits || s->differences->len > 0)
        return NULL;
    return keys->len > 0 ? "not part of this sweep" : "another sweep";
}

/* Leave out each setup for the difference that it shares with most others, so that the runs of one
 * experiment are named together. */
static void leave_out_different(const chooser *c)
{
    g_autoptr(GHashTable) counts = g_hash_table_new(NULL, NULL);
    ANALYSIS_EACH(const setup, s, c->setups)
        ANALYSIS_EACH_IN(const difference, d, s->differences) {
            const guint n = GPOINTER_TO_UINT(g_hash_table_lookup(counts, d->id));
            g_hash_table_insert(counts, (gpointer)d->id, GUINT_TO_POINTER(n + 1));
        }
    ANALYSIS_EACH(setup, s, c->setups) {
        guint most = 0;
        ANALYSIS_EACH_IN(const difference, d, s->differences) {
            const guint n = GPOINTER_TO_UINT(g_hash_table_lookup(counts, d->id));
            s->why = n > most ? d->id : s->why;
            most = MAX(most, n);
        }
    }
}

/* Leave out incomplete runs, and runs that were repeated later. */
static void leave_out_repeated(const chooser *c)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (int whole = 1; whole >= 0; whole--)
        for (guint i = c->runs->len; i-- > 0;) {
            candidate *x = c->runs->pdata[i];
            if (x->why || is_whole(x) != whole)
                continue;
            char *key = g_strjoin(" ", x->of->policy, x->of->settings->hash, x->replication, NULL);
            const candidate *later = g_hash_table_lookup(seen, key);
            if (!later)
                g_hash_table_insert(seen, key, x);
            else
                g_free(key);
            if (!whole)
                x->why = later ? "" : x->status;
            else if (later)
                x->why = x->fingerprint == later->fingerprint
                    ? "superseded by a rerun"
                    : "superseded by a rerun with a different fingerprint";
        }
}

/* The complete runs that are not left out so far, for SQL's IN (); g_free. */
static char *remaining_ids(const chooser *c)
{
    g_autoptr(GArray) ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    ANALYSIS_EACH(const candidate, x, c->runs)
        if (!x->why && is_whole(x))
            g_array_append_val(ids, x->id);
    return analysis_ids(ids);
}

/* Leave out runs that used another version of a file, or another series of a policy program. */
static void leave_out_files(const chooser *c)
{
    g_autofree char *list = remaining_ids(c);
    g_autoptr(GArray) versions = analysis_versions(c->r, list);
    ANALYSIS_EACH(candidate, x, c->runs) {
        const analysis_version *v = x->why ? NULL : analysis_version_of(versions, x->id);
        if (v && !v->newest_build)
            x->why = x->is_program ? "another invocation of the policy program"
                                   : "another version of the policy or of an input file";
    }
}

static void leave_out_others(chooser *c)
{
    const setup *chosen = choose_set(c);
    g_autoptr(GHashTable) newest = g_hash_table_new(NULL, NULL);
    ANALYSIS_EACH(const candidate, x, c->runs)
        if (x->of->fits && is_whole(x))
            g_hash_table_insert(newest, (gpointer)x->of->policy, (gpointer)x->of);
    ANALYSIS_EACH(setup, s, c->setups)
        s->why = why_left_out(c, s, chosen, newest);
    leave_out_different(c);
    ANALYSIS_EACH(candidate, x, c->runs)
        x->why = x->of->why;
    leave_out_files(c);
    leave_out_repeated(c);
}

/* ---- the answer ----------------------------------------------------------------------------- */

static gint by_candidate_id(gconstpointer a, gconstpointer b)
{
    const candidate *x = *(const candidate *const *)a, *y = *(const candidate *const *)b;
    return (x->id > y->id) - (x->id < y->id);
}

analysis_selected_runs *analysis_select_by_settings(analysis_results *r,
                                                    const analysis_select_options *o,
                                                    GError **error)
{
    g_autoptr(GPtrArray) setups = g_ptr_array_new_with_free_func(setup_free);
    g_autoptr(GPtrArray) runs = g_ptr_array_new_with_free_func(g_free);
    chooser c = {.r = r, .o = o, .setups = setups, .runs = runs};
    chooser_read(&c);
    if (last_whole(&c))
        leave_out_others(&c);
    if (!analysis_queries_succeeded(error))
        return NULL;
    if (!last_whole(&c)) {
        analysis_bad(error, runs->len > 0 ? "%s: has no complete run" : "%s: contains no runs",
                     r->path);
        return NULL;
    }
    analysis_selected_runs *choice = g_new0(analysis_selected_runs, 1);
    choice->compares = c.compares;
    choice->run_ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    g_ptr_array_sort(runs, by_candidate_id);
    ANALYSIS_EACH(const candidate, x, runs)
        if (!x->why)
            g_array_append_val(choice->run_ids, x->id);
    choice->left_out = analysis_left_out_text(setups, runs);
    return choice;
}

void analysis_selected_runs_free(analysis_selected_runs *choice)
{
    if (!choice)
        return;
    g_array_unref(choice->run_ids);
    g_clear_pointer(&choice->unedited, g_array_unref);
    g_free(choice->left_out);
    g_free(choice);
}

GArray *analysis_unpaired_runs(analysis_results *r, const char *ids)
{
    return analysis_integers(r,
        "WITH done AS MATERIALIZED (SELECT run_id, policy, " ANALYSIS_REPLICATION " AS seeds"
        "  FROM run WHERE run_id IN (%s))"
        " SELECT run_id FROM done WHERE seeds IN (SELECT seeds FROM done GROUP BY seeds"
        "  HAVING count(DISTINCT policy) < (SELECT count(DISTINCT policy) FROM done))", ids);
}

/* ---- runs that the user names ---------------------------------------------------------------- */

static bool read_run_number(const char **c, int64_t *value)
{
    char *end;
    if (!g_ascii_isdigit(**c))
        return false;
    *value = g_ascii_strtoll(*c, &end, 10);
    *c = end;
    return true;
}

/* Add runs that are not in the list yet. False if no run has a number from `first` to `last`. */
static bool add_run_range(analysis_results *r, int64_t first, int64_t last, GArray *ids)
{
    g_autoptr(GArray) range = analysis_integers(r,
        "SELECT run_id FROM run WHERE run_id BETWEEN %" G_GINT64_FORMAT " AND %" G_GINT64_FORMAT
        " ORDER BY 1", first, last);
    ANALYSIS_EACH_IN(const int64_t, id, range)
        if (!analysis_is_among(ids, *id))
            g_array_append_vals(ids, id, 1);
    return range->len > 0;
}

const char *analysis_run_range_hint(analysis_results *r)
{
    g_autofree char *hint = analysis_text(r, "SELECT '; its runs are ' || min(run_id) || ' to ' ||"
                                             " max(run_id) FROM run");
    return g_intern_string(hint ? hint : "");
}

/* Rule 24: the list names exactly the runs to show. */
GArray *analysis_run_list(analysis_results *r, const char *list, GError **error)
{
    g_autoptr(GArray) ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    const char *c = list;
    for (;;) {
        int64_t first = 0, last;
        bool good = read_run_number(&c, &first);
        last = first;
        if (good && *c == '-') {
            c++;
            good = read_run_number(&c, &last) && last >= first;
        }
        if (!good || (*c != '\0' && *c != ',')) {
            analysis_bad(error, "`%s` is not a list of runs such as 1,3-5", list);
            return NULL;
        }
        if (!add_run_range(r, first, last, ids)) {
            analysis_bad(error, "%s: has no run %" G_GINT64_FORMAT "%s", r->path, first,
                         analysis_run_range_hint(r));
            return NULL;
        }
        if (*c++ == '\0')
            return g_steal_pointer(&ids);
    }
}
