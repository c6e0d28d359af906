/* The group [ipsec]. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/config_ipsec.h"

#include "mip6_esp.h"
#include "models/base/keys.h"

#define MOST_BYTES 1500u

static const char *const setup_names[] = {"manual", "ike", NULL};
static const char *const state_names[] = {"synchronised", "behind", "lost", NULL};

#define I(...) KEY(model_ipsec_config, __VA_ARGS__, .idle = "ipsec=off")
#define IKE(...) KEY(model_ipsec_config, __VA_ARGS__, .idle = "ipsec=off; sa-setup=manual")
static const sim_key keys[] = {
    KEY(model_ipsec_config, on, "ipsec", BOOL, "off",
        "protect Binding Updates, their acknowledgements and Home Agent Switch with ESP (RFC "
        "4877)"),
    I(sa_setup, "sa-setup", CHOICE, "manual",
      "origin of security associations (SAs). manual: preconfigured, without anti-replay check; "
      "ike: negotiated by IKEv2 before the first Binding Update to an agent",
      .choices = setup_names),
    I(sa_state, "sa-state", CHOICE, "?lost",
      "what an agent knows of the nodes' security associations after a failover or a restart. "
      "synchronised: everything; behind: outdated sequence numbers, so nodes drop its packets as "
      "replays for a while; lost: nothing, so nodes must repeat IKE. If not given, lost with "
      "sa-setup = ike, otherwise synchronised",
      .choices = state_names),
    KEY(model_ipsec_config, sync_ns, "sync-interval", TIME, "10 s",
        "for sa-state = behind: interval at which ESP sequence numbers are copied to the other "
        "agents. A longer one leaves them further behind after a failover, so more packets are "
        "dropped as replays", 1e6, YEAR,
        .idle = "ipsec=off; sa-state=synchronised,lost"),
    I(return_routability, "return-routability", BOOL, "on",
      "also protect the signalling of route optimisation (Home Test Init and Home Test) with ESP "
      "between node and agent. This takes a second pair of security associations per node"),
    I(payload, "payload", BOOL, "off",
      "also protect the application traffic in the tunnels between node and agent with ESP. With "
      "system.placement = links, it then always goes through the agent that serves the node"),
    I(iv, "iv-bytes", INT, "16", "bytes that the initialisation vector adds to each ESP packet; "
      "AES-CBC has 16", 0, 32),
    I(icv, "icv-bytes", INT, "12", "bytes that the integrity check value adds to each ESP packet; "
      "HMAC-SHA1-96 has 12", 0, 64),
    I(block, "block-bytes", INT, "16",
      "block size of the cipher in bytes, to a multiple of which ESP pads each packet; AES has 16, "
      "and NULL encryption 4", 4, 64),
    I(per_packet_ns, "per-packet", TIME, "10 us",
      "processing time of an ESP packet at an agent, in either direction", 0, 1e10,
      .scaling = SIM_SCALING_WORK),
    I(per_byte_ns, "per-byte", TIME, "10 ns",
      "processing time of each byte of an ESP packet", 0, 1e9),
    IKE(init_size, "ike-init-size", BYTES, "420 B", "size of an IKE_SA_INIT message", 52, 1232),
    IKE(auth_size, "ike-auth-size", BYTES, "300 B", "size of an IKE_AUTH message", 52, 1232),
    IKE(child_size, "ike-child-size", BYTES, "220 B",
      "size of a CREATE_CHILD_SA request or response, with which IKE sets up each pair of security "
      "associations after the first", 52, 1232),
    IKE(cookie_size, "ike-cookie-size", BYTES, "92 B",
      "size of the IKE response with which a busy agent asks a node to repeat its request with a "
      "cookie, a defence against floods", 52, 1232),
    IKE(init_ns, "ike-init-time", TIME, "2 ms",
      "processing time of an IKE_SA_INIT at an agent (Diffie-Hellman)", 1, 1e11),
    IKE(auth_ns, "ike-auth-time", TIME, "4 ms",
      "processing time of an IKE_AUTH (signatures)", 1, 1e11),
    IKE(child_ns, "ike-child-time", TIME, "500 us",
        "time that an agent takes to process a CREATE_CHILD_SA request, with which IKE sets up "
        "each pair of security associations after the first",
        1, 1e11),
    IKE(timeout_ns, "ike-timeout", TIME, "1 s",
      "time until an unanswered IKE request is retransmitted; doubles each time", 1e6, 1e12),
    IKE(tries, "ike-tries", INT, "6",
      "unanswered requests before an IKE exchange is abandoned", 1, 30),
    IKE(half_open, "ike-half-open", INT, "100",
      "once an agent has this many half-open (begun but unfinished) IKE handshakes, it demands a "
      "cookie from each new node. This defence against floods costs the node a round trip", 0, 4e9),
    IKE(half_open_ns, "ike-half-open-time", TIME, "30 s",
      "time after which an agent discards an IKE handshake that a node has begun but not finished",
      1e6, YEAR),
    IKE(queue_packets, "ike-queue-limit", PACKETS, "1000 packets",
      "limit of an agent's queue of IKE requests", 0, NO_MAX),
};

const sim_group model_ipsec_group = {
    TABLE("ipsec", keys, model_ipsec_config,
          "IPsec protection of signalling: overhead and processing time, without real "
          "cryptography")};

static const sim_section *ipsec_section_of(const model_settings *s)
{
    return sim_config_section(s->config, "ipsec");
}

bool model_ipsec_by_ike(const model_settings *s)
{
    return s->ipsec->on && s->ipsec->sa_setup == MODEL_SA_IKE;
}

/* ESP encrypts whole blocks, the last of which ends with the trailer (RFC 4303 2.4). The model
 * supports ESP packets of at most MOST_BYTES. */
uint32_t model_ipsec_inner_mtu(const model_settings *s, uint32_t path_mtu)
{
    const model_ipsec_config *c = s->ipsec;
    if (!c->on || !c->payload)
        return path_mtu - MIP6_IPV6_HEADER;
    int64_t room = MIN(path_mtu, MOST_BYTES) - MIP6_IPV6_HEADER - MIP6_ESP_HEADER - c->iv - c->icv;
    return (uint32_t)MAX(room / c->block * c->block - (int64_t)MIP6_ESP_TRAILER, 0);
}

int64_t model_ipsec_sa_state(const model_settings *s)
{
    if (sim_section_given(ipsec_section_of(s), "sa-state"))
        return s->ipsec->sa_state;
    return s->ipsec->sa_setup == MODEL_SA_IKE ? MIP6_SA_LOST : MIP6_SA_SYNCHRONISED;
}

bool model_ipsec_check(const model_settings *s, GError **error)
{
    const model_ipsec_config *c = s->ipsec;
    if (!c->on)
        return true;
    if (c->block % 4 != 0)
        return sim_config_fail(ipsec_section_of(s), "block-bytes", error,
                               "must be a multiple of 4 (RFC 4303 2.4)");
    if (c->sa_setup == MODEL_SA_MANUAL && model_ipsec_sa_state(s) == MIP6_SA_LOST)
        return sim_config_fail(ipsec_section_of(s), "sa-state", error,
                               "lost does not go with sa-setup = manual: manual keys are "
                               "configured, and cannot be lost");
    return true;
}
