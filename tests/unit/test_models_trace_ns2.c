/* ns-2 traces that are cut off, and nodes that have no number.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "tests/unit/trace_support.h"

#define S SIM_SECOND_NS

static const trace_options plain = { .format = 2 };

/* A line that was cut off is an error, also if such lines are otherwise ignored. */
Test(models_trace_ns2, cut_anywhere_in_its_last_line)
{
    static const char begin[] = "$node_(0) set X_ 5\n$node_(0) set Y_ 5\n";
    static const char *const lines[] = {
        "$ns_ at 1.0 \"$node_(0) setdest 15 5 2\"", "$ns_ at 1.0 \"$god_ set-dist 0 1 2\"" };

    for (size_t k = 0; k < G_N_ELEMENTS(lines); k++) {
        for (size_t n = 1; n < strlen(lines[k]); n++) {
            g_autofree char *text = g_strdup_printf("%s%.*s", begin, (int)n, lines[k]);

            trace_expect_error_text(text, plain, ":3: ");
        }
        g_autofree char *whole = g_strconcat(begin, lines[k], NULL);
        GError *error = NULL;
        trace_run *run = trace_open_text(whole, strlen(whole), false, plain, &error);

        cr_assert(run != NULL, "%s", error->message);
        trace_free(run);
    }
}

Test(models_trace_ns2, no_node_is_lost_by_its_number)
{
    static const char *const bad[] = {
        "$node_(-1) set X_ 1", "$node_(a) set X_ 1", "$node_(99999999999) set X_ 1",
        "$ns_ at 1.0 \"$node_($i) setdest 1 1 1\"", "$ns_ at 1.0 \"$node_() set X_ 1\"" };

    for (size_t i = 0; i < G_N_ELEMENTS(bad); i++) {
        g_autofree char *text =
            g_strdup_printf("$node_(0) set X_ 5\n$node_(0) set Y_ 5\n%s\n", bad[i]);

        trace_expect_error_text(text, plain, ":3: expected $node_(N)");
    }
}

Test(models_trace_ns2, positions_set_later_are_jumps)
{
    trace_run *run = trace_driven(trace_open_good(
        "$node_(0) set X_ 100.0\n$node_(0) set Y_ 100.0\n"
        "$node_(1) set X_ 900.0\n$node_(1) set Y_ 900.0\n"
        "$ns_ at 10.0 \"$node_(0) set X_ 300.0\"\n$ns_ at 20.0 \"$node_(0) set X_ 600.0\"\n"
        "$ns_ at 20.0 \"$node_(0) set Y_ 700.0\"\n$ns_ at 20.0 \"$node_(0) set Z_ 1.0\"\n"
        "$ns_ at 30.0 \"$node_(1) set Y_ 100.0\"\n", plain));

    trace_expect_at(run, "mn0", 9 * S, 100000, 100000);
    trace_expect_at(run, "mn0", 11 * S, 300000, 100000);
    trace_expect_at(run, "mn0", 99 * S, 600000, 700000);
    trace_expect_at(run, "mn1", 29 * S, 900000, 900000);
    trace_expect_at(run, "mn1", 99 * S, 900000, 100000);
    trace_expect_note(run, "trace (*, 800 m x 800 m) *");
    trace_expect_no_note(run, "trace-leaving-nodes *");
    trace_free(run);
}

/* As in ns-2, where it changes the place but not the destination. */
Test(models_trace_ns2, a_node_that_jumps_on_its_way_goes_on)
{
    trace_run *run = trace_driven(trace_open_good(
        "$node_(0) set X_ 0\n$node_(0) set Y_ 0\n"
        "$ns_ at 10.0 \"$node_(0) setdest 100 0 10\"\n$ns_ at 15.0 \"$node_(0) set X_ 20\"\n",
        plain));

    trace_expect_at(run, "mn0", 14 * S, 40000, 0);
    trace_expect_at(run, "mn0", 16 * S, 30000, 0);
    trace_expect_at(run, "mn0", 23 * S, 100000, 0);
    trace_expect_at(run, "mn0", 99 * S, 100000, 0);
    trace_free(run);
}

/* A unit by the road, whose only order is to stay where it is, beside cars that come and go; and a
 * node that waits before it moves. */
Test(models_trace_ns2, nodes_that_are_told_to_stay_do_so)
{
    static const char *const cars =
        "$node_(0) set X_ 10\n$node_(0) set Y_ 10\n$node_(1) set X_ 10\n$node_(1) set Y_ 200\n"
        "$ns_ at 0 \"$node_(0) setdest 10 10 0\"\n$ns_ at 1 \"$node_(0) setdest 300 10 10\"\n"
        "$ns_ at 10 \"$node_(1) setdest 10 200 0\"\n$ns_ at 12 \"$node_(1) setdest 500 200 10\"\n";
    g_autofree char *text = g_strconcat(cars, "$node_(2) set X_ 400\n$node_(2) set Y_ 400\n"
                                        "$ns_ at 0 \"$node_(2) setdest 400 400 11.42\"\n", NULL);
    trace_run *run = trace_driven(trace_open_good(text, plain));

    trace_expect_span(run, "mn0", 0, 30 * S);
    trace_expect_span(run, "mn1", 10 * S, 61 * S);
    trace_expect_span(run, "mn2", 0, SIM_NEVER);
    trace_expect_note(run, "trace-leaving-nodes 2");
    trace_expect_note(run, "trace-static-nodes 1");
    trace_free(run);

    run = trace_driven(trace_open_good(
        "$node_(0) set X_ 10\n$node_(0) set Y_ 10\n$ns_ at 0 \"$node_(0) setdest 10 10 1\"\n"
        "$ns_ at 50 \"$node_(0) setdest 100 10 10\"\n", plain));
    trace_expect_span(run, "mn0", 0, SIM_NEVER);
    trace_free(run);
}

/* Nodes without a single order that is understood would stand still. */
Test(models_trace_ns2, orders_in_other_words_are_an_error)
{
    static const char *const orders[] = {
        "$ns_ at 5.0 \"$node_(0) moveto 100 100 5\"", "$ns_ at 5.0 \"$mobile(0) setdest 9 9 1\"",
        "$node_(0) setdest 9 9 1" };

    for (size_t i = 0; i < G_N_ELEMENTS(orders); i++) {
        g_autofree char *text =
            g_strdup_printf("$node_(0) set X_ 5\n$node_(0) set Y_ 5\n%s\n", orders[i]);

        trace_expect_error_text(text, plain, ":3: expected commands such as $ns_ at 1.0");
    }
    trace_free(trace_open_good("$node_(0) set X_ 5\n$node_(0) set Y_ 5\n"
                               "$ns_ at 150.0 \"$node_(0) reset\"\n", plain));
}
