/* Notices that the program lacks an edit of its checkout.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

/* Print a warning if this program is build/mip6sim or build/dev/mip6sim of a checkout whose
 * simulation code has changed since the program was built. */
void sim_stale_warn(void);
