/* Notices that the program lacks an edit of its checkout.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>

/* Each command without --quiet sets this, and its first sim_stale_warn clears it. */
extern bool sim_stale_check_is_due;
/* Print a warning if this program is build/mip6sim or build/dev/mip6sim of a checkout whose
 * simulation code has changed since the program was built. Batches call it for their commands. */
void sim_stale_warn(void);
