/* models/hosts/sessions: nodes come and go, and their number is stationary from the start.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/config_nodes.h"
#include "models/hosts/sessions.h"
#include "world_fixture.h"

enum { RUNS = 600 };

static const char scenario[] = "[scenario]\nduration = 400 s\n[mobile-nodes]\nstart = 0 s\n";

static void with_settings(const char *text, void (*check)(model_settings *s))
{
    char *refused = NULL;
    GError *error = NULL;
    g_autofree char *all = g_strconcat(scenario, text, NULL);
    g_autoptr(sim_config) config = config_from(all, &refused);
    cr_assert_not_null(config, "%s", refused);
    model_settings *s = model_settings_new(config, &error);
    cr_assert_not_null(s, "%s", error ? error->message : "");
    check(s);
    model_settings_free(s);
}

static int count_at(const model_session *all, int64_t n, int64_t at_ns)
{
    int there = 0;
    for (int64_t i = 0; i < n; i++)
        there += all[i].begin_ns <= at_ns && at_ns < all[i].end_ns;
    return there;
}

/* M/G/infinity: whatever the distribution of lengths, the number of sessions is Poisson with the
 * mean `count`, at every moment. */
static void check_number(model_settings *s)
{
    int64_t n = model_nodes_without_class(s->config);
    const int moments[] = {0, 5, 50, 399};
    double sums[G_N_ELEMENTS(moments)] = {0}, squares[G_N_ELEMENTS(moments)] = {0};
    for (uint32_t r = 0; r < RUNS; r++) {
        model_run run = {.settings = s, .seed = 1, .replication = r};
        g_autofree model_session *all = model_sessions_new(&run);
        cr_assert_gt(all[n - 1].begin_ns, s->scenario->duration_ns, "there may be more");
        for (size_t i = 0; i < G_N_ELEMENTS(moments); i++) {
            double there = count_at(all, n, moments[i] * SIM_SECOND_NS);
            sums[i] += there;
            squares[i] += there * there;
        }
    }
    for (size_t i = 0; i < G_N_ELEMENTS(moments); i++) {
        double mean = sums[i] / RUNS, variance = squares[i] / RUNS - mean * mean;
        cr_assert(fabs(mean - 40) < 1, "%d s: %g", moments[i], mean);       /* 4 standard errors */
        cr_assert(fabs(variance - 40) < 10, "%d s: %g", moments[i], variance);
    }
}

Test(models_sessions, the_number_is_stationary_for_each_distribution)
{
    with_settings("count = 40\nsession-length = 50 s\n", check_number);
    with_settings("count = 40\nsession-length = 50 s\nsession-distribution = fixed\n",
                  check_number);
    with_settings("count = 40\nsession-length = 50 s\nsession-distribution = lognormal\n"
                  "session-spread = 1\n", check_number);
    with_settings("session-length = 50 s\nsession-rate = 48 /min\n", check_number);
}

static void check_lengths(model_settings *s)
{
    double sum = 0, n = 0;
    model_run run = {.settings = s, .seed = 2, .replication = 1};
    g_autofree model_session *all = model_sessions_new(&run);
    for (int64_t i = 0; i < model_nodes_without_class(s->config); i++) {
        n += all[i].begin_ns > 0;
        sum += all[i].begin_ns > 0 ? (double)(all[i].end_ns - all[i].begin_ns) / 1e9 : 0;
    }
    cr_assert(fabs(sum / n - 2) < 0.1, "%g s", sum / n);
}

Test(models_sessions, lengths_have_the_mean_that_is_asked_for)
{
    with_settings("count = 100\nsession-length = 2 s\n", check_lengths);
    with_settings("count = 100\nsession-length = 2 s\nsession-distribution = lognormal\n",
                  check_lengths);
}

static void refuses(const char *text, const char *part)
{
    char *refused = NULL;
    GError *error = NULL;
    g_autoptr(sim_config) config = config_from(text, &refused);
    cr_assert_not_null(config, "%s", refused);
    cr_assert_not(model_check(config, NULL, &error), "accepted: %s", text);
    cr_assert(strstr(error->message, part), "expected `%s` in `%s`", part, error->message);
    g_error_free(error);
}

Test(models_sessions, what_cannot_be_is_refused)
{
    refuses("[mobile-nodes]\nsession-rate = 1 /s\n", "needs session-length");
    refuses("[mobile-nodes]\ncount = 3\nsession-rate = 1 /s\nsession-length = 9 s\n",
            "either count or session-rate");
    refuses("[mobile-nodes]\nsession-length = 1 us\n", "more than 16,000,000 sessions");
}
