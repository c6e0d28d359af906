/* Makes the runs of `mip6sim plan`, and shows the progress. See plan_output.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <stdio.h>
#include <unistd.h>

#include "sim/capacity/answer.h"
#include "sim/capacity/assumptions.h"
#include "sim/capacity/ranking.h"
#include "sim/cli/cli.h"
#include "sim/cli/plan/plan_output.h"
#include "sim/common/progress.h"

/* "plan: home-agents.count = 11, 6". Free with g_free. */
static char *round_title(const capacity_round *round)
{
    if (round->purpose == CAPACITY_EXPLAINING)
        return g_strdup("plan: causes of loss");
    if (round->purpose == CAPACITY_FOLLOWING_UP)
        return g_strdup("plan: recovery after the crash");
    GString *title = g_string_new(NULL);
    g_string_printf(title, "plan: %s%s%s =", round->is_after_crash ? "crash, " : "",
                    round->purpose == CAPACITY_CONFIRMING ? "confirming " : "",
                    round->answer->question->key);
    for (guint i = 0; i < round->values->len; i++)
        g_string_append_printf(title, "%s %s", i ? "," : "", (const char *)round->values->pdata[i]);
    return g_string_free(title, FALSE);
}

/* If a search takes long, says once how to make it shorter. */
static void tell_long(void *user, const sim_task *task)
{
    enum { FEW_RUNS = 3 };
    static const gint64 FIRST_ROUND_US = 20 * G_USEC_PER_SEC, ALL_US = 60 * G_USEC_PER_SEC;
    sim_planner_progress *x = user;
    const gint64 spent_us = g_get_monotonic_time() - x->outlook.begun_us;
    x->is_long = x->is_long || spent_us >= (x->outlook.made == 0 ? FIRST_ROUND_US : ALL_US);
    if (!x->is_long || x->has_advised)
        return;
    x->has_advised = true;
    g_autofree char *shorter = x->round->is_after_crash ? g_strdup("--no-crash")
                                                        : capacity_shorter(task->plan);
    const bool has_policies = x->round->answer->policies->len > 1;
    const bool has_many_runs = x->request->most_runs == 0 || x->request->most_runs > FEW_RUNS;
    const char *first = shorter ? shorter : has_policies ? "fewer policies" : "";
    const char *second = has_many_runs ? "--replications 3, which gives less confidence" : "";
    fprintf(stderr, "%splan: this takes minutes, since each run simulates %s.%s%s%s%s\n",
            analysis_takes_escapes(STDERR_FILENO) ? "\r\033[K" : "",
            sim_plan_param(task->plan, "scenario.duration"), *first || *second ? " Faster: " : "",
            first, *first && *second ? "; or " : "", second);
}

/* "plan: home-agents.count = 2, 10: 4 runs done after 50 s, at least 12 to go". */
static void tell_round(const sim_outlook *o, const char *title)
{
    const int64_t spent_us = g_get_monotonic_time() - o->begun_us;
    fprintf(stderr, "%s: %zu run%s done after %s%s\n", title, o->made, o->made == 1 ? "" : "s",
            sim_duration_text(spent_us / G_USEC_PER_SEC),
            o->later > 0 ? analysis_print(", at least %zu to go", o->later) : "");
}

/* In a long search, prints what is known before the runs that make it significant. */
static void tell_so_far(sim_planner_progress *x, const capacity_round *round)
{
    GString *text = g_string_new(round->is_after_crash ? "after a crash, " : "");
    const gsize start = text->len;
    ANALYSIS_EACH(const capacity_policy, p, round->answer->policies) {
        if (!capacity_nearest(p))
            continue;
        g_autofree char *values = capacity_short(round->answer->question, p);
        g_string_append_printf(text, "%s%s: %s", text->len > start ? "; " : "", p->name, values);
    }
    if (g_strcmp0(text->str, x->so_far) != 0)
        fprintf(stderr, "plan: so far, %s\n", text->str);
    g_free(x->so_far);
    x->so_far = g_string_free(text, FALSE);
}

static void tell_new_search(sim_planner_progress *x, const capacity_round *round)
{
    const capacity_answer *a = round->answer;
    x->outlook = (sim_outlook){.begun_us = g_get_monotonic_time()};
    x->is_long = false;
    if (a->question->grows && a->year >= x->years_begun)
        fprintf(stderr, "plan: year %u of %u, with %.0f nodes\n", a->year, x->request->years,
                a->nodes);
    x->years_begun = a->year + 1;
    if (round->has_larger_sample)
        fprintf(stderr, "plan: the verdict may depend on the size of the sample, so a larger one "
                "follows\n");
}

bool sim_planner_run(void *progress, const capacity_round *round, GArray *run_ids)
{
    sim_planner_progress *x = progress;
    x->round = round;
    if (round->is_first)
        tell_new_search(x, round);
    if (x->is_long && round->has_limits)
        tell_so_far(x, round);
    g_autofree char *title = round_title(round);
    const sim_batch batch = {.out = round->out, .jobs = x->jobs, .what = title, .progress = true,
                             .outlook = &x->outlook, .at_work = tell_long, .user = x,
                             .command = "plan", .sets = x->sets};
    const size_t made = x->outlook.made;
    x->outlook.later = round->later;
    x->code = sim_batch_run(&batch, (const sim_task *)(const void *)round->tasks->data,
                            round->tasks->len, run_ids);
    if (x->code == SIM_EXIT_DONE && x->outlook.made > made &&
        !analysis_takes_escapes(STDERR_FILENO))
        tell_round(&x->outlook, title);
    return x->code == SIM_EXIT_DONE;
}
