/* Which bindings may be moved, and the order in which policies are offered them.
 *
 * By time: bindings wait in two queues. All bindings of a queue wait equally long, so its head is
 * eligible first.
 *
 * By rate (candidates = by-rate): once a binding has waited, its next packet moves it to the list
 * of its rate class, which is half an octave wide. All rates decay alike. So the lists form a ring
 * that turns with time, and a binding need not change its list while its rate decays. The list that
 * drops out of the ring is appended to the idle bindings.
 *
 * By distance: bindings of nodes that are nearer to another agent have a second such ring, which is
 * offered first.
 *
 *   draft-deng section 8; PROTOCOL 4
 * SPDX-License-Identifier: BSD-2-Clause */

#include "ha_internal.h"

#define CLASSES MIP6_HA_RATE_CLASSES

/* ---- Lists ------------------------------------------------------------------------ */

static mip6_binding *of_link(mip6_link *link)
{
    return (mip6_binding *)((uint8_t *)link - offsetof(mip6_binding, link));
}

static void make_empty(mip6_link *list)
{
    list->next = list->prev = list;
}

static bool order_is_empty(const mip6_link *list)
{
    return list->next == list;
}

static void order_append(mip6_link *list, mip6_link *link)
{
    link->next = list;
    link->prev = list->prev;
    list->prev->next = link;
    list->prev = link;
}

static void order_take_out(mip6_link *link)
{
    link->prev->next = link->next;
    link->next->prev = link->prev;
}

/* Move all of `from` to the end of `list`, in O(1). */
static void order_append_all(mip6_link *list, mip6_link *from)
{
    if (order_is_empty(from))
        return;
    from->next->prev = list->prev;
    list->prev->next = from->next;
    from->prev->next = list;
    list->prev = from->prev;
    make_empty(from);
}

static void heed_head(mip6_ha *ha, unsigned order)
{
    mip6_link *list = &ha->order.queue[order].list;
    ha->order.queue[order].since_ns = order_is_empty(list) ? 0 : of_link(list->next)->since_ns;
}

void mip6_ha_order_init(mip6_ha *ha)
{
    mip6_move_lists *lists = &ha->order;
    for (unsigned i = 0; i < MIP6_N_QUEUES; i++)
        make_empty(&lists->queue[i].list);
    for (unsigned i = 0; i < CLASSES; i++)
        make_empty(&lists->by_rate[i]), make_empty(&lists->away[i]);
    make_empty(&lists->idle);
    make_empty(&lists->fixed);
    lists->rate_step_ns = mip6_ha_rate_tau_ns(ha->tuning) / MIP6_RATE_STEPS;
}

bool mip6_ha_is_fixed(const mip6_ha *ha, const mip6_addr *home)
{
    const mip6_ha_config *c = ha->config;
    return c->is_fixed && c->is_fixed(ha->shared->env.user, ha->cookie, home);
}

void mip6_ha_order_append(mip6_ha *ha, mip6_binding *b, mip6_ha_order order)
{
    assert(b->order == MIP6_ORDER_NONE && order != MIP6_ORDER_NONE && order < MIP6_N_QUEUES);
    b->since_ns = ha->now_ns;
    if (mip6_ha_is_fixed(ha, &b->node.key)) {
        b->order = MIP6_ORDER_FIXED;
        order_append(&ha->order.fixed, &b->link);
    } else {
        b->order = order & 15u;
        order_append(&ha->order.queue[order].list, &b->link);
        heed_head(ha, order);
    }
    if (ha->leaving)
        mip6_ha_leave_more(ha);
}

static bool has_rate_class(const mip6_binding *b)
{
    return b->order == MIP6_ORDER_RATED || b->order == MIP6_ORDER_AWAY;
}

void mip6_ha_order_remove(mip6_ha *ha, mip6_binding *b)
{
    if (b->order == MIP6_ORDER_NONE)
        return;
    order_take_out(&b->link);
    if (b->order < MIP6_N_QUEUES)
        heed_head(ha, b->order);
    ha->order.n_rated -= has_rate_class(b);
    b->order = MIP6_ORDER_NONE;
}

mip6_binding *mip6_ha_order_any(const mip6_ha *ha)
{
    const mip6_move_lists *lists = &ha->order;
    for (unsigned i = MIP6_ORDER_FRESH; i < MIP6_N_QUEUES; i++)
        if (!order_is_empty(&lists->queue[i].list))
            return of_link(lists->queue[i].list.next);
    for (unsigned i = 0; i < CLASSES && lists->n_rated > 0; i++)
        if (!order_is_empty(&lists->by_rate[i]) || !order_is_empty(&lists->away[i]))
            return of_link((order_is_empty(&lists->by_rate[i]) ? lists->away
                                                               : lists->by_rate)[i].next);
    if (!order_is_empty(&lists->idle))
        return of_link(lists->idle.next);
    return order_is_empty(&lists->fixed) ? NULL : of_link(lists->fixed.next);
}

/* ---- Eligibility ------------------------------------------------------------------ */

/* RegTIMEOUT: MinRtrAdvInterval / QSI, within the configured bounds. */
static int64_t reg_timeout_ns(const mip6_ha *ha)
{
    const mip6_ha_tuning *t = ha->tuning;
    int64_t floor_ns = t->reg_timeout_floor_ns ? t->reg_timeout_floor_ns
                                               : ha->config->ra_min_ns;
    if (ha->load.qsi == 0)
        return t->reg_timeout_max_ns > floor_ns ? t->reg_timeout_max_ns : floor_ns;
    int64_t ns = ha->config->ra_min_ns / ha->load.qsi;
    ns = ns < t->reg_timeout_max_ns ? ns : t->reg_timeout_max_ns;
    return ns > floor_ns ? ns : floor_ns;
}

/* How long a binding waits in a queue. ns: RegTIMEOUT. After a switch that is not resent it waits
 * at least as long as the rate limit for messages to its node demands (core/window.h). */
static int64_t wait_ns(const mip6_ha *ha, int64_t ns, unsigned order)
{
    int64_t least = 0;
    if (order == MIP6_ORDER_FRESH)
        least = ha->tuning->dwell_ra_intervals * ha->config->ra_min_ns;
    else if (!ha->tuning->resend)
        least = MIP6_WINDOW_TICKS * (INT64_C(1) << 20) / MIP6_WINDOW_MESSAGES + (1 << 20);
    return ns > least ? ns : least;
}

int64_t mip6_ha_order_eligible_ns(const mip6_ha *ha)
{
    const mip6_move_lists *lists = &ha->order;
    if (lists->n_rated > 0)
        return INT64_MIN;
    int64_t timeout_ns = reg_timeout_ns(ha), first = MIP6_NEVER;
    for (unsigned i = MIP6_ORDER_FRESH; i < MIP6_N_QUEUES; i++) {
        int64_t at = order_is_empty(&lists->queue[i].list)
                         ? MIP6_NEVER : lists->queue[i].since_ns + wait_ns(ha, timeout_ns, i);
        first = at < first ? at : first;
    }
    return first;
}

/* ---- By rate ---------------------------------------------------------------------- */

/* Below this rate_sum a binding is idle: 128 bytes in one time constant. */
#define IDLE_SUM (UINT64_C(1) << 15)
/* Classes by which a rate decays in one step (tau / 64): 2 log2(e) / 64, in units of 2^-24. */
#define FADING UINT64_C(756388)

/* About 256 * 2 log2(sum): linear between powers of two. */
static uint64_t classes_of(uint64_t sum)
{
    unsigned whole = 0;
    for (unsigned i = 32; i > 0; i /= 2)
        if (sum >> whole >> i)
            whole += i;
    uint64_t rest = whole > 8 ? sum >> (whole - 8) : sum << (8 - whole);
    return 2 * (whole * UINT64_C(256) + rest - 256);
}

/* Returns the logarithmic class of the rate `sum`, plus an offset that grows with the time `step`.
 * The offset cancels the decay of rates, so a binding without new traffic stays in its class. */
static uint64_t order_class_of(uint64_t sum, uint32_t step)
{
    return (classes_of(sum) + (step * FADING >> 16)) >> 8;
}

/* Remove classes from the ring whose rates have decayed below IDLE_SUM. */
static void order_turn(mip6_ha *ha)
{
    mip6_move_lists *lists = &ha->order;
    uint64_t lowest = order_class_of(IDLE_SUM, mip6_ha_rate_step(ha));
    for (unsigned i = 0; i < CLASSES && lists->lowest_class + i < lowest; i++) {
        order_append_all(&lists->idle, &lists->by_rate[(lists->lowest_class + i) % CLASSES]);
        order_append_all(&lists->idle, &lists->away[(lists->lowest_class + i) % CLASSES]);
    }
    lists->lowest_class = lowest;
}

/* Is another agent that reports its load nearer to the node? */
static bool is_away(const mip6_ha *ha, const mip6_binding *b)
{
    const mip6_ha_config *c = ha->config;
    void *user = ha->shared->env.user;
    int64_t own = c->delay_ns ? c->delay_ns(user, &b->care_of, &c->global) : 0;
    for (uint32_t i = 0; own > 0 && i < ha->list.n; i++)
        if (ha->list.peers[i].has_load &&
            c->delay_ns(user, &b->care_of, &ha->list.peers[i].address) < own)
            return true;
    return false;
}

static void append_by_rate(mip6_ha *ha, mip6_binding *b, uint64_t class, bool away)
{
    order_turn(ha);
    mip6_move_lists *lists = &ha->order;
    uint64_t most = lists->lowest_class + CLASSES - 1;
    class = class < most ? class : most;
    mip6_link *ring = away ? lists->away : lists->by_rate;
    order_append(class < lists->lowest_class ? &lists->idle : &ring[class % CLASSES], &b->link);
    b->order = away ? MIP6_ORDER_AWAY : MIP6_ORDER_RATED;
    lists->n_rated++;
}

void mip6_ha_order_travelled(mip6_ha *ha, mip6_binding *b)
{
    if (!ha->config->delay_ns || !has_rate_class(b))
        return;
    mip6_ha_order_remove(ha, b);
    append_by_rate(ha, b, order_class_of(b->rate_sum, b->rate_step), is_away(ha, b));
}

bool mip6_ha_order_has_waited(const mip6_ha *ha, const mip6_binding *b)
{
    return b->since_ns + wait_ns(ha, reg_timeout_ns(ha), b->order) <= ha->now_ns;
}

void mip6_ha_order_count(mip6_ha *ha, mip6_binding *b, uint64_t bytes)
{
    bool rated = has_rate_class(b);
    uint64_t before = rated ? order_class_of(b->rate_sum, b->rate_step) : 0;
    mip6_ha_rate_add(ha, b, bytes);
    if (ha->tuning->candidates != MIP6_CANDIDATES_BY_RATE || b->order == MIP6_ORDER_NONE ||
        b->order == MIP6_ORDER_FIXED)
        return;
    uint64_t class = order_class_of(b->rate_sum, b->rate_step);
    if (rated ? class == before : !mip6_ha_order_has_waited(ha, b))
        return;
    bool away = rated ? b->order == MIP6_ORDER_AWAY : is_away(ha, b);
    mip6_ha_order_remove(ha, b);
    append_by_rate(ha, b, class, away);
}

/* Take one binding of each rate class, highest rate first, then a second one of each, and so on. n:
 * number of bindings found before. */
static uint32_t collect_ring(const mip6_move_lists *lists, const mip6_link *ring,
                             mip6_binding *found[MIP6_MAX_CANDIDATES], uint32_t n, uint32_t most)
{
    const mip6_link *end[CLASSES];      /* of the classes that have more bindings, and... */
    mip6_link *next[CLASSES];           /* ... the next binding of each */
    unsigned more = 0;
    for (unsigned k = CLASSES; k-- > 0;) {
        end[more] = &ring[(lists->lowest_class + k) % CLASSES];
        next[more] = end[more]->next;
        more += next[more] != end[more];
    }
    while (more > 0 && n < most) {
        unsigned all = more;
        more = 0;
        for (unsigned i = 0; i < all && n < most; i++) {
            found[n++] = of_link(next[i]);
            end[more] = end[i];
            next[more] = next[i]->next;
            more += next[more] != end[more];
        }
    }
    return n;
}

static uint32_t collect_by_rate(mip6_ha *ha, mip6_binding *found[MIP6_MAX_CANDIDATES])
{
    mip6_move_lists *lists = &ha->order;
    uint32_t n = 0;
    order_turn(ha);
    if (ha->config->delay_ns)
        n = collect_ring(lists, lists->away, found, n, MIP6_MAX_CANDIDATES / 2);
    n = collect_ring(lists, lists->by_rate, found, n, MIP6_MAX_CANDIDATES);
    for (mip6_link *l = lists->idle.next; l != &lists->idle && n < MIP6_MAX_CANDIDATES; l = l->next)
        found[n++] = of_link(l);
    return n;
}

/* ---- Candidates ------------------------------------------------------------------- */

/* Append eligible bindings to the n found before, longest wait first. */
static uint32_t collect_oldest(mip6_ha *ha, mip6_binding *found[MIP6_MAX_CANDIDATES], uint32_t n)
{
    mip6_link *next[MIP6_N_QUEUES];
    int64_t until[MIP6_N_QUEUES];
    for (unsigned i = MIP6_ORDER_FRESH; i < MIP6_N_QUEUES; i++) {
        next[i] = ha->order.queue[i].list.next;
        until[i] = ha->now_ns - wait_ns(ha, reg_timeout_ns(ha), i);
    }
    while (n < MIP6_MAX_CANDIDATES) {
        mip6_binding *best = NULL;
        for (unsigned i = MIP6_ORDER_FRESH; i < MIP6_N_QUEUES; i++) {
            mip6_binding *b = next[i] == &ha->order.queue[i].list ? NULL : of_link(next[i]);
            if (b && b->since_ns <= until[i] && (!best || b->since_ns < best->since_ns))
                best = b;
        }
        if (!best)
            break;
        found[n++] = best;
        next[best->order] = best->link.next;
    }
    return n;
}

uint32_t mip6_ha_order_collect(mip6_ha *ha, mip6_binding *found[MIP6_MAX_CANDIDATES])
{
    uint32_t n = ha->order.n_rated > 0 ? collect_by_rate(ha, found) : 0;
    return collect_oldest(ha, found, n);
}
