/* models/measure/downtime, reach, measure_outages: outages whose length is known in advance.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "world_fixture.h"

enum { NODES = 6, MEASURED_S = 60 };

/* All nodes register at ha0, by preference, and send a packet in about a minute. */
#define NETWORK \
    "[scenario]\nduration = 80 s\nwarm-up = 20 s\n" \
    "[home-agents]\ncount = 2\nboot-window = 1 ms\n[home-agent ha0]\npreference = 9\n" \
    "[traffic]\nmodel = poisson\nnode-rate = 30 bit/s\npacket-size = 100 B\ndirection = both\n" \
    "[mobile-nodes]\ncount = 6\nstart-window = 1 s\n"
#define STATIC "[mobility]\nmodel = static\n"
#define HANG(agent, times) "[failure " agent "]\nagent = " agent "\nkind = hang\n" times

static tally_sink results;

static void simulate(const char *text)
{
    char fingerprint[33];
    tally_init(&results);
    cr_assert_eq(run_text(text, 1, &results, fingerprint), SIM_STOP_END);
}

static void clear_results(void)
{
    tally_clear(&results);
}

TestSuite(models_downtime, .fini = clear_results);

static void metric_is(const char *name, double expected)
{
    const double value = tally_metric_of(&results, name);
    cr_assert_float_eq(value, expected, 1e-6, "%s is %g", name, value);
}

Test(models_downtime, an_outage_lasts_as_long_as_the_hang_however_rare_packets_are)
{
    simulate(NETWORK STATIC HANG("ha0", "at = 30.25 s\nuntil = 31.75 s\n"));
    metric_is("failure_outages", 2 * NODES);
    metric_is("failure_outage_mean", 1.5);
    metric_is("failure_outage_gap", 0);
    metric_is("downtime_per_node", 1.5);
    metric_is("unavailability", 1.5 / MEASURED_S);
    cr_assert_lt(tally_metric_of(&results, "failure_nodes_hit"), NODES, "most lose no packet");
}

Test(models_downtime, a_short_outage_lowers_the_mean_but_adds_to_the_downtime)
{
    simulate(NETWORK STATIC HANG("ha0", "at = 30 s\nuntil = 32 s\n")
             "[failure again]\nagent = ha0\nkind = hang\nat = 50 s\nuntil = 50.5 s\n");
    metric_is("failure_outage_mean", 1.25);
    metric_is("downtime_per_node", 2.5);
}

Test(models_downtime, a_failure_in_the_warm_up_is_downtime_but_no_unavailability)
{
    simulate(NETWORK STATIC HANG("ha0", "at = 19 s\nuntil = 20.5 s\n"));
    metric_is("downtime_per_node", 1.5);
    metric_is("unavailability", 0.5 / MEASURED_S);
}

Test(models_downtime, the_end_of_the_run_censors_an_outage)
{
    simulate(NETWORK STATIC HANG("ha0", "at = 78 s\n"));
    metric_is("failure_outages_unfinished", 2 * NODES);
    metric_is("downtime_per_node", 2);
}

Test(models_downtime, handovers_and_first_registrations_are_no_downtime)
{
    simulate(NETWORK "crowd = 6\ncrowd-start = 40 s\n[access]\nhome-cell = 0\n"
             "[mobility]\nmodel = exponential-sojourn\nmean-sojourn = 10 s\n"
             "[home-agent ha1]\npreference = 0\n"
             "[failure idle]\nagent = ha1\nkind = leave\nat = 25 s\n");
    cr_assert_gt(tally_metric_of(&results, "handovers_per_mn_hour"), 100);
    metric_is("failure_outages", 0);
    metric_is("failure_outage_mean", 0);
    metric_is("downtime_per_node", 0);
}

Test(models_downtime, optimised_traffic_needs_no_agent)
{
    simulate(NETWORK "route-optimise = 100 %\n[correspondents]\ncount = 1\nroute-optimise = 100 %\n"
             "[traffic ping]\nmodel = cbr\nnode-rate = 1600 bit/s\npacket-size = 100 B\n"
             "direction = both\n" STATIC HANG("ha0", "at = 30 s\nuntil = 35 s\n"));
    metric_is("lost_packets", 0);
    metric_is("downtime_per_node", 0);
}

/* All bindings expire during the failure of an agent that has none, which counts as its effect. */
Test(models_downtime, a_slow_first_registration_does_not_hide_a_later_outage)
{
    simulate(NETWORK "lifetime = 20 s\n" STATIC
             "[loss early]\nmessage = binding-acknowledgement\nstop = 13 s\n"
             "[loss late]\nmessage = binding-acknowledgement\nstart = 40 s\n"
             HANG("ha1", "at = 40 s\n"));
    metric_is("failure_nodes_unattributed", 0);
    metric_is("failure_outages", 2 * NODES);
}
