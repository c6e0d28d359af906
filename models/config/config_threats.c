/* The groups [threat NAME] and [defence]. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/config_threats.h"

#include "models/config/config_failures.h"
#include "models/config/config_ipsec.h"
#include "models/base/keys.h"
#include "models/config/config_system.h"

#define RATE_UNIT 1e6   /* rates are stored as messages per second times this */

static const char *const kind_names[] = {
#define X(enumerator, c, name, text) name,
    MODEL_THREAT_KINDS(X)
#undef X
    NULL};
static const char *const message_names[] = {"dhaad-reply", "home-agent-switch", NULL};
static const char *const limit_names[] = {"address", "prefix", NULL};

#define X(enumerator, c, name, text) name ": " text "; "
#define KINDS_IN_WORDS MODEL_THREAT_KINDS(X)

#define T(...) KEY(model_threat_config, __VA_ARGS__)
static const sim_key threat_keys[] = {
    T(kind, "kind", CHOICE, "phantom-agent",
      KINDS_IN_WORDS "each of these attacks sends real packets", .choices = kind_names),
    T(from, "from", STRING, "",
      "location of the attacker: home-link, or elsewhere (beyond the core). For false-load, the "
      "name of the agent that lies. Empty: home-link for phantom-agent, otherwise elsewhere"),
    T(at_ns, "at", MOMENT, "0 s", "time at which the attack starts", 0, YEAR),
    T(until_ns, "until", MOMENT, "?0 s",
      "time at which the attack ends; not given: at the end of the run", 0, YEAR),
    T(rate, "rate", PER_S, "1 /s", "rate at which the attacker sends its forged messages",
      1, 1e5 * RATE_UNIT),
    T(answers, "answers", BOOL, "off", "for kind = phantom-agent: the fake home agent acknowledges "
      "Binding Updates, so nodes believe that they are registered; off: it ignores them, and the "
      "nodes time out"),
    T(target, "target", STRING, "nobody",
      "name of the agent that the attack concerns. For forged-switch, nodes are sent to it; for "
      "forged-binding, its nodes are hijacked; for a flood, it is the victim. The value nobody "
      "singles out no agent: forged-switch then sends nodes to an unused address, and the other "
      "attacks are aimed at all agents"),
    T(name_of, "name-of", STRING, "",
      "for kind = phantom-agent: name of a real agent that the attacker impersonates, so that the "
      "false load reports seem to come from it; empty: the attacker poses as an additional agent"),
    T(message, "message", CHOICE, "dhaad-reply",
      "for kind = forged-switch: the message that the attacker forges to make nodes change agent. "
      "dhaad-reply: the draft's unsolicited DHAAD reply; home-agent-switch: that of RFC 5142",
      .choices = message_names),
    T(admits_ppm, "admits", SHARE, "0 %",
      "for kind = false-load: percentage of its true load that the lying agent reports; a lower "
      "value attracts more nodes", 0, 1e6),
    T(prefixes, "prefixes", INT, "1", "number of /64 prefixes over which a flood spreads its "
      "source addresses; more prefixes weaken a rate limit per prefix", 1, 65536),
};
#undef X

#define D(...) KEY(model_defence_config, __VA_ARGS__)
static const sim_key defence_keys[] = {
    D(ra_guard, "ra-guard", BOOL, "off",
      "RA Guard: the home link's switch accepts Router Advertisements only from routers and agents "
      "(RFC 6105)"),
    D(switch_in_esp, "switch-in-esp", BOOL, "off",
      "nodes obey an order to change agent only if IPsec (ESP) protects it, which defeats forged "
      "orders. Agents then send Home Agent Switch (RFC 5142), whatever switch-message says"),
    D(plausible_load, "plausible-load", BOOL, "off",
      "defence against false load reports: an agent stops sending nodes to another agent that "
      "reports far fewer nodes than it has already been sent"),
    D(dhaad_limit, "dhaad-limit", CHOICE, "address",
      "how an agent limits its replies to requests for the list of agents (DHAAD), against floods. "
      "address: 3 per second for each source address; prefix: also dhaad-rate for each /64 source "
      "prefix",
      .choices = limit_names),
    D(dhaad_rate, "dhaad-rate", PER_S, "100 /s",
      "for dhaad-limit = prefix: most requests for the list of agents (DHAAD) that an agent "
      "answers per second for one /64 source prefix",
      RATE_UNIT, 1e6 * RATE_UNIT),
    D(send, "send", BOOL, "off",
      "Secure Neighbor Discovery (SEND, RFC 3971): agents sign their messages and ignore "
      "advertisements without a certificate, such as those of a rogue agent. Signatures cost "
      "bytes and processing time, but are not really computed"),
    D(send_key, "send-key", INT, "2048", "RSA key length in bits for Secure Neighbor Discovery "
      "(send = on); a longer key makes the signed messages larger", 1024, 4096),
    D(sign_ns, "send-sign-time", TIME, "1 ms",
      "time that an agent takes to sign a message, with Secure Neighbor Discovery (send = on)",
      0, 1e10),
    D(verify_ns, "send-verify-time", TIME, "30 us",
      "time that an agent takes to verify a signature, with Secure Neighbor Discovery (send = on)",
      0, 1e10),
};

const sim_group model_threat_group = {
    TABLE("threat", threat_keys, model_threat_config, "an attack by a simulated node"),
    .named = true};
const sim_group model_defence_group = {
    TABLE("defence", defence_keys, model_defence_config,
          "defences against attacks, and their cost")};

/* Tests values, because `mip6sim check` prints [defence] even if all defences are off. */
bool model_threats_wanted(const model_settings *s)
{
    const model_defence_config *d = s->defence;
    return d->ra_guard || d->switch_in_esp || d->plausible_load || d->send ||
           d->dhaad_limit != MODEL_DHAAD_BY_ADDRESS || sim_config_instance(s->config, "threat", 0);
}

uint32_t model_threat_agent(const model_settings *s, const char *name)
{
    const model_agent_settings *agent = g_hash_table_lookup(s->agent_by_name, name);
    return agent ? (uint32_t)(agent - s->agents) : MODEL_MAX_AGENTS;
}

bool model_threat_is_on_home_link(const model_threat_config *c)
{
    return *c->from ? g_str_equal(c->from, "home-link") : c->kind == MODEL_THREAT_PHANTOM_AGENT;
}

int64_t model_threat_until_ns(const model_settings *s, const sim_section *at)
{
    const model_threat_config *c = at->base;
    return sim_section_given(at, "until") ? c->until_ns : s->scenario->duration_ns;
}

static bool check_place(const model_settings *s, const sim_section *at, GError **error)
{
    const model_threat_config *c = at->base;
    if (c->kind == MODEL_THREAT_FALSE_LOAD)
        return model_settings_agent(s, at, "from", c->from, error) != NULL;
    if (*c->from && !g_str_equal(c->from, "home-link") && !g_str_equal(c->from, "elsewhere"))
        return sim_config_fail(at, "from", error,
                               "expected home-link or elsewhere: only a false-load is an agent");
    if (c->kind == MODEL_THREAT_PHANTOM_AGENT && !model_threat_is_on_home_link(c))
        return sim_config_fail(at, "from", error,
                               "no router forwards an advertisement: a phantom-agent is on the "
                               "home-link");
    if (model_threat_is_on_home_link(c) && model_settings_has_links(s))
        return sim_config_fail(at, "from", error,
            "there is no single home link with placement = links");
    return true;
}

static bool check_threat(const model_settings *s, const sim_section *at, GError **error)
{
    const model_threat_config *c = at->base;
    if (!check_place(s, at, error))
        return false;
    if (!g_str_equal(c->target, "nobody") &&
        !model_settings_agent(s, at, "target", c->target, error))
        return false;
    if (*c->name_of && !model_settings_agent(s, at, "name-of", c->name_of, error))
        return false;
    if (c->at_ns >= s->scenario->duration_ns)
        return sim_config_fail(at, "at", error, MODEL_TOO_LATE);
    if (model_threat_until_ns(s, at) <= c->at_ns)
        return sim_config_fail(at, "until", error, "must be after `at`");
    return true;
}

int64_t model_settings_switch_message(const model_settings *s)
{
    const model_policy_data *data = s->policy->variant_data;
    return s->defence->switch_in_esp ? MIP6_SWITCH_HOME_AGENT : data->tuning.switch_message;
}

uint32_t model_defence_dhaad_rate(const model_settings *s)
{
    bool limited = s->defence->dhaad_limit == MODEL_DHAAD_BY_PREFIX;
    return limited ? (uint32_t)(s->defence->dhaad_rate / (int64_t)RATE_UNIT) : 0;
}

/* An agent tells one lie at a time, so two sections must not prescribe one each. */
static bool check_one_lie(const model_settings *s, const sim_section *at, size_t index,
                          GError **error)
{
    const model_threat_config *c = at->base;
    for (size_t i = 0; c->kind == MODEL_THREAT_FALSE_LOAD && i < index; i++) {
        const sim_section *before = sim_config_instance(s->config, "threat", i);
        const model_threat_config *other = before->base;
        if (other->kind == c->kind && g_str_equal(other->from, c->from) &&
            other->at_ns < model_threat_until_ns(s, at) &&
            c->at_ns < model_threat_until_ns(s, before) && other->admits_ppm != c->admits_ppm)
            return sim_config_fail(at, "from", error, "%s already reports another false load then "
                                   "([threat %s])", c->from, before->name);
    }
    return true;
}

bool model_threats_check(const model_settings *s, GError **error)
{
    const sim_section *at;
    for (size_t i = 0; (at = sim_config_instance(s->config, "threat", i)); i++)
        if (!check_threat(s, at, error) || !check_one_lie(s, at, i, error))
            return false;
    return !s->defence->switch_in_esp || s->ipsec->on ||
           sim_config_fail(sim_config_section(s->config, "defence"), "switch-in-esp", error,
                           "needs ESP: ipsec = on in [ipsec]");
}
