/* analysis/explain: on what occasions a node lost packets, and why it changed its agent.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <math.h>

#include "analysis/explain/explain.h"
#include "analysis/results/open.h"
#include "scratch.h"
#include "sim/record/record.h"

TestSuite(analysis_explain, .init = scratch_enter, .fini = scratch_leave);

enum { MN = 1, HA0, HA1, CELL };

#define S INT64_C(1000000000)

static void lose(sim_sink *sink, int64_t second, int64_t where, const char *cause, int64_t packets)
{
    sim_put(sink, node_loss, &(sim_row_node_loss){second * S, MN, "down", where, cause, packets});
}

static void happen(sim_sink *sink, int64_t t_ns, const char *kind, int64_t mn, int64_t from,
                   int64_t to)
{
    sim_put(sink, event, &(sim_row_event){t_ns, kind, mn, from, to, NULL});
}

static void put_nodes(sim_sink *sink)
{
    sim_put(sink, node, &(sim_row_node){MN, "mobile-node", "mn0", NULL});
    sim_put(sink, node, &(sim_row_node){HA0, "home-agent", "ha0", NULL});
    sim_put(sink, node, &(sim_row_node){HA1, "home-agent", "ha1", NULL});
    sim_put(sink, node, &(sim_row_node){CELL, "access-router", "ar0", NULL});
}

/* Why the node leaves ha0. */
typedef enum reason { MOVED, CRASHED, SILENT } reason;

/* Writes what happened just before the node changed its agent at 51 s. */
static void put_reason(sim_sink *sink, reason why)
{
    switch (why) {
    case MOVED:
        sim_put(sink, decision, &(sim_row_decision){
            50 * S, HA0, MN, "queue-light", 58982, 3, HA1, 655, 2, S / 2, "sent"});
        break;
    case CRASHED:
        happen(sink, 50 * S, "agent-failed", SIM_NO_NODE, HA0, SIM_NO_NODE);
        break;
    case SILENT:            /* ha0 does not answer, and ha1 refuses the node at first */
        happen(sink, 49 * S, "timeout", MN, SIM_NO_NODE, HA0);
        happen(sink, 50 * S, "refused", MN, SIM_NO_NODE, HA1);
        break;
    }
}

/* ha0 serves the node from 10 s to 50 s, ha1 from 51 s on. */
static void put_run(reason why)
{
    const char *const params[] = {"home-agents.capacity", "1 Mbit/s", "policy.light", "20 %", NULL};
    sim_record *r = sim_record_open("x.db", NULL);
    sim_run_start start = {.scenario = "s", .policy = "hybrid:safe", .seed = 1, .replication = 1,
                           .config_sha256 = "c", .code_version = "v", .protocol_sha256 = "p",
                           .params = params};
    sim_sink *sink = sim_record_begin(r, &start, NULL);
    put_nodes(sink);
    sim_put(sink, node_service, &(sim_row_node_service){MN, HA0, 10 * S, 50 * S});
    sim_put(sink, node_service, &(sim_row_node_service){MN, HA1, 51 * S, -1});
    happen(sink, 10 * S + 5, "registered", MN, SIM_NO_NODE, HA0);
    happen(sink, 51 * S + 5, why == MOVED ? "move" : "rehomed", MN, HA0, HA1);
    put_reason(sink, why);
    sim_put(sink, node_path, &(sim_row_node_path){.mn_id = MN, .node_id = CELL,
                                                  .ended_ns = 40 * S});
    sim_put(sink, node_path, &(sim_row_node_path){.mn_id = MN, .node_id = CELL + 1,
                                                  .began_ns = 40 * S, .ended_ns = 60 * S});
    for (int64_t t = 0; t < 60; t += 10)
        sim_put(sink, node_load, &(sim_row_node_load){t * S, MN, t < 50 ? HA0 : HA1, 100, 125000,
                                                        "recent"});
    lose(sink, 5, MN, "unregistered", 1);
    lose(sink, 30, HA0, "queue-full", 2);
    lose(sink, 40, CELL, "detached", 4);
    lose(sink, 50, HA0, "no-binding", 8);
    lose(sink, 52, HA0, "no-binding", 16);
    lose(sink, 55, HA0, "no-binding", 32);
    sim_run_end end = {.status = SIM_RUN_COMPLETE, .simulated_ns = 60 * S, .fingerprint = "f"};
    cr_assert(sim_record_finish(r, &end, NULL));
    sim_record_close(r);
}

static void tells(const int64_t occasions[ANALYSIS_N_OCCASIONS], const char *why)
{
    GError *error = NULL;
    g_autoptr(analysis_results) results = analysis_results_open("x.db", &error);
    g_autoptr(analysis_node_story) story = analysis_explain_node(results, 1, "mn0", &error);
    cr_assert_null(error);
    cr_assert_eq(story->sent, 600);
    cr_assert_eq(story->lost, 63);
    int64_t on[ANALYSIS_N_OCCASIONS];
    analysis_occasions_of(story->reasons, on);
    for (int i = 0; i < ANALYSIS_N_OCCASIONS; i++)
        cr_assert_eq(on[i], occasions[i], "%s: %d", analysis_occasion_name((analysis_occasion)i),
                     (int)on[i]);
    cr_assert_eq(story->services->len, 2);
    g_autofree char *first = analysis_service_words(story, 0);
    g_autofree char *second = analysis_service_words(story, 1);
    cr_assert_str_eq(first, "it registered here first");
    cr_assert_str_eq(second, why);
    cr_assert_null(analysis_explain_node(results, 1, "ha0", &error));
    cr_assert_not_null(error);
    g_error_free(error);
}

Test(analysis_explain, a_move_and_what_was_compared)
{
    put_run(MOVED);
    tells((const int64_t[]){[ANALYSIS_OVERLOAD] = 2, [ANALYSIS_START] = 1, [ANALYSIS_CHANGE] = 24,
                            [ANALYSIS_HANDOVER] = 4, [ANALYSIS_OTHERWISE] = 32,
                            [ANALYSIS_FAILURE] = 0},
          "ha0 reassigned it because it was busy, and another agent was lightly loaded "
          "(its queue 90 %, here 1.0 % as reported 500 ms earlier)");
}

Test(analysis_explain, what_a_crash_costs_is_not_a_move)
{
    put_run(CRASHED);
    tells((const int64_t[]){[ANALYSIS_OVERLOAD] = 2, [ANALYSIS_START] = 1, [ANALYSIS_FAILURE] = 24,
                            [ANALYSIS_HANDOVER] = 4, [ANALYSIS_OTHERWISE] = 32},
          "ha0 had crashed, and the node looked for another agent");
}

/* The node left because its agent did not answer, not because other agents refused it
 * afterwards. */
Test(analysis_explain, an_agent_that_does_not_answer)
{
    put_run(SILENT);
    tells((const int64_t[]){[ANALYSIS_OVERLOAD] = 2, [ANALYSIS_START] = 1, [ANALYSIS_CHANGE] = 24,
                            [ANALYSIS_HANDOVER] = 4, [ANALYSIS_OTHERWISE] = 32},
          "ha0 did not reply in time, and the node looked for another agent");
}

/* The same cause on two occasions is two losses, each with its own time. */
Test(analysis_explain, each_loss_has_one_occasion)
{
    put_run(CRASHED);
    GError *error = NULL;
    g_autoptr(analysis_results) results = analysis_results_open("x.db", &error);
    g_autoptr(analysis_node_story) story = analysis_explain_node(results, 1, "mn0", &error);
    const analysis_node_loss *after = g_ptr_array_index(story->losses, 0);
    const analysis_node_loss *during = g_ptr_array_index(story->losses, 1);
    const analysis_node_loss *cell = g_ptr_array_index(story->losses, 2);
    cr_assert(after->packets == 32 && after->reason == ANALYSIS_REASON_OTHER);
    cr_assert(after->from_s == 55 && after->to_s == 56 && after->seconds == 1);
    cr_assert(during->packets == 24 && during->reason == ANALYSIS_REASON_FAILURE);
    cr_assert(during->from_s == 50 && during->to_s == 53 && during->seconds == 2);
    cr_assert_str_eq(cell->place, "ar0");
}

/* The cause is the same in each case: the router had no address for a node that ha1 serves. */
Test(analysis_explain, why_a_served_node_is_not_found)
{
    static const struct {
        const char *message, *cause;
        int64_t second;
        analysis_reason reason;
    } lost[] = {
        {"neighbour-advertisement", "queue-full", 54, ANALYSIS_REASON_SWALLOWED_ANSWER},
        {"neighbour-solicitation", "link-loss", 54, ANALYSIS_REASON_LOST_ANSWER},
        {"neighbour-advertisement", "queue-full", 20, ANALYSIS_REASON_OTHER},
        {"binding-acknowledgement", "queue-full", 52, ANALYSIS_REASON_SWALLOWED_UPDATE},
        /* The node has registered with ha1 since this message was lost. */
        {"binding-acknowledgement", "queue-full", 30, ANALYSIS_REASON_OTHER},
    };
    put_run(CRASHED);
    g_autoptr(analysis_results) results = analysis_results_open("x.db", NULL);
    sqlite3 *db = NULL;
    cr_assert_eq(sqlite3_open("x.db", &db), SQLITE_OK);
    for (size_t i = 0; i < G_N_ELEMENTS(lost); i++) {
        g_autofree char *sql = g_strdup_printf(
            "UPDATE node_loss SET cause = 'no-neighbour' WHERE t_ns = 55000000000;"
            "DELETE FROM signal_loss; INSERT INTO signal_loss (run_id, t_ns, mn_id, node_id,"
            " message, cause, packets) VALUES (1, %" G_GINT64_FORMAT ", %d, %d, '%s', '%s', 1)",
            lost[i].second * S, MN, HA1, lost[i].message, lost[i].cause);
        cr_assert_eq(sqlite3_exec(db, sql, NULL, NULL, NULL), SQLITE_OK);
        g_autoptr(analysis_node_story) story = analysis_explain_node(results, 1, "mn0", NULL);
        cr_assert_eq(story->reasons[lost[i].reason], 32, "%zu", i);
    }
    sqlite3_close(db);
}

Test(analysis_explain, a_whole_run_from_a_time_on)
{
    put_run(CRASHED);
    GError *error = NULL;
    int64_t on[ANALYSIS_N_OCCASIONS], reasons[ANALYSIS_N_REASONS];
    g_autoptr(analysis_results) results = analysis_results_open("x.db", &error);
    cr_assert(analysis_explain_reasons(results, 1, 40, INFINITY, reasons, NULL, &error));
    analysis_occasions_of(reasons, on);
    cr_assert(on[ANALYSIS_START] == 0 && on[ANALYSIS_OVERLOAD] == 0 && on[ANALYSIS_HANDOVER] == 4 &&
              on[ANALYSIS_FAILURE] == 24 && on[ANALYSIS_OTHERWISE] == 32);
    cr_assert(analysis_explain_reasons(results, 1, 0, INFINITY, reasons, NULL, &error));
    analysis_occasions_of(reasons, on);
    cr_assert(on[ANALYSIS_START] == 1 && on[ANALYSIS_OVERLOAD] == 2);
}

Test(analysis_explain, an_agent_beside_the_others)
{
    put_run(MOVED);
    GError *error = NULL;
    g_autoptr(analysis_results) results = analysis_results_open("x.db", &error);
    g_autoptr(analysis_agent_story) story = analysis_explain_agent(results, 1, "ha0", 35, &error);
    cr_assert_null(error);
    cr_assert(story->from_s == 30 && story->to_s == 40 && story->agents->len == 2);
    cr_assert_float_eq(story->self->offered_bps, 1e5, 1e-6);
    cr_assert_eq(story->self->capacity_bps, 1e6);
    cr_assert(story->self->lost == 2 && story->self->overflowed == 2);
    cr_assert_float_eq(story->self->load, 0.1, 1e-9);
    cr_assert(!analysis_is_overloaded(story), "a queue may be full for a moment");
    const analysis_heavy_node *n = g_ptr_array_index(story->nodes, 0);
    cr_assert(n->since_s == 10 && n->left_s == 50);
    cr_assert_str_eq(n->next, "ha1");
    g_autofree char *why = analysis_stay_words(story, n);
    cr_assert_str_eq(why, "it had arrived or been asked too recently");
    /* Without a time, the one with the largest loss is explained. Loss without a full queue is no
     * overload. */
    g_autoptr(analysis_agent_story) worst = analysis_explain_agent(results, 1, "ha0", NAN, &error);
    cr_assert_eq(worst->from_s, 50);
    cr_assert(worst->self->lost == 56 && !analysis_is_overloaded(worst));
    cr_assert_str_eq(worst->other_cause, "no-binding");
    cr_assert_null(analysis_explain_agent(results, 1, "ha0", 60, &error));
    cr_assert_str_eq(error->message, "the run ends at 60 s");
    g_error_free(error);
}

/* ha0 hangs; the node is with it from 10 s to 50 s, then with ha1, and at last with ha2. */
static void put_hang(int64_t from_ns, int64_t to_ns)
{
    const char *const params[] = {"home-agents.capacity", "1 Mbit/s", NULL};
    enum { HA2 = CELL + 1 };
    sim_record *r = sim_record_open("x.db", NULL);
    sim_run_start start = {.scenario = "s", .policy = "fair:tuned", .seed = 1, .replication = 1,
                           .config_sha256 = "c", .code_version = "v", .protocol_sha256 = "p",
                           .params = params};
    sim_sink *sink = sim_record_begin(r, &start, NULL);
    put_nodes(sink);
    sim_put(sink, node, &(sim_row_node){HA2, "home-agent", "ha2", NULL});
    sim_put(sink, node_service, &(sim_row_node_service){MN, HA0, 10 * S, 50 * S});
    sim_put(sink, node_service, &(sim_row_node_service){MN, HA1, 51 * S, 70 * S});
    sim_put(sink, node_service, &(sim_row_node_service){MN, HA2, 71 * S, -1});
    sim_put(sink, failure, &(sim_row_failure){.failure = 1, .name = "", .node_id = HA0,
                                                .kind = "hang", .began_ns = from_ns,
                                                .ended_ns = to_ns});
    sim_run_end end = {.status = SIM_RUN_COMPLETE, .simulated_ns = 90 * S, .fingerprint = "f"};
    cr_assert(sim_record_finish(r, &end, NULL));
    sim_record_close(r);
}

static void went_to(const char *agent, double at_s, bool inherited)
{
    g_autoptr(analysis_results) results = analysis_results_open("x.db", NULL);
    g_autoptr(analysis_agent_story) failed = analysis_explain_agent(results, 1, "ha0", 30, NULL);
    g_autoptr(analysis_agent_story) next = analysis_explain_agent(results, 1, "ha1", 60, NULL);
    g_autoptr(analysis_agent_story) last = analysis_explain_agent(results, 1, "ha2", 80, NULL);
    const analysis_refuge *refuge = g_ptr_array_index(failed->failure->refuges, 0);
    cr_assert(failed->failure->refuges->len == 1 && refuge->nodes == 1);
    cr_assert_str_eq(refuge->agent, agent);
    cr_assert_float_eq(failed->failure->first_s, at_s, 1e-6);
    cr_assert_eq(next->inherited != NULL, inherited);
    cr_assert_null(last->inherited, "the node came to ha2 from ha1, which had not failed");
}

Test(analysis_explain, nodes_of_an_agent_that_failed)
{
    put_hang(30 * S, -1);
    went_to("ha1", 51, true);
}

Test(analysis_explain, nodes_stay_if_the_failure_is_short)
{
    put_hang(30 * S, 32 * S);
    went_to("ha0", 32, false);
}
