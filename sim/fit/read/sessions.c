/* See sessions.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/sessions.h"

sim_measured_sessions *sim_measured_sessions_new(void)
{
    sim_measured_sessions *sessions = g_new0(sim_measured_sessions, 1);
    for (int i = 0; i < SIM_SESSION_PARTS; i++)
        sessions->parts[i] = g_array_new(FALSE, FALSE, sizeof(sim_measured_session));
    sessions->gateways = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    return sessions;
}

void sim_measured_sessions_free(sim_measured_sessions *sessions)
{
    for (int i = 0; i < SIM_SESSION_PARTS; i++)
        g_array_unref(sessions->parts[i]);
    g_hash_table_unref(sessions->gateways);
    g_free(sessions);
}
