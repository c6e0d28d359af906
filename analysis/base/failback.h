/* When a recovered agent becomes the VRRP master again (failback), it can interrupt nodes a second
 * time. Outage metrics include these interruptions, so displays must say so.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* Returns a static warning, without a final full stop, if a failback caused outages in any of the
 * runs `ids` ("1, 2"). Otherwise returns NULL. */
const char *analysis_failback_note(analysis_results *results, const char *ids);
