/* When `mip6sim plan` is certain, and what it says when its search takes long.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <math.h>

#include "scratch.h"
#include "sim/capacity/assumptions.h"
#include "sim/capacity/evidence.h"

TestSuite(capacity, .init = scratch_enter, .fini = scratch_leave);

static void advises(const char *scenario, const char *expected)
{
    const sim_inputs inputs = {0};
    g_autoptr(GPtrArray) errors = sim_errors_new();
    cr_assert(g_file_set_contents("s.ini", scenario, -1, NULL));
    sim_plan *plan = sim_plan_new(&inputs, "s.ini", NULL, NULL, errors);
    cr_assert_eq(errors->len, 0);
    g_autofree char *advice = capacity_shorter(plan);
    sim_plan_free(plan);
    cr_assert(g_strcmp0(advice, expected) == 0, "%s: %s", scenario, advice ? advice : "nothing");
}

Test(capacity, how_to_make_long_runs_shorter)
{
    advises("[scenario]\nduration = 5 min\n", NULL);
    advises("[scenario]\nduration = 2 h\n", "--set 'scenario.duration=10 min'");
    advises("[scenario]\nduration = 2 h\nwarm-up = 15 min\n", "--set 'scenario.duration=25 min'");
    advises("[scenario]\nduration = 2 h\nclock-start = 23:30\n",
            "only the busy hour, such as --set scenario.clock-start=00:30 "
            "--set 'scenario.duration=10 min'");
}

/* A run that ends before a failure begins is refused, so no duration is proposed. */
Test(capacity, a_shorter_run_keeps_its_failures)
{
    advises("[scenario]\nduration = 2 h\n[home-agent ha0]\nfail = 1 h\n",
            "a shorter scenario.duration that includes the failures");
    advises("[scenario]\nduration = 2 h\nclock-start = 08:00\n[failure a]\nagent = ha0\n"
            "at = 09:15\n",
            "a shorter scenario.duration with a later scenario.clock-start that includes the "
            "failures");
}

/* Runs of which a share `p` loses `much` and the others `little`, or between nothing and twice that
 * if `spread`. */
typedef struct losses {
    double p, much, little;
    bool spread;
} losses;

static double draw_loss(const losses *l, GRand *rand)
{
    double size = g_rand_double(rand) < l->p ? l->much : l->little;
    return l->spread ? g_rand_double_range(rand, 0, 2 * size) : size;
}

/* In how many percent of series does `plan`, which adds at most half as many runs at a time, become
 * sure that the mean is above or below the limit? The limit is `times` the mean. */
static double percent_sure(const losses *l, double times, bool above)
{
    enum { SERIES = 500, RUNS = 123 };
    g_autoptr(GRand) rand = g_rand_new_with_seed(1);
    double limit = times * (l->p * l->much + (1 - l->p) * l->little);
    int sure = 0;
    for (int i = 0; i < SERIES; i++) {
        double x[RUNS], worst = fmax(3 * limit, l->much * (l->spread ? 2 : 1));
        size_t n = 0, needed = 3;
        while (n < needed && n < RUNS) {
            for (size_t look = MIN(MIN(needed, MAX(n + (n + 1) / 2, 3)), RUNS); n < look; n++)
                x[n] = draw_loss(l, rand);
            needed = above ? capacity_runs_above(x, n, limit)
                           : capacity_runs_below(x, n, limit, worst);
        }
        sure += n >= needed;
    }
    return 100.0 * sure / SERIES;
}

/* Rare and heavy losses are the hardest: few runs show them. At most 5 % of the answers may be
 * wrong, wherever the mean lies. */
Test(capacity, is_not_certain_of_what_is_wrong)
{
    for (double times = 3; times < 100; times *= 2)
        for (int kind = 0; kind < 4; kind++) {
            const double little = kind % 2 ? 0.15 : 0;
            const losses l = {(1 - little) / (times - little), times, little, kind > 1};
            cr_expect_leq(percent_sure(&l, 0.999, false), 5, "kind %d, %g times", kind, times);
            cr_expect_leq(percent_sure(&l, 1.001, true), 5, "kind %d, %g times", kind, times);
            cr_expect_leq(percent_sure(&l, 0.5, false), 1, "kind %d, %g times", kind, times);
        }
}

/* 78 of 100 runs lose little, the others 3 to 20 %. */
Test(capacity, is_certain_of_what_is_clear)
{
    const losses l = {0.22, 0.115, 0.003, true};
    cr_expect_geq(percent_sure(&l, 0.3, true), 90);
    cr_expect_geq(percent_sure(&l, 3, false), 90);
}

/* Two nodes meet at one of 60 agents in one run of 60, which then loses a quarter. A hundred runs
 * without loss do not show that the mean is below 0.3 %, but 1,000 do. */
Test(capacity, good_runs_do_not_rule_out_rare_losses)
{
    static const double none[1000];
    cr_expect_gt(capacity_runs_below(none, 100, 0.003, 0.25), 200);
    cr_expect_eq(capacity_runs_below(none, 1000, 0.003, 0.25), 1000);
}

static double most_loss(const char *agents, const char *traffic)
{
    const sim_inputs inputs = {0};
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autofree char *text = g_strdup_printf("[home-agents]\n%s\n[mobile-nodes]\ncount = 2\n"
                                            "[traffic]\npacket-size = 10 kB\ndirection = down\n"
                                            "%s\n", agents, traffic);
    cr_assert(g_file_set_contents("s.ini", text, -1, NULL));
    sim_plan *plan = sim_plan_new(&inputs, "s.ini", NULL, NULL, errors);
    cr_assert_eq(errors->len, 0, "%s", ((GError *)errors->pdata[0])->message);
    double share = sim_demand_most_loss(plan->config);
    sim_plan_free(plan);
    return share;
}

/* Headers add 8 %. */
Test(capacity, a_run_loses_most_if_all_traffic_meets_at_an_agent)
{
    cr_expect_float_eq(most_loss("count = 60\ncapacity = 1 Mbit/s", "node-rate = 1 Mbit/s"), 0.5,
                       0.05);
    cr_expect_float_eq(most_loss("count = 60\ncapacity = 1 Mbit/s", "node-rate = 400 kbit/s"), 0,
                       1e-9);
    cr_expect_float_eq(most_loss("count = 2\ncapacity = 4 Mbit/s\n[home-agent ha1]\n"
                                 "capacity = 1 Mbit/s", "node-rate = 1 Mbit/s"), 0.5, 0.05);
    cr_expect_float_eq(most_loss("count = 2\ncapacity = unlimited", "node-rate = 1 Mbit/s"), 1, 0);
}

Test(capacity, knows_a_limit_of_zero)
{
    const double x[] = {0, 0, 0.001};
    cr_expect_eq(capacity_runs_above(x, 2, 0), CAPACITY_RUNS_MOST);
    cr_expect_eq(capacity_runs_above(x, 3, 0), 3);
    cr_expect_eq(capacity_runs_below(x, 2, 0, 0), CAPACITY_RUNS_MOST);
}
