/* What the offered load alone says about the values of a plan. The search of a large network uses
 * this to choose its runs. It still simulates the values on both sides of the limit.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/setup.h"

/* The values that are not ruled out with any failure; all values if there is no such value. policy:
 * the index in the setup of the policy that `search` belongs to. */
capacity_range capacity_possible_values(const capacity_setup *setup, guint policy,
                                   const capacity_policy *search);
