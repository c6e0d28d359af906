/* models/network/link: departures to the nanosecond, drop-tail against a plain reference, loss.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/network/link.h"

#include <criterion/criterion.h>

#include "aborts.h"
#include "net_fixture.h"

static fixture f;
static taker a, b;
static model_link wire;

static void start(const model_link_config *config)
{
    fixture_init(&f);
    taker_add(&a, &f, "a");
    taker_add(&b, &f, "b");
    fixture_seal(&f);
    taker_start(&a);
    model_link_init(&wire, &f.net, config);
}

static void finish(void)
{
    model_link_clear(&wire);
    fixture_clear(&f);
}

static void send_at(uint64_t identity, uint32_t bytes, int64_t at_ns)
{
    sim_packet *p = make_packet(&a, identity, bytes);
    model_book_sent(&f.net, &a.account, p, at_ns);
    int64_t arrives_ns = model_link_cross(&wire, &a.account, p, at_ns, a.id, b.id);
    if (arrives_ns != SIM_NEVER)
        model_post_arrival(&f.net, p, b.id, arrives_ns);
}

static void send(uint64_t identity, uint32_t bytes)
{
    send_at(identity, bytes, sim_now(f.net.engine));
}

Test(models_link, serialises_then_propagates)
{
    /* 1000 bytes at 8 Mbit/s take 1 ms. */
    model_link_config c = {.rate_bps = 8000000, .delay_ns = 5000};
    start(&c);
    run_to(&f, 100);
    send(1, 1000);
    send(2, 500);
    run_to(&f, 3000000);
    send(3, 1000);
    run_to(&f, 9000000);
    cr_assert_eq(b.n, 3);
    cr_assert_eq(b.arrivals[0].time_ns, 100 + 1000000 + 5000);
    cr_assert_eq(b.arrivals[1].time_ns, 100 + 1500000 + 5000, "it waits for the first");
    cr_assert_eq(b.arrivals[2].time_ns, 3000000 + 1000000 + 5000, "the link was idle");
    cr_assert_eq(b.arrivals[0].src, a.id);
    finish();
}

/* Packets arrive at least 1 ns after they were sent. If one sender's packets arrive at the same
 * time, they are handled in the order in which they were made. */
Test(models_link, without_rate_and_delay_packets_come_at_once_in_order)
{
    model_link_config c = {0};
    start(&c);
    run_to(&f, 50);
    for (uint64_t i = 0; i < 3; i++)
        send(i, 100);
    run_to(&f, 1000);
    for (unsigned i = 0; i < 3; i++) {
        cr_assert_eq(b.arrivals[i].time_ns, 51);
        cr_assert_eq(b.arrivals[i].identity, i);
    }
    finish();
}

/* 100 bytes at 7 Mbit/s take 114285.714 ns. Only the time at which a packet leaves is rounded down,
 * so rounding errors do not add up. */
Test(models_link, rounding_does_not_drift)
{
    model_link_config c = {.rate_bps = 7000000};
    start(&c);
    run_to(&f, 1);
    for (uint64_t i = 0; i < 700; i++)
        send(i, 100);
    run_to(&f, 100000000);
    cr_assert_eq(b.n, 700);
    for (int64_t k = 1; k <= 700; k++)
        cr_assert_eq(b.arrivals[k - 1].time_ns, 1 + k * 800 * 1000 / 7);
    finish();
}

/* Without a rate a link is a delay, so a packet may enter it ahead of time. */
Test(models_link, a_link_without_a_rate_takes_packets_ahead_of_time)
{
    model_link_config c = {.delay_ns = 10};
    start(&c);
    run_to(&f, 1);
    send_at(1, 100, 1000);
    send(2, 100);
    run_to(&f, 5000);
    cr_assert_eq(b.arrivals[0].time_ns, 11);
    cr_assert_eq(b.arrivals[0].identity, 2);
    cr_assert_eq(b.arrivals[1].time_ns, 1010);
    finish();
}

Test(models_link, a_link_with_a_rate_does_not, EXPECT_ABORT)
{
    model_link_config c = {.rate_bps = 8000000, .delay_ns = 10};
    start(&c);
    run_to(&f, 1);
    send_at(1, 100, 1000);
}

/* Packets waiting or in transmission at now_ns, which must not go back. */
static uint32_t occupancy(int64_t now_ns)
{
    while (model_departures_first_ns(&wire.departures) <= now_ns)
        model_departures_take(&wire.departures);
    return wire.departures.used;
}

Test(models_link, occupancy_ends_at_the_departure)
{
    model_link_config c = {.rate_bps = 8000000, .delay_ns = 700000000, .limit_packets = 9};
    start(&c);
    run_to(&f, 1000);
    send(1, 1000);
    send(2, 200);
    cr_assert_eq(occupancy(1000), 2);
    cr_assert_eq(wire.departures.bytes, 1200);
    cr_assert_eq(occupancy(1000 + 999999), 2);
    cr_assert_eq(occupancy(1000 + 1000000), 1);
    cr_assert_eq(wire.departures.bytes, 200);
    cr_assert_eq(occupancy(1000 + 1200000), 0);
    run_to(&f, 900000000);
    finish();
}

/* Compares the queue with a reference that stores all departures, and counts them anew for each
 * packet. At 800 Mbit/s, 100 bytes take exactly 1000 ns. */
typedef struct reference {
    int64_t departs[2000];
    uint32_t bytes[2000];
    uint32_t n;
} reference;

static bool reference_accepts(reference *r, const model_link_config *c, int64_t now,
                              uint32_t bytes)
{
    int64_t packets = 0, sum = 0, last = now;
    for (uint32_t i = 0; i < r->n; i++) {
        if (r->departs[i] > now) {
            packets++;
            sum += r->bytes[i];
        }
        if (r->departs[i] > last)
            last = r->departs[i];
    }
    if ((c->limit_packets && packets + 1 > c->limit_packets) ||
        (c->limit_bytes && sum + bytes > c->limit_bytes))
        return false;
    r->departs[r->n] = last + 10 * (int64_t)bytes;
    r->bytes[r->n++] = bytes;
    return true;
}

static void against_reference(const model_link_config *c, uint64_t seed)
{
    static reference r;
    sim_stream random = sim_stream_init(seed, 0, "test", "link");
    uint32_t accepted = 0, lost = 0;
    r.n = 0;
    start(c);
    for (uint32_t i = 0; i < 2000; i++) {
        run_to(&f, sim_now(f.net.engine) + (int64_t)sim_below(sim_stream_u64(&random), 1600));
        uint32_t bytes = 48 + (uint32_t)sim_below(sim_stream_u64(&random), 200);
        if (reference_accepts(&r, c, sim_now(f.net.engine), bytes))
            accepted++;
        else
            lost++;
        send(i, bytes);
        cr_assert_eq(a.account.lost, lost, "packet %u", i);
    }
    run_to(&f, sim_now(f.net.engine) + 1000000000);
    cr_assert_eq(b.n, accepted);
    cr_assert_gt(lost, 100, "the test must fill the queue");
    cr_assert_gt(accepted, 100);
    for (uint32_t i = 0; i < b.n; i++)
        cr_assert_eq(b.arrivals[i].time_ns, r.departs[i] + c->delay_ns);
    cr_assert_eq(a.detail.lost_packets[MODEL_CAUSE_LINK_FULL], lost);
    finish();
}

Test(models_link, drop_tail_is_exact_in_packets)
{
    against_reference(&(model_link_config){
        .rate_bps = 800000000, .delay_ns = 77, .limit_packets = 5}, 1);
}

Test(models_link, drop_tail_is_exact_in_bytes)
{
    against_reference(&(model_link_config){
        .rate_bps = 800000000, .delay_ns = 77, .limit_bytes = 700}, 2);
}

Test(models_link, drop_tail_is_exact_in_both_and_grows_its_ring)
{
    against_reference(&(model_link_config){
        .rate_bps = 800000000, .delay_ns = 77, .limit_packets = 40, .limit_bytes = 5600}, 3);
}

/* Whether a packet is lost does not depend on other packets or on their order. */
Test(models_link, loss_belongs_to_the_packet)
{
    model_link_config c = {.rate_bps = 8000000000, .loss_ppm = 100000};
    start(&c);
    static bool came[2][3000];
    for (unsigned turn = 0; turn < 2; turn++) {
        run_to(&f, 1000000000 * (turn + 1));
        b.n = 0;
        for (unsigned i = 0; i < 3000; i++) {
            uint64_t identity = turn ? 2999 - i : i;
            if (turn == 0 || identity % 3 == 0)
                send(identity, 100);
        }
        run_to(&f, 1000000000 * (turn + 1) + 500000000);
        for (unsigned i = 0; i < b.n; i++)
            came[turn][b.arrivals[i].identity] = true;
    }
    unsigned lost = 0;
    for (unsigned i = 0; i < 3000; i++) {
        lost += !came[0][i];
        if (i % 3 == 0)
            cr_assert_eq(came[0][i], came[1][i], "packet %u", i);
    }
    cr_assert(lost > 240 && lost < 360, "10 %% of 3000 within 3.6 deviations: %u", lost);
    finish();
}

Test(models_link, hops_make_draws_independent)
{
    model_link_config c = {.loss_ppm = 500000};
    start(&c);
    unsigned same = 0;
    for (uint64_t i = 0; i < 1000; i++) {
        sim_packet *p = make_packet(&a, i, 100);
        same += model_link_loss(&wire, p, 1, 0, 1) == model_link_loss(&wire, p, 2, 0, 1);
        model_consume(&f.net, &a.account, p);
    }
    cr_assert(same > 430 && same < 570, "%u", same);
    finish();
}
