/* Inside the home agent: sending. Functions put intents into a ring; mip6_ha_poll builds packets
 * from them. Files: output.c, limit.c.
 * SPDX-License-Identifier: BSD-2-Clause */

#ifndef MIP6_HA_OUTPUT_H
#define MIP6_HA_OUTPUT_H

#include "mip6.h"

#define MIP6_HA_HOP_LIMIT 64u
#define MIP6_HA_ND_HOP_LIMIT 255u

/* ---- output.c -------------------------------------------------------------------- */

#define MIP6_HA_RING 128u               /* intents; a power of two */
#define MIP6_HA_RESERVE 24u             /* free intents that a step may need */

typedef struct mip6_intent {
    uint8_t kind;                   /* mip6_action_kind */
    uint8_t message;                /* mip6_message_kind of a SEND */
    uint8_t code;                   /* status of BA, BE */
    bool key;                       /* BA: K flag */
    bool has_lladdr;
    bool routing_header;            /* BA, ICMPv6 error: type 2, with `home` */
    bool tunnelled;                 /* BE: through the tunnel to `peer` */
    bool router, solicited, override;   /* NA */
    bool last;                      /* RA: the final one, when the agent stops */
    uint16_t sequence;              /* BA; identifier of a DHAAD reply */
    uint16_t lifetime_units;        /* BA; HAS: lifetime in the refresh advice, 0 for none */
    mip6_lladdr lladdr;
    mip6_addr dst;
    mip6_addr home;                 /* home address; target of ND; address of other actions */
    mip6_addr peer;                 /* SWITCH, HAS, Redirect: the target; TUNNEL_SET: care-of */
    bool is_signed;                 /* BA, HAS: with an authenticator. RFC 4285 */
    /* A signed BA needs these two from the Binding Update that it acknowledges. Its authenticator
     * covers the care-of address, and it repeats the time stamp (RFC 4285 sections 5.1 and 6). */
    mip6_addr care_of;
    uint64_t stamp;
} mip6_intent;

typedef struct mip6_output {
    uint32_t head, tail;            /* may exceed the ring's size; reset when it is empty */
    bool icmp_pending;
    mip6_icmp_error icmp;           /* the pending ICMPv6 error, about icmp_packet */
    mip6_intent ring[MIP6_HA_RING];
    uint8_t icmp_packet[MIP6_MIN_MTU - MIP6_IPV6_HEADER - 8];
} mip6_output;

/* Add a zeroed intent to the ring, which must have room. */
mip6_intent *mip6_ha_push(mip6_ha *ha, mip6_action_kind kind, mip6_message_kind message);
void mip6_ha_push_addr(mip6_ha *ha, mip6_action_kind kind, const mip6_addr *addr,
                       const mip6_addr *peer);
/* Send an unsolicited NA for `target` to all nodes, with the Override flag. */
void mip6_ha_push_override_na(mip6_ha *ha, const mip6_addr *target);
/* Answer a packet with a Binding Error (RFC 6275 9.3.3). h: the packet's header. Returns NULL if
 * the rate limit or the packet's source forbids it. */
mip6_intent *mip6_ha_push_be(mip6_ha *ha, const mip6_header *h, uint8_t status);
/* Send an ICMPv6 error about a packet, unless another one is pending or the frame went to a group
 * (RFC 4443 2.4). A mobile node gets it at its care-of address: RFC 6275 10.4.2, 9.3.2. */
void mip6_ha_push_icmp(mip6_ha *ha, const uint8_t *pkt, size_t len, uint8_t type,
                       uint8_t code, uint32_t value);
/* Like mip6_ha_push_icmp, but to the packet's source address: RFC 6275 9.2. NULL: none is sent. */
mip6_intent *mip6_ha_push_icmp_directly(mip6_ha *ha, const uint8_t *pkt, size_t len, uint8_t type,
                                        uint8_t code, uint32_t value);

/* ---- limit.c: rate limits -------------------------------------------------------- */

#define MIP6_HA_LIMITER_SETS 64u
#define MIP6_HA_LIMITER_WAYS 4u
#define MIP6_HA_PREFIX_SETS 32u

/* Messages that are limited. Each kind is counted separately. */
typedef enum mip6_limited {
    MIP6_LIMIT_NONE,
    MIP6_LIMIT_ERROR,               /* ICMPv6 errors except Packet Too Big */
    MIP6_LIMIT_TOO_BIG,
    MIP6_LIMIT_BINDING_ERROR,
    MIP6_LIMIT_DISCOVERY,           /* DHAAD replies */
    MIP6_LIMIT_UNAUTHENTIC          /* refusals of updates that are not authentic: RFC 4285 */
} mip6_limited;

/* An address or /64 to which limited messages were sent. */
typedef struct mip6_limiter_slot {
    mip6_addr to;
    int64_t spent_until_ns;         /* the allowance is spent up to this time */
    uint8_t what;                   /* mip6_limited; NONE: the slot is empty */
} mip6_limiter_slot;

typedef struct mip6_limiter {
    mip6_limiter_slot addresses[MIP6_HA_LIMITER_SETS][MIP6_HA_LIMITER_WAYS];
    mip6_limiter_slot prefixes[MIP6_HA_PREFIX_SETS][MIP6_HA_LIMITER_WAYS];
} mip6_limiter;

/* May a message of this kind be sent to this address now? If so, counts the message. */
bool mip6_ha_limit(mip6_ha *ha, const mip6_addr *to, mip6_limited what);

#endif
