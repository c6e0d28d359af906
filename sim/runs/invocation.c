/* See invocation.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/invocation.h"

#include <string.h>

#include "analysis/results/programs.h"
#include "analysis/notes/collect.h"
#include "models/config/config.h"
#include "sim/common/code_version.h"
#include "sim/common/notes.h"
#include "sim/policy_loader/policy_program.h"
#include "sim/common/progress.h"
#include "sim/common/say.h"
#include "sim/record/series.h"
#include "sim/runs/requested.h"

typedef enum series_origin {
    SERIES_NEW,
    SERIES_RESUMED,             /* from an interrupted command */
    SERIES_REUSED,              /* by --reuse */
    SERIES_ADOPTED              /* see sim_invocation_adopt */
} series_origin;

/* The series to which this invocation adds the runs of one policy. Strings are interned. */
typedef struct program_series {
    const char *policy, *series, *invocation;
    series_origin origin;
    const char *job;            /* see series.h; NULL: the command does not resume */
    const char *stored_in;      /* path of the results file that has the job; or NULL */
    GHashTable *kept, *made;    /* identities of earlier runs in use, and of this invocation's */
    guint told;                 /* number of kept runs in the last note */
} program_series;

sim_reuse_options sim_reuse_given;

static struct {
    const char *name;           /* the start time, which orders invocations, and a random suffix */
    const char *resumes;        /* the command's name if it resumes; or NULL */
    GSList *programs;           /* program_series */
} current;

static const char *invocation_name(void)
{
    if (!current.name) {
        g_autoptr(GDateTime) now = g_date_time_new_now_utc();
        g_autofree char *time = g_date_time_format(now, "%Y-%m-%dT%H:%M:%S.%fZ");
        g_autofree char *unique = g_uuid_string_random();
        g_autofree char *name = g_strdup_printf("%s-%.8s", time, unique);
        current.name = g_intern_string(name);
    }
    return current.name;
}

static bool plan_runs_program(const sim_plan *plan)
{
    const model_policy_class *cls = sim_config_section(plan->config, "policy")->variant->impl;
    return sim_policy_is_program(cls->policy);
}

static program_series *find_series(const char *policy)
{
    for (const GSList *at = current.programs; at; at = at->next)
        if (strcmp(((program_series *)at->data)->policy, policy) == 0)
            return at->data;
    return NULL;
}

static program_series *add_series(const char *policy, series_origin origin, const char *series)
{
    program_series *p = g_new(program_series, 1);
    *p = (program_series){.policy = g_intern_string(policy), .series = g_intern_string(series),
                          .invocation = invocation_name(), .origin = origin,
                          .kept = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                          .made = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
    current.programs = g_slist_append(current.programs, p);
    return p;
}

static void free_series(gpointer series)
{
    program_series *p = series;
    g_hash_table_unref(p->kept);
    g_hash_table_unref(p->made);
    g_free(p);
}

void sim_invocation_label(const sim_plan *plan, sim_run_start *start)
{
    if (!plan_runs_program(plan))
        return;
    const program_series *p = find_series(plan->policy);
    start->series = p ? p->series : invocation_name();
    start->invocation = p ? p->invocation : invocation_name();
}

void sim_invocation_adopt(const char *policy, const char *series, const char *invocation)
{
    if (!find_series(policy))
        add_series(policy, SERIES_ADOPTED, series)->invocation = g_intern_string(invocation);
}

/* ---- choosing a series ---------------------------------------------------------------------- */

/* The configuration hashes of a policy's tasks, separated by spaces; g_free. */
static char *hashes_of_policy(const char *policy, const sim_task *tasks, size_t n)
{
    GString *hashes = g_string_new(NULL);
    for (size_t i = 0; i < n; i++)
        if ((i == 0 || tasks[i].plan != tasks[i - 1].plan) &&
            strcmp(tasks[i].plan->policy, policy) == 0)
            g_string_append_printf(hashes, "%s ", tasks[i].plan->hash);
    return g_string_free(hashes, FALSE);
}

/* A command does the same job as an earlier one if it begins with the same configurations. */
static const char *job_of(const char *policy, const char *hashes)
{
    g_autofree char *all = g_strjoin(" ", sim_code_version, policy, hashes, NULL);
    g_autofree char *sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, all, -1);
    g_autofree char *job = g_strjoin(" ", current.resumes, sum, NULL);
    return g_intern_string(job);
}

static void choose_series(sim_record *record, const char *policy, const char *hashes)
{
    const char *job = current.resumes ? job_of(policy, hashes) : NULL;
    GError *error = NULL;
    g_autofree char *resumed =
        job && !sim_reuse_given.rerun ? sim_series_unfinished(record, job, &error) : NULL;
    g_autofree char *reused = sim_reuse_given.reuse && !error
        ? sim_series_newest(record, policy, sim_code_version, hashes, &error) : NULL;
    if (error)
        analysis_keep_query_error(error);
    program_series *p = resumed ? add_series(policy, SERIES_RESUMED, resumed)
                      : reused ? add_series(policy, SERIES_REUSED, reused)
                               : add_series(policy, SERIES_NEW, invocation_name());
    p->job = job;
}

void sim_invocation_choose(sim_record *record, const sim_task *tasks, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const sim_plan *plan = tasks[i].plan;
        if (!plan_runs_program(plan) || find_series(plan->policy))
            continue;
        g_autofree char *hashes = hashes_of_policy(plan->policy, tasks, n);
        choose_series(record, plan->policy, hashes);
    }
}

bool sim_invocation_store(sim_record *record, GError **error)
{
    for (const GSList *at = current.programs; at; at = at->next) {
        program_series *p = at->data;
        if (!p->job || p->stored_in)
            continue;
        if (!sim_series_begin_job(record, p->job, p->series, error))
            return false;
        p->stored_in = g_intern_string(sim_record_path(record));
    }
    return true;
}

/* ---- notes ---------------------------------------------------------------------------------- */

/* The series of a task if it is an earlier one that the user must be told about, or NULL. */
static program_series *continued_series(const sim_task *task)
{
    program_series *p = find_series(task->plan->policy);
    return p && (p->origin == SERIES_RESUMED || p->origin == SERIES_REUSED) ? p : NULL;
}

void sim_invocation_found(const sim_task *task, const char *identity)
{
    program_series *p = continued_series(task);
    if (p && !g_hash_table_contains(p->made, identity))
        g_hash_table_add(p->kept, g_strdup(identity));
}

void sim_invocation_makes(const sim_task *task, const char *identity)
{
    program_series *p = continued_series(task);
    if (p)
        g_hash_table_add(p->made, g_strdup(identity));
}

static void tell_kept_runs(program_series *p, bool more)
{
    guint n = g_hash_table_size(p->kept);
    if (n == p->told)
        return;
    bool resumed = p->origin == SERIES_RESUMED;
    g_autofree char *time = analysis_invocation_time(p->series);
    g_autofree char *from = resumed ? g_strconcat("the interrupted ", current.resumes, NULL)
                                    : g_strdup("the invocation");
    sim_cli_note("keeping %u run%s of the policy program %s%s, from %s of %s. "
                 ANALYSIS_STORED_RUNS_CAVEAT "; %s", n, n == 1 ? "" : "s", p->policy,
                 more ? " so far" : p->told > 0 ? " in all" : "", from, time,
                 resumed ? "--rerun repeats these runs" : "without --reuse, it is run again");
    p->told = n;
}

void sim_invocation_tell_kept(bool more)
{
    for (const GSList *at = current.programs; at; at = at->next)
        if (((program_series *)at->data)->told == 0)
            tell_kept_runs(at->data, more);
}

const char *sim_invocation_how_to_continue(void)
{
    const program_series *p = current.programs ? current.programs->data : NULL;
    if (p && p->origin != SERIES_ADOPTED && !current.resumes)
        return "; run the same command with --reuse to continue";
    return p && sim_reuse_given.rerun ? "; run the same command without --rerun to continue"
                                      : "; run the same command again to continue";
}

void sim_invocation_tell_stored(analysis_results *results, const char *ids)
{
    g_autoptr(GPtrArray) notes = analysis_notes_new();
    analysis_notes_add_stored(results, ids, notes);
    sim_cli_tell_notes(notes, true);
}

/* ---- the command ---------------------------------------------------------------------------- */

int sim_invocation_begin(const char *command, const GOptionEntry *options)
{
    if (sim_reuse_given.reuse && sim_reuse_given.rerun)
        return sim_cli_fail(SIM_EXIT_BAD, "%s: --reuse and --rerun exclude each other", command);
    for (; options->long_name; options++)
        if (options->arg_data == &sim_reuse_given.rerun)
            current.resumes = command;
    invocation_name();
    return SIM_EXIT_DONE;
}

/* A job that has failed ends too, because the user is likely to change the program next. */
static int end_job(const program_series *p)
{
    GError *error = NULL;
    if (!p->stored_in || sim_signals_came() || !g_file_test(p->stored_in, G_FILE_TEST_EXISTS))
        return SIM_EXIT_DONE;
    g_autoptr(sim_record) record = sim_record_open(p->stored_in, &error);
    return record && sim_series_end_job(record, p->job, &error) ? SIM_EXIT_DONE
                                                                : sim_cli_error(error);
}

int sim_invocation_end(void)
{
    int code = SIM_EXIT_DONE;
    for (const GSList *at = current.programs; at; at = at->next) {
        tell_kept_runs(at->data, false);
        int ended = end_job(at->data);
        code = MAX(code, ended);
    }
    g_slist_free_full(current.programs, free_series);
    sim_requested_end();
    memset(&current, 0, sizeof current);
    return code;
}
