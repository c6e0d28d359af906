/* The nodes that an agent has told to leave. It counts them until their reassignment is confirmed,
 * which takes a round trip and Duplicate Address Detection. A rule that does not subtract them
 * sheds the same excess again and again in that time.
 * SPDX-License-Identifier: BSD-2-Clause */

#ifndef MIP6_POLICY_LEAVING_H
#define MIP6_POLICY_LEAVING_H

#include "mip6_policy.h"

static inline uint64_t mip6_leaving_nodes(const mip6_view *view)
{
    uint64_t n = 0;
    for (uint32_t i = 0; i < view->n_peers; i++)
        n += view->peers[i].unanswered;
    return n;
}

#endif
