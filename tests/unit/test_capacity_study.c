/* The capacity planner as a library: whole studies of a small network whose answers follow from a
 * division, and the overrides of a crash. SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <string.h>

#include "scratch.h"
#include "sim/capacity/answer.h"
#include "sim/capacity/capacity.h"
#include "sim/capacity/limit.h"
#include "sim/capacity/ranking.h"

TestSuite(capacity_study, .init = scratch_enter, .fini = scratch_leave);

/* 48 nodes offer 699 kbit/s with the tunnel header, which is 3.5 agents. */
#define EVEN \
    "[scenario]\nduration = 24 s\nwarm-up = 14 s\n[home-link]\ndad = off\n[home-agents]\n" \
    "capacity = 200 kbit/s\nqueue-limit = 12 packets\nsignalling-priority = on\n[mobile-nodes]\n" \
    "count = 48\nstart-window = 3 s\ndiscovery = direct\nfailure-detection = 2 s\n[policy]\n" \
    "name = assign\nrule = round-robin\n[traffic]\nnode-rate = 14 kbit/s\n"

static bool run_quietly(void *user, const capacity_round *round, GArray *run_ids)
{
    (void)user;
    const sim_batch batch = {.out = round->out, .jobs = 1, .what = "test"};
    return sim_batch_run(&batch, (const sim_task *)(const void *)round->tasks->data,
                         round->tasks->len, run_ids) == 0;
}

static GPtrArray *requirement_list(const char *text)
{
    GPtrArray *list = g_ptr_array_new_with_free_func((GDestroyNotify)analysis_requirement_free);
    sim_cli_define_metrics();
    g_ptr_array_add(list, analysis_requirement_parse(text, NULL));
    return list;
}

static capacity_request request_for(const char *scenario, const GPtrArray *requirements)
{
    cr_assert(g_file_set_contents("s.ini", scenario, -1, NULL));
    return (capacity_request){.file = "s.ini", .key = "home-agents.count", .values = "3..8",
                              .requirements = requirements, .failures = 1, .most_runs = 1,
                              .out = "plan.db"};
}

Test(capacity_study, answers_for_an_outage_and_for_a_crash)
{
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autoptr(GPtrArray) requirements = requirement_list("loss_ratio<2 %");
    const capacity_request request = request_for(EVEN, requirements);
    g_autoptr(capacity_study) study = capacity_study_new(&request, errors);
    cr_assert_not_null(study);
    cr_assert(capacity_study_run(study, &(capacity_runner){run_quietly, NULL}, errors));
    const capacity_answer *answer = study->years->pdata[0];
    const capacity_policy *outage = answer->policies->pdata[0];
    const capacity_policy *crash = capacity_crash_search(answer, 0);
    cr_assert_str_eq(capacity_value(&study->question, outage->stated.first), "5");
    cr_assert_str_eq(capacity_value(&study->question, crash->stated.first), "5");
    cr_assert_eq(crash->tries->len, 1, "a crash that confirms the answer needs no search");
    cr_assert_eq(capacity_deciding_resource(&study->question, crash).resource, CAPACITY_BITS);
    const capacity_recovery *recovery = capacity_limit(&study->question, crash)->recovery;
    cr_assert(recovery->outage_s > 1 && recovery->outage_s < 3, "%g s", recovery->outage_s);
    g_autofree char *summary = capacity_summary(study->years, 0);
    cr_assert(strstr(summary, "5 or more anchors") && strstr(summary, "also after a crash"), "%s",
              summary);
}

Test(capacity_study, returns_errors_in_the_request)
{
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autoptr(GPtrArray) requirements = requirement_list("loss_ratio<2 %");
    capacity_request request = request_for(EVEN, requirements);
    request.by_site = true;
    cr_assert_null(capacity_study_new(&request, errors));
    cr_assert_eq(errors->len, 1);
    cr_assert(strstr(((GError *)errors->pdata[0])->message, "at least two sections [site NAME]"));
}

static void expect_override(const capacity_try *t, const char *section, const char *instance,
                            const char *key, const char *value)
{
    const sim_override *o = sim_overrides_find(t->overrides, section, instance, key);
    cr_expect(g_strcmp0(o ? o->value : NULL, value) == 0, "%s %s.%s is %s", section, instance, key,
              o ? o->value : "not set");
}

/* The load reports are complete at 26 s. Heartbeats and registering take 8 s more, so whatever
 * followed the warm-up of 14 s comes 20 s later. */
Test(capacity_study, a_crash_delays_the_events_after_the_warm_up)
{
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autoptr(GPtrArray) requirements = requirement_list("loss_ratio<2 %");
    const capacity_request request = request_for(
        EVEN "schedule = 14 s 50 %, 20 s 100 %\nstart = 9 s\nstop = 22 s\n", requirements);
    g_autoptr(capacity_study) study = capacity_study_new(&request, errors);
    cr_assert_not_null(study);
    capacity_setup setup = study->setup;
    setup.crashes = true;
    g_autoptr(GPtrArray) tries = capacity_tries_new(&setup, 0, NULL, 0, NULL, errors);
    const capacity_try *t = tries->pdata[0];
    expect_override(t, "home-agent", "ha0", "fail", "26 s");
    expect_override(t, "scenario", "", "warm-up", "34 s");
    expect_override(t, "scenario", "", "duration", "44 s");
    expect_override(t, "traffic", "", "schedule", "34 s 50 %, 40 s 100 %");
    expect_override(t, "traffic", "", "stop", "42 s");
    expect_override(t, "traffic", "", "start", NULL);
}
