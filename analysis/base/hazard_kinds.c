/* See hazard_kinds.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/hazard_kinds.h"

#include <glib.h>
#include <string.h>

#define TRY_PRIORITY "Try home-agents.signalling-priority = on"

/* The first row that matches counts. */
static const analysis_hazard_kind kinds[] = {
    {"unreliable", .beginning = "the results are unreliable"},
    {"late-start", .beginning = "the start may bias the results: the measurement begins"},
    {"start", .beginning = "the start may bias"},
    {"oracle", .beginning = "the oracle is no ideal"},
    {"bypass", .beginning = "delays are those of tunnelled"},
    {"no-bypass", .beginning = "no packet used route optimisation"},
    {"backhaul", .beginning = "the backhaul of site"},
    {"abandoned", .beginning = "reassigned nodes lose their"},
    {"clipped-capacity", .beginning = "the policy takes capacities"},
    {"rounded-gaps", .beginning = "packet gaps are rounded"},
    {"dropped-switches", "reassignments were ordered, but lost or delayed",
     "full queues dropped enough switch messages to hinder reassignments", TRY_PRIORITY},
    {"failed-reassignments", .beginning = "reassignments were ordered"},
    {"false-failover", "an agent declared a working peer",
     "an agent declared a working peer down", TRY_PRIORITY},
    {"dropped-registrations", "full queues dropped registration",
     "full queues dropped many registration messages, which can prolong outages", TRY_PRIORITY},
    {"stalled-discovery", "home agent discovery stalled",
     "home agent discovery stalled at a failed agent",
     "If your anchors have no anycast address, set mobile-nodes.discovery = direct"},
    {"refresh-phase", "nodes refresh their bindings",
     "nodes refresh their bindings in phase, so outages depend on the time of the failure",
     "Set mobile-nodes.start-window to the refresh interval, and let the warm-up and the failure "
     "come after it"},
    {"misdirected-switches", "switch messages went to",
     "several switch messages went to cells that their nodes had left, which can prolong outages",
     "To exclude that, set mobility.model = static"},
    {"rejection", "agents refused sessions at max-bindings, which also",
     "agents refused sessions at max-bindings, which also counts the stale bindings of ended "
     "sessions", "To free them sooner, set mobile-nodes.session-goodbye = on"},
    {"rejection", "agents refused sessions at max-bindings",
     "agents refused sessions at max-bindings, which left them without service until accepted",
     "Raise max-bindings or add agents"},
    {"group-limit", "max-bindings limits each VRRP group",
     "max-bindings limits each VRRP group, not each agent",
     "Divide it by the most groups that one agent may serve"},
    {"unreported-drain", "heartbeats do not report",
     "heartbeats do not report an agent that stops after a drain, which prolonged outages",
     "For a detected failure, use kind = crash"},
    {"long-drain", "a drain took over",
     "a drain took over 30 s longer than drain-time, which shortened the downtime and may lower "
     "the loss", "For a fixed downtime, use kind = crash"},
    {"hang", .beginning = "a hung agent "},
    {"late-packets", .beginning = "most lost packets"},
    {"full-master", "the queue of a master",
     "the queue of a master dropped many packets before any failure, since standbys forward "
     "nothing",
     "To share the load, use more groups (active-standby:N), up to one for each agent"},
};

static const analysis_hazard_kind *kind_beginning(const char *text)
{
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++)
        if (g_str_has_prefix(text, kinds[i].beginning))
            return &kinds[i];
    return NULL;
}

const analysis_hazard_kind *analysis_hazard_kind_of(const char *note, const char **text)
{
    const analysis_hazard_kind *kind = kind_beginning(note);
    while (!kind && strstr(note, ", ")) {
        note = strstr(note, ", ") + strlen(", ");
        kind = kind_beginning(note);
    }
    if (kind && text)
        *text = note;
    return kind;
}

bool analysis_hazard_is(const char *note, const char *name)
{
    const analysis_hazard_kind *kind = analysis_hazard_kind_of(note, NULL);
    return kind && strcmp(kind->name, name) == 0;
}

static void hazard_in_sql(sqlite3_context *context, int n, sqlite3_value **arguments)
{
    (void)n;
    const char *text = (const char *)sqlite3_value_text(arguments[0]);
    const analysis_hazard_kind *kind = text ? kind_beginning(text) : NULL;
    if (kind)
        sqlite3_result_text(context, kind->name, -1, SQLITE_STATIC);
}

void analysis_hazard_register(sqlite3 *db)
{
    sqlite3_create_function(db, "hazard", 1, SQLITE_UTF8, NULL, hazard_in_sql, NULL, NULL);
}
