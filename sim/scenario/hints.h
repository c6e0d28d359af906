/* Says how to correct the sections, keys and values of a scenario. The texts are to be appended to
 * an error, and are kept until the program ends.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/scenario/scenario.h"

/* The keys of simulations as "section.key" or "section NAME.key", freed with the array. */
GPtrArray *sim_key_paths(const sim_group *const *groups, size_t n_groups);

/* For a header whose first word is no section. */
const char *sim_hint_section(const sim_request *request, const char *word);
/* For a section that needs a name: ", or [home-agents]" for [home-agent]; may be "". */
const char *sim_hint_unnamed_section(const sim_request *request, const char *word);
/* For a key that the section lacks. Only `group` and `variant` of the section are read. */
const char *sim_hint_key(const sim_request *request, const sim_section *section, const char *key);
/* For a key that only another variant of the section has. */
const char *sim_hint_foreign_key(const sim_section *section, const char *key);
/* For a model or policy that does not exist: its name, without a profile that is not at fault, and
 * the hint. by_option: --policy names it. defined: the policy variants to offer, or NULL. */
const char *sim_hint_variant(const sim_group *group, const char *wanted, bool by_option,
                             const sim_policy_variant *defined);
/* For a value that cannot be read: its correction, or else what the key means; may be "". */
const char *sim_hint_value(const sim_request *request, const sim_section *section,
                           const sim_key *key, const char *value);
