/* models/threats and its groups: what each kind does to a small domain, and what is refused.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/world_parts.h"
#include "world_fixture.h"

/* Two agents, ten nodes that stay; a threat from 20 s to 40 s. */
#define DOMAIN \
    "[scenario]\nduration = 60 s\nwarm-up = 15 s\n[home-agents]\ncount = 2\nboot-window = 1 ms\n" \
    "[mobile-nodes]\ncount = 10\n[mobility]\nmodel = static\n" \
    "[traffic]\nmodel = cbr\nnode-rate = 16 kbit/s\npacket-size = 100 B\nstart = 15 s\n"
#define THREAT DOMAIN "[threat one]\nat = 20 s\nuntil = 40 s\nkind = "

static double metric_of(const char *text, const char *name)
{
    char fingerprint[33];
    tally_sink t;
    tally_init(&t);
    cr_assert_eq(run_text(text, 1, &t, fingerprint), SIM_STOP_END);
    double value = tally_metric_of(&t, name);
    tally_clear(&t);
    return value;
}

Test(models_threats, twenty_messages_in_twenty_seconds)
{
    static const char *const kinds[] = {"forged-binding", "binding-flood", "dhaad-flood",
                                        "phantom-agent"};
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        g_autofree char *text = g_strconcat(THREAT, kinds[i], "\n", NULL);
        double sent = metric_of(text, "threat_packets");
        /* A phantom answers solicitations, too. */
        cr_assert(sent >= 20 && sent < (i < 3 ? 21 : 30), "%s: %g", kinds[i], sent);
    }
    cr_assert_eq(metric_of(THREAT "forged-switch\n", "threat_bytes"), 10 * 88,
                 "nobody is left to send away after ten");
}

Test(models_threats, a_forged_switch_takes_service_and_a_protected_one_is_asked_for)
{
    cr_assert_gt(metric_of(THREAT "forged-switch\n", "unserved_peak"), 0.8);
    cr_assert_gt(metric_of(THREAT "forged-switch\n[ipsec]\nipsec = on\n", "unserved_peak"), 0.8,
                 "the draft's message is not in ESP");
    /* `check` prints the default of switch-message, too. */
    cr_assert_eq(metric_of(THREAT "forged-switch\n[ipsec]\nipsec = on\n"
                           "[defence]\nswitch-in-esp = on\n"
                           "[policy]\nswitch-message = dhaad-reply\n", "unserved_share"), 0);
    cr_assert_eq(metric_of(THREAT "forged-switch\nmessage = home-agent-switch\n[ipsec]\n"
                           "ipsec = on\n", "unserved_share"), 0);
}

Test(models_threats, a_forged_binding_needs_no_esp_to_be_refused)
{
    cr_assert_gt(metric_of(THREAT "forged-binding\n", "unserved_peak"), 0.8);
    cr_assert_eq(metric_of(THREAT "forged-binding\n[ipsec]\nipsec = on\n", "unserved_share"), 0);
}

/* The flood's bindings count as registrations, although no node has their addresses. */
Test(models_threats, an_agent_has_bindings_of_nobody)
{
    names_run r;
    names_start(&r, THREAT "binding-flood\ntarget = ha1\nrate = 10 /s\n");
    names_finish(&r);
    cr_assert_eq(tally_metric_of(&r.sink.tally, "unserved_share"), 0);
    cr_assert_geq(packets_of(r.sink.sent, "binding-acknowledgement"), 200);
    names_end(&r);
}

Test(models_threats, a_defence_alone_is_measured_and_none_costs_nothing)
{
    char with[33], without[33];
    cr_assert_eq(run_text(DOMAIN, 1, NULL, without), SIM_STOP_END);
    cr_assert_eq(run_text(DOMAIN "[defence]\nra-guard = on\n", 1, NULL, with), SIM_STOP_END);
    cr_assert_str_eq(with, without);
    cr_assert_eq(metric_of(DOMAIN "[defence]\nra-guard = on\n", "unserved_share"), 0);
    /* RFC 3971, 2048 bits: 328 bytes of CGA parameters, 16 of a timestamp, 280 of a signature. */
    const char *text = DOMAIN "[defence]\nsend = on\n";
    cr_assert_eq(metric_of(text, "send_overhead_bytes"), 624 * metric_of(text, "send_messages"));
    text = DOMAIN "[defence]\nsend = on\nsend-key = 1024\n";
    cr_assert_eq(metric_of(text, "send_overhead_bytes"), 360 * metric_of(text, "send_messages"));
}

/* ---- Bad input ------------------------------------------------------------------------------ */

static void refused(const char *text, const char *why)
{
    char *unread = NULL;
    GError *error = NULL;
    g_autoptr(sim_config) config = config_from(text, &unread);
    cr_assert_not_null(config, "%s", unread);
    cr_assert_not(model_check(config, NULL, &error), "%s", text);
    cr_assert(strstr(error->message, why), "%s", error->message);
    g_clear_error(&error);
}

Test(models_threats, what_cannot_be_is_refused)
{
    refused(THREAT "false-load\n", "there is no agent");
    refused(THREAT "false-load\nfrom = ha7\n", "expected one of ha0, ha1");
    refused(THREAT "phantom-agent\nfrom = elsewhere\n", "is on the home-link");
    refused(THREAT "forged-switch\nfrom = ha1\n", "home-link or elsewhere");
    refused(THREAT "forged-switch\ntarget = ha2\n", "there is no agent");
    refused(DOMAIN "[threat one]\nat = 60 s\n", "before the end of the run");
    refused(DOMAIN "[threat one]\nat = 20 s\nuntil = 20 s\n", "must be after `at`");
    refused(DOMAIN "[defence]\nswitch-in-esp = on\n", "ipsec = on");
}
