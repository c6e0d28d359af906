/* The features of support_table.c that no single key reveals. Each function says whether a scenario
 * has one of them. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"

/* Agents and links. */
bool model_has_tiny_buffer(const model_settings *s);
bool model_has_small_home_link_buffer(const model_settings *s);
bool model_has_critical_deep_queue(const model_settings *s);
bool model_has_too_many_peers(const model_settings *s);
bool model_has_heavy_signalling(const model_settings *s);
bool model_has_unprotected_start(const model_settings *s);
bool model_has_unprotected_failure(const model_settings *s);
bool model_has_agent_change_in_warm_up(const model_settings *s);
bool model_has_join_at_session_limit(const model_settings *s);
bool model_has_slow_reports(const model_settings *s);

/* Nodes. */
bool model_has_classes(const model_settings *s);
bool model_has_trace(const model_settings *s);
bool model_has_brief_sessions(const model_settings *s);
bool model_has_silent_departures(const model_settings *s);
bool model_has_travel_between_sites(const model_settings *s);

/* Traffic. */
bool model_has_non_poisson_traffic(const model_settings *s);
bool model_has_stepped_elastic_traffic(const model_settings *s);
bool model_has_demand_change_in_warm_up(const model_settings *s);

/* Policies. */
bool model_has_policy_file(const model_settings *s);
bool model_has_reassignment_by_age(const model_settings *s);
bool model_has_reassignment_by_queue(const model_settings *s);
bool model_has_instantaneous_signal(const model_settings *s);
bool model_has_saturated_counts(const model_settings *s);

/* Other sections. */
bool model_has_ipsec(const model_settings *s);
bool model_has_ipsec_payload(const model_settings *s);
bool model_has_virtual_agents_or_links(const model_settings *s);
bool model_has_threat(const model_settings *s);
bool model_has_scripted_loss(const model_settings *s);
bool model_has_scripted_data_loss(const model_settings *s);
bool model_has_numbered_data_loss(const model_settings *s);
