/* What a reader concludes from each figure and table, in results files whose answer is known.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

#include "analysis/figures/figures.h"
#include "analysis/plot/plot.h"
#include "analysis/report/report.h"
#include "analysis/results/open.h"
#include "analysis/summary/summary.h"
#include "scratch.h"
#include "sim/record/record.h"

TestSuite(analysis_conclusions, .init = scratch_enter, .fini = scratch_leave);

#define S 1000000000LL
enum { END_S = 101, PACKET_BYTES = 100 };
enum { MEAN = 1, LOW, HIGH, IN_SERVICE = 5 };       /* columns of load-distribution */

typedef struct made_run {
    const char *policy;
    int replication, agents;
    /* Percent of its capacity that an agent is offered in the second that begins at `second`. */
    int (*load)(const struct made_run *run, int agent, int second);
    const int *mbit;            /* capacity of each agent; NULL: 1 Mbit/s */
    const char *point;          /* traffic.load of a sweep, or NULL */
    double loss;
} made_run;

static void put_run_metric(sim_sink *sink, int64_t node, const char *name, double value)
{
    sim_put(sink, metric, &(sim_row_metric){node, name, value, "1"});
}

/* Traffic above the capacity is dropped at a full queue. An agent has a node for each percent. */
static void put_made_agent(sim_sink *sink, const made_run *run, int a)
{
    g_autofree char *name = g_strdup_printf("ha%d", a);
    int mbit = run->mbit ? run->mbit[a] : 1;
    int64_t full = mbit * 1000000LL / 8 / PACKET_BYTES, peak = 0, percent_forwarded = 0,
            percent_dropped = 0;
    sim_put(sink, node, &(sim_row_node){a, "home-agent", name, NULL});
    for (int t = 0; t < END_S; t++) {
        int load = run->load(run, a, t);
        sim_row_ha_sample row = {.t_ns = t * S, .node_id = a, .mn_count = load,
                                 .queue_packets = load > 100 ? 200 : load / 20,
                                 .tunnelled_packets = percent_forwarded * full / 100,
                                 .dropped_packets = percent_dropped * full / 100};
        row.tunnelled_bytes = row.tunnelled_packets * PACKET_BYTES;
        sim_put(sink, ha_sample, &row);
        peak = MAX(peak, row.queue_packets);
        percent_forwarded += MIN(load, 100);
        percent_dropped += MAX(load - 100, 0);
    }
    put_run_metric(sink, a, "capacity_bps", mbit * 1e6);
    put_run_metric(sink, a, "peak_queue_packets", (double)peak);
}

static void put_made_run(const made_run *run)
{
    const char *const params[] = {"scenario.warm-up", "20 s", "traffic.load",
                                  run->point ? run->point : "80 %", NULL};
    g_autofree char *hash = g_strconcat(run->policy, run->point, NULL);
    sim_record *r = sim_record_open("x.db", NULL);
    sim_run_start start = {.scenario = "s", .policy = run->policy, .seed = 1, .params = params,
                           .replication = MAX(run->replication, 1), .config_sha256 = hash,
                           .code_version = "v", .protocol_sha256 = "p"};
    sim_sink *sink = sim_record_begin(r, &start, NULL);
    bool overloaded = false;
    for (int a = 0; a < run->agents; a++) {
        put_made_agent(sink, run, a);
        overloaded = overloaded || run->load(run, a, END_S - 1) > 100;
    }
    put_run_metric(sink, SIM_NO_NODE, "loss_ratio", run->loss);
    put_run_metric(sink, SIM_NO_NODE, "overloaded_share", overloaded);
    sim_run_end end = {.status = SIM_RUN_COMPLETE, .simulated_ns = END_S * S, .fingerprint = "f"};
    cr_assert(sim_record_finish(r, &end, NULL));
    sim_record_close(r);
}

static void change_file(const char *sql)
{
    sqlite3 *db = NULL;
    cr_assert_eq(sqlite3_open("x.db", &db), SQLITE_OK);
    cr_assert_eq(sqlite3_exec(db, sql, NULL, NULL, NULL), SQLITE_OK, "%s", sqlite3_errmsg(db));
    sqlite3_close(db);
}

static void fail_agent(int agent, int at_s)
{
    g_autofree char *sql = g_strdup_printf(
        "INSERT INTO failure(run_id, failure, name, node_id, kind, began_ns, nodes_bound,"
        " nodes_hit, nodes_unhurt) SELECT run_id, 1, '', %d, 'crash', %d * 1000000000, 0, 0, 0"
        " FROM run", agent, at_s);
    change_file(sql);
}

/* ---- loads -------------------------------------------------------------------------------- */

/* 120, 90, 60 and 30 %, which move on to the next agent with each replication. */
static int by_replication(const made_run *run, int agent, int second)
{
    (void)second;
    return 120 - 30 * ((agent + run->replication) % 4);
}

/* The same loads, which move on every 10 s, as with sessions. */
static int by_window(const made_run *run, int agent, int second)
{
    (void)run;
    return 120 - 30 * ((agent + second / 10) % 4);
}

static int balanced(const made_run *run, int agent, int second)
{
    (void)run, (void)agent, (void)second;
    return 76;
}

/* Agent 1 crashes at 40 s, and the others take over its load. */
static int with_crash(const made_run *run, int agent, int second)
{
    (void)run;
    return second < 40 ? 60 : agent == 1 ? 0 : 80;
}

/* From 40 to 118 %, by the agent's number; in replication 2 the other way round. */
static int rising(const made_run *run, int agent, int second)
{
    (void)second;
    return 40 + 2 * (run->replication == 2 ? run->agents - 1 - agent : agent);
}

/* Losses are a permutation of 1 to 20 %, and replication 10 has the tenth smallest. */
static void put_twenty(void)
{
    for (int i = 1; i <= 20; i++)
        put_made_run(&(made_run){"static-dhaad", i, 4, by_replication, .loss = i * 7 % 20 / 100.0
                                                                    + (i == 20 ? 0.2 : 0)});
    for (int i = 1; i <= 20; i++)
        put_made_run(&(made_run){"fair:safe", i, 4, balanced, .loss = i == 3 ? 0.001 : 0});
}

/* ---- reading displays --------------------------------------------------------------------- */

static GArray *runs_in(analysis_results *results, const char *list, const char *policy)
{
    g_autofree char *left_out = NULL;
    const char *const policies[] = {policy, NULL};
    const analysis_select_options choice = {.policies = policy ? policies : NULL};
    GArray *ids = analysis_plot_runs(results, list, &choice, &left_out, NULL);
    cr_assert_not_null(ids);
    return ids;
}

/* list, policy: as --runs and --policies, or NULL. */
static analysis_drawing *figure_with(const char *name, const char *list, const char *policy)
{
    g_autoptr(analysis_results) results = analysis_results_open("x.db", NULL);
    g_autoptr(GArray) ids = runs_in(results, list, policy);
    g_autoptr(analysis_subject) subject = analysis_subject_new(results, ids, NULL);
    analysis_drawing *d = analysis_draw(subject, analysis_figure_find(name),
                                        &(analysis_plot_options){0}, "x", NULL);
    cr_assert_not_null(d);
    cr_assert_null(d->empty, "%s: %s", name, d->empty);
    return d;
}

static analysis_drawing *figure(const char *name)
{
    return figure_with(name, NULL, NULL);
}

static char *tables(void)
{
    g_autoptr(analysis_results) results = analysis_results_open("x.db", NULL);
    g_autoptr(GArray) ids = runs_in(results, NULL, NULL);
    return analysis_summary("x.db", (const int64_t *)(void *)ids->data, ids->len,
                            &(analysis_style){0}, NULL);
}

/* A number of the plotted data; all indexes count from 0. */
static double plotted(const analysis_drawing *d, guint block, guint row, guint column)
{
    g_auto(GStrv) blocks = g_strsplit(d->data, "\n\n\n", -1);
    cr_assert_lt(block, g_strv_length(blocks));
    g_auto(GStrv) lines = g_strsplit(blocks[block], "\n", -1);
    for (char **line = lines; *line; line++)
        row += **line == '#';
    cr_assert_lt(row, g_strv_length(lines));
    g_auto(GStrv) numbers = g_strsplit(lines[row], " ", -1);
    cr_assert_lt(column, g_strv_length(numbers));
    return g_ascii_strtod(numbers[column], NULL);
}

#define PLOTS(d, block, row, column, value) \
    cr_assert_float_eq(plotted(d, block, row, column), value, 0.01, "%s", (d)->data)

static bool matches(const char *text, const char *regex)
{
    return g_regex_match_simple(regex, text, G_REGEX_MULTILINE, 0);
}

#define SAYS(text, regex) cr_assert(matches(text, regex), "no /%s/ in\n%s", regex, text)
#define OMITS(text, regex) cr_assert_not(matches(text, regex), "/%s/ in\n%s", regex, text)

/* ---- the load distribution ---------------------------------------------------------------- */

/* By name, every agent has a mean of 75 %. */
Test(analysis_conclusions, twenty_replications_show_the_imbalance_within_a_run)
{
    put_twenty();
    g_autoptr(analysis_drawing) d = figure("load-distribution");
    for (guint rank = 0; rank < 4; rank++) {
        PLOTS(d, 0, rank, MEAN, 120 - 30 * rank);
        PLOTS(d, 1, rank, MEAN, 76);
    }
    SAYS(d->data, "peak-to-mean 1.6000, even load 0.75,");
    SAYS(d->script, "'10 % lost'(.|\n)*overload_1 << END\n1 0 120\nEND");
    OMITS(d->script, "overload_2");
    g_autoptr(analysis_drawing) lorenz = figure("lorenz");
    SAYS(lorenz->script, "Gini 0.250(.|\n)*Gini 0.000");
    g_autofree char *text = tables();
    SAYS(text, "^  highest +########! 120 % +######..   76 %$");
    SAYS(text, "^  lowest +##......   30 %");
    SAYS(text, "mobile nodes\n  highest +120 +76$");
    SAYS(text, "peak queue, packets\n  highest +200 +3$");
    g_autoptr(analysis_results) results = analysis_results_open("x.db", NULL);
    g_autoptr(GArray) ids = runs_in(results, NULL, NULL);
    g_autofree char *html = analysis_report(results, ids, NULL, NULL);
    SAYS(html, "<th>highest</th><td>120.0 %</td><td>76.0 %</td>");
}

Test(analysis_conclusions, an_imbalance_that_shifts_between_agents_is_shown)
{
    put_made_run(&(made_run){"assign:round-robin", 1, 4, by_window, .loss = 0});
    g_autoptr(analysis_drawing) d = figure("load-distribution"), lorenz = figure("lorenz");
    PLOTS(d, 0, 0, MEAN, 120);
    PLOTS(d, 0, 3, MEAN, 30);
    SAYS(lorenz->script, "Gini 0.250");
    g_autofree char *text = tables();
    SAYS(text, "^  highest +########! 120 %$");
    g_autoptr(analysis_drawing) named = figure("load-by-name");
    PLOTS(named, 0, 0, MEAN, 75);
    /* Most sliding windows mix two of the loads. */
    cr_assert_lt(plotted(named, 0, 0, LOW), 40);
    cr_assert_gt(plotted(named, 0, 0, HIGH), 110);
}

Test(analysis_conclusions, the_caption_says_when_whiskers_pool_replications)
{
    const char *pooled = "over replications";
    put_made_run(&(made_run){"static-dhaad", 1, 4, by_replication, .loss = 0});
    g_autoptr(analysis_drawing) one = figure("load-distribution");
    cr_assert_null(strstr(one->caption, pooled));
    put_made_run(&(made_run){"static-dhaad", 2, 4, by_replication, .loss = 0});
    g_autoptr(analysis_drawing) two = figure("load-distribution"), named = figure("load-by-name");
    cr_assert_not_null(strstr(two->caption, pooled));
    cr_assert_null(strstr(named->caption, pooled));
}

/* ha3 has the least traffic in bit/s, and the highest load. */
Test(analysis_conclusions, load_is_a_share_of_the_own_capacity)
{
    put_made_run(&(made_run){"static-dhaad", 1, 4, by_replication, .mbit = (int[]){3, 3, 12, 1}});
    g_autoptr(analysis_drawing) d = figure("load-distribution");
    static const double loads[] = {30, 90, 60, 120};
    for (guint bar = 0; bar < 4; bar++)
        PLOTS(d, 0, bar, MEAN, loads[bar]);
    SAYS(d->script, "'12'.*\n.*'3'.*\n.*'1'");
    SAYS(d->data, "even load 0.4895,");         /* 9.3 of 19 Mbit/s */
    g_autofree char *text = tables();
    SAYS(text, "^  1 x 1 Mbit/s\n    ha3 +########! 120 %$");
    g_autoptr(analysis_drawing) nodes = figure("nodes");
    SAYS(nodes->script, "title 'ha2, 12 Mbit/s'");
}

Test(analysis_conclusions, agents_are_ranked_within_their_site)
{
    put_made_run(&(made_run){"static-dhaad", 1, 4, by_replication, .loss = 0});
    change_file("INSERT INTO site SELECT 1, node_id, iif(node_id < 2, 'lyon', 'nice') FROM node");
    g_autoptr(analysis_drawing) d = figure("load-distribution");
    static const double loads[] = {90, 60, 120, 30};
    for (guint bar = 0; bar < 4; bar++)
        PLOTS(d, 0, bar, MEAN, loads[bar]);
    SAYS(d->script, "'lyon'.*\n.*'nice'");
    g_autofree char *text = tables();
    SAYS(text, "^  nice, 2 x 1 Mbit/s\n    highest +########! 120 %$");
}

/* Half of the drops were signalling, so 10 % of the capacity were refused, not 20 %. */
Test(analysis_conclusions, only_tunnel_traffic_is_load)
{
    put_made_run(&(made_run){"static-dhaad", 4, 4, by_replication, .loss = 0});
    change_file("INSERT INTO loss VALUES (1, 0, 'queue-full', 25000, 1);"
                "INSERT INTO application_loss VALUES (1, 0, 'queue-full', 12500, 1250000)");
    g_autoptr(analysis_drawing) d = figure("load-distribution");
    PLOTS(d, 0, 0, MEAN, 110);
}

/* ---- what is absent ----------------------------------------------------------------------- */

Test(analysis_conclusions, a_dead_agent_is_neither_loaded_nor_idle)
{
    put_made_run(&(made_run){"haha", 1, 4, with_crash, .loss = 0});
    fail_agent(1, 40);
    g_autoptr(analysis_drawing) d = figure("load-distribution"), lorenz = figure("lorenz");
    for (guint rank = 0; rank < 7; rank++)      /* four agents, and then three survivors */
        PLOTS(d, 0, rank, MEAN, rank < 4 ? 60 : 80);
    PLOTS(d, 0, 7, IN_SERVICE, 0);
    SAYS(d->script, "'ha1 out of service'(.|\n)*absent_2 << END\n4 0 0\nEND");
    OMITS(d->script, "NaN|\\$peak_");
    SAYS(lorenz->script, "Gini 0.000");
    g_autofree char *text = tables();
    SAYS(text, "^  ha1 +60.0 %\n    time in service +24.7 %$");
    g_autoptr(analysis_drawing) loads = figure("loads");
    SAYS(loads->data, "out of service\n.*\n40 100 1$");
    OMITS(loads->data, "^40 100 1\n(.|\n)*out of service");
    static const char *const pairs[][2] = {{"queue", "nodes"}, {"failure-queue", "failure-nodes"}};
    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
        g_autoptr(analysis_drawing) queue = figure(pairs[i][0]), nodes = figure(pairs[i][1]);
        SAYS(queue->script, "'ha1'.*\nset arrow 100 from 40,");
        SAYS(nodes->script, "title 'ha1 \\(fails\\)'");
        SAYS(nodes->data, "^39 60\n40 0$");
    }
}

Test(analysis_conclusions, an_agent_that_has_not_joined_is_not_idle)
{
    put_made_run(&(made_run){"fair:safe", 1, 4, balanced, .loss = 0});
    change_file("INSERT INTO run_param VALUES (1, 'home-agent ha2.join', '1 min');"
                "UPDATE ha_sample SET tunnelled_bytes = max(0, tunnelled_bytes - 60 * 95000)"
                " WHERE node_id = 2");
    g_autoptr(analysis_drawing) d = figure("load-distribution"), queue = figure("queue");
    PLOTS(d, 0, 7, MEAN, 76);
    PLOTS(d, 0, 2, MEAN, 76);
    PLOTS(d, 0, 3, IN_SERVICE, 0);
    SAYS(queue->script, "'ha2'.*\nset arrow 100 from 0, graph 0.5 to 60,");
    g_autoptr(analysis_drawing) loads = figure("loads");
    SAYS(loads->data, "out of service\n.*\n0 60 2$");
}

/* 100 sessions of 1 s, one after the other. */
static void put_sessions(void)
{
    put_made_run(&(made_run){"static-dhaad", 1, 4, balanced, .loss = 0});
    change_file("WITH RECURSIVE s(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM s WHERE i < 99)"
                " INSERT INTO node SELECT 1, 1000 + i, 'mobile-node', 'mn' || i, NULL FROM s;"
                "INSERT INTO event (run_id, t_ns, kind, mn_id, to_node_id) SELECT 1,"
                " (node_id - 1000) * 1000000000, 'registered', node_id, 0 FROM node"
                " WHERE node_id >= 1000;"
                "INSERT INTO run_param VALUES (1, 'mobile-nodes.session-length', '1 s');"
                "INSERT INTO metric VALUES (1, NULL, 'registered_at_end', 0, '1')");
}

Test(analysis_conclusions, a_strip_ends_with_its_session)
{
    put_sessions();
    change_file("INSERT INTO event (run_id, t_ns, kind, mn_id) SELECT 1, t_ns + 1000000000,"
                " 'mn-left', mn_id FROM event");
    g_autoptr(analysis_drawing) d = figure("timeline");
    for (guint row = 0; row < 30; row++)
        PLOTS(d, 0, row, 2, 1);
    cr_assert_gt(plotted(d, 0, 29, 0), 90, "the sessions shown cover the run");
    SAYS(d->script, "'30 of 100 nodes'");
}

/* mn50 never changes its agent, and has an outage from the crash at 60 s until 80 s, although the
 * agent is back at 65 s. The nodes below mn19 are reassigned in the warm-up, so the crash spares
 * them. */
Test(analysis_conclusions, a_timeline_begins_with_the_longest_outage_and_leaves_it_unserved)
{
    put_sessions();
    change_file("DELETE FROM run_param WHERE key = 'mobile-nodes.session-length';"
                "INSERT INTO event (run_id, t_ns, kind, mn_id, to_node_id) SELECT 1, t_ns + 1,"
                " 'move', mn_id, 1 FROM event WHERE t_ns < 19e9;"
                "INSERT INTO outage VALUES (1, 1, 1050, 'down', 60e9, 80e9, 0),"
                " (1, 1, 1040, 'down', 60e9, 70e9, 0)");
    fail_agent(0, 60);
    change_file("UPDATE failure SET ended_ns = 65e9");
    g_autoptr(analysis_drawing) d = figure("timeline");
    SAYS(d->script, "'mn50' 0, 'mn40' 1, 'mn19' 2, 'mn20' 3");
    SAYS(d->data, "ha0\n.*\n50 0 10 0\n80 0 ");
    SAYS(d->data, "outages\n.*\n(60 1 10 0\n)?60 0 20 0\n");
}

Test(analysis_conclusions, older_runs_do_not_pass_off_what_they_lack)
{
    put_sessions();
    change_file("INSERT INTO metric VALUES (1, NULL, 'double_binding_seconds', 9, 's')");
    g_autoptr(analysis_drawing) d = figure("timeline");
    SAYS(d->caption, "did not record when sessions ended");
    SAYS(d->data, "last known agent ha0\n.*\n0 0 ");
    g_autoptr(analysis_drawing) nodes = figure("nodes");    /* 304 "nodes" of 100 */
    SAYS(nodes->script, "'bindings' .* rotate");
    g_autofree char *text = tables();
    SAYS(text, "Each agent: bindings, stale ones included");
}

/* ---- subsets ------------------------------------------------------------------------------ */

/* ha31 to ha39 are overloaded in the typical replication, ha0 to ha8 in another. */
Test(analysis_conclusions, of_forty_agents_the_most_loaded_of_the_run_drawn_are_shown)
{
    for (int i = 1; i <= 3; i++)
        put_made_run(&(made_run){"static-dhaad", i, 40, rising, .loss = i == 3 ? 0.15 : 0.1 * i});
    g_autoptr(analysis_drawing) queue = figure("queue"), nodes = figure("nodes");
    for (int agent = 32; agent < 40; agent++) {
        g_autofree char *name = g_strdup_printf("'ha%d'", agent);
        SAYS(queue->script, name);
        SAYS(nodes->script, name);
    }
    OMITS(queue->script, "'ha[0-8]'");
    OMITS(nodes->script, "'ha[0-8]'");
    SAYS(queue->caption, "shows replication 3,");
    SAYS(queue->script, "16 of 40 agents");
    g_autoptr(analysis_drawing) d = figure("load-distribution");
    PLOTS(d, 0, 0, MEAN, 118);
    PLOTS(d, 0, 39, MEAN, 40);
    g_autofree char *ranks = tables();
    SAYS(ranks, "^  15th .* 90 %\n  lowest .* 40 %\n  \\(24 other ranks");
    g_autofree char *names = analysis_summary("x.db", (int64_t[]){1}, 1, &(analysis_style){0},
                                              NULL);
    SAYS(names, "mean over time\n  ha39 +118.0 %\n  ha38 ");
    fail_agent(0, 40);
    g_autoptr(analysis_drawing) around = figure("failure-queue");
    SAYS(around->script, "'ha0'");
}

/* One of 20 agents is down for the whole run. */
Test(analysis_conclusions, a_rank_that_was_never_filled_has_no_value)
{
    put_made_run(&(made_run){"static-dhaad", 1, 20, rising, .loss = 0});
    fail_agent(0, 5);
    g_autofree char *text = tables();
    SAYS(text, "^  lowest, some absent .* 42 %$");
    SAYS(text, "^  time any is out of service +100.0 %$");
    g_autoptr(analysis_drawing) d = figure("load-distribution");
    g_autofree char *svg = NULL;
    cr_assert(analysis_drawing_write(d, ".", "x", ANALYSIS_SVG, NULL));
    cr_assert(g_file_get_contents("x.svg", &svg, NULL, NULL));
    SAYS(svg, ">×<");
    OMITS(svg, ">(NaN|nan)<");
}

/* A fifth of the downloads had not finished. */
Test(analysis_conclusions, a_time_that_is_a_lower_bound_is_marked)
{
    put_made_run(&(made_run){"static-dhaad", 1, 1, balanced, .loss = 0});
    change_file("INSERT INTO metric SELECT 1, NULL, column1, column2, '1' FROM (VALUES"
                " ('downloads', 80), ('downloads_unfinished', 20), ('download_time_mean', 2),"
                " ('download_time_mean@a', 2), ('signalling_bytes_per_mn_hour', 1))");
    g_autoptr(analysis_drawing) trade = figure("trade-off"), classes = figure("classes");
    SAYS(trade->script, "set arrow from first 0.001, first 2 ");
    SAYS(classes->script, "set arrow from first 0, first 2 ");
}

Test(analysis_conclusions, figures_over_time_show_a_typical_replication_and_the_warm_up)
{
    put_twenty();
    change_file("INSERT INTO node SELECT run_id, 1000, 'mobile-node', 'mn0', NULL FROM run;"
                "INSERT INTO event (run_id, t_ns, kind, mn_id, to_node_id)"
                " SELECT run_id, replication * 1000000000, 'registered', 1000, 0 FROM run;"
                "INSERT INTO decision SELECT run_id, replication * 1000000000, 0, 1000,"
                " 'count-top', 0, 9, 1, 0, 6, 1000, 'sent' FROM run");
    static const char *const names[] = {"loads", "queue", "nodes", "timeline", "moves"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        g_autoptr(analysis_drawing) all = figure(names[i]);
        SAYS(all->caption, "shows replication 10,");
        SAYS(all->script, "rectangle from graph 0, graph 0 to first 20,");
        SAYS(all->script, "shaded: warm-up");
    }
    g_autoptr(analysis_drawing) moves = figure("moves"), other = figure_with("moves", "17", NULL);
    PLOTS(moves, 0, 0, 0, 10);
    PLOTS(moves, 1, 0, 0, 10);
    PLOTS(other, 0, 0, 0, 17);
    g_autoptr(analysis_drawing) age = figure("information-age");
    SAYS(age->caption, "decisions of 20 replications are pooled");
}

/* The losses of static-dhaad vary more, and its mean is that of replication 2. */
Test(analysis_conclusions, only_the_policies_that_are_drawn_choose_the_replication)
{
    static const double losses[2][3] = {{0.1, 0.3, 0.5}, {0.01, 0.03, 0.02}};
    for (int i = 0; i < 6; i++)
        put_made_run(&(made_run){i < 3 ? "static-dhaad" : "fair:safe", i % 3 + 1, 1, balanced,
                                 .loss = losses[i / 3][i % 3]});
    g_autoptr(analysis_drawing) both = figure("queue"), fair = figure_with("queue", NULL, "fair");
    SAYS(both->caption, "shows replication 2,");
    SAYS(fair->caption, "shows replication 3,");
    SAYS(fair->script, "'fair:safe, 2.0 % lost'");
}

static void put_sweep(void)
{
    static const char *const policies[] = {"static-dhaad", "mine", "fair:safe"};
    for (int point = 1; point <= 7; point++)
        for (size_t i = 0; i < G_N_ELEMENTS(policies); i++) {
            g_autofree char *load = g_strdup_printf("%d %%", 20 * point);
            put_made_run(&(made_run){policies[i], 1, 2, balanced, .point = load});
        }
    change_file("INSERT INTO sweep_point (run_id, key, value) SELECT * FROM run_param"
                " WHERE key = 'traffic.load';"
                "INSERT INTO application_loss SELECT run_id, 0, 'queue-full', 1, 1 FROM run;"
                "INSERT INTO failure (run_id, failure, name, node_id, kind, began_ns, nodes_bound,"
                " nodes_hit, nodes_unhurt) SELECT run_id, 1, 'a', 0, 'crash', 1e11, 1, 1, 0"
                " FROM run;"
                "INSERT INTO outage SELECT run_id, 1, 9, 'up', 0, 2000000000, 0 FROM run;"
                "INSERT INTO decision SELECT run_id, 3e10, 0, 9, 'quota', 0, 9, 1, 0, 6, 1000,"
                " 'sent' FROM run;"
                "INSERT INTO histogram SELECT run_id, NULL, column1, 0.1, 0.2, 5 FROM run,"
                " (VALUES ('delay'), ('download_time'));"
                "INSERT INTO metric SELECT run_id, NULL, column1, 1, '1' FROM run, (VALUES"
                " ('peak_to_mean_load'), ('signalling_bytes_per_mn_hour'),"
                " ('download_time_mean@a'), ('download_time_mean'))");
}

Test(analysis_conclusions, a_sweep_shows_whole_points_from_its_first_to_its_last)
{
    put_sweep();
    static const char *const names[] = {"load-distribution", "loss", "delay", "trade-off"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        g_autoptr(analysis_drawing) d = figure(names[i]);
        SAYS(d->caption, "4 of 7 points are shown");
        for (int load = 20; load <= 140; load += 40) {
            g_autofree char *point = g_strdup_printf(
                "static-dhaad, traffic.load=%d %%(.|\n)*mine, traffic.load=%d %%(.|\n)*"
                "fair:safe, traffic.load=%d %%", load, load, load);
            SAYS(d->data, point);
        }
    }
}

Test(analysis_conclusions, a_policy_keeps_its_colour)
{
    put_sweep();
    static const char *const names[] = {"lorenz", "loss", "classes", "delay", "downloads",
                                        "information-age", "outages", "trade-off", "sweep"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        for (int alone = 0; alone < 2; alone++) {
            g_autoptr(analysis_drawing) d = figure_with(names[i], NULL, alone ? "mine" : NULL);
            SAYS(d->script, "#e69f00'[^#]* title 'mine");
            OMITS(d->script, "#(?!e69f00)\\w+'[^#\n]* title 'mine");
        }
}

/* Of 188 packets, 180 were lost in the warm-up. An earlier release has no table measured_loss. */
Test(analysis_conclusions, losses_in_the_warm_up_are_told_from_measured_ones)
{
    put_made_run(&(made_run){"fair:safe", 1, 4, balanced, .loss = 0});
    change_file("INSERT INTO application_loss VALUES (1, 0, 'queue-full', 188, 1);"
                "INSERT INTO metric VALUES (1, NULL, 'lost_packets', 8, 'packets')");
    g_autoptr(analysis_drawing) d = figure("loss");
    SAYS(d->script, "'total after warm-up'.*\n.*'agent queue full'");
    SAYS(d->caption, "by cause, warm-up included");
    PLOTS(d, 0, 0, 1, 8);
    PLOTS(d, 0, 1, 1, 188);
    change_file("INSERT INTO measured_loss VALUES (1, 'queue-full', 8)");
    g_autoptr(analysis_drawing) measured = figure("loss");
    OMITS(measured->caption, "warm-up included");
    PLOTS(measured, 0, 1, 1, 8);
}

/* Three replications with values of 1, 2 and 6, against 3 times as much. */
Test(analysis_conclusions, means_and_pooled_distributions_have_their_known_values)
{
    for (int i = 0; i < 6; i++)
        put_made_run(&(made_run){i < 3 ? "static-dhaad" : "fair:safe", i % 3 + 1, 1, balanced,
                                 .loss = 0});
    change_file("CREATE TEMP VIEW v AS SELECT run_id, iif(replication = 3, 6, replication) *"
                " iif(run_id > 3, 3, 1) AS x FROM run;"
                "INSERT INTO metric SELECT run_id, NULL, column1, x, '1' FROM v, (VALUES"
                " ('loss_ratio@a'), ('peak_queue_packets'), ('signalling_bytes_per_mn_hour'));"
                "INSERT INTO histogram SELECT run_id, NULL, column1, x, x, 1 FROM v,"
                " (VALUES ('delay'), ('download_time'));"
                "INSERT INTO failure (run_id, failure, name, node_id, kind, began_ns, nodes_bound,"
                " nodes_hit, nodes_unhurt) SELECT run_id, 1, 'a', 0, 'crash', 1e11, 1, 1, 0"
                " FROM run;"
                "INSERT INTO outage SELECT run_id, 1, 9, 'up', 0, x * 1000000000, 0 FROM v;"
                "INSERT INTO decision SELECT run_id, 3e10, 0, 9, 'quota', 0, 9, 1, 0, 6,"
                " x * 1000000000, 'sent' FROM v");
    g_autoptr(analysis_drawing) classes = figure("classes"), trade = figure("trade-off");
    PLOTS(classes, 0, 0, 1, 3);
    PLOTS(classes, 1, 0, 1, 9);
    PLOTS(trade, 3, 0, 3, 9);
    SAYS(trade->script, "set xrange \\[0:");
    static const char *const names[] = {"delay", "downloads", "outages", "information-age"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        g_autoptr(analysis_drawing) d = figure(names[i]);
        bool cumulative = strcmp(names[i], "information-age") == 0;
        /* The curves are step functions, and this is the data row at which the second step ends.
         * `outages` has fewer rows, because gnuplot draws the corners of its steps. */
        const guint row = cumulative ? 4 : strcmp(names[i], "outages") == 0 ? 2 : 3;
        PLOTS(d, 1, row, 0, 6);
        PLOTS(d, 1, row, 1, cumulative ? 200.0 / 3 : 1.0 / 3);
        SAYS(d->caption, "of 3 replications are pooled");
    }
}
