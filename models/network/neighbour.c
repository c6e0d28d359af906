/* Neighbour cache: address resolution and neighbour unreachability detection.
 *
 *   RFC 4861 sections 7.2.2, 7.2.3, 7.2.5, 7.3.3
 *
 * There may be a million entries, so only those in INCOMPLETE and PROBE have timers. A REACHABLE
 * entry becomes STALE when it is next used (the note in 7.3.3). DELAY takes the same time for all
 * entries, so these are in a queue.
 *
 * The IsRouter flag is not stored, because the cache belongs to a router, which has no default
 * router.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/network/neighbour.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

#include "models/base/object_pool.h"
#include "models/base/table.h"
#include "models/fluid/fluid.h"
#include "sim/engine/eventset.h"

typedef enum state { INCOMPLETE = 1, REACHABLE, STALE, DELAY, PROBE } state;

/* An entry, and the time when its state ends or the next solicitation is due. */
typedef struct due {
    uint64_t when;          /* time in ns << 8 | the entry's `prefix` */
    uint64_t iid;           /* as in the entry */
} due;

/* Further data of an entry in INCOMPLETE or PROBE, which waits for an advertisement. */
typedef struct wait {
    due due;                /* when to send the next solicitation */
    uint32_t queued;        /* packets, of which each may stand for many */
    uint8_t sent;           /* solicitations in this state */
    bool is_resumed;        /* INCOMPLETE: begun by a packet that is not simulated */
    int64_t resumes_ns;     /* when such a packet comes after this wait has failed; 0: none does */
    struct wait *next, *previous;   /* in the list of timers */
    sim_packet *head, *tail;        /* INCOMPLETE: packets that wait for the address */
} wait;

typedef struct entry {
    uint8_t state;
    uint8_t prefix;         /* index in `prefixes` of the address's prefix (first 64 bits) */
    mip6_lladdr lladdr;
    uint64_t iid;           /* the address's interface identifier (last 64 bits) */
    union {
        int64_t until_ns;   /* REACHABLE, DELAY: when the state times out */
        wait *wait;         /* INCOMPLETE, PROBE */
    };
} entry;

static_assert(sizeof(entry) == 24, "there may be a million");

/* Usually the home prefix and fe80::/64. */
enum { MAX_PREFIXES = 255 };
/* An array of this many dues takes 1 MB. */
enum { DELAYS_AT_ONCE = 1 << 16 };

struct model_neighbour_cache {
    const model_neighbour_config *config;
    const model_neighbour_ops *ops;
    void *self;
    model_table entries;
    uint64_t prefixes[MAX_PREFIXES];
    unsigned n_prefixes;
    model_object_pool waits;
    wait *first, *last;     /* list of timers, by time, then address */
    /* Queue of entries in DELAY, by time, then address: arrays of DELAYS_AT_ONCE dues. An entry
     * that leaves DELAY early stays in the queue until it is the first. */
    GPtrArray *delays;
    guint first_delay, end_delay;   /* numbers in this queue: of its first entry, after its last */
    /* Solicitations that packets which are not simulated will cause, by time: the first one, and
     * all others. Each is the first probe of an entry in DELAY, or begins to resolve an address
     * that has no entry. `later` is NULL if packets have no followers. */
    due announced;
    sim_eventset *later;
};

static uint64_t neighbour_half(const mip6_addr *address, unsigned which)
{
    uint64_t half;
    memcpy(&half, address->b + 8 * which, sizeof half);
    return half;
}

static mip6_addr neighbour_address_of(const model_neighbour_cache *cache, uint8_t prefix,
                                      uint64_t iid)
{
    mip6_addr a;
    memcpy(a.b, &cache->prefixes[prefix], sizeof cache->prefixes[prefix]);
    memcpy(a.b + 8, &iid, sizeof iid);
    return a;
}

static uint64_t hash_entry(const void *user, const void *cell)
{
    (void)user;
    return model_table_mix(((const entry *)cell)->iid);
}

model_neighbour_cache *model_neighbour_cache_new(const model_neighbour_config *config,
                                                 const model_neighbour_ops *ops, void *self,
                                                 bool fluid)
{
    assert(config->queue_packets >= 1 && config->probes >= 1 && config->retrans_ns >= 1);
    model_neighbour_cache *cache = g_new0(model_neighbour_cache, 1);
    cache->config = config;
    cache->ops = ops;
    cache->self = self;
    cache->later = fluid ? sim_eventset_new() : NULL;
    model_object_pool_init(&cache->waits, sizeof(wait));
    cache->delays = g_ptr_array_new_with_free_func(g_free);
    model_table_init(&cache->entries, sizeof(entry), 0, hash_entry, NULL);
    return cache;
}

/* ---- Timers ------------------------------------------------------------------------ */

static due due_at(const entry *e, int64_t at_ns)
{
    return (due){(uint64_t)at_ns << 8 | e->prefix, e->iid};     /* 56 bits suffice for two years */
}

static int64_t due_time_of(const due *d)
{
    return (int64_t)(d->when >> 8);
}

static uint8_t prefix_at(const due *d)
{
    return (uint8_t)d->when;
}

static bool before(const model_neighbour_cache *cache, const due *a, const due *b)
{
    if (due_time_of(a) != due_time_of(b))
        return due_time_of(a) < due_time_of(b);
    mip6_addr x = neighbour_address_of(cache, prefix_at(a), a->iid);
    mip6_addr y = neighbour_address_of(cache, prefix_at(b), b->iid);
    return memcmp(&x, &y, sizeof x) < 0;
}

/* All timers run for the same time, so a new timer belongs at or near the end of the list. */
static void start_timer(model_neighbour_cache *cache, wait *w, const entry *e, int64_t now_ns)
{
    wait *behind = cache->last;
    w->due = due_at(e, now_ns + cache->config->retrans_ns);
    while (behind && before(cache, &w->due, &behind->due))
        behind = behind->previous;
    w->previous = behind;
    w->next = behind ? behind->next : cache->first;
    *(w->next ? &w->next->previous : &cache->last) = w;
    *(behind ? &behind->next : &cache->first) = w;
}

static void stop_timer(model_neighbour_cache *cache, wait *w)
{
    *(w->next ? &w->next->previous : &cache->last) = w->previous;
    *(w->previous ? &w->previous->next : &cache->first) = w->next;
}

/* ---- Entries -------------------------------------------------------------------- */

static entry *neighbour_entry_at(const model_neighbour_cache *cache, uint64_t prefix, uint64_t iid)
{
    const model_table *t = &cache->entries;
    entry *all = t->cells;
    uint32_t i = model_table_first(t, model_table_mix(iid));
    while (all[i].state != 0 && !(all[i].iid == iid && cache->prefixes[all[i].prefix] == prefix))
        i = model_table_next(t, i);
    return all[i].state ? &all[i] : NULL;
}

static entry *neighbour_entry_of(const model_neighbour_cache *cache, const mip6_addr *address)
{
    return neighbour_entry_at(cache, neighbour_half(address, 0), neighbour_half(address, 1));
}

static entry *neighbour_find(model_neighbour_cache *cache, const mip6_addr *address, int64_t now_ns)
{
    entry *e = neighbour_entry_of(cache, address);
    if (e && e->state == REACHABLE && now_ns >= e->until_ns)
        e->state = STALE;
    return e;
}

static uint8_t prefix_of(model_neighbour_cache *cache, const mip6_addr *address)
{
    unsigned i = 0;
    while (i < cache->n_prefixes && cache->prefixes[i] != neighbour_half(address, 0))
        i++;
    assert(i < MAX_PREFIXES);
    if (i == cache->n_prefixes)
        cache->prefixes[cache->n_prefixes++] = neighbour_half(address, 0);
    return (uint8_t)i;
}

static entry *neighbour_create(model_neighbour_cache *cache, const mip6_addr *address)
{
    uint64_t iid = neighbour_half(address, 1);
    entry *e = model_table_add(&cache->entries, model_table_mix(iid));
    *e = (entry){.state = STALE, .prefix = prefix_of(cache, address), .iid = iid};
    return e;
}

/* ---- DELAY ---------------------------------------------------------------------- */

static due *delay_at(const model_neighbour_cache *cache, guint i)
{
    return (due *)cache->delays->pdata[i / DELAYS_AT_ONCE] + i % DELAYS_AT_ONCE;
}

static const due *first_delay(const model_neighbour_cache *cache)
{
    return cache->first_delay < cache->end_delay ? delay_at(cache, cache->first_delay) : NULL;
}

static void drop_first_delay(model_neighbour_cache *cache)
{
    if (++cache->first_delay == cache->end_delay) {
        cache->first_delay = cache->end_delay = 0;
    } else if (cache->first_delay == DELAYS_AT_ONCE) {
        g_ptr_array_remove_index(cache->delays, 0);
        cache->first_delay = 0;
        cache->end_delay -= DELAYS_AT_ONCE;
    }
}

static entry *entry_due(const model_neighbour_cache *cache, const due *d)
{
    return neighbour_entry_at(cache, cache->prefixes[prefix_at(d)], d->iid);
}

/* NULL if the entry has left DELAY early. */
static entry *delayed(const model_neighbour_cache *cache, const due *d)
{
    entry *e = entry_due(cache, d);
    return e && e->state == DELAY && e->until_ns == due_time_of(d) ? e : NULL;
}

/* Removes outdated elements from the front of the queue. */
static void skip_delays(model_neighbour_cache *cache)
{
    for (const due *d; (d = first_delay(cache)) != NULL && !delayed(cache, d);)
        drop_first_delay(cache);
}

/* RFC 4861 7.3.3: a packet is sent to a STALE neighbour. The place of the new element is at or near
 * the end of the queue, as with timers. */
static void set_delay(model_neighbour_cache *cache, entry *e, int64_t now_ns)
{
    e->state = DELAY;
    e->until_ns = now_ns + cache->config->delay_first_ns;
    due new = due_at(e, e->until_ns);
    guint i = cache->end_delay++;
    if (i / DELAYS_AT_ONCE == cache->delays->len)
        g_ptr_array_add(cache->delays, g_new(due, DELAYS_AT_ONCE));
    for (; i > cache->first_delay && before(cache, &new, delay_at(cache, i - 1)); i--)
        *delay_at(cache, i) = *delay_at(cache, i - 1);
    *delay_at(cache, i) = new;
}

/* ---- announced packets ----------------------------------------------------------- */

/* The payload of an event is the number of the prefix. */
static void add_announced(model_neighbour_cache *cache, due new)
{
    due first = cache->announced;
    if (first.when == 0 || new.when < first.when) {
        cache->announced = new;
        new = first;
    }
    if (new.when != 0)
        sim_eventset_push(cache->later, due_time_of(&new), new.iid,
                          GUINT_TO_POINTER(prefix_at(&new)));
}

static due take_announced(model_neighbour_cache *cache)
{
    int64_t at_ns;
    void *prefix;
    due first = cache->announced, *next = &cache->announced;
    *next = (due){0};
    if (sim_eventset_pop(cache->later, INT64_MAX, &at_ns, &next->iid, &prefix))
        next->when = (uint64_t)at_ns << 8 | GPOINTER_TO_UINT(prefix);
    return first;
}

/* When the first follower after at_ns comes, of a packet that comes at now_ns; 0 if none does. */
static int64_t follower_after(const sim_packet *packet, int64_t now_ns, int64_t at_ns)
{
    const sim_followers *f = &packet->followers;
    int64_t span_ns = f->span_us * INT64_C(1000);
    if (f->n <= 1 || now_ns + span_ns < at_ns)
        return 0;
    int64_t gap_ns = MAX(1, span_ns / f->n);
    return at_ns + gap_ns - (f->evenly ? MAX(at_ns - now_ns, 0) % gap_ns : 0);
}

/* `packet` may have followers, which are not simulated (fluid.h). If one of them would find the
 * entry STALE, set the entry to DELAY now. Probes start when that packet would have caused them.
 * If one would find the entry deleted, note when it begins to resolve the address again. */
static void note_followers(model_neighbour_cache *cache, entry *e, const sim_packet *packet,
                           int64_t now_ns)
{
    const model_neighbour_config *c = cache->config;
    if (e->state == INCOMPLETE || e->state == PROBE) {
        wait *w = e->wait;
        int64_t fails_ns = due_time_of(&w->due) + (c->probes - w->sent) * c->retrans_ns;
        int64_t at_ns = follower_after(packet, now_ns, fails_ns);
        if (at_ns > 0 && (w->resumes_ns == 0 || at_ns < w->resumes_ns))
            w->resumes_ns = at_ns;
        return;
    }
    int64_t stale_ns = e->state == REACHABLE ? follower_after(packet, now_ns, e->until_ns) : 0;
    if (stale_ns == 0)
        return;
    e->state = DELAY;
    e->until_ns = stale_ns + c->delay_first_ns;
    add_announced(cache, due_at(e, e->until_ns));
}

/* ---- INCOMPLETE and PROBE ------------------------------------------------------- */

static wait *begin_wait(model_neighbour_cache *cache, entry *e, state s, int64_t now_ns)
{
    wait *w = model_object_pool_get(&cache->waits);
    e->state = (uint8_t)s;
    e->wait = w;
    start_timer(cache, w, e, now_ns);
    return w;
}

static sim_packet *end_wait(model_neighbour_cache *cache, entry *e)
{
    if (e->state != INCOMPLETE && e->state != PROBE)
        return NULL;
    wait *w = e->wait;
    sim_packet *waited = w->head;
    stop_timer(cache, w);
    model_object_pool_put(&cache->waits, w);
    return waited;
}

static sim_packet *neighbour_take(sim_packet **queue)
{
    sim_packet *packet = *queue;
    if (!packet)
        return NULL;
    *queue = packet->next;
    packet->next = NULL;
    return packet;
}

/* If the queue overflows, the oldest packets are lost (RFC 4861 7.2.2). */
static void neighbour_enqueue(const model_neighbour_cache *cache, wait *w, sim_packet *packet,
                              int64_t now_ns)
{
    packet->next = NULL;
    packet->queued_ns = now_ns;
    if (w->head)
        w->tail->next = packet;
    else
        w->head = packet;
    w->tail = packet;
    if (w->queued < cache->config->queue_packets)
        w->queued++;
    else
        cache->ops->failed(cache->self, neighbour_take(&w->head), MODEL_CAUSE_RESOLVING);
}

/* The number of packets that `packet` has announced and that have arrived since. Includes `packet`
 * itself, unless an earlier packet has announced it. */
static uint64_t neighbour_came(const sim_packet *packet, int64_t now_ns)
{
    const sim_followers *f = &packet->followers;
    int64_t waited_us = MIN((now_ns - packet->queued_ns) / 1000, (int64_t)f->span_us);
    uint64_t itself = packet->past_us == 0;
    return itself + (f->span_us > 0 ? f->n * (uint64_t)waited_us / f->span_us : 0);
}

/* The number of packets that wait for an address beyond the limit of the queue. Counts all packets
 * for which the simulated ones stand. */
static uint64_t neighbour_excess(const model_neighbour_cache *cache, const entry *e, int64_t now_ns)
{
    uint64_t came = 0, all = 0, most = (uint64_t)cache->config->queue_packets;
    if (e->state != INCOMPLETE)
        return 0;
    for (const sim_packet *p = e->wait->head; p; p = p->next) {
        came += neighbour_came(p, now_ns);
        all += p->count;
    }
    if (e->wait->is_resumed)    /* no waiting sample has announced the first packets */
        came = all;
    if (came <= most)
        return 0;
    /* `all` includes packets from before the first solicitation. If that was not answered, they
     * would have waited in vain, too. */
    return e->wait->sent == 1 || all < came ? came - most : all * (came - most) / came;
}

/* Returns the next packet that has room, for at least one of the packets that it stands for. Loses
 * the oldest ones, *excess in all. */
static sim_packet *take_with_room(const model_neighbour_cache *cache, sim_packet **waited,
                                  uint64_t *excess)
{
    sim_packet *packet;
    while ((packet = neighbour_take(waited)) != NULL && *excess > 0) {
        /* The batches of a sample's fragments are equally old, so they share the loss. */
        uint64_t batches = 1;
        for (const sim_packet *p = *waited; p && p->followers.fragment > 0; p = p->next)
            batches++;
        uint32_t lost = (uint32_t)MIN(*excess / batches, packet->count);
        *excess -= lost;
        if (lost < packet->count) {
            if (lost > 0)
                cache->ops->shed(cache->self, packet, lost);
            break;
        }
        cache->ops->failed(cache->self, packet, MODEL_CAUSE_RESOLVING);
    }
    return packet;
}

/* Removes the entry first, because `failed` may look up addresses and create entries. */
static void delete(model_neighbour_cache *cache, entry *e, int64_t now_ns)
{
    uint64_t excess = neighbour_excess(cache, e, now_ns);
    if (e->wait->resumes_ns > 0)
        add_announced(cache, due_at(e, e->wait->resumes_ns));
    sim_packet *waited = end_wait(cache, e), *packet;
    model_table_remove(&cache->entries, e);
    while ((packet = take_with_room(cache, &waited, &excess)) != NULL)
        cache->ops->failed(cache->self, packet, MODEL_CAUSE_NO_NEIGHBOUR);
}

void model_neighbour_cache_free(model_neighbour_cache *cache, sim_packet_pool *packets)
{
    if (!cache)
        return;
    for (wait *w = cache->first; w; w = w->next)
        for (sim_packet *packet; (packet = neighbour_take(&w->head));)
            sim_packet_unref(packets, packet);
    model_object_pool_clear(&cache->waits);
    g_ptr_array_free(cache->delays, TRUE);
    sim_eventset_free(cache->later);
    model_table_clear(&cache->entries);
    g_free(cache);
}

/* ---- States --------------------------------------------------------------------- */

/* s: REACHABLE or STALE. If packets have waited for a STALE neighbour, sending them changes its
 * state to DELAY. */
static void set_known(model_neighbour_cache *cache, entry *e, state s, int64_t now_ns)
{
    uint64_t excess = neighbour_excess(cache, e, now_ns);
    sim_packet *waited = end_wait(cache, e), *packet;
    mip6_lladdr lladdr = e->lladdr;
    bool was_delayed = e->state == DELAY;
    e->state = (uint8_t)s;
    e->until_ns = now_ns + cache->config->reachable_ns;
    if (was_delayed)
        skip_delays(cache);
    if (waited && s == STALE)
        set_delay(cache, e, now_ns);
    const model_fluid_hold hold = {.from_ns = waited ? waited->queued_ns : 0, .until_ns = now_ns,
                                   .most_packets = cache->config->queue_packets};
    while ((packet = take_with_room(cache, &waited, &excess)) != NULL) {
        model_fluid_held_back(packet, &hold);
        cache->ops->resolved(cache->self, packet, &lladdr, now_ns++);
    }
}

static void neighbour_solicit(model_neighbour_cache *cache, const entry *e)
{
    e->wait->sent++;
    mip6_addr target = neighbour_address_of(cache, e->prefix, e->iid);
    mip6_lladdr lladdr = e->lladdr;
    cache->ops->solicit(cache->self, &target, e->state == PROBE ? &lladdr : NULL);
}

/* ---- Events ------------------------------------------------------------------------ */

bool model_neighbour_lookup(model_neighbour_cache *cache, const mip6_addr *target,
                            sim_packet *packet, mip6_lladdr *lladdr, int64_t now_ns)
{
    entry *e = neighbour_find(cache, target, now_ns);
    if (!e) {
        e = neighbour_create(cache, target);
        neighbour_enqueue(cache, begin_wait(cache, e, INCOMPLETE, now_ns), packet, now_ns);
        neighbour_solicit(cache, e);
        if (cache->later)
            note_followers(cache, e, packet, now_ns);
        return false;
    }
    if (e->state == STALE)
        set_delay(cache, e, now_ns);
    if (cache->later)
        note_followers(cache, e, packet, now_ns);
    if (e->state == INCOMPLETE) {
        neighbour_enqueue(cache, e->wait, packet, now_ns);
        return false;
    }
    *lladdr = e->lladdr;
    return true;
}

bool model_neighbour_is_settled(model_neighbour_cache *cache, const mip6_addr *target,
                                const sim_packet *packet, int64_t at_ns, mip6_lladdr *lladdr)
{
    entry *e = neighbour_entry_of(cache, target);
    if (!e || !(e->state == DELAY || e->state == PROBE ||
                (e->state == REACHABLE && at_ns < e->until_ns)))
        return false;
    if (cache->later)
        note_followers(cache, e, packet, at_ns);
    *lladdr = e->lladdr;
    return true;
}

const mip6_lladdr *model_neighbour_peek(const model_neighbour_cache *cache,
                                        const mip6_addr *address)
{
    const entry *e = neighbour_entry_of(cache, address);
    return e && e->state != INCOMPLETE ? &e->lladdr : NULL;
}

void model_neighbour_advertised(model_neighbour_cache *cache, const mip6_nd *na, int64_t now_ns)
{
    entry *e = neighbour_find(cache, &na->target, now_ns);
    if (!e)
        return;
    if (e->state == INCOMPLETE) {
        if (!na->has_lladdr)
            return;
        e->lladdr = na->lladdr;
        set_known(cache, e, na->solicited ? REACHABLE : STALE, now_ns);
        return;
    }
    bool differs = na->has_lladdr && !mip6_lladdr_equal(&na->lladdr, &e->lladdr);
    if (differs && !na->override) {     /* case I of 7.2.5 */
        if (e->state == REACHABLE)
            set_known(cache, e, STALE, now_ns);
        return;
    }
    if (differs)                        /* case II of 7.2.5 */
        e->lladdr = na->lladdr;
    if (na->solicited)
        set_known(cache, e, REACHABLE, now_ns);
    else if (differs)
        set_known(cache, e, STALE, now_ns);
}

void model_neighbour_heard(model_neighbour_cache *cache, const mip6_addr *address,
                           const mip6_lladdr *lladdr, int64_t now_ns)
{
    entry *e = neighbour_find(cache, address, now_ns);
    if (!e)
        e = neighbour_create(cache, address);
    else if (e->state != INCOMPLETE && mip6_lladdr_equal(lladdr, &e->lladdr))
        return;
    e->lladdr = *lladdr;
    set_known(cache, e, STALE, now_ns);
}

int64_t model_neighbour_next_expiry(const model_neighbour_cache *cache)
{
    const due *d = first_delay(cache);
    int64_t at_ns = MIN(cache->first ? due_time_of(&cache->first->due) : SIM_NEVER,
                        d ? due_time_of(d) : SIM_NEVER);
    return cache->announced.when ? MIN(at_ns, due_time_of(&cache->announced)) : at_ns;
}

/* RFC 4861 7.2.2, 7.3.3. */
static void solicit_again(model_neighbour_cache *cache, wait *w, int64_t now_ns)
{
    entry *e = entry_due(cache, &w->due);
    if (w->sent == cache->config->probes) {
        const mip6_addr target = neighbour_address_of(cache, e->prefix, e->iid);
        if (cache->ops->unanswered)
            cache->ops->unanswered(cache->self, &target);
        delete(cache, e, now_ns);
        return;
    }
    stop_timer(cache, w);
    start_timer(cache, w, e, now_ns);
    neighbour_solicit(cache, e);
}

static void start_probing(model_neighbour_cache *cache, entry *e, int64_t now_ns)
{
    begin_wait(cache, e, PROBE, now_ns);
    skip_delays(cache);
    neighbour_solicit(cache, e);
}

/* A packet that is not simulated finds no entry. */
static void resume_resolving(model_neighbour_cache *cache, const due *d, int64_t now_ns)
{
    const mip6_addr target = neighbour_address_of(cache, prefix_at(d), d->iid);
    entry *e = neighbour_create(cache, &target);
    begin_wait(cache, e, INCOMPLETE, now_ns)->is_resumed = true;
    neighbour_solicit(cache, e);
}

void model_neighbour_expire(model_neighbour_cache *cache, int64_t now_ns)
{
    while (cache->announced.when && due_time_of(&cache->announced) <= now_ns) {
        due d = take_announced(cache);
        entry *e = delayed(cache, &d);
        if (e)
            start_probing(cache, e, now_ns);
        else if (!entry_due(cache, &d))
            resume_resolving(cache, &d, now_ns);
    }
    while (model_neighbour_next_expiry(cache) <= now_ns) {
        const due *d = first_delay(cache);
        wait *w = cache->first;
        if (!w || (d && before(cache, d, &w->due)))
            start_probing(cache, delayed(cache, d), now_ns);
        else
            solicit_again(cache, w, now_ns);
    }
}

const void *model_neighbour_place(const model_neighbour_cache *cache, const mip6_addr *address)
{
    const model_table *t = &cache->entries;
    const entry *all = t->cells;
    return &all[model_table_first(t, model_table_mix(neighbour_half(address, 1)))];
}
