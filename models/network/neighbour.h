/* The neighbour cache of the ingress router: address resolution and neighbour unreachability
 * detection (RFC 4861 sections 7.2 and 7.3).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "mip6_wire.h"
#include "models/base/net.h"
#include "models/config/config.h"

typedef struct model_neighbour_cache model_neighbour_cache;

typedef struct model_neighbour_ops {
    /* Send a Neighbor Solicitation for `target`: to lladdr or, if that is NULL, to the
     * solicited-node group. */
    void (*solicit)(void *self, const mip6_addr *target, const mip6_lladdr *lladdr);
    /* Send a packet that has waited for this link-layer address, at at_ns. Takes the reference. */
    void (*resolved)(void *self, sim_packet *packet, const mip6_lladdr *lladdr, int64_t at_ns);
    /* Lose a packet that has waited. cause: NO_NEIGHBOUR or RESOLVING. Takes the reference. May
     * call model_neighbour_lookup, to send an ICMPv6 error. */
    void (*failed)(void *self, sim_packet *packet, unsigned cause);
    /* There was no room for n of the packets that `packet` stands for, not all: lose them. */
    void (*shed)(void *self, sim_packet *packet, uint32_t n);
    /* None of the `probes` solicitations for `target` was answered. May be NULL. */
    void (*unanswered)(void *self, const mip6_addr *target);
} model_neighbour_ops;

/* fluid: packets may have followers (fluid.h). */
model_neighbour_cache *model_neighbour_cache_new(const model_neighbour_config *config,
                                                 const model_neighbour_ops *ops, void *self,
                                                 bool fluid);
/* Returns packets that still wait to the pool `packets`. */
void model_neighbour_cache_free(model_neighbour_cache *cache, sim_packet_pool *packets);

/* Look up the link-layer address for a packet (RFC 4861 7.2.2, 7.3.3). True: *lladdr is set. False:
 * the cache keeps the packet with its reference, and later calls `resolved` or `failed` for it. */
bool model_neighbour_lookup(model_neighbour_cache *cache, const mip6_addr *target,
                            sim_packet *packet, mip6_lladdr *lladdr, int64_t now_ns);
/* Look up the address for a packet that comes at at_ns, now or later. False, and nothing changes,
 * if the state of its entry would have to change then. */
bool model_neighbour_is_settled(model_neighbour_cache *cache, const mip6_addr *target,
                                const sim_packet *packet, int64_t at_ns, mip6_lladdr *lladdr);
/* The link-layer address in the cache, or NULL if there is none. Changes nothing. The result is
 * borrowed until the cache changes. */
const mip6_lladdr *model_neighbour_peek(const model_neighbour_cache *cache,
                                        const mip6_addr *address);
/* A valid Neighbor Advertisement was received: RFC 4861 7.2.5. */
void model_neighbour_advertised(model_neighbour_cache *cache, const mip6_nd *na, int64_t now_ns);
/* A valid Neighbor Solicitation or Router Advertisement with a source link-layer address was
 * received: RFC 4861 7.2.3, 6.3.4. */
void model_neighbour_heard(model_neighbour_cache *cache, const mip6_addr *address,
                           const mip6_lladdr *lladdr, int64_t now_ns);
int64_t model_neighbour_next_expiry(const model_neighbour_cache *cache);
void model_neighbour_expire(model_neighbour_cache *cache, int64_t now_ns);
/* Memory where the search for an address begins, for prefetching. */
const void *model_neighbour_place(const model_neighbour_cache *cache, const mip6_addr *address);
