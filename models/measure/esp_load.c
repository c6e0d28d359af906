/* See esp_load.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/esp_load.h"

#include <math.h>

#include "models/measure/measure_internal.h"
#include "models/systems/ipsec.h"

static double seconds_without_esp(const model_home_agent_config *agent, model_passed_on passed)
{
    const double sending_s =
        agent->capacity_bps > 0 ? 8 * passed.bytes / (double)agent->capacity_bps : 0;
    return sending_s + passed.packets * (double)agent->per_packet_ns / 1e9;
}

static double unspent_share_of_agent(const model_measure *m, uint32_t agent)
{
    const model_places *places = m->setup.places;
    const model_server *server = &m->setup.agents[agent].server;
    const model_passed_on passed = model_ipsec_passed_on(places->ipsec, agent, true);
    if (passed.packets == 0 || server->capacity_bps == 0)
        return 0;
    const double packets = (double)m->agents[agent].offered_packets;
    const double bytes = (double)m->agents[agent].offered_bytes;
    const double protected_work =
        model_server_work_of_bits(server, packets - passed.packets, bytes - passed.bytes);
    const double passed_work = (double)server->capacity_bps / 8 *
        seconds_without_esp(&places->run->settings->agents[agent].own, passed);
    const double spent =
        fmax(protected_work + passed_work, model_server_work_of_packets(server, packets));
    return 1 - spent / model_server_work(server, packets, bytes);
}

double model_measure_unspent_esp_share(const model_measure *m)
{
    double largest = 0;
    for (uint32_t agent = 0; agent < m->setup.n_agents; agent++)
        largest = fmax(largest, unspent_share_of_agent(m, agent));
    return largest;
}
