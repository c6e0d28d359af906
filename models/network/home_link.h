/* The home link: a full-duplex Ethernet switch. Each member has its own port, with rate, delay and
 * loss.
 *
 * A unicast frame goes to the port of the member that has the destination address. If members share
 * an address, the frame goes to the port where the address was last used as a source. A multicast
 * is one event at the link, which calls the receivers.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/base/net.h"
#include "models/network/link.h"

typedef struct model_home_link_config {
    model_link_config port;     /* link from a member to the switch */
    const char *name;           /* of the link's entity; NULL: "home-link". Borrowed */
    bool floods;                /* multicasts ignore groups */
} model_home_link_config;

typedef struct model_home_link model_home_link;

#define MODEL_NO_MEMBER UINT32_MAX

model_home_link *model_home_link_new(model_net *net, const model_home_link_config *config);
void model_home_link_free(model_home_link *link);
sim_id model_home_link_id(const model_home_link *link);
model_account *model_home_link_account(model_home_link *link);

/* If so, frames must be sent at the current time (link.h). */
static inline bool model_home_link_has_queue(const model_home_link *link)
{
    const model_home_link_config *const *config = (const model_home_link_config *const *)link;
    return model_link_has_queue(&(*config)->port);
}

/* ---- members ---- */

typedef struct model_home_link_member {
    sim_id id;
    mip6_lladdr lladdr;         /* unique on the link */
    void *self;                 /* for the callbacks */
    /* Called when a unicast frame is sent to the member, where it arrives at at_ns. Takes the
     * reference. If this is NULL, or ports have queues, the member's entity gets an event when the
     * frame arrives (model_home_link_receive). */
    void (*frame)(void *self, sim_packet *frame, int64_t at_ns);
    /* Called when a multicast arrives. The link keeps the reference and does the accounting. */
    void (*multicast)(void *self, sim_packet *packet, int64_t now_ns);
    model_account *account;     /* for losses at this port, and for multicasts */
    bool filtered;              /* the link's filter can keep multicasts from it */
} model_home_link_member;

/* Call after sim_engine_seal. Returns the member's number for the calls below, which is valid until
 * model_home_link_leave. */
uint32_t model_home_link_join(model_home_link *link, const model_home_link_member *member);
void model_home_link_leave(model_home_link *link, uint32_t member);
/* A member that is down neither sends nor receives, but stays in its groups. */
void model_home_link_set_up(model_home_link *link, uint32_t member, bool up);
bool model_home_link_is_up(model_home_link *link, uint32_t member);
/* Like model_home_link_set_up with false. cause: why the member's frames are lost from now on. */
void model_home_link_cut(model_home_link *link, uint32_t member, unsigned cause);

/* ---- multicast groups ---- */

/* Joins are counted. */
void model_home_link_group_join(model_home_link *link, uint32_t member, const mip6_addr *group);
void model_home_link_group_leave(model_home_link *link, uint32_t member, const mip6_addr *group);

/* Members of a group, or those that a filter selects for a multicast. */
enum { MODEL_MOST_RECEIVERS = 8 };
typedef struct model_receivers {
    uint32_t n;                 /* if above MODEL_MOST_RECEIVERS, `all` is incomplete */
    sim_id all[MODEL_MOST_RECEIVERS];
} model_receivers;
/* Selects the filtered members that need a multicast. If it returns NULL or an incomplete list, all
 * of them get it. The result is borrowed until the next call. */
typedef const model_receivers *model_home_link_filter(void *user, const sim_packet *packet,
                                                      int64_t now_ns);
void model_home_link_set_filter(model_home_link *link, model_home_link_filter *filter, void *user);
/* Some members may have left the link. */
void model_home_link_group(const model_home_link *link, const mip6_addr *group,
                           model_receivers *out);

/* ---- frames ---- */

/* Send a frame at at_ns to packet->lladdr_dst; sets lladdr_src. The caller has booked the frame as
 * sent. Takes the reference. */
void model_home_link_send(model_home_link *link, uint32_t member, sim_packet *packet,
                          int64_t at_ns);
/* Like model_home_link_send, but now, and from the address packet->lladdr_src. Several members may
 * share it, as the address of a virtual router (RFC 5798 section 7.2). */
void model_home_link_send_as(model_home_link *link, uint32_t member, sim_packet *packet);

/* The member that now gets the frames for a shared address, or MODEL_NO_MEMBER. */
uint32_t model_home_link_learned(const model_home_link *link, const mip6_lladdr *shared);

/* Call when a member's entity gets an event with a frame. Returns the frame, or NULL if it is lost.
 * member: MODEL_NO_MEMBER if the entity has left the link. */
sim_packet *model_home_link_receive(model_home_link *link, uint32_t member,
                                    model_account *account, const sim_event *event);
