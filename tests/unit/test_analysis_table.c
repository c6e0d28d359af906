/* Tests the cells of tables, and the properties that metrics declare.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/open.h"
#include "analysis/table/cell.h"
#include "compare_runs.h"
#include "scratch.h"

TestSuite(analysis_run_set, .init = scratch_enter, .fini = scratch_leave);

static void put_outage_run(int64_t replication, double outages, double mean_s)
{
    const char *params[] = {NULL};
    sim_record *record = sim_record_open("x.db", NULL);
    const sim_run_start start = {.scenario = "s", .policy = "a", .seed = 1,
                                 .replication = replication, .config_sha256 = "c",
                                 .code_version = "v1", .protocol_sha256 = "p", .params = params};
    sim_sink *sink = sim_record_begin(record, &start, NULL);
    put_metric(sink, "failure_outages", outages, true);
    put_metric(sink, "failure_outage_mean", mean_s, true);
    const sim_run_end end = {.simulated_ns = 1000000000, .fingerprint = "f"};
    cr_assert(sim_record_finish(record, &end, NULL));
    sim_record_close(record);
}

Test(analysis_run_set, a_run_without_outages_enters_neither_the_mean_nor_a_pair)
{
    put_outage_run(1, 4, 2);
    put_outage_run(2, 0, 0);
    put_outage_run(3, 4, 4);
    put_outage_run(3, 4, 9);
    put_outage_run(2, 4, 100);
    put_outage_run(1, 4, 5);
    g_autoptr(analysis_results) r = analysis_results_open("x.db", NULL);
    const analysis_runs a = {.ids = (char *)"1, 2, 3"}, b = {.ids = (char *)"4, 5, 6"};
    const analysis_cell cell = analysis_cell_of(r, &a, "failure_outage_mean");
    cr_assert_eq(cell.n_runs, 3);
    cr_assert_eq(cell.sample.n, 2);
    near(cell.sample.mean, 3, "mean");
    analysis_legend legend = {0};
    cr_assert_str_eq(analysis_cell_text(&cell, ANALYSIS_CELL_FULL, &(analysis_style){0}, &legend),
                     "3 s (n=2)");
    cr_assert(legend.has_gaps && !legend.has_empty_cells && !legend.bound_mark);
    const analysis_paired d = analysis_pair_runs(r, &a, &b, "failure_outage_mean");
    cr_assert_eq(d.n, 2);
    near(d.difference.least, 3, "replication 1");
    near(d.difference.most, 5, "replication 3");
    const analysis_cell alone = analysis_cell_of(r, &(analysis_runs){.ids = (char *)"2"},
                                                 "failure_outage_mean");
    cr_assert_eq(alone.sample.n, 1, "the 0 is kept if no run had an outage");
}

Test(analysis_run_set, a_class_has_the_properties_of_its_metric)
{
    const analysis_metric_row *row = analysis_metric_row_find("delay_p99@drivers");
    cr_assert_eq(row->families, ANALYSIS_FAMILY_DELAY);
    cr_assert_eq(row->statistic, ANALYSIS_TAIL);
    cr_assert(row->omits & ANALYSIS_OMITS_LOST);
    cr_assert(row->of_all->primary && !row->primary);
}

Test(analysis_run_set, only_the_loss_ratio_is_a_share_of_lost_packets)
{
    const analysis_metric_row *row;
    for (size_t i = 0; (row = analysis_metric_row_at(i)) != NULL; i++)
        cr_assert_eq(analysis_is_loss_share(row), g_str_equal(row->name, "loss_ratio"), "%s",
                     row->name);
    cr_assert(analysis_is_loss_share(analysis_metric_row_find("loss_ratio@drivers")));
}

/* The words of a declaration are translated by their position in a list. */
Test(analysis_run_set, the_words_of_declarations_name_their_flags)
{
    cr_assert_eq(analysis_families_named("download signalling"),
                 ANALYSIS_FAMILY_DOWNLOAD | ANALYSIS_FAMILY_SIGNALLING);
    cr_assert_eq(analysis_omissions_named("downloads growth returns"),
                 ANALYSIS_OMITS_DOWNLOADS | ANALYSIS_OMITS_GROWTH | ANALYSIS_OMITS_RETURNS);
    cr_assert_eq(analysis_families_named("loss lost"), 0);
}
