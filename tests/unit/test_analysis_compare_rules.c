/* The rules that withhold verdicts, and the marks of tables.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <unistd.h>

#include "compare_runs.h"
#include "scratch.h"

TestSuite(analysis_compare_rules, .init = scratch_enter, .fini = scratch_leave);

enum { PAIRS = 8 };

/* Varies the values of a run by a few percent. */
static made wobbled_run(made m, const char *policy, int i, int phase)
{
    static const double wobble[PAIRS] = {1.03, 0.99, 1.02, 0.96, 1.005, 1.01, 0.98, 1.04};
    const double by = wobble[(i + phase) % PAIRS];
    m.policy = policy;
    m.replication = i + 1;
    m.loss *= by;
    m.delay *= by;
    m.moves *= by;
    m.download *= by;
    m.settling *= by;
    return m;
}

static analysis_comparison *compare_sides(made a, made b)
{
    unlink("x.db");
    for (int i = 0; i < PAIRS; i++) {
        put(wobbled_run(a, "a", i, 0));
        put(wobbled_run(b, "b", i, 3));
    }
    return compare();
}

static void expect_rule(const analysis_comparison *c, const char *name, analysis_rule rule,
                        int verdict)
{
    cr_expect_eq(analysis_withholding_rule(c, metric(c, name), 1), rule, "%s", name);
    cr_expect_eq(analysis_verdict(c, metric(c, name), 1), verdict, "%s", name);
}

static bool meets(const analysis_comparison *c, const char *text)
{
    const analysis_compare_options o = usual();
    g_autoptr(GString) out = g_string_new(NULL);
    analysis_requirement *r = analysis_requirement_parse(text, NULL);
    const int holds = analysis_requirement_check(c, r, &o, out, NULL);
    analysis_requirement_free(r);
    cr_assert_geq(holds, 0, "%s", text);
    return holds;
}

Test(analysis_compare_rules, more_loss_wins_nothing)
{
    g_autoptr(analysis_comparison) c = compare_sides(
        (made){.loss = 0.015, .delay = 0.4, .moves = 10},
        (made){.loss = 0.05, .delay = 0.1, .moves = 2});
    expect_rule(c, "loss_ratio", ANALYSIS_NO_RULE, -1);
    expect_rule(c, "delay_p99", ANALYSIS_RULE_SERVICE, 0);
    expect_rule(c, "moves_per_mn_hour", ANALYSIS_RULE_SERVICE, 0);
    cr_expect_not(meets(c, "delay_p99<50 % baseline"));
    cr_expect_not(meets(c, "delay_p99<110 % baseline"));
    cr_expect_not(meets(c, "moves_per_mn_hour<baseline"));
    cr_expect(meets(c, "delay_p99<200 ms"), "an absolute limit claims no win");
    cr_expect(meets(c, "loss_ratio<400 % baseline"), "this limit allows for more loss");
    cr_expect(meets(c, "moves_per_mn_hour<200 % baseline"));
}

Test(analysis_compare_rules, skewed_differences_do_not_hide_more_loss)
{
    for (int i = 0; i < PAIRS; i++) {
        put(wobbled_run((made){.loss = 0.01, .delay = 0.4}, "a", i, 0));
        put(wobbled_run((made){.loss = i == 0 ? 0.2 : 0.9, .delay = 0.1}, "b", i, 3));
    }
    g_autoptr(analysis_comparison) c = compare();
    expect_rule(c, "delay_p99", ANALYSIS_RULE_SERVICE, 0);
}

/* All eight pairs agree, but two small gains stretch the confidence interval across zero. */
Test(analysis_compare_rules, the_test_decides_where_no_interval_is_shown)
{
    for (int i = 0; i < PAIRS; i++) {
        put(wobbled_run((made){.delay = i < 2 ? 0.2 : 3, .p50 = i < 2 ? 0.2 : 3}, "a", i, 0));
        put(wobbled_run((made){.delay = 0.1, .p50 = 0.1}, "b", i, 3));
    }
    g_autoptr(analysis_comparison) c = compare();
    const analysis_paired *d = analysis_tested(metric(c, "delay_p99"), 1);
    cr_assert(!d->interval.known && d->guess.low < 0 && d->guess.high > 0);
    cr_assert_lt(d->p, 0.01);
    expect_rule(c, "delay_p99", ANALYSIS_NO_RULE, 1);
    cr_expect_eq(analysis_hint_of(c, metric(c, "delay_p50"), 1), ANALYSIS_BETTER);
}

Test(analysis_compare_rules, a_loss_that_the_test_calls_worse_wins_nothing)
{
    static const double loss[PAIRS] = {0.011, 0.012, 0.013, 0.014, 0.015, 0.016, 0.017, 0.9};
    for (int i = 0; i < PAIRS; i++) {
        put(wobbled_run((made){.loss = 0.01, .delay = 0.4}, "a", i, 0));
        put(wobbled_run((made){.loss = loss[i], .delay = 0.1}, "b", i, 3));
    }
    g_autoptr(analysis_comparison) c = compare();
    expect_rule(c, "loss_ratio", ANALYSIS_NO_RULE, -1);
    expect_rule(c, "delay_p99", ANALYSIS_RULE_SERVICE, 0);
}

Test(analysis_compare_rules, a_baseline_with_more_loss_wins_only_costs)
{
    g_autoptr(analysis_comparison) c = compare_sides(
        (made){.loss = 0.28, .delay = 0.1}, (made){.loss = 0.03, .delay = 0.4, .moves = 10});
    expect_rule(c, "loss_ratio", ANALYSIS_NO_RULE, 1);
    expect_rule(c, "delay_p99", ANALYSIS_RULE_SERVICE, 0);
    expect_rule(c, "moves_per_mn_hour", ANALYSIS_NO_RULE, -1);
    cr_expect(meets(c, "delay_p99<500 % baseline"));
    cr_expect_not(meets(c, "delay_p99>baseline"));
}

Test(analysis_compare_rules, negligibly_more_loss_withholds_nothing)
{
    g_autoptr(analysis_comparison) c = compare_sides((made){.loss = 0.001, .delay = 0.4},
                                                     (made){.loss = 0.0013, .delay = 0.1});
    expect_rule(c, "delay_p99", ANALYSIS_NO_RULE, 1);
    cr_expect(meets(c, "delay_p99<50 % baseline"));
}

Test(analysis_compare_rules, queued_packets_and_unserved_nodes_are_unserved_demand)
{
    const made baseline = {.loss = 0.04, .delay = 0.4};
    g_autoptr(analysis_comparison) queues = compare_sides(
        baseline, (made){.loss = 0.03, .queued = 0.019, .delay = 0.4});
    expect_rule(queues, "loss_ratio", ANALYSIS_RULE_SERVICE, 0);
    g_autoptr(analysis_comparison) blocks = compare_sides(
        baseline, (made){.loss = 0.04, .unserved = 5, .delay = 0.1});
    expect_rule(blocks, "delay_p99", ANALYSIS_RULE_SERVICE, 0);
}

Test(analysis_compare_rules, download_times_are_judged_by_unfinished_downloads)
{
    const made baseline = {.traffic = "downloads", .loss = 0.01, .download = 4, .delay = 0.4};
    made other = {.traffic = "downloads", .loss = 0.03, .download = 2, .delay = 0.1};
    g_autoptr(analysis_comparison) retransmits = compare_sides(baseline, other);
    expect_rule(retransmits, "download_time_mean", ANALYSIS_NO_RULE, 1);
    expect_rule(retransmits, "delay_p99", ANALYSIS_RULE_SERVICE, 0);
    other.stalled = 10;
    g_autoptr(analysis_comparison) stalls = compare_sides(baseline, other);
    expect_rule(stalls, "download_time_mean", ANALYSIS_RULE_SERVICE, 0);
}

Test(analysis_compare_rules, a_bound_can_lose_but_not_win)
{
    const made exact = {.loss = 0.3, .delay = 0.4};
    g_autoptr(analysis_comparison) lower = compare_sides(
        exact, (made){.loss = 0.01, .queued = 0.1, .delay = 0.1});
    expect_rule(lower, "delay_p99", ANALYSIS_RULE_BOUND, 0);
    cr_expect_not(meets(lower, "delay_p99<50 % baseline"));
    g_autoptr(analysis_comparison) higher = compare_sides(
        exact, (made){.loss = 0.2, .queued = 0.1, .delay = 2});
    expect_rule(higher, "delay_p99", ANALYSIS_NO_RULE, -1);
}

Test(analysis_compare_rules, a_value_that_is_missing_in_more_runs_cannot_win)
{
    for (int i = 0; i < PAIRS; i++) {
        put(wobbled_run((made){.settling = 50}, "a", i, 0));
        put(wobbled_run((made){.settling = i > 0 ? 10 : 0}, "b", i, 3));
    }
    analysis_compare_options o = usual();
    o.metrics = (const char *const[]){"settling_time", NULL};
    g_autoptr(analysis_comparison) c = compare_with(&o, NULL);
    expect_rule(c, "settling_time", ANALYSIS_RULE_BOUND, 0);
}

/* The note idle-failure is invalid, and affects loss but not delay. */
Test(analysis_compare_rules, an_invalid_note_withholds_only_what_it_affects)
{
    for (int i = 0; i < PAIRS; i++) {
        put(wobbled_run((made){.loss = 0.1, .delay = 0.4}, "a", i, 0));
        put(wobbled_run((made){.loss = 0.01, .delay = 0.1, .note = "idle-failure"}, "b", i, 3));
        put(wobbled_run((made){.loss = 0.01, .delay = 0.1}, "c", i, 5));
    }
    g_autoptr(analysis_comparison) c = compare();
    expect_rule(c, "loss_ratio", ANALYSIS_RULE_INVALID, 0);
    expect_rule(c, "delay_p99", ANALYSIS_NO_RULE, 1);
    cr_expect_eq(analysis_verdict(c, metric(c, "loss_ratio"), 2), 1);
    cr_expect_not(meets(c, "b:loss_ratio<200 % baseline"));
    cr_expect(meets(c, "c:loss_ratio<50 % baseline"));
}

Test(analysis_compare_rules, mixed_runs_keep_their_verdicts)
{
    for (int i = 0; i < PAIRS; i++) {
        put(wobbled_run((made){.delay = 0.4}, "a", i, 0));
        put(wobbled_run((made){.delay = 0.1, .count = "5"}, "b", i, 3));
    }
    analysis_compare_options o = usual();
    o.mix = true;
    g_autoptr(analysis_comparison) c = compare_with(&o, NULL);
    cr_expect_not_null(analysis_notes_find(c->notes, "mixed-runs"));
    expect_rule(c, "delay_p99", ANALYSIS_NO_RULE, 1);
}

/* ---- marks ---------------------------------------------------------------------------------- */

static char *table_for(const analysis_comparison *c, int columns)
{
    GString *out = g_string_new(NULL);
    analysis_compare_text(c, &(analysis_style){.unicode = true, .brief = true, .columns = columns},
                          out);
    return g_string_free(out, FALSE);
}

Test(analysis_compare_rules, only_a_terminal_marks_undecided_and_withheld_verdicts)
{
    for (int i = 0; i < PAIRS; i++) {
        put(wobbled_run((made){.loss = 0.01, .delay = 0.4, .queue = i < 2 ? 100 : 4}, "a", i, 0));
        put(wobbled_run((made){.loss = 0.5, .delay = 0.1, .queue = 4}, "b", i, 3));
    }
    g_autoptr(analysis_comparison) c = compare();
    g_autofree char *terminal = table_for(c, 80), *piped = table_for(c, 0);
    has(terminal, "^peak queue, packets +28 +\\? 4$");
    has(terminal, "^delay p99 +402 ms +† 100 ms$");
    has(piped, "^peak queue, packets +28 +4$");
    has(piped, "^delay p99 +402 ms +100 ms$");
    has(piped, "^no verdict on delay p99 of b: ");
}

Test(analysis_compare_rules, a_table_uses_the_width_of_the_terminal)
{
    static const char *const policies[] = {"a", "b", "c", "d", "e", "f", "g"};
    for (size_t k = 0; k < G_N_ELEMENTS(policies); k++)
        put((made){.policy = policies[k], .replication = 1, .queue = 10});
    g_autoptr(analysis_comparison) c = compare();
    g_autofree char *wide = table_for(c, 120), *piped = table_for(c, 0);
    has(wide, "^ +a +b +c +d +e +f +g$");
    has(piped, "^ +a +b +c +d$(.|\n)*^ +a +e +f +g$");
}

Test(analysis_compare_rules, a_skewed_interval_shows_both_sides)
{
    double values[20];
    for (size_t i = 0; i < G_N_ELEMENTS(values); i++)
        values[i] = i == 0 ? 0.985 : 0.9995;
    const analysis_sample sample = analysis_sample_of(values, G_N_ELEMENTS(values));
    const analysis_cell cell = analysis_plain_cell(analysis_metric_row_find("jain_mn"), &sample);
    const char *text = analysis_cell_text(&cell, ANALYSIS_CELL_INTERVAL, &(analysis_style){0},
                                          NULL);
    has(text, "^0.999 \\+0.001/-0.00[3-9]$");
}
