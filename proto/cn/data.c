/* The correspondent's data path.
 *
 *   RFC 6275 sections 9.3.1 and 9.3.2
 * SPDX-License-Identifier: BSD-2-Clause */

#include "../core/icmp.h"
#include "../core/tunnel.h"
#include "cn.h"

#include <string.h>

static mip6_verdict cn_drop(mip6_cn *cn, mip6_route *route, mip6_drop cause)
{
    mip6_cn_ignore(cn, cause);
    route->cause = cause;
    return MIP6_DROP;
}

/* The library cannot read the packet: deliver it if the host may understand it, else drop it. */
static mip6_verdict cn_refuse(mip6_cn *cn, const mip6_packet *p, mip6_route *route, mip6_drop cause)
{
    bool ours = p->len >= MIP6_IPV6_HEADER &&
                memcmp(p->data + 24, cn->config->address.b, 16) == 0;
    return ours && mip6_is_for_host(p->data, p->len, p->virtual_bytes, cause)
               ? MIP6_DELIVER : cn_drop(cn, route, cause);
}

/* Make the home address the packet's source. Removes a destination options header of the usual
 * layout; in others, swaps the two addresses. */
static void consume_home_option(mip6_packet *p, const mip6_header *h)
{
    uint8_t *option = p->data + MIP6_IPV6_HEADER;
    bool alone = h->home_offset == MIP6_IPV6_HEADER + MIP6_HOA_HEADER - 16 &&
                 option[1] == MIP6_HOA_HEADER / 8 - 1;
    if (!alone) {
        memcpy(p->data + h->home_offset, h->src.b, 16);
        memcpy(p->data + 8, h->home.b, 16);
        return;
    }
    uint8_t next_header = option[0];
    mip6_shift_headers(p, MIP6_IPV6_HEADER, (int)MIP6_HOA_HEADER);
    p->data[6] = next_header;
    memcpy(p->data + 8, h->home.b, 16);
}

/* Section 9.3.1: a Home Address option must agree with a binding, except in IPsec packets. */
static mip6_verdict from_mobile(mip6_cn *cn, const mip6_header *h, mip6_packet *p,
                                mip6_route *route, int64_t now_ns)
{
    cn_binding *b = mip6_cn_find_live(cn, &h->home, now_ns);
    if (mip6_wants_binding(h) && (!b || !mip6_addr_equal(&b->care_of, &h->src))) {
        mip6_cn_binding_error(cn, h, MIP6_BE_NO_BINDING, now_ns);
        return cn_drop(cn, route, MIP6_DROP_NO_BINDING);
    }
    consume_home_option(p, h);
    if (b)
        b->unreachable = 0;
    return MIP6_DELIVER;
}

/* Does the error quote a packet to which insert_routing_header had added its header? */
static bool has_own_routing_header(const mip6_cn *cn, const mip6_icmp_error *e)
{
    const uint8_t *p = e->packet, *rh = p + MIP6_IPV6_HEADER;
    return e->packet_len >= MIP6_IPV6_HEADER + MIP6_RH2_HEADER && p[6] == MIP6_NH_ROUTING &&
           rh[1] == MIP6_RH2_HEADER / 8 - 1 && rh[2] == 2 &&
           memcmp(p + 8, cn->config->address.b, 16) == 0;
}

/* Applications know neither care-of address nor routing header. Sections 9.3.2, 9.3.4. */
static void on_error(mip6_cn *cn, mip6_packet *p, const mip6_header *h, mip6_icmp_error *e,
                     int64_t now_ns)
{
    mip6_cn_on_icmp(cn, e, now_ns);
    if (!has_own_routing_header(cn, e))
        return;
    uint8_t *quoted = p->data + (e->packet - p->data);
    mip6_addr home;
    memcpy(home.b, quoted + MIP6_IPV6_HEADER + 8, 16);
    mip6_icmp_remove_header(quoted, MIP6_RH2_HEADER, e);
    memcpy(quoted + MIP6_RH2_HEADER + 24, home.b, 16);
    mip6_icmp_rewrite(p, &h->src, e);
}

static bool cn_is_local(const mip6_message *m)
{
    return m->kind != MIP6_MSG_DATA && m->kind != MIP6_MSG_OTHER &&
           m->kind != MIP6_MSG_ICMP_ERROR;
}

mip6_verdict mip6_cn_input(mip6_cn *cn, const mip6_rx *rx, mip6_packet *packet,
                           mip6_route *route, int64_t now_ns)
{
    mip6_header h;
    mip6_message m;
    mip6_drop cause = MIP6_DROP_NONE;
    bool plain = !cn->config->route_optimise;
    (void)rx;
    memset(route, 0, sizeof *route);
    if (mip6_is_udp(packet->data, packet->len, packet->virtual_bytes) &&
        memcmp(packet->data + 24, cn->config->address.b, 16) == 0)
        return MIP6_DELIVER;
    if (mip6_decode_header(packet->data, packet->len, packet->virtual_bytes, &h, &cause) != 0)
        return cn_refuse(cn, packet, route, cause);
    if (!mip6_addr_equal(&h.dst, &cn->config->address))
        return cn_drop(cn, route, MIP6_DROP_NOT_FOR_US);
    /* Signalling, or what a node without Mobile IPv6 answers with an error. */
    if (h.next_header == MIP6_NH_MOBILITY || (plain && (h.has_home || h.segments_left > 0)))
        return MIP6_LOCAL;
    if (h.has_final)
        return cn_drop(cn, route, plain ? MIP6_DROP_UNKNOWN_HEADER : MIP6_DROP_NOT_FOR_US);
    if (mip6_decode(packet->data, packet->len, packet->virtual_bytes, &h, &m, &cause) != 0)
        return cn_refuse(cn, packet, route, cause);
    if (plain)
        return MIP6_DELIVER;
    if (h.has_home)
        return from_mobile(cn, &h, packet, route, now_ns);
    if (m.kind == MIP6_MSG_ICMP_ERROR)
        on_error(cn, packet, &h, &m.u.icmp, now_ns);
    return cn_is_local(&m) ? MIP6_LOCAL : MIP6_DELIVER;
}

/* Section 9.3.2. The checksum remains right, because it covers the final destination. */
static void insert_routing_header(const mip6_addr *care_of, mip6_packet *p)
{
    mip6_shift_headers(p, MIP6_IPV6_HEADER, -(int)MIP6_RH2_HEADER);
    uint8_t *to = p->data, *rh = to + MIP6_IPV6_HEADER;
    memset(rh, 0, 8);
    rh[0] = to[6];
    rh[1] = MIP6_RH2_HEADER / 8 - 1;
    rh[2] = 2;      /* type */
    rh[3] = 1;      /* segments left */
    memcpy(rh + 8, to + 24, 16);
    to[6] = MIP6_NH_ROUTING;
    memcpy(to + 24, care_of->b, 16);
}

const mip6_addr *mip6_cn_care_of(const mip6_cn *cn, const mip6_addr *home, int64_t now_ns)
{
    const cn_binding *b = mip6_cn_find_live(cn, home, now_ns);
    return b && !mip6_addr_equal(&b->care_of, home) ? &b->care_of : NULL;
}

mip6_verdict mip6_cn_output(mip6_cn *cn, mip6_packet *packet, mip6_route *route,
                            int64_t now_ns)
{
    mip6_addr dst;
    memset(route, 0, sizeof *route);
    assert(packet->len >= MIP6_IPV6_HEADER && packet->headroom >= MIP6_RH2_HEADER);
    if (cn->live == 0 || packet->data[6] == MIP6_NH_HOPOPTS || mip6_is_nd(packet) ||
        mip6_get16(packet->data + 4) > UINT16_MAX - MIP6_RH2_HEADER)
        return MIP6_SEND_ON;
    memcpy(dst.b, packet->data + 24, 16);
    cn_binding *b = mip6_cn_find_live(cn, &dst, now_ns);
    if (b)
        b->used = true;
    if (!b || mip6_addr_equal(&b->care_of, &dst))   /* if equal, the node is at home */
        return MIP6_SEND_ON;
    insert_routing_header(&b->care_of, packet);
    route->mtu = mip6_icmp_fragment_mtu(b->narrow, packet, MIP6_RH2_HEADER);
    return MIP6_SEND_ON;
}
