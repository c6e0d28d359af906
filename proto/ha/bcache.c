/* Binding cache: states of a binding, and its timer.
 *
 *   RFC 6275 sections 9.1, 10.3.1, 10.3.2, 10.4.1
 * SPDX-License-Identifier: BSD-2-Clause */

#include "ha_internal.h"

#include <string.h>

static mip6_binding *binding_of_timer(mip6_timer *t)
{
    return (mip6_binding *)((uint8_t *)t - offsetof(mip6_binding, timer));
}

mip6_binding *mip6_ha_binding(const mip6_ha *ha, const mip6_addr *home)
{
    return (mip6_binding *)mip6_index_find(&ha->bindings.index, home);
}

uint64_t mip6_ha_hash(const mip6_ha *ha, const mip6_addr *home)
{
    return mip6_index_hash(&ha->bindings.index, home);
}

const void *mip6_ha_foresee_place(const mip6_ha *ha, uint64_t hash)
{
    return mip6_index_prefetch_place(&ha->bindings.index, hash);
}

const void *mip6_ha_foresee_binding(const mip6_addr *home, unsigned step, const void *found)
{
    const mip6_index_node *node = found;
    if (!found || step == 1)
        return found ? *(mip6_index_node *const *)found : NULL;
    return mip6_addr_equal(&node->key, home) ? NULL : node->next;
}

static bool has_tunnel(const mip6_binding *b)
{
    return b->state == MIP6_BINDING_VALID || b->state == MIP6_BINDING_DRAINING;
}

mip6_binding *mip6_ha_forwarding(const mip6_ha *ha, const mip6_addr *home)
{
    mip6_binding *b = (mip6_binding *)mip6_index_find_known(&ha->bindings.index, home);
    /* If the host has slept, a packet may arrive before mip6_ha_expire has ended old bindings. */
    bool over = b && ha->next_ns < ha->now_ns && b->timer.due_ns <= ha->now_ns;
    return b && has_tunnel(b) && !over ? b : NULL;
}

mip6_addr mip6_ha_home_of(const mip6_ha *ha, const mip6_addr *target)
{
    mip6_addr home = *target;
    if (mip6_addr_is_link_local(target))
        memcpy(home.b, ha->config->global.b, 8);
    return home;
}

mip6_binding *mip6_ha_binding_of_target(const mip6_ha *ha, const mip6_addr *target)
{
    mip6_addr home = mip6_ha_home_of(ha, target);
    mip6_binding *b = mip6_ha_binding(ha, &home);
    return b && (b->link_local || !mip6_addr_is_link_local(target)) ? b : NULL;
}

/* ---- Timer ------------------------------------------------------------------ */

void mip6_ha_binding_set_expiry(mip6_ha *ha, mip6_binding *b, int64_t expires_ns)
{
    mip6_wheel_set(&ha->binding_timers, &b->timer, expires_ns, ha->now_ns);
}

int64_t mip6_ha_end_ns(const mip6_ha *ha, const mip6_binding *b)
{
    int64_t life_ns = mip6_ha_lifetime_ns(b);
    bool lives = mip6_ha_keeps_ends(ha) && life_ns > MIP6_HA_DELETE_NS;
    return ha->now_ns + (lives ? life_ns : MIP6_HA_DELETE_NS);
}

void mip6_ha_binding_end(mip6_ha *ha, mip6_binding *b, mip6_gone why)
{
    bool copied = why == MIP6_GONE_DRAINED && mip6_ha_keeps_ends(ha);
    if (!copied && !ha->config->authentication) {
        mip6_ha_binding_remove(ha, b, why);
        return;
    }
    if (!ha->standing_by)
        mip6_ha_trace(ha, MIP6_TRACE_BINDING_GONE, why, 0, &b->node.key, &b->care_of);
    mip6_ha_binding_retire(ha, b, MIP6_BINDING_DELETED);
    if (!copied)
        mip6_ha_binding_set_expiry(ha, b, ha->now_ns + MIP6_HA_DELETE_NS);
}

static void out_of_time(mip6_ha *ha, mip6_binding *b)
{
    switch ((mip6_binding_state)b->state) {
    case MIP6_BINDING_TENTATIVE:
        /* A link-local key belongs to a claim (register.c). */
        if (mip6_addr_is_link_local(&b->node.key))
            mip6_ha_claim_end(ha, b, 0);
        else if (!ha->serving)
            mip6_ha_binding_remove(ha, b, MIP6_GONE_STOPPED);
        else
            mip6_ha_dad_done(ha, b);
        break;
    case MIP6_BINDING_VALID:
        mip6_ha_binding_end(ha, b, MIP6_GONE_EXPIRED);
        break;
    case MIP6_BINDING_DRAINING:
        mip6_ha_binding_end(ha, b, MIP6_GONE_DRAINED);
        break;
    case MIP6_BINDING_DELETED:
        mip6_ha_binding_remove(ha, b, MIP6_GONE_DEREGISTERED);
        break;
    }
}

void mip6_ha_binding_due(mip6_ha *ha)
{
    mip6_timer *first = mip6_wheel_due(&ha->binding_timers, ha->due_ns);
    if (first)
        out_of_time(ha, binding_of_timer(first));
}

/* ---- States ------------------------------------------------------------------ */

/* RFC 6275 10.4.1. */
static void push_proxy(mip6_ha *ha, const mip6_binding *b, mip6_action_kind kind)
{
    mip6_ha_push_addr(ha, kind, &b->node.key, NULL);
    if (!b->link_local)
        return;
    mip6_addr ll = mip6_ha_link_local_of(b);
    mip6_ha_push_addr(ha, kind, &ll, NULL);
}

void mip6_ha_binding_set_link_local(mip6_ha *ha, mip6_binding *b, bool on)
{
    mip6_addr ll = mip6_ha_link_local_of(b);
    if (b->link_local == on)
        return;
    b->link_local = on;
    mip6_ha_push_addr(ha, on ? MIP6_ACTION_PROXY_START : MIP6_ACTION_PROXY_STOP, &ll, NULL);
    if (on)
        mip6_ha_push_override_na(ha, &ll);
}

static void push_group(mip6_ha *ha, const mip6_binding *b, mip6_action_kind kind)
{
    mip6_addr group = mip6_addr_solicited_node(&b->node.key);
    mip6_ha_push_addr(ha, kind, &group, NULL);
}

static void count_changed(mip6_ha *ha, int by)
{
    uint16_t before = mip6_ha_count_wire(ha);
    ha->bindings.n_valid = by > 0 ? ha->bindings.n_valid + 1 : ha->bindings.n_valid - 1;
    if (mip6_ha_count_wire(ha) != before)
        mip6_ha_trigger(ha);
}

/* Undo counts, groups and proxying of the binding's state. */
static void leave_state(mip6_ha *ha, mip6_binding *b)
{
    switch ((mip6_binding_state)b->state) {
    case MIP6_BINDING_TENTATIVE:
        ha->bindings.n_tentative--;
        push_group(ha, b, MIP6_ACTION_LEAVE);
        break;
    case MIP6_BINDING_VALID:
        mip6_ha_order_remove(ha, b);
        ha->bindings.n_no_switch -= b->no_switch;
        count_changed(ha, -1);
        push_proxy(ha, b, MIP6_ACTION_PROXY_STOP);
        push_group(ha, b, MIP6_ACTION_LEAVE);
        break;
    case MIP6_BINDING_DRAINING:
        ha->bindings.n_draining--;
        break;
    case MIP6_BINDING_DELETED:
        break;
    }
}

/* Such a binding has not joined a solicited-node group: see MIP6_STRAY_BITS. */
static bool is_stray(const mip6_binding *b)
{
    return b->state == MIP6_BINDING_DRAINING || b->state == MIP6_BINDING_DELETED;
}

static void set_state(mip6_ha *ha, mip6_binding *b, mip6_binding_state state)
{
    bool was = is_stray(b);
    b->state = state & 15u;
    if (is_stray(b) != was)
        mip6_shared_stray(ha->shared, &b->node.key, !was);
}

uint32_t mip6_ha_vacancies(const mip6_ha *ha)
{
    uint32_t most = ha->config->max_bindings, n = ha->bindings.n_valid + ha->bindings.n_tentative;
    return most == 0 ? UINT32_MAX : most > n ? most - n : 0;
}

bool mip6_ha_is_full(const mip6_ha *ha)
{
    return !ha->standing_by && mip6_ha_vacancies(ha) == 0;
}

mip6_binding *mip6_ha_binding_create(mip6_ha *ha, const mip6_addr *home)
{
    mip6_binding *b = mip6_pool_get(&ha->bindings.pool, &ha->shared->env, sizeof *b);
    if (!b)
        return NULL;
    b->node.key = *home;
    b->state = MIP6_BINDING_DELETED;
    b->load = ha->sync.load_number & (MIP6_HA_LOADS - 1u);
    mip6_index_insert(&ha->bindings.index, &ha->shared->env, &b->node);
    mip6_shared_stray(ha->shared, home, true);
    return b;
}

void mip6_ha_binding_tentative(mip6_ha *ha, mip6_binding *b, int64_t expires_ns)
{
    leave_state(ha, b);
    set_state(ha, b, MIP6_BINDING_TENTATIVE);
    ha->bindings.n_tentative++;
    push_group(ha, b, MIP6_ACTION_JOIN);
    mip6_ha_binding_set_expiry(ha, b, expires_ns);
}

void mip6_ha_binding_valid(mip6_ha *ha, mip6_binding *b, int64_t expires_ns)
{
    assert(b->state == MIP6_BINDING_TENTATIVE);
    ha->bindings.n_tentative--;
    set_state(ha, b, MIP6_BINDING_VALID);
    b->rate_sum = 0;
    b->overridden = false;
    mip6_ha_binding_set_expiry(ha, b, expires_ns);
    if (!b->no_switch)
        mip6_ha_order_append(ha, b, MIP6_ORDER_FRESH);
    ha->bindings.n_no_switch += b->no_switch;
    count_changed(ha, 1);
    mip6_ha_neighbour_forget(ha, &b->node.key);
    push_proxy(ha, b, MIP6_ACTION_PROXY_START);
    mip6_ha_push_addr(ha, MIP6_ACTION_TUNNEL_SET, &b->node.key, &b->care_of);
}

/* The move is not over while the binding drains: the node may not know its new agent yet. */
static void forget_switch(mip6_ha *ha, const mip6_binding *b)
{
    mip6_handoff *e = mip6_ha_handoff(ha, &b->node.key);
    if (e)
        mip6_ha_handoff_unwait(ha, e);
    if (b->state != MIP6_BINDING_DRAINING)
        mip6_ha_handoff_over(ha, &b->node.key);
}

void mip6_ha_binding_retire(mip6_ha *ha, mip6_binding *b, mip6_binding_state state)
{
    assert(state == MIP6_BINDING_DRAINING || state == MIP6_BINDING_DELETED);
    bool tunnel = has_tunnel(b);
    leave_state(ha, b);
    set_state(ha, b, state);
    forget_switch(ha, b);
    if (state == MIP6_BINDING_DRAINING)
        ha->bindings.n_draining++;
    else if (tunnel)
        mip6_ha_push_addr(ha, MIP6_ACTION_TUNNEL_GONE, &b->node.key, NULL);
    mip6_ha_binding_set_expiry(ha, b, state == MIP6_BINDING_DELETED
                                          ? mip6_ha_end_ns(ha, b)
                                          : ha->now_ns + MIP6_HA_DELETE_NS);
}

void mip6_ha_binding_remove(mip6_ha *ha, mip6_binding *b, mip6_gone why)
{
    bool told = b->state == MIP6_BINDING_DELETED;
    if (has_tunnel(b))
        mip6_ha_push_addr(ha, MIP6_ACTION_TUNNEL_GONE, &b->node.key, NULL);
    leave_state(ha, b);
    set_state(ha, b, MIP6_BINDING_DELETED);
    forget_switch(ha, b);
    if (!told && !ha->standing_by)
        mip6_ha_trace(ha, MIP6_TRACE_BINDING_GONE, why, 0, &b->node.key, &b->care_of);
    mip6_wheel_cancel(&ha->binding_timers, &b->timer);
    mip6_index_remove(&ha->bindings.index, &b->node);
    mip6_shared_stray(ha->shared, &b->node.key, false);
    mip6_pool_put(&ha->bindings.pool, b);
}
