/* The stages of a study, for each year: the search for a planned outage, then that after a crash.
 * Each may begin with a rough search, and may repeat its confirmation with larger samples. See
 * capacity.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/files.h"
#include "sim/capacity/capacity.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/recovery.h"
#include "sim/capacity/sample.h"
#include "sim/capacity/scale.h"
#include "sim/capacity/search.h"
#include "sim/capacity/values.h"

typedef struct year_study {
    const capacity_study *study;
    const capacity_runner *runner;
    capacity_setup setup;       /* of this year */
    guint year;
    double nodes;
    char *scratch_db;           /* for runs that are not kept */
    GPtrArray *errors;
} year_study;

/* Nothing fails during a planned outage, so requirements on failures concern only the crash, unless
 * the scenario has failures of its own. */
static bool concerns_only_crash(const capacity_study *s, const analysis_requirement *r)
{
    return s->question.crashes && !s->base->has_failures && capacity_is_on_failure(r);
}

/* An answer without tries. */
static capacity_answer *answer_to_find(const year_study *y, guint enlarged, bool is_after_crash)
{
    const capacity_study *s = y->study;
    capacity_answer *answer = capacity_answer_new(&s->question);
    const sim_section *site;
    answer->year = y->year;
    answer->nodes = y->nodes;
    ANALYSIS_EACH(const char, label, s->labels) {
        capacity_begin(answer, label, NULL);
        for (size_t i = 0; s->request.by_site && s->request.each_site &&
                           (site = sim_config_instance(s->own->config, "site", i)); i++)
            capacity_begin(answer, label, site->name);
    }
    for (guint i = 0; i < capacity_n_searches(answer); i++) {
        capacity_policy *p = capacity_search_at(answer, i);
        p->enlarged = s->method->samples ? enlarged : 0;
        for (guint k = p->requirements->len; !is_after_crash && k-- > 0;)
            if (concerns_only_crash(s, p->requirements->pdata[k]))
                g_ptr_array_remove_index(p->requirements, k);
    }
    return answer;
}

/* Fills an answer. outage: see capacity_search. */
static bool search_and_confirm(const year_study *y, capacity_answer *answer,
                               const capacity_answer *outage)
{
    const capacity_method *method = y->study->method;
    capacity_setup setup = y->setup;
    setup.crashes = outage != NULL;
    capacity_search search = {.most = y->study->request.most_runs, .outage = outage,
                              .setup = &setup, .runner = y->runner};
    if (method->samples || method->rough_steps) {
        search.answer = answer->rough = answer_to_find(y, 1, setup.crashes);
        search.out = y->scratch_db;
        search.is_rough = true;
        setup.steps = method->rough_steps;
        if (!capacity_search_run(&search, y->errors))
            return false;
    }
    search.answer = answer;
    search.rough = answer->rough;
    search.out = y->study->out;
    search.is_rough = false;
    setup.steps = method->final_steps;
    bool good = capacity_search_run(&search, y->errors);
    while (good && method->samples && capacity_enlarge_samples(answer))
        good = capacity_search_run(&search, y->errors);
    return good;
}

static bool check_measured_values(const capacity_study *s, const capacity_answer *answer,
                                  GPtrArray *errors)
{
    ANALYSIS_EACH(const analysis_requirement, r, answer->question->requirements) {
        bool any = concerns_only_crash(s, r);
        ANALYSIS_EACH(const capacity_policy, p, answer->policies)
            any = any || !isnan(capacity_largest(capacity_nearest(p), r->metric));
        if (any)
            continue;
        g_ptr_array_add(errors, g_error_new(
            ANALYSIS_ERROR, ANALYSIS_ERROR_BAD, "plan: no run has a value of %s: did anything "
            "happen after the warm-up that could be measured?", r->metric));
        return false;
    }
    return true;
}

/* If the value that suffices for a planned outage fails after a crash, one longer run shows whether
 * the network recovers later. It is made like those of the rough search, if there was one. */
static bool follow_up_crashes(const year_study *y, const capacity_answer *a)
{
    g_autoptr(GPtrArray) plans = g_ptr_array_new_with_free_func((GDestroyNotify)sim_plan_free);
    g_autoptr(GArray) tasks = g_array_new(FALSE, FALSE, sizeof(sim_task));
    g_autoptr(GArray) followed = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < a->policies->len; i++) {
        const capacity_try *t = capacity_first_crash(a, i);
        if (!t || !isnan(t->recovery->holds_again_s))
            continue;
        const capacity_try *model = capacity_rough_twin(a->crash, i, t);
        capacity_setup setup = y->setup;
        setup.steps = model == t ? y->study->method->final_steps : y->study->method->rough_steps;
        if (capacity_follow_up_ns(model) == 0)
            continue;
        sim_plan *plan = capacity_prolonged(&setup, i, model, capacity_follow_up_ns(model),
                                            y->errors);
        if (!plan)
            return false;
        g_ptr_array_add(plans, plan);
        g_array_append_val(followed, i);
        sim_tasks_add(tasks, plan, capacity_typical_run(model), capacity_typical_run(model));
    }
    if (tasks->len == 0)
        return true;
    const capacity_round round = {.purpose = CAPACITY_FOLLOWING_UP, .answer = a->crash,
                                  .is_after_crash = true, .is_first = true, .tasks = tasks,
                                  .out = y->scratch_db};
    g_autoptr(GArray) ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    g_autoptr(analysis_results) results = y->runner->run(y->runner->user, &round, ids)
        ? capacity_open_results(round.out, y->errors) : NULL;
    for (guint k = 0; results && k < followed->len; k++) {
        const guint i = g_array_index(followed, guint, k);
        g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, g_array_index(ids, int64_t, k));
        capacity_watch_recovery(capacity_crash_search(a, i), results, id,
                                capacity_first_crash(a, i));
    }
    return results != NULL;
}

static bool search_year(year_study *y)
{
    const capacity_study *s = y->study;
    y->nodes = s->question.grows ? capacity_count_nodes(&y->setup, y->errors) : 0;
    if (isnan(y->nodes))
        return false;
    capacity_answer *answer = answer_to_find(y, CAPACITY_ENLARGEMENT, false);
    g_ptr_array_add(s->years, answer);
    if (!search_and_confirm(y, answer, NULL) || !check_measured_values(s, answer, y->errors))
        return false;
    if (!s->question.crashes)
        return true;
    answer->crash = answer_to_find(y, CAPACITY_ENLARGEMENT, true);
    return search_and_confirm(y, answer->crash, answer) && follow_up_crashes(y, answer);
}

bool capacity_study_run(capacity_study *s, const capacity_runner *runner, GPtrArray *errors)
{
    bool good = true;
    for (guint year = 0; good && year <= s->request.years; year++) {
        GError *error = NULL;
        g_autofree char *folder = analysis_scratch_new(&error);
        if (!folder) {
            g_ptr_array_add(errors, error);
            return false;
        }
        g_autofree char *db = g_build_filename(folder, "rough.db", NULL);
        year_study y = {.study = s, .runner = runner, .setup = s->setup, .year = year,
                        .scratch_db = db, .errors = errors};
        G_GNUC_UNUSED g_autoptr(GArray) grown = capacity_enter_year(&y.setup, s->own->config, year);
        good = search_year(&y);
        analysis_remove_folder(folder);
    }
    return good;
}
