/* Detects bindings that have outlived an isolation of this agent.
 *
 * While the agent is cut off, its nodes may register with other agents, whose announcements it does
 * not hear. If such a node returns, its update looks like a refresh, but the neighbours send its
 * packets to the other agent. So this agent must announce the address again.
 *
 *   RFC 6275 section 10.4.1; PROTOCOL 6
 * SPDX-License-Identifier: BSD-2-Clause */

#include "ha_internal.h"

/* Every agent advertises at least once in MaxRtrAdvInterval. An agent that has never heard another
 * one may simply be alone. */
static bool is_link_silent(const mip6_ha *ha)
{
    return ha->silence.has_heard &&
           ha->now_ns - ha->silence.heard_ns > mip6_ha_ra_max_interval_ns(ha);
}

void mip6_ha_advertisement_heard(mip6_ha *ha)
{
    if (is_link_silent(ha))
        ha->silence.ended_ns = ha->now_ns;
    ha->silence.has_heard = true;
    ha->silence.heard_ns = ha->now_ns;
}

bool mip6_ha_missed_registration(const mip6_ha *ha, const mip6_binding *b, uint16_t sequence)
{
    /* A node numbers its updates to all agents in one sequence, so a registration with another
     * agent leaves a gap. */
    bool has_gap = (uint16_t)(sequence - b->sequence) > 1;
    int64_t updated_ns = b->timer.due_ns - mip6_ha_lifetime_ns(b);
    return has_gap && (is_link_silent(ha) || ha->silence.ended_ns > updated_ns);
}
