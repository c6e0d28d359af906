/* Validation: the admission, placement and sharing of sessions against teletraffic theory.
 *
 *   M. Mitzenmacher: The Power of Two Choices in Randomized Load Balancing. IEEE TPDS, 2001.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "tests/validation/validation.h"

/* Erlang B, by its recursion over the number of servers. p = erlangs, servers. */
static double erlang_blocking(const double *p)
{
    double blocking = 1;

    for (int servers = 1; servers <= (int)p[1]; servers++)
        blocking = p[0] * blocking / (servers + p[0] * blocking);
    return blocking;
}

/* The share of bins with exactly k balls, after as many balls as bins have each gone to the
 * emptiest of d random bins. With s[i] the share of bins that hold at least i, the limit for many
 * bins is ds[i]/dt = s[i-1]^d - s[i]^d, which Euler's method integrates to t = 1. p = d, k. */
static double share_of_bins(const double *p)
{
    enum { LEVELS = 16, STEPS = 100000 };
    double at_least[LEVELS] = {1};
    int k = (int)p[1];

    for (int step = 0; step < STEPS; step++)
        for (int i = LEVELS - 1; i > 0; i--)
            at_least[i] += (pow(at_least[i - 1], p[0]) - pow(at_least[i], p[0])) / STEPS;
    return at_least[k] - at_least[k + 1];
}

/* The mean response time of processor sharing with a finite number of sources, by mean value
 * analysis. p = sources, mean service time in s, mean think time in s. */
static double shared_response_s(const double *p)
{
    double in_service = 0, response_s = 0;

    for (int sources = 1; sources <= (int)p[0]; sources++) {
        response_s = p[1] * (1 + in_service);
        in_service = sources * response_s / (response_s + p[2]);
    }
    return response_s;
}

/* On average, 0.04 sessions a second arrive in the 60 hours after the warm-up. */
#define BLOCKED "select run_id, value / (0.04 * 216000) from metric" \
    " where name = 'refused_nodes' order by run_id"
#define AGENTS_WITH(nodes) "select run_id, avg(value = " #nodes ") from metric" \
    " where name = 'mn_max' group by run_id order by run_id"
#define DOWNLOAD_TIME "select run_id, value from metric where name = 'download_time_mean'" \
    " order by run_id"

/* An object is 2,000 tunnelled packets of 1,040 B, and brings 1,000 acknowledgements of 80 B
 * through the same agent. Without waiting, each of 50 nodes would use 1 % of its 10 Mbit/s. */
#define SERVICE_S ((2000 * 1040 + 1000 * 80) * 8 / 10e6)
#define THINK_S (2000 * 1040 * 8 / 100e3)

static const validation_case cases[] = {
    {"Erlang B, 15 bindings: blocking", "erlang", BLOCKED, NULL, erlang_blocking,
     {12, 15}, {12, 16}, "one binding more", 0.08, false},
    {"Erlang B, lognormal: blocking", "erlang-lognormal", BLOCKED, NULL, erlang_blocking,
     {12, 15}, {12, 16}, "one binding more", 0.08, false},
    {"two choices: agents without a node", "two-choices", AGENTS_WITH(0), NULL, share_of_bins,
     {2, 0}, {1, 0}, "one choice", -0.08, false},
    {"two choices: agents with one node", "two-choices", AGENTS_WITH(1), NULL, share_of_bins,
     {2, 1}, {1, 1}, "one choice", -0.08, false},
    {"processor sharing: download, s", "sharing", DOWNLOAD_TIME, NULL, shared_response_s,
     {50, SERVICE_S, THINK_S}, {50, 1.1 * SERVICE_S, THINK_S}, "service 10 % slower", -0.1, false},
    {"processor sharing, lognormal, s", "sharing-lognormal", DOWNLOAD_TIME, NULL,
     shared_response_s, {50, SERVICE_S, THINK_S}, {50, 1.1 * SERVICE_S, THINK_S},
     "service 10 % slower", -0.1, false},
};

const validation_case *validation_sessions(size_t *n)
{
    *n = G_N_ELEMENTS(cases);
    return cases;
}
