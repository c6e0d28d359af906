/* sim/engine: packets come from pools, are counted, copied and shared.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <string.h>

#include "aborts.h"
#include "sim/engine/packet.h"

Test(engine_packet, a_new_packet_is_clean_and_has_room)
{
    sim_packet_pool *pool = sim_packet_pool_new();
    static const size_t sizes[] = {0, 1, 48, 152, 153, 1280, 1500, 1560, 1561, 9000, 65439};
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        for (int again = 0; again < 2; again++) {
            sim_packet *p = sim_packet_new(pool, sizes[i]);
            cr_assert_eq(p->head, SIM_PACKET_HEADROOM);
            cr_assert_geq(p->cap, p->head + sizes[i]);
            cr_assert_eq(p->flow, SIM_NO_FLOW);
            cr_assert_eq(p->refs, 1);
            cr_assert(p->len == 0 && !p->next && !p->virtual_bytes && !p->identity && !p->agent
                      && !p->message && !p->hops && !p->created_ns && !p->ifindex);
            p->len = (uint16_t)sizes[i];
            memset(p->bytes, 0xa5, p->cap);
            p->identity = p->virtual_bytes = 77;
            p->agent = p->message = p->hops = 7;
            sim_packet_unref(pool, p);
        }
    }
    cr_assert_eq(sim_packet_pool_live(pool), 0);
    sim_packet_pool_free(pool);
}

Test(engine_packet, memory_is_used_again)
{
    sim_packet_pool *pool = sim_packet_pool_new();
    sim_packet *first = sim_packet_new(pool, 48);
    sim_packet_unref(pool, first);
    cr_assert_eq(sim_packet_new(pool, 100), first);
    sim_packet_unref(pool, first);
    sim_packet *big = sim_packet_new(pool, 1280);
    cr_assert_neq(big, first);
    sim_packet_unref(pool, big);
    cr_assert_eq(sim_packet_new(pool, 1500), big);
    sim_packet_unref(pool, big);
    sim_packet_pool_free(pool);
}

Test(engine_packet, many_at_once_do_not_overlap)
{
    enum { N = 3000 };
    static sim_packet *all[N];
    sim_packet_pool *pool = sim_packet_pool_new();
    for (unsigned i = 0; i < N; i++) {
        all[i] = sim_packet_new(pool, i % 3 ? 48 : 1280);
        cr_assert_eq((uintptr_t)all[i] % 8, 0);
        memset(all[i]->bytes, (int)(i & 0xff), all[i]->cap);
        all[i]->number = i;
    }
    cr_assert_eq(sim_packet_pool_live(pool), N);
    for (unsigned i = 0; i < N; i++) {
        cr_assert_eq(all[i]->number, i);
        for (unsigned k = 0; k < all[i]->cap; k++)
            if (all[i]->bytes[k] != (i & 0xff))
                cr_assert(false, "packet %u, byte %u", i, k);
        sim_packet_unref(pool, all[i]);
    }
    sim_packet_pool_free(pool);
}

Test(engine_packet, the_last_reference_gives_it_back)
{
    sim_packet_pool *pool = sim_packet_pool_new();
    sim_packet *p = sim_packet_new(pool, 48);
    cr_assert_eq(sim_packet_ref(p), p);
    sim_packet_ref(p);
    sim_packet_unref(pool, p);
    sim_packet_unref(pool, p);
    cr_assert_eq(sim_packet_pool_live(pool), 1);
    cr_assert_eq(p->refs, 1);
    sim_packet_unref(pool, p);
    cr_assert_eq(sim_packet_pool_live(pool), 0);
    sim_packet_pool_free(pool);
}

Test(engine_packet, a_packet_not_given_back_is_a_bug, EXPECT_ABORT)
{
    sim_packet_pool *pool = sim_packet_pool_new();
    sim_packet_new(pool, 48);
    sim_packet_pool_free(pool);
}

static void count_packet(void *user, const sim_packet *packet)
{
    cr_assert_eq(packet->flow, 7);
    ++*(unsigned *)user;
}

Test(engine_packet, each_visits_live_packets_of_flows_whatever_their_size)
{
    sim_packet_pool *pool = sim_packet_pool_new();
    static const size_t sizes[] = {48, 1500, 9000, 65439};
    enum { N = sizeof sizes / sizeof *sizes };
    sim_packet *all[N], *signalling = sim_packet_new(pool, 9000);
    for (unsigned i = 0; i < N; i++) {
        all[i] = sim_packet_new(pool, sizes[i]);
        all[i]->flow = 7;
    }
    for (unsigned left = N + 1; left-- > 0;) {
        unsigned n = 0;
        sim_packet_pool_each(pool, count_packet, &n);
        cr_assert_eq(n, left);
        if (left > 0)
            sim_packet_unref(pool, all[left - 1]);
    }
    sim_packet_unref(pool, signalling);
    sim_packet_pool_free(pool);
}
