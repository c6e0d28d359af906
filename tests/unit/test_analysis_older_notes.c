/* Texts that earlier releases stored in table note. SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>

#include "analysis/notes/catalogue.h"

#define UNRELIABLE "the results are unreliable: "
#define START "the start may bias the results: "

Test(analysis_older_notes, texts_that_begin_alike_get_their_own_identifiers)
{
    static const char *const cases[][2] = {
        {"policy-fault", "policy `mine` is faulty: it chose a peer that does not exist, 3 times"},
        {"stranded-nodes", "12 of 40 mobile nodes are neither registered with a working agent"},
        {"incomplete-agent-lists", "3 agents did not know all others when the first node started"},
        {"late-start", START "the measurement begins before the first nodes register"},
        {"rushed-start", START "the first nodes register faster than agents can report"},
        {"rushed-start", START "the first sessions start faster than agents can report"},
        {"steady-start-ignored", START "steady-start has no effect with active-standby"},
        {"steady-start-ignored", UNRELIABLE "steady-start has no effect with more than 257 agents"},
        {"steady-start-overload", UNRELIABLE "full links dropped signalling, which steady-start "
                                  "assumes never happened before"},
        {"fluid-overload", UNRELIABLE "full queues dropped signalling, and fluid mode only"},
        {"fluid-overload", UNRELIABLE "full queues dropped fragments, which fluid mode only"},
        {"sample-signalling", UNRELIABLE "full queues dropped signalling, and a sample of sessions "
                              "has smaller bursts; --check-fluid tests only fluid mode"},
        {"sample-too-small", UNRELIABLE "a sample of this size overstates the peak load"},
        {"sample-unsupported", UNRELIABLE "a sample of sessions does not support VRRP groups"},
        {"fluid-mode", "traffic was simulated in steps of 1 s: beside full queues"},
        {"sample", "one in 500 sessions was simulated (`scale`), with the traffic of all"},
        {"dropped-switches", "reassignments were ordered, but lost or delayed: full queues"},
        {"address-defended", "reassignments were ordered, but most were refused: the old agent"},
        {"reassignments-refused", "reassignments were ordered, but most attempts were refused"},
        {"reassignments-failed", "reassignments were ordered, but most attempts failed"},
        {"oracle-with-ipsec", "the oracle is no ideal reference here: it reassigns nodes without"},
        {"oracle-with-bypass", "the oracle is no ideal reference here: it also balances"},
        {"trace", "trace (fcd): 120 nodes, 0 s to 600 s, 1000 m x 700 m, positions in metres"},
        {"trace-cut-off", "trace (bonnmotion): 2 nodes; its .params file specifies 3 nodes: "
                          "cut off?"},
        {"trace-too-few-nodes", "9 nodes asked for, the trace has 3. Lower mobile-nodes.count"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
        cr_expect_str_eq(analysis_note_kind_of_older(cases[i][1])->id, cases[i][0], "%s",
                         cases[i][1]);
}
