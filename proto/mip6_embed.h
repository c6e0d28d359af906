/* What all roles exchange with the embedding application: the environment, traces, received packets
 * and actions. Applications include mip6.h, which describes the calling pattern.
 * SPDX-License-Identifier: BSD-2-Clause */

#ifndef MIP6_EMBED_H
#define MIP6_EMBED_H

#include "mip6_policy.h"
#include "mip6_types.h"
#include "mip6_wire.h"

/* ---- What the host gives -------------------------------------------------- */

/* Purpose of a random number. Draws for one purpose do not affect those for another. */
typedef enum mip6_random {
    MIP6_RANDOM_RA,         /* times of router advertisements; key: number of the draw */
    MIP6_RANDOM_DAD,        /* delays of answers for the anycast address; key: number of the draw */
    MIP6_RANDOM_DHAAD,      /* order of a reply; key: home address, identifier and agent, mixed */
    MIP6_RANDOM_DECISION,   /* policy, or a leaving agent; key: number of the draw */
    MIP6_RANDOM_SECRET,     /* cookies, nonces, look-up hash, identifiers */
    MIP6_N_RANDOM
} mip6_random;

struct mip6_trace;

/* The environment. All callbacks get `user`; all but `trace` must be set. */
typedef struct mip6_env {
    void *user;
    /* Like malloc; may return NULL. */
    void *(*alloc)(void *user, size_t size);
    /* size: as in the call of `alloc`. */
    void (*free)(void *user, void *ptr, size_t size);
    /* FIPS 180-4 and RFC 2104. */
    void (*sha1)(void *user, const uint8_t *data, size_t len, uint8_t out[20]);
    void (*hmac_sha1)(void *user, const uint8_t *key, size_t key_len,
                      const uint8_t *data, size_t len, uint8_t out[20]);
    /* Returns 64 random bits for the instance `cookie`. A simulator returns a pure function of
     * (cookie, purpose, key), so that runs can be repeated; a daemon may ignore all three. */
    uint64_t (*random64)(void *user, uint64_t cookie, mip6_random purpose, uint64_t key);
    /* Reports what has happened. Must not call the library. May be NULL. */
    void (*trace)(void *user, uint64_t cookie, const struct mip6_trace *trace);
} mip6_env;

/* SHA-1 and HMAC-SHA1 for mip6_env; `user` is not used. */
void mip6_sha1(void *user, const uint8_t *data, size_t len, uint8_t out[20]);
void mip6_hmac_sha1(void *user, const uint8_t *key, size_t key_len, const uint8_t *data,
                    size_t len, uint8_t out[20]);

/* How mobile nodes and their agents authenticate each other's Binding Updates, acknowledgements and
 * Home Agent Switches (RFC 4285). A node or agent with a mip6_authentication in its configuration
 * accepts such messages only if they are authentic. Keys stay with the host. Both callbacks must be
 * set, and must not call the library. */
typedef struct mip6_authentication {
    void *self;
    /* HMAC-SHA1 over data, by the key of the node with this home address. False: no such key. */
    bool (*sign)(void *self, const mip6_addr *home, const uint8_t *data, size_t len,
                 uint8_t out[20]);
    /* The time of day at now_ns: seconds since 1900 in the upper 32 bits, their fraction in the
     * lower ones (NTP). Clocks of agents and nodes may differ by 5 s; beyond that a node adopts its
     * agent's clock. */
    uint64_t (*time_of_day)(void *self, int64_t now_ns);
    uint32_t spi;                   /* the same at agents and nodes; 0 to 255 are reserved */
} mip6_authentication;

/* Bounds of the pools for short-lived states, over all instances of one shared object. 0 means
 * unbounded. At a bound an operation fails, and may be tried again later. */
typedef struct mip6_limits {
    uint32_t dhaad;             /* mobile nodes in a DHAAD, registration or handover */
    uint32_t route_optimised;   /* (mobile node, correspondent) pairs */
} mip6_limits;

/* Environment, pools and counters shared by many instances. */
typedef struct mip6_shared mip6_shared;

size_t mip6_shared_size(void);
/* storage: memory of the caller, mip6_shared_size() bytes, aligned for any type. It must outlive
 * all instances. *env and *limits are copied; limits may be NULL. */
mip6_shared *mip6_shared_init(void *storage, const mip6_env *env, const mip6_limits *limits);
/* Free the memory of the pools. Free all instances before. */
void mip6_shared_free(mip6_shared *shared);

/* Kinds of traces, with the meaning of those fields of mip6_trace that depends on the kind. */
typedef enum mip6_trace_kind {
    MIP6_TRACE_NONE,
    /* Home agent. home = the home address. */
    MIP6_TRACE_BINDING_NEW,         /* peer = care-of address; value = sequence */
    MIP6_TRACE_BINDING_REFRESHED,   /* peer = care-of address; value = sequence */
    MIP6_TRACE_BINDING_DRAINING,    /* peer = the agent to which the node has moved */
    MIP6_TRACE_BINDING_GONE,        /* code = mip6_gone; not traced by an agent that stands by */
    MIP6_TRACE_BINDING_REFUSED,     /* code = status of the BA */
    MIP6_TRACE_HANDOFF_SET,         /* peer = target; value = expiry ns */
    MIP6_TRACE_HANDOFF_CLEARED,     /* peer = target; code = mip6_handoff_end */
    MIP6_TRACE_DECISION,            /* decision != NULL */
    MIP6_TRACE_SWITCH_ANSWERED,     /* peer = target */
    MIP6_TRACE_SWITCH_UNANSWERED,   /* peer = target; value = resends so far */
    MIP6_TRACE_PEER_NEW,            /* peer = the agent's global address, if it has sent one */
    MIP6_TRACE_PEER_GONE,           /* code: 0 expired, 1 sent lifetime 0, 2 no longer sets H */
    MIP6_TRACE_DAD_YIELDED,         /* peer = the prober's global address */
    MIP6_TRACE_DAD_DEFENDED,
    /* Mobile node. home = its home address. */
    MIP6_TRACE_MN_DHAAD_DONE,       /* value = number of addresses */
    MIP6_TRACE_MN_DHAAD_FAILED,
    MIP6_TRACE_MN_REGISTERED,       /* peer = agent; value = lifetime s; code 0 new
                                     * at this agent, 1 a refresh or a new care-of */
    MIP6_TRACE_MN_REFUSED,          /* peer = agent or correspondent; code = status */
    MIP6_TRACE_MN_TIMEOUT,          /* peer = agent that did not answer */
    MIP6_TRACE_MN_DEREGISTERED,     /* peer = agent; code = status */
    MIP6_TRACE_MN_SWITCH,           /* peer = the new agent, if named */
    MIP6_TRACE_MN_SWITCH_IGNORED,   /* peer = sender; code = mip6_drop */
    MIP6_TRACE_MN_EXPIRED,          /* the binding ran out */
    MIP6_TRACE_MN_ROUTE_OPTIMISED,  /* peer = correspondent */
    /* Correspondent. */
    MIP6_TRACE_CN_BINDING_NEW,
    MIP6_TRACE_CN_BINDING_GONE,
    MIP6_TRACE_POLICY_FAULT,        /* home agent; code = mip6_policy_fault, value = the choice */
    /* Mobile node. */
    MIP6_TRACE_MN_REDIRECTED,       /* peer = the agent to register with instead */
    MIP6_TRACE_MN_REDIRECT_IGNORED, /* peer = sender; code = mip6_drop */
    MIP6_N_TRACES
} mip6_trace_kind;

typedef enum mip6_gone { MIP6_GONE_DEREGISTERED, MIP6_GONE_EXPIRED, MIP6_GONE_DAD,
                         MIP6_GONE_DRAINED, MIP6_GONE_STOPPED } mip6_gone;
/* A policy chose what does not exist, or (NO_LOAD) a peer without a load report. */
typedef enum mip6_policy_fault { MIP6_FAULT_BRANCH, MIP6_FAULT_PEER, MIP6_FAULT_CANDIDATE,
                                 MIP6_FAULT_NO_LOAD, MIP6_N_FAULTS } mip6_policy_fault;
typedef enum mip6_handoff_end { MIP6_HANDOFF_EXPIRED, MIP6_HANDOFF_TARGET_GONE,
                                MIP6_HANDOFF_RETURNED, MIP6_HANDOFF_EVICTED,
                                MIP6_HANDOFF_UNKNOWN, /* the node knows no Home Agent Switch */
                                MIP6_HANDOFF_TAKEN, /* this agent has taken over the node */
                                MIP6_HANDOFF_MOVE_OVER /* the move has succeeded or failed */
                              } mip6_handoff_end;

/* A decision to send a node to another agent. A row of the table `decision` in results. */
typedef struct mip6_decision {
    mip6_branch branch;
    bool repeated;              /* the node was sent to its recorded target once more */
    bool is_full;               /* the agent was at max_bindings, tentative bindings included */
    uint16_t own_queue, own_count;
    uint16_t target_queue, target_count;
    int64_t information_age_ns; /* age of the target's last load report; -1: none */
} mip6_decision;

typedef struct mip6_trace {
    mip6_trace_kind kind;
    uint8_t code;
    bool is_deregistration;     /* MIP6_TRACE_MN_TIMEOUT: the Binding Update had lifetime 0 */
    int64_t now_ns;
    int64_t value;
    mip6_addr home;
    mip6_addr peer;
    const mip6_decision *decision;
} mip6_trace;

/* "binding-new" and so on. Static storage. */
const char *mip6_trace_name(mip6_trace_kind kind);

/* ---- Packets in ----------------------------------------------------------- */

/* The metadata of a received packet. */
typedef struct mip6_rx {
    uint32_t ifindex;           /* the agent ignores Neighbour Discovery of other links than
                                 * config.ifindex; 0: the home link */
    mip6_lladdr src;            /* identifies the sender of a DAD probe, whose IPv6 source is ::.
                                 * Must be set if the link returns the host's own frames: an agent
                                 * would take its own probes for those of another node */
    mip6_lladdr dst;            /* if this is a group address, an agent ignores packets to others,
                                 * which another agent may have forwarded already */
    uint32_t virtual_bytes;     /* payload that follows the len bytes, all zeros and not stored */
} mip6_rx;

/* A packet on the data path, changed in place. */
typedef struct mip6_packet {
    uint8_t *data;              /* first byte of the IPv6 header */
    uint32_t len;               /* bytes at data */
    uint32_t headroom;          /* writable bytes in front of data; 64 are enough */
    uint32_t virtual_bytes;
    uint32_t more;              /* further packets that this one stands for, up to MIP6_MOST_MORE */
    bool to_group;              /* for mip6_mn_input: the frame went to a link-layer group */
} mip6_packet;

/* What to do with a packet of the data path. */
typedef enum mip6_verdict {
    MIP6_LOCAL,     /* for the library: give the same packet to ..._receive */
    MIP6_SEND_ON,   /* route the packet, as it now is, by its destination */
    MIP6_RELAY,     /* send it on the home link to route.next_hop */
    MIP6_DELIVER,   /* for the application */
    MIP6_DROP       /* lost; route.cause says why */
} mip6_verdict;

typedef struct mip6_route {
    mip6_drop cause;            /* of DROP */
    bool tunnelled;             /* an outer header was added or removed */
    /* the packet used a draining binding, or the tunnel of an agent that the node has left */
    bool draining;
    mip6_lladdr next_hop;       /* of RELAY */
    uint32_t mtu;               /* SEND_ON: fragment packets larger than this; 0: use the link's
                                 * MTU. DROP for TOO_BIG: size of the largest packet that fits */
} mip6_route;

/* ---- Actions out ---------------------------------------------------------- */

typedef enum mip6_action_kind {
    MIP6_ACTION_SEND,           /* send buf[0..len) */
    MIP6_ACTION_JOIN,           /* multicast group `addr` on `ifindex`. Home addresses may share a
                                 * group, so the host must count JOINs and LEAVEs */
    MIP6_ACTION_LEAVE,
    MIP6_ACTION_PROXY_START,    /* take packets for `addr` on the home link */
    MIP6_ACTION_PROXY_STOP,
    MIP6_ACTION_TUNNEL_SET,     /* HA: addr = home, peer = care-of; MN: peer = agent. Comes again
                                 * when one of them or the path MTU has changed */
    MIP6_ACTION_TUNNEL_GONE
} mip6_action_kind;

/* An action for the host. Poll builds its packet in the caller's buffer. */
typedef struct mip6_action {
    mip6_action_kind kind;
    mip6_message_kind message;  /* of SEND */
    uint32_t ifindex;
    uint32_t len;               /* SEND: length of the packet in buf */
    bool has_lladdr;            /* SEND: dst is known; otherwise route the packet */
    mip6_lladdr dst;
    mip6_addr addr;
    mip6_addr peer;
    uint32_t mtu;               /* TUNNEL_SET: path MTU, outer header included; 0: the link's */
} mip6_action;

#endif
