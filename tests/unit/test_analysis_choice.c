/* Which runs belong together, in results files that hold all that a person tries in a week.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <string.h>
#include <unistd.h>

#include "analysis/plot/plot.h"
#include "analysis/results/open.h"
#include "analysis/results/versions.h"
#include "analysis/selection/select_by_settings.h"
#include "compare_runs.h"
#include "effort.h"
#include "scratch.h"

TestSuite(analysis_selected_runs, .init = scratch_enter, .fini = scratch_leave);

static void execute(const char *sql)
{
    sqlite3 *db = NULL;
    cr_assert_eq(sqlite3_open("x.db", &db), SQLITE_OK);
    cr_assert_eq(sqlite3_exec(db, sql, NULL, NULL, NULL), SQLITE_OK, "%s", sqlite3_errmsg(db));
    sqlite3_close(db);
}

/* The chosen runs: "3, 4; left out: run 1 (interrupted)". */
static char *chosen(const char *const *policies)
{
    GError *error = NULL;
    const analysis_select_options o = {.policies = policies};
    g_autoptr(analysis_results) r = analysis_results_open("x.db", &error);
    g_autoptr(analysis_selected_runs) choice = analysis_select_by_settings(r, &o, &error);
    cr_assert_null(error, "%s", error->message);
    g_autofree char *ids = analysis_ids(choice->run_ids);
    return g_strdup_printf("%s%s; left out: %s", ids, choice->compares ? "" : " alone",
                           choice->left_out ? choice->left_out : "none");
}

static void expect(const char *const *policies, const char *answer)
{
    g_autofree char *text = chosen(policies);
    cr_assert_str_eq(text, answer);
}

static void put_pair(made m, int n)
{
    for (int i = 1; i <= n; i++) {
        m.replication = i;
        m.policy = "a";
        put(m);
        m.policy = "b";
        put(m);
    }
}

Test(analysis_selected_runs, a_trial_does_not_displace_a_comparison)
{
    put((made){.policy = "b", .replication = 1, .count = "9"});
    expect(NULL, "1 alone; left out: none");
    put_pair((made){0}, 2);
    put((made){.policy = "b", .replication = 1, .count = "5"});
    expect(NULL, "2, 3, 4, 5; left out: runs 1, 6 (home-agents.count is `9` or `5`, not `3`)");
    put((made){.policy = "c", .replication = 1, .count = "5"});
    expect(NULL, "6, 7; left out: runs 1-5 (home-agents.count is `9` or `3`, not `5`)");
    expect((const char *const[]){"a", NULL},
           "2, 3, 4, 5; left out: runs 1, 6-7 (home-agents.count is `9` or `5`, not `3`)");
}

/* Results of an older program are not taken for those of the newest. */
Test(analysis_selected_runs, the_newest_program_counts)
{
    put_pair((made){0}, 1);
    put((made){.policy = "a", .replication = 1, .code = "v2"});
    expect(NULL, "3 alone; left out: runs 1-2 (another version of the program)");
    expect((const char *const[]){"b", NULL},
           "1, 2 alone; left out: run 3 (another version of the program)");
}

Test(analysis_selected_runs, of_each_policy_its_newest_settings)
{
    put_pair((made){0}, 2);
    put((made){.policy = "b", .replication = 1, .light = "30 %"});
    expect(NULL, "1, 3, 5; left out: runs 2, 4 (policy.light is `20 %`, not `30 %`)");
}

/* Two sweeps of other keys meet in a point. */
Test(analysis_selected_runs, sweeps_do_not_mix)
{
    static const char *const counts[] = {"3", "4", "5"}, *const limits[] = {"10", "20"};
    for (int i = 0; i < 3; i++)
        put_pair((made){.count = counts[i]}, 1);
    execute("INSERT INTO sweep_point SELECT run_id, key, value FROM run_param"
            " WHERE key = 'home-agents.count'");
    for (int i = 0; i < 2; i++) {
        put((made){.policy = "a", .replication = 1, .queue_limit = limits[i]});
        put((made){.policy = "b", .replication = 1, .queue_limit = limits[i]});
    }
    execute("UPDATE run SET config_sha256 = 'limit' || (run_id / 2) WHERE run_id > 6;"
            "INSERT INTO sweep_point SELECT run_id, key, value FROM run_param"
            " WHERE key = 'home-agents.queue-limit' AND (run_id > 6 OR run_id < 3)");
    expect(NULL, "1, 2, 7, 8, 9, 10; left out: runs 3-6 (home-agents.count is `4` or `5`, not "
                 "`3`)");
    put((made){.policy = "b", .replication = 1, .queue_limit = "99"});
    execute("UPDATE run SET config_sha256 = 'trial' WHERE run_id = 11");
    expect(NULL, "1, 2, 7, 8, 9, 10; left out: run 11 (home-agents.queue-limit is `99`, not `20`); "
                 "runs 3-6 (home-agents.count is `4` or `5`, not `3`)");
}

/* Equal seeds mean the same arrivals only if the other seeds are equal, too. */
Test(analysis_selected_runs, other_seeds_tell_replications_apart)
{
    put_pair((made){0}, 1);
    put_pair((made){0}, 1);
    expect(NULL, "3, 4; left out: runs 1-2 (superseded by a rerun)");
    execute("INSERT INTO run_param VALUES (1, 'scenario.traffic-seed', '5'),"
            " (2, 'scenario.traffic-seed', '5'), (3, 'scenario.traffic-seed', '1')");
    expect(NULL, "1, 2, 3, 4; left out: none");
    g_autoptr(analysis_comparison) c = compare();
    cr_assert_eq(c->pairs->len, 2);
    ANALYSIS_EACH(const analysis_pairing, p, c->pairs)
        cr_assert_eq(p->run_ids[0] + 1, p->run_ids[1]);
    g_autofree char *text = text_of(c);
    has(text, "2 paired replications, seed 1 replication 1; "
              "seed 1 traffic-seed 5\\s+replication 1$");
}

/* A sweep of home-agents.count does not excuse other numbers of nodes. */
Test(analysis_selected_runs, a_sweep_varies_its_own_key)
{
    static const char *const counts[] = {"3", "4", "3", "4"};
    for (int i = 0; i < 4; i++)
        put_pair((made){.count = counts[i]}, 1);
    execute("INSERT INTO sweep_point SELECT run_id, key, value FROM run_param"
            " WHERE key = 'home-agents.count';"
            "INSERT INTO run_param SELECT run_id, 'mobile-nodes.count', iif(run_id < 5, 10, 20)"
            " FROM run; UPDATE run SET config_sha256 = 'more' || config_sha256 WHERE run_id > 4");
    expect(NULL, "5, 6, 7, 8; left out: runs 1-4 (mobile-nodes.count is `10`, not `20`)");
    g_autoptr(analysis_results) r = analysis_results_open("x.db", NULL);
    g_autoptr(GArray) versions = analysis_versions(r, "1, 3, 5");
    const analysis_version *v = (const void *)versions->data;
    cr_assert_eq(v[0].version, v[1].version);
    cr_assert_neq(v[0].version, v[2].version);
}

/* A key of [home-agent ha0] varies with that of [home-agents] if it has its value from there. */
Test(analysis_selected_runs, defaults_vary_with_the_sweep)
{
    static const char *const limits[] = {"10", "20"};
    for (int i = 0; i < 2; i++)
        put_pair((made){.queue_limit = limits[i]}, 1);
    execute("INSERT INTO sweep_point SELECT run_id, key, value FROM run_param"
            " WHERE key = 'home-agents.queue-limit';"
            "UPDATE run SET config_sha256 = run_id;"
            "INSERT INTO run_param SELECT run_id, 'home-agent ha0.queue-limit', value"
            " FROM run_param WHERE key = 'home-agents.queue-limit'");
    expect(NULL, "1, 2, 3, 4; left out: none");
    execute("UPDATE run_param SET value = run_id / 3 WHERE key = 'home-agent ha0.queue-limit'");
    expect(NULL, "3, 4; left out: runs 1-2 (home-agent ha0.queue-limit is `0`, not `1`)");
}

/* A policy whose runs were all interrupted cannot be compared. */
Test(analysis_selected_runs, interrupted_runs_do_not_compare)
{
    put((made){.policy = "a", .replication = 1});
    put((made){.policy = "b", .replication = 1, .status = SIM_RUN_INTERRUPTED});
    expect(NULL, "1 alone; left out: run 2 (interrupted)");
    expect((const char *const[]){"b", NULL}, "1 alone; left out: run 2 (interrupted)");
}

/* ---- at random ------------------------------------------------------------------------------ */

static const char *one_of(GRand *g, const char *const *words)
{
    return words[g_rand_int_range(g, 0, (gint)g_strv_length((char **)words))];
}

/* Something that a person does: a comparison, a trial, a sweep. Some runs break off. */
static void do_something(GRand *g)
{
    static const char *const policies[] = {"a", "b", "c", NULL}, *const counts[] = {"3", "5", NULL};
    static const char *const lights[] = {"20 %", "30 %", NULL}, *const codes[] = {"v1", "v2", NULL};
    static const char *const towns[] = {"town", "town", "town", "city", NULL};
    made m = {.count = one_of(g, counts), .light = one_of(g, lights), .code = one_of(g, codes),
              .scenario = one_of(g, towns), .seed = g_rand_int_range(g, 1, 3)};
    int n_policies = g_rand_int_range(g, 1, 4), n = g_rand_int_range(g, 1, 4);
    bool sweeps = g_rand_int_range(g, 0, 4) == 0;
    g_autoptr(analysis_results) r = analysis_results_open("x.db", NULL);
    int64_t before = r ? (int64_t)analysis_number(r, "SELECT max(run_id) FROM run") : 0;
    sim_record *record = sim_record_open("x.db", NULL);
    for (const char *const *count = sweeps ? counts : counts + 1; *count; count++)
        for (int p = 0; p < n_policies; p++)
            for (int i = 1; i <= n; i++) {
                m.policy = policies[p];
                m.replication = i;
                m.count = sweeps ? *count : m.count;
                m.status = g_rand_int_range(g, 0, 9) ? SIM_RUN_COMPLETE : SIM_RUN_INTERRUPTED;
                put_in(record, m);
            }
    sim_record_close(record);
    g_autofree char *swept = g_strdup_printf(
        "INSERT INTO sweep_point SELECT run_id, key, value FROM run_param WHERE run_id > %"
        G_GINT64_FORMAT " AND key = 'home-agents.count'", before);
    if (sweeps)
        execute(swept);
}

/* No two of the chosen runs differ in what nobody swept, and each (policy, point, seed,
 * replication) is there once. If two policies could be compared, they are. */
static void check_choice(analysis_results *r, const analysis_selected_runs *choice)
{
    g_autofree char *ids = analysis_ids(choice->run_ids);
    cr_assert_gt(choice->run_ids->len, 0);
    cr_assert_not(analysis_any(r, "SELECT 1 FROM run WHERE run_id IN (%s) GROUP BY NULL HAVING"
        " count(DISTINCT scenario) > 1 OR count(DISTINCT code_version) > 1 OR"
        " sum(status <> 'complete') > 0", ids), "%s", ids);
    cr_assert_not(analysis_any(r, "SELECT 1 FROM run JOIN run_param USING (run_id)"
        " WHERE run_id IN (%s) AND key = 'policy.light' GROUP BY policy"
        " HAVING count(DISTINCT value) > 1", ids), "%s", ids);
    cr_assert_not(analysis_any(r, "SELECT 1 FROM run_param p WHERE run_id IN (%s)"
        " AND key = 'home-agents.count' GROUP BY NULL HAVING count(DISTINCT value) > 1 AND"
        " sum(NOT EXISTS (SELECT 1 FROM sweep_point s WHERE (s.key, s.value) = (p.key, p.value)))"
        " > 0", ids), "%s", ids);
    cr_assert_not(analysis_any(r, "SELECT 1 FROM run JOIN run_param USING (run_id)"
        " WHERE run_id IN (%s) AND key = 'home-agents.count' GROUP BY policy, value, seed,"
        " replication HAVING count(*) > 1", ids), "%s", ids);
    bool comparable = analysis_any(r,
        "SELECT 1 FROM run JOIN run_param USING (run_id) WHERE status = 'complete' AND code_version"
        " = (SELECT code_version FROM run WHERE status = 'complete' ORDER BY run_id DESC LIMIT 1)"
        " AND key = 'home-agents.count' GROUP BY scenario, value"
        " HAVING count(DISTINCT policy) > 1");
    cr_assert_eq(choice->compares, comparable, "%s", ids);
}

/* All commands take the same runs, and none fails without a reason. */
static void check_commands(analysis_results *r, const analysis_selected_runs *choice)
{
    GError *error = NULL;
    g_autofree char *left_out = NULL;
    const analysis_select_options any = {0};
    g_autoptr(GArray) drawn = analysis_plot_runs(r, NULL, &any, &left_out, &error);
    cr_assert_null(error);
    cr_assert_eq(drawn->len, choice->run_ids->len);
    cr_assert_str_eq(left_out ? left_out : "", choice->left_out ? choice->left_out : "");
    const analysis_compare_options o = usual();
    g_autoptr(analysis_comparison) c = analysis_compare(r, &o, &error);
    static const char reasons[] = "choose one with|are comparable|no seed and|two policies";
    cr_assert(c || g_regex_match_simple(reasons, error->message, 0, 0), "%s",
              error ? error->message : "");
    cr_assert(!c || choice->compares);
    g_clear_error(&error);
}

Test(analysis_selected_runs, a_week_of_trials)
{
    for (guint32 seed = 1; seed <= effort(12); seed++) {
        GRand *g = g_rand_new_with_seed(seed);
        unlink("x.db");
        for (int i = 0; i < 10; i++) {
            do_something(g);
            g_autoptr(analysis_results) r = analysis_results_open("x.db", NULL);
            const analysis_select_options any = {0};
            g_autoptr(analysis_selected_runs) choice = analysis_select_by_settings(r, &any, NULL);
            if (!choice)
                continue;
            check_choice(r, choice);
            check_commands(r, choice);
        }
        g_rand_free(g);
    }
}

Test(analysis_selected_runs, a_run_is_unpaired_if_another_policy_lacks_its_replication)
{
    put_pair((made){0}, 2);
    put((made){.policy = "a", .replication = 3});
    g_autoptr(analysis_results) r = analysis_results_open("x.db", NULL);
    static const char *const cases[][2] = {
        {"1, 2, 3, 4", ""}, {"1, 2, 3, 4, 5", "5"}, {"1, 3, 5", ""}, {"1, 4", "1, 4"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GArray) unpaired = analysis_unpaired_runs(r, cases[i][0]);
        g_autofree char *ids = analysis_ids(unpaired);
        cr_assert_str_eq(ids, cases[i][1], "among %s", cases[i][0]);
    }
}
