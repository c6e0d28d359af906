/* See activity.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/live/activity.h"

#include <glib.h>
#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/live/transit.h"

struct live_activity {
    int fd;                     /* a packet socket whose buffer holds only a few packets */
};

static bool set_activity_filter(int fd)
{
    struct sock_filter code[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, (uint32_t)(SKF_AD_OFF + SKF_AD_PKTTYPE)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, PACKET_OUTGOING, 0, 7),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, (uint32_t)(SKF_AD_OFF + SKF_AD_PROTOCOL)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ETH_P_IPV6, 0, 5),
        BPF_STMT(BPF_LD | BPF_B | BPF_ABS, 6),      /* the next header */
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, LIVE_TRANSIT, 3, 0),
        BPF_STMT(BPF_LD | BPF_B | BPF_ABS, 24),     /* the first byte of the destination */
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, 0xfe, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, 1),
        BPF_STMT(BPF_RET | BPF_K, 0),
    };
    const struct sock_fprog program = {.len = G_N_ELEMENTS(code), .filter = code};
    return setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) == 0;
}

live_activity *live_activity_new(int ifindex)
{
    const int smallest = 0;
    const struct sockaddr_ll at = {.sll_family = AF_PACKET, .sll_protocol = g_htons(ETH_P_ALL),
                                   .sll_ifindex = ifindex};
    live_activity *a = g_new(live_activity, 1);
    a->fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (a->fd >= 0 && set_activity_filter(a->fd) &&
        setsockopt(a->fd, SOL_SOCKET, SO_RCVBUF, &smallest, sizeof smallest) == 0 &&
        bind(a->fd, (const struct sockaddr *)&at, sizeof at) == 0)
        return a;
    live_activity_free(a);
    return NULL;
}

void live_activity_free(live_activity *a)
{
    if (a && a->fd >= 0)
        close(a->fd);
    g_free(a);
}

bool live_activity_take(live_activity *a)
{
    enum { MOST = 16 };         /* more than the buffer holds; a busy sender must not stall us */
    char byte;
    unsigned taken = 0;
    while (taken < MOST && recv(a->fd, &byte, sizeof byte, MSG_DONTWAIT) >= 0)
        taken++;
    return taken > 0;
}
