/* Home Agents List, with the load each agent reports.
 *
 *   RFC 6275 sections 10.1, 10.5.1, draft-deng section 5
 * SPDX-License-Identifier: BSD-2-Clause */

#include "ha_internal.h"

#include <string.h>

enum { GONE_EXPIRED, GONE_GOODBYE, GONE_NOT_HOME_AGENT };

/* The four arrays are allocated together. */
static size_t size_of_arrays(const mip6_ha *ha, uint32_t max)
{
    return max * (sizeof *ha->list.peers + sizeof *ha->list.loads + sizeof *ha->list.entries +
                  2 * sizeof *ha->list.slots);
}

void mip6_ha_list_free(mip6_ha *ha)
{
    const mip6_env *env = &ha->shared->env;
    if (ha->list.peers)
        env->free(env->user, ha->list.peers, size_of_arrays(ha, ha->list.max));
    ha->list = (mip6_agent_list){0};
}

/* The slot of a link-local address, or the empty slot where it belongs. At least half of the slots
 * are empty, so the search ends. */
static mip6_list_slot *list_slot_of(const mip6_ha *ha, const mip6_addr *link_local)
{
    uint32_t end = mip6_get32(link_local->b + 12), mask = 2 * ha->list.max - 1;
    for (uint32_t i = end * UINT32_C(0x9e3779b1) >> 16;; i++) {
        mip6_list_slot *slot = &ha->list.slots[i & mask];
        if (slot->place == 0 ||
            (slot->end == (end & 0x7f) &&
             mip6_addr_equal(&ha->list.entries[slot->place - 1].link_local, link_local)))
            return slot;
    }
}

static void fill_slot(mip6_ha *ha, uint32_t i)
{
    const mip6_addr *link_local = &ha->list.entries[i].link_local;
    mip6_list_slot *slot = list_slot_of(ha, link_local);
    slot->place = (i + 1) & 0x1ff;
    slot->end = link_local->b[15] & 0x7fu;
}

static void fill_slots(mip6_ha *ha)
{
    memset(ha->list.slots, 0, 2 * ha->list.max * sizeof *ha->list.slots);
    for (uint32_t i = 0; i < ha->list.n; i++)
        fill_slot(ha, i);
}

static bool list_widen(mip6_ha *ha)
{
    const mip6_env *env = &ha->shared->env;
    uint32_t max = ha->list.max ? 2 * ha->list.max : 8;       /* a power of two: list_slot_of */
    mip6_peer *peers = env->alloc(env->user, size_of_arrays(ha, max));
    if (!peers)
        return false;
    mip6_agent_load *loads = (mip6_agent_load *)(peers + max);
    mip6_list_entry *entries = (mip6_list_entry *)(loads + max);
    mip6_agent_list list = ha->list;
    if (list.n > 0) {
        memcpy(peers, ha->list.peers, ha->list.n * sizeof *peers);
        memcpy(loads, ha->list.loads, ha->list.n * sizeof *loads);
        memcpy(entries, ha->list.entries, ha->list.n * sizeof *entries);
    }
    mip6_ha_list_free(ha);
    ha->list = list;
    ha->list.peers = peers;
    ha->list.loads = loads;
    ha->list.entries = entries;
    ha->list.slots = (mip6_list_slot *)(entries + max);
    ha->list.max = max;
    fill_slots(ha);
    return true;
}

/* Index of the agent that advertises from an address; -1: none. */
static int list_entry_of(const mip6_ha *ha, const mip6_addr *link_local)
{
    return ha->list.n > 0 ? list_slot_of(ha, link_local)->place - 1 : -1;
}

/* address_bits has a bit for each value of an address's last 10 bits. If the bit is 0, the address
 * is not in the list. */
static void note_address(mip6_ha *ha, const mip6_addr *a)
{
    uint32_t bit = mip6_get32(a->b + 12) % MIP6_HA_PEER_BITS;
    ha->list.address_bits[bit / 64] |= UINT64_C(1) << bit % 64;
}

static bool is_noted(const mip6_ha *ha, const mip6_addr *a)
{
    uint32_t bit = mip6_get32(a->b + 12) % MIP6_HA_PEER_BITS;
    return ha->list.address_bits[bit / 64] >> bit % 64 & 1;
}

static void note_again(mip6_ha *ha)
{
    memset(ha->list.address_bits, 0, sizeof ha->list.address_bits);
    for (uint32_t i = 0; i < ha->list.n; i++)
        for (unsigned k = 0; k < ha->list.entries[i].n_addresses; k++)
            note_address(ha, &ha->list.entries[i].addresses[k]);
}

int mip6_ha_peer_of(const mip6_ha *ha, const mip6_addr *global)
{
    if (!is_noted(ha, global))
        return -1;
    for (uint32_t i = 0; i < ha->list.n; i++)
        for (unsigned k = 0; k < ha->list.entries[i].n_addresses; k++)
            if (mip6_addr_equal(&ha->list.entries[i].addresses[k], global))
                return (int)i;
    return -1;
}

int mip6_ha_peer_of_lladdr(const mip6_ha *ha, const mip6_lladdr *ll)
{
    for (uint32_t i = 0; i < ha->list.n && !mip6_lladdr_is_zero(ll); i++)
        if (mip6_lladdr_equal(&ha->list.entries[i].lladdr, ll))
            return (int)i;
    return -1;
}

void mip6_ha_peer_unanswered(mip6_ha *ha, const mip6_addr *target, int64_t change)
{
    int i = mip6_ha_peer_of(ha, target);
    if (i < 0)
        return;
    mip6_peer *p = &ha->list.peers[i];
    int64_t n = p->unanswered + change;
    p->unanswered = (uint16_t)(n < 0 ? 0 : n > UINT16_MAX ? UINT16_MAX : n);
    p->blocked = ha->tuning->one_unanswered && p->unanswered > 0;
    ha->moves.none_moves = false;
}

/* ---- Changes ---------------------------------------------------------------------- */

/* After a renewal expiry_ns may be too early, which does no harm. */
static void heed_times(mip6_ha *ha, const mip6_list_entry *e)
{
    if (e->expires_ns < ha->list.expiry_ns)
        ha->list.expiry_ns = e->expires_ns;
    for (unsigned k = 0; k < e->n_addresses; k++)
        if (e->valid_until_ns[k] < ha->list.expiry_ns)
            ha->list.expiry_ns = e->valid_until_ns[k];
}

static void update_list_ns(mip6_ha *ha)
{
    ha->list.expiry_ns = MIP6_NEVER;
    for (uint32_t i = 0; i < ha->list.n; i++)
        heed_times(ha, &ha->list.entries[i]);
}

/* Nodes cannot be sent to an agent without an address. */
static void update_peer(mip6_ha *ha, int i)
{
    const mip6_list_entry *e = &ha->list.entries[i];
    mip6_peer *p = &ha->list.peers[i];
    p->address = e->n_addresses > 0 ? e->addresses[0] : (mip6_addr){{0}};
    p->has_load = e->reported && e->n_addresses > 0 && !mip6_ha_doubts(ha, (uint32_t)i);
}

static void extend(mip6_ha *ha, const mip6_peer *p)
{
    if (p->mn_count < ha->list.least_mn_count)
        ha->list.least_mn_count = p->mn_count;
    if (p->capacity_kbps > ha->list.most_capacity_kbps)
        ha->list.most_capacity_kbps = p->capacity_kbps;
}

static void find_extremes(mip6_ha *ha)
{
    ha->list.least_mn_count = UINT16_MAX;
    ha->list.most_capacity_kbps = 0;
    for (uint32_t i = 0; i < ha->list.n; i++)
        extend(ha, &ha->list.peers[i]);
}

static void update_extremes(mip6_ha *ha, const mip6_peer *before, const mip6_peer *now)
{
    if ((before->mn_count == ha->list.least_mn_count && now->mn_count > before->mn_count) ||
        (before->capacity_kbps == ha->list.most_capacity_kbps &&
         now->capacity_kbps < before->capacity_kbps))
        find_extremes(ha);
    else
        extend(ha, now);
}

static void list_changed(mip6_ha *ha)
{
    update_list_ns(ha);
    find_extremes(ha);
    mip6_ha_load_bounds(ha);
    mip6_ha_trigger(ha);
}

void mip6_ha_peer_doubted(mip6_ha *ha, int i)
{
    bool had_load = ha->list.peers[i].has_load;
    update_peer(ha, i);
    if (ha->list.peers[i].has_load != had_load)
        list_changed(ha);
}

static void remove_entry(mip6_ha *ha, int i, unsigned why)
{
    mip6_list_entry gone = ha->list.entries[i];
    mip6_addr address = ha->list.peers[i].address;
    size_t behind = ha->list.n - (uint32_t)i - 1;
    memmove(&ha->list.entries[i], &ha->list.entries[i + 1], behind * sizeof *ha->list.entries);
    memmove(&ha->list.peers[i], &ha->list.peers[i + 1], behind * sizeof *ha->list.peers);
    memmove(&ha->list.loads[i], &ha->list.loads[i + 1], behind * sizeof *ha->list.loads);
    ha->list.n--;
    note_again(ha);
    fill_slots(ha);
    mip6_ha_trace(ha, MIP6_TRACE_PEER_GONE, why, 0, NULL, &address);
    for (unsigned k = 0; k < gone.n_addresses; k++)
        mip6_ha_handoff_target_gone(ha, &gone.addresses[k]);
    if (why == GONE_GOODBYE && !mip6_lladdr_is_zero(&gone.lladdr))
        mip6_ha_take_anycast(ha);
    mip6_ha_ra_members_changed(ha);
    list_changed(ha);
}

void mip6_ha_peer_failed(mip6_ha *ha, const mip6_addr *peer, int64_t now_ns)
{
    mip6_ha_set_now(ha, now_ns);
    int i = mip6_ha_peer_of(ha, peer);
    if (i >= 0)
        remove_entry(ha, i, GONE_EXPIRED);
    mip6_ha_update_next(ha);
}

/* Remove global addresses whose prefix is no longer valid (draft 5). */
static bool expire_addresses(mip6_ha *ha, int i)
{
    mip6_list_entry *e = &ha->list.entries[i];
    bool any = false;
    for (unsigned k = 0; k < e->n_addresses;) {
        if (e->valid_until_ns[k] > ha->now_ns) {
            k++;
            continue;
        }
        /* Before the address is removed: the function looks for it in the list. */
        mip6_ha_handoff_target_gone(ha, &e->addresses[k]);
        size_t behind = (size_t)e->n_addresses - k - 1;
        memmove(&e->addresses[k], &e->addresses[k + 1], behind * sizeof *e->addresses);
        memmove(&e->valid_until_ns[k], &e->valid_until_ns[k + 1],
                behind * sizeof *e->valid_until_ns);
        e->n_addresses--;
        any = true;
    }
    if (any) {
        e->content = 0;
        update_peer(ha, i);
        note_again(ha);
    }
    return any;
}

void mip6_ha_list_due(mip6_ha *ha)
{
    for (uint32_t i = 0; i < ha->list.n;) {
        if (ha->list.entries[i].expires_ns <= ha->now_ns) {
            remove_entry(ha, (int)i, GONE_EXPIRED);
            continue;
        }
        if (expire_addresses(ha, (int)i))
            list_changed(ha);
        i++;
    }
    update_list_ns(ha);
}

/* ---- An advertisement ------------------------------------------------------------- */

/* The content of an RA as this agent understands it: PROTOCOL 3. */
typedef struct reading {
    bool has_load;
    uint16_t queue, mn_count, vacancies;
    uint16_t preference;
    uint16_t lifetime_s;
} reading;

static reading read_ra(const mip6_ha *ha, const mip6_ra *ra)
{
    reading r = {.lifetime_s = ra->router_lifetime_s};
    bool printed = !ha->config->legacy && ha->tuning->load_option == MIP6_LOAD_OPTION_8;
    if (printed && mip6_ra_has_printed_load(ra)) {
        r.has_load = true;
        r.queue = ra->ha_preference;
        r.mn_count = ra->ha_lifetime_s;
        return r;
    }
    if (ra->has_ha_info) {
        r.preference = ra->ha_preference;
        r.lifetime_s = ra->ha_lifetime_s;
    }
    if (!ha->config->legacy && ra->has_load) {
        r.has_load = true;
        r.queue = ra->load_queue;
        r.mn_count = ra->load_mn_count;
        r.vacancies = ra->load_vacancies;
    }
    return r;
}

/* Returns the bit of the address's place in the entry; 0: there is no room. */
static unsigned learn_address(mip6_ha *ha, mip6_list_entry *e, const mip6_prefix_info *prefix)
{
    unsigned k = 0;
    while (k < e->n_addresses && !mip6_addr_equal(&e->addresses[k], &prefix->prefix))
        k++;
    if (k == MIP6_HA_PEER_ADDRESSES)
        return 0;
    if (k == e->n_addresses) {
        e->addresses[k] = prefix->prefix;
        e->n_addresses++;
        note_address(ha, &prefix->prefix);
    }
    e->valid_until_ns[k] = prefix->valid_s == UINT32_MAX
                               ? MIP6_NEVER
                               : ha->now_ns + (int64_t)prefix->valid_s * MIP6_SECOND_NS;
    return 1u << k;
}

/* Learn the agent's global addresses in the home prefix: those with the R flag. */
static void learn_addresses(mip6_ha *ha, int i, const mip6_ra *ra)
{
    mip6_list_entry *e = &ha->list.entries[i];
    unsigned named = 0;
    mip6_prefix_info prefix;
    for (unsigned k = 0; mip6_ra_prefix(ra, k, &prefix); k++)
        if (prefix.router_address && mip6_addr_is_routable(&prefix.prefix) &&
            mip6_ha_on_home_link(ha, &prefix.prefix) &&
            !mip6_addr_equal(&prefix.prefix, &ha->config->global))
            named |= learn_address(ha, e, &prefix);
    e->content = named + 1 == 1u << e->n_addresses && ra->has_slla ? ra->content : 0;
    expire_addresses(ha, i);
}

static void update_entry(mip6_ha *ha, int i, const mip6_ra *ra, const reading *r)
{
    mip6_list_entry *e = &ha->list.entries[i];
    e->heard_ns = ha->now_ns;
    mip6_ha_advertisement_heard(ha);
    e->preference = r->preference;
    e->expires_ns = ha->now_ns + r->lifetime_s * MIP6_SECOND_NS;
    if (ra->has_slla) {
        e->lladdr = ra->slla;
        e->lladdr_until_ns = ha->now_ns + mip6_ha_ra_lifetime_s(ha) * MIP6_SECOND_NS;
    }
    e->reported = r->has_load;
    ha->list.peers[i].capacity_kbps =
        ra->has_capacity && !ha->config->legacy ? ra->capacity_kbps : 0;
    learn_addresses(ha, i, ra);
}

/* The last advertisement was repeated. */
static void renew_entry(mip6_ha *ha, mip6_list_entry *e)
{
    int64_t later = ha->now_ns - e->heard_ns;
    e->heard_ns = ha->now_ns;
    mip6_ha_advertisement_heard(ha);
    e->expires_ns += later;
    e->lladdr_until_ns += later;
    for (unsigned k = 0; k < e->n_addresses; k++)
        if (e->valid_until_ns[k] != MIP6_NEVER)
            e->valid_until_ns[k] += later;
}

/* Update what policies see of an agent. ra: NULL if it repeats the last. */
static void update_policy_view(mip6_ha *ha, int i, const mip6_ra *ra, const reading *r)
{
    mip6_peer *p = &ha->list.peers[i];
    const mip6_peer before = *p;
    uint32_t queue_before = ha->list.loads[i].queue;
    if (ra)
        update_entry(ha, i, ra, r);
    if (r->has_load) {
        mip6_ha_load_reported(ha, i, r->queue);
        p->mn_count = r->mn_count;
        p->reported_at_ns = ha->now_ns;
        p->sent_rate = 0;
        p->sent_count = 0;
        if (mip6_ha_places(ha)) {
            mip6_ha_estimate_reported(ha, (uint32_t)i, &before, r->vacancies);
            mip6_ha_projection_reported(ha, (uint32_t)i, &before);
        }
    }
    if (ra || ha->config->check_load)
        update_peer(ha, i);
    if (p->has_load != before.has_load)
        mip6_ha_ra_members_changed(ha);
    update_extremes(ha, &before, p);
    mip6_ha_load_bound(ha, before.has_load ? &queue_before : NULL,
                       p->has_load ? &ha->list.loads[i].queue : NULL);
}

static int add_entry(mip6_ha *ha, const mip6_addr *link_local)
{
    if (ha->list.n == MIP6_HA_MAX_PEERS)
        return MIP6_ERR_FULL;
    if (ha->list.n == ha->list.max && !list_widen(ha))
        return MIP6_ERR_NOMEM;
    int i = (int)ha->list.n++;
    memset(&ha->list.entries[i], 0, sizeof ha->list.entries[i]);
    memset(&ha->list.peers[i], 0, sizeof ha->list.peers[i]);
    memset(&ha->list.loads[i], 0, sizeof ha->list.loads[i]);
    ha->list.entries[i].link_local = *link_local;
    fill_slot(ha, (uint32_t)i);
    return i;
}

/* Does another host seem to use the agent's address? Its RA must not change the list, because an
 * agent that takes over a node is recognised by its link-layer address (PROTOCOL 5). */
static bool is_impostor(const mip6_ha *ha, int i, const mip6_ra *ra)
{
    const mip6_list_entry *e = &ha->list.entries[i];
    return ra->has_slla && ha->now_ns < e->lladdr_until_ns &&
           !mip6_lladdr_equal(&ra->slla, &e->lladdr);
}

int mip6_ha_on_ra(mip6_ha *ha, const mip6_header *h, const mip6_ra *ra)
{
    int i = list_entry_of(ha, &h->src);
    reading r = read_ra(ha, ra);
    if (i >= 0 && ra->content != 0 && ra->content == ha->list.entries[i].content) {
        renew_entry(ha, &ha->list.entries[i]);
        if (r.has_load)
            update_policy_view(ha, i, NULL, &r);
        mip6_ha_trigger(ha);
        return 0;
    }
    if (i >= 0 && is_impostor(ha, i, ra))
        return mip6_ha_drop(ha, MIP6_DROP_NOT_ACCEPTED, MIP6_ERR_IGNORED);
    bool home_agent = ra->flags & MIP6_RA_HOME_AGENT;
    if (!home_agent || r.lifetime_s == 0) {
        if (i >= 0)
            remove_entry(ha, i, home_agent ? GONE_GOODBYE : GONE_NOT_HOME_AGENT);
        mip6_ha_update_next(ha);
        return 0;
    }
    bool is_new = i < 0;
    if (is_new)
        i = add_entry(ha, &h->src);
    if (i < 0)
        return mip6_ha_drop(ha, MIP6_DROP_NO_MEMORY, i);
    update_policy_view(ha, i, ra, &r);
    if (is_new)
        mip6_ha_trace(ha, MIP6_TRACE_PEER_NEW, 0, 0, NULL, &ha->list.peers[i].address);
    heed_times(ha, &ha->list.entries[i]);
    mip6_ha_trigger(ha);
    mip6_ha_update_next(ha);
    return 0;
}
