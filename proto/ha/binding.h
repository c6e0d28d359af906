/* Inside the home agent: registration, the binding cache, and the order in which policies are
 * offered bindings. Files: register.c, dad.c, bcache.c, order.c, rate.c.
 * SPDX-License-Identifier: BSD-2-Clause */

#ifndef MIP6_HA_BINDING_H
#define MIP6_HA_BINDING_H

#include "core/index.h"
#include "core/shared.h"
#include "core/timer.h"

/* RFC 6275 section 12: MAX_DELETE_BCE_TIMEOUT. */
#define MIP6_HA_DELETE_NS (10 * MIP6_SECOND_NS)

typedef enum mip6_binding_state {
    MIP6_BINDING_TENTATIVE, /* waits for DAD or a security association */
    MIP6_BINDING_VALID,
    MIP6_BINDING_DRAINING,  /* the node has moved on: the binding still forwards */
    MIP6_BINDING_DELETED    /* not in use; remembers the sequence number. RFC 6275 10.3.2 */
} mip6_binding_state;

/* The list that a binding is in: order.c. */
typedef enum mip6_ha_order {
    MIP6_ORDER_NONE,
    MIP6_ORDER_FRESH,       /* waits since it became valid */
    MIP6_ORDER_RETURNED,    /* waits again, after a switch */
    MIP6_N_QUEUES,
    MIP6_ORDER_RATED = MIP6_N_QUEUES,   /* has waited long enough: in a list by rate, or idle */
    MIP6_ORDER_AWAY,        /* as RATED, in the lists `away` */
    MIP6_ORDER_FIXED        /* policies do not move the node (is_fixed) */
} mip6_ha_order;

/* For an acknowledgement that is sent later. */
typedef struct mip6_reply {
    mip6_addr to;                   /* the update's Source Address. RFC 6275 9.5.4 */
    uint64_t stamp;                 /* time stamp of the update. RFC 4285 section 6 */
} mip6_reply;

/* A link of a circular list, or its head. */
typedef struct mip6_link {
    struct mip6_link *next, *prev;
} mip6_link;

#define MIP6_HA_RATE_CLASSES 64u

typedef struct mip6_binding {
    /* First what forwarding reads, to touch few cache lines. */
    mip6_index_node node;           /* key: the home address */
    mip6_addr care_of;
    uint64_t rate_sum;              /* decaying sum of forwarded bytes, in 1/256 */
    uint32_t rate_step;             /* time of the last decay, in steps */
    uint32_t carried;               /* mip6_ha_mark of the address that path_mtu is for: path.c */
    uint16_t path_mtu;              /* reported by a router; 0: none */
    uint8_t state : 4;              /* mip6_binding_state */
    uint8_t order : 4;              /* mip6_ha_order */
    bool link_local : 1;            /* L flag: for the link-local address, too */
    bool overridden : 1;            /* another agent may have announced the address: announce it
                                     * again at the node's next update */
    bool no_switch : 1;             /* the node does not know Home Agent Switch */
    bool reply_key : 1;             /* K flag of the update that `reply` answers */
    uint8_t load : 4;               /* sync.load_number when this record came: copy.c */
    uint16_t sequence;
    uint16_t lifetime_units;        /* granted */
    uint32_t path_until;            /* when path_mtu is forgotten, in units of 2^30 ns */
    mip6_timer timer;               /* when `state` ends */
    union {
        struct {                    /* while in a list of order.c */
            mip6_link link;
            int64_t since_ns;
        };
        mip6_reply reply;           /* while tentative */
    };
} mip6_binding;

/* So that a million bindings fit a laptop's memory. */
_Static_assert(sizeof(mip6_binding) <= 128 || sizeof(void *) != 8,
               "a binding has outgrown its bound");

static inline int64_t mip6_ha_lifetime_ns(const mip6_binding *b)
{
    return (int64_t)b->lifetime_units * MIP6_LIFETIME_UNIT_S * MIP6_SECOND_NS;
}

/* A short hash of a care-of address, never 0. */
static inline uint32_t mip6_ha_mark(const mip6_addr *care_of)
{
    uint32_t x = mip6_get32(care_of->b) ^ mip6_get32(care_of->b + 4) ^
                 mip6_get32(care_of->b + 8) ^ mip6_get32(care_of->b + 12);
    return x != 0 ? x : 1;
}

/* ---- bcache.c: the binding cache ------------------------------------------------- */

/* The timers are in mip6_ha.binding_timers. */
typedef struct mip6_binding_cache {
    mip6_index index;
    mip6_pool pool;
    uint32_t n_valid, n_draining, n_tentative;
    uint32_t n_no_switch;           /* valid bindings with no_switch */
} mip6_binding_cache;

mip6_binding *mip6_ha_binding(const mip6_ha *ha, const mip6_addr *home);
/* The valid or draining binding that forwards packets for a home address. May be NULL. */
mip6_binding *mip6_ha_forwarding(const mip6_ha *ha, const mip6_addr *home);
/* For a link-local target, the home address with the same interface identifier; else the target. */
mip6_addr mip6_ha_home_of(const mip6_ha *ha, const mip6_addr *target);
/* The binding of a home address or, for a binding with L, of its link-local address. */
mip6_binding *mip6_ha_binding_of_target(const mip6_ha *ha, const mip6_addr *target);
/* Has the agent reached max_bindings? A standby agent's copy has no bound. */
bool mip6_ha_is_full(const mip6_ha *ha);
/* How many more bindings max_bindings allows; UINT32_MAX without a limit. */
uint32_t mip6_ha_vacancies(const mip6_ha *ha);
/* Add an empty binding to the cache. It is DELETED, without a timer. NULL: no memory. */
mip6_binding *mip6_ha_binding_create(mip6_ha *ha, const mip6_addr *home);
void mip6_ha_binding_tentative(mip6_ha *ha, mip6_binding *b, int64_t expires_ns);
void mip6_ha_binding_valid(mip6_ha *ha, mip6_binding *b, int64_t expires_ns);
/* Set or clear L of a valid binding. */
void mip6_ha_binding_set_link_local(mip6_ha *ha, mip6_binding *b, bool on);
/* End a binding. state: DRAINING or DELETED. */
void mip6_ha_binding_retire(mip6_ha *ha, mip6_binding *b, mip6_binding_state state);
/* Until when to remember the sequence number of a binding that ends now. */
int64_t mip6_ha_end_ns(const mip6_ha *ha, const mip6_binding *b);
/* Remove a binding that nobody has deregistered. Remember its sequence number if an old copy could
 * come back, or an old update be replayed (RFC 4285 section 6). */
void mip6_ha_binding_end(mip6_ha *ha, mip6_binding *b, mip6_gone why);
/* Remove a binding from the cache, and free it. */
void mip6_ha_binding_remove(mip6_ha *ha, mip6_binding *b, mip6_gone why);
/* Set the time when the binding's state ends. */
void mip6_ha_binding_set_expiry(mip6_ha *ha, mip6_binding *b, int64_t expires_ns);
/* Process the first binding whose state has ended, if there is one. */
void mip6_ha_binding_due(mip6_ha *ha);

/* ---- order.c: which bindings may be moved ---------------------------------------- */

typedef struct mip6_move_lists {
    /* Oldest first. since_ns: a copy of the first binding's. */
    struct { mip6_link list; int64_t since_ns; } queue[MIP6_N_QUEUES];
    mip6_link by_rate[MIP6_HA_RATE_CLASSES], idle, fixed;
    mip6_link away[MIP6_HA_RATE_CLASSES];       /* as by_rate, if another agent is nearer */
    uint64_t lowest_class;          /* of by_rate and away, at present */
    uint32_t n_rated;               /* bindings in by_rate, away and idle */
    int64_t rate_step_ns;           /* rates of bindings decay in such steps: 1/64 of their tau */
} mip6_move_lists;

void mip6_ha_order_init(mip6_ha *ha);
/* Add the binding to a list. order: FRESH or RETURNED. */
void mip6_ha_order_append(mip6_ha *ha, mip6_binding *b, mip6_ha_order order);
void mip6_ha_order_remove(mip6_ha *ha, mip6_binding *b);
/* The node's care-of address has changed. */
void mip6_ha_order_travelled(mip6_ha *ha, mip6_binding *b);
/* Has the host said that this node must not be moved? */
bool mip6_ha_is_fixed(const mip6_ha *ha, const mip6_addr *home);
/* Any binding in the lists, fixed ones included; NULL: there is none. */
mip6_binding *mip6_ha_order_any(const mip6_ha *ha);
/* Has a binding that waits in a queue waited long enough to be moved? */
bool mip6_ha_order_has_waited(const mip6_ha *ha, const mip6_binding *b);
/* When the first binding has waited long enough, perhaps in the past; MIP6_NEVER without one. */
int64_t mip6_ha_order_eligible_ns(const mip6_ha *ha);
/* Get the bindings that a policy may choose from now. Returns their number. */
uint32_t mip6_ha_order_collect(mip6_ha *ha, mip6_binding *found[MIP6_MAX_CANDIDATES]);
/* Count bytes that were forwarded for a binding. */
void mip6_ha_order_count(mip6_ha *ha, mip6_binding *b, uint64_t bytes);

/* ---- rate.c: byte rates ---------------------------------------------------------- */

/* A sum that decays as e^(-t/tau), in steps of tau/64. */
typedef struct mip6_fading {
    uint64_t sum;
    int64_t step;                   /* time of the last decay, in steps */
} mip6_fading;

void mip6_ha_fade(mip6_fading *f, int64_t now_ns, int64_t tau_ns);
#define MIP6_RATE_STEPS 64u         /* in one time constant */
/* The time constant of the rates of bindings. */
int64_t mip6_ha_rate_tau_ns(const mip6_ha_tuning *tuning);
void mip6_ha_rate_add(const mip6_ha *ha, mip6_binding *b, uint64_t bytes);
/* The value of `rate_step` for now. */
uint32_t mip6_ha_rate_step(const mip6_ha *ha);
/* Bytes per second as of now. */
uint64_t mip6_ha_rate(const mip6_ha *ha, const mip6_binding *b);

/* ---- dad.c: Duplicate Address Detection ------------------------------------------ */

/* The link-local address with the interface identifier of the home address. */
mip6_addr mip6_ha_link_local_of(const mip6_binding *b);
void mip6_ha_push_probe(mip6_ha *ha, const mip6_addr *target);
/* Announce the binding's addresses by override NAs: RFC 6275 10.4.1. */
void mip6_ha_push_announcement(mip6_ha *ha, const mip6_binding *b);
/* Register a binding, after DAD if that is needed (RFC 6275 10.3.1, RFC 4862 5.4). */
void mip6_ha_dad_start(mip6_ha *ha, mip6_binding *b);
/* DAD is over, or was not needed: the binding becomes valid. */
void mip6_ha_dad_done(mip6_ha *ha, mip6_binding *b);
/* DAD has failed: refuse with status 134. */
void mip6_ha_dad_failed(mip6_ha *ha, mip6_binding *b);

/* ---- register.c: Binding Updates ------------------------------------------------- */

int mip6_ha_on_bu(mip6_ha *ha, const mip6_rx *rx, const mip6_header *h, const mip6_bu *bu);
/* Answer an update by the data that were kept of it. */
void mip6_ha_acknowledge(mip6_ha *ha, mip6_binding *b, const mip6_reply *reply, uint8_t status);
/* End a claim: a refresh that newly sets L, and waits for DAD of the link-local address. status: 0,
 * or that of the refusal. */
void mip6_ha_claim_end(mip6_ha *ha, mip6_binding *claim, uint8_t status);
/* DAD has failed for a link-local address. False: no refresh claims it. */
bool mip6_ha_claim_failed(mip6_ha *ha, const mip6_addr *target);
/* Is the home prefix still valid, for the shortest lifetime of a binding at least? */
bool mip6_ha_prefix_is_valid(const mip6_ha *ha);
/* Status of an accepted update: 0, or 1 (prefix discovery necessary). RFC 6275 10.3.1. */
uint8_t mip6_ha_accepted_status(const mip6_ha *ha, const mip6_binding *b);

#endif
