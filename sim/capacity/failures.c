/* See failures.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/failures.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/each.h"
#include "models/config/config_sites.h"
#include "models/config/config_system.h"

/* Up to this number, all combinations are tried. The greedy search would save little, and it misses
 * failures that are costly only together. */
enum { MOST_COMBINATIONS = 21 };

capacity_failure *capacity_failure_copy(const capacity_failure *f)
{
    capacity_failure *copy = g_new(capacity_failure, 1);
    *copy = (capacity_failure){g_strdupv(f->agents), g_strdup(f->name), f->is_site, f->partial};
    return copy;
}

void capacity_failure_free(capacity_failure *f)
{
    if (!f)
        return;
    g_strfreev(f->agents);
    g_free(f->name);
    g_free(f);
}

const char *capacity_site_of(const model_settings *s, uint32_t agent)
{
    uint32_t site = s->sites ? s->sites->of_agent[agent] : MODEL_NO_INDEX;
    return site == MODEL_NO_INDEX ? NULL : model_site_name(s->sites, site);
}

char *capacity_kind(const model_settings *s, uint32_t agent)
{
    const model_home_agent_config *own = &s->agents[agent].own;
    const char *site = capacity_site_of(s, agent);
    bool standby = s->system->kind == MODEL_SYSTEM_ACTIVE_STANDBY;
    const int64_t settings[] = {
        own->capacity_bps, own->capacity_pps, own->per_packet_ns, own->queue_packets,
        own->queue_bytes, own->preference, own->legacy, own->max_bindings, own->join_ns,
        model_settings_has_links(s) ? model_settings_entry_share(s, agent) : 0,
        standby ? model_system_priority(s, agent, 0) : 0};
    GString *kind = g_string_new(site);
    for (size_t i = 0; i < G_N_ELEMENTS(settings); i++)
        g_string_append_printf(kind, " %" PRId64, settings[i]);
    for (size_t i = 0; i < s->agents[agent].n_failures; i++) {
        const model_failure *f = &s->agents[agent].failures[i];
        g_string_append_printf(kind, " %d %" PRId64 " %" PRId64, (int)f->kind, f->at_ns,
                               f->until_ns);
    }
    return g_string_free(kind, FALSE);
}

/* agents: borrowed names. name NULL: the failure is named after the agents. */
static capacity_failure *failure_of_agents(const GPtrArray *agents, const char *name)
{
    capacity_failure *f = g_new0(capacity_failure, 1);
    f->agents = g_new0(char *, agents->len + 1);
    for (guint i = 0; i < agents->len; i++)
        f->agents[i] = g_strdup(agents->pdata[i]);
    f->is_site = name != NULL;
    f->name = name ? g_strdup(name) : g_strjoinv(", ", f->agents);
    return f;
}

static GPtrArray *failure_list_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)capacity_failure_free);
}

/* Group the names of the agents that may still fail by kind, in arrays. */
static GPtrArray *agents_by_kind(const model_settings *s, GPtrArray *down)
{
    GPtrArray *kinds = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    g_autoptr(GHashTable) known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (uint32_t i = 0; i < s->n_agents; i++) {
        if (g_ptr_array_find_with_equal_func(down, s->agents[i].name, g_str_equal, NULL))
            continue;
        char *kind = capacity_kind(s, i);
        GPtrArray *agents = g_hash_table_lookup(known, kind);
        if (!agents) {
            agents = g_ptr_array_new();
            g_ptr_array_add(kinds, agents);
        }
        g_hash_table_insert(known, kind, agents);
        g_ptr_array_add(agents, s->agents[i].name);
    }
    return kinds;
}

static guint agents_in_kinds(const GPtrArray *kinds, guint first)
{
    guint n = 0;
    for (guint k = first; k < kinds->len; k++)
        n += ((const GPtrArray *)kinds->pdata[k])->len;
    return n;
}

/* Append each way to add n agents of the kinds from `first` on to `down`. Returns false, and stops,
 * once there are more than `most`. */
static bool add_combinations(const GPtrArray *kinds, guint first, guint n, GPtrArray *down,
                             guint most, GPtrArray *failures)
{
    if (n == 0) {
        g_ptr_array_add(failures, failure_of_agents(down, NULL));
        return failures->len <= most;
    }
    const guint before = down->len;
    bool fits = true;
    for (guint k = first; fits && agents_in_kinds(kinds, k) >= n; k++) {
        const GPtrArray *agents = kinds->pdata[k];
        for (guint taken = 1; fits && taken <= MIN(n, agents->len); taken++) {
            g_ptr_array_add(down, agents->pdata[taken - 1]);
            fits = add_combinations(kinds, k + 1, n - taken, down, most, failures);
        }
        g_ptr_array_set_size(down, (gint)before);
    }
    return fits;
}

static gboolean failure_has_name(gconstpointer failure, gconstpointer name)
{
    return strcmp(((const capacity_failure *)failure)->name, name) == 0;
}

/* Append the failure of n agents of each kind that has so many. The greedy search would miss these
 * where a site withstands the loss of one agent, but not that of n. */
static void add_failures_within_kinds(const model_settings *s, guint n, GPtrArray *failures)
{
    g_autoptr(GPtrArray) none = g_ptr_array_new(), kinds = agents_by_kind(s, none);
    ANALYSIS_EACH(GPtrArray, agents, kinds) {
        if (agents->len < n)
            continue;
        g_ptr_array_set_size(agents, (gint)n);
        capacity_failure *f = failure_of_agents(agents, NULL);
        if (g_ptr_array_find_with_equal_func(failures, f->name, failure_has_name, NULL))
            capacity_failure_free(f);
        else
            g_ptr_array_add(failures, f);
    }
}

GPtrArray *capacity_agent_failures(const model_settings *s, guint n, const capacity_failure *so_far)
{
    g_autoptr(GPtrArray) down = g_ptr_array_new();
    for (char **name = so_far ? so_far->agents : NULL; name && *name; name++)
        g_ptr_array_add(down, *name);
    g_autoptr(GPtrArray) kinds = agents_by_kind(s, down);
    GPtrArray *failures = failure_list_new();
    const guint more = n - down->len;
    const guint most = more > 1 ? MOST_COMBINATIONS : G_MAXUINT;
    if (add_combinations(kinds, 0, more, down, most, failures)) {
        if (so_far)
            add_failures_within_kinds(s, n, failures);
        return failures;
    }
    g_ptr_array_set_size(failures, 0);
    add_combinations(kinds, 0, 1, down, G_MAXUINT, failures);
    ANALYSIS_EACH(capacity_failure, f, failures)
        f->partial = true;
    return failures;
}

GPtrArray *capacity_site_failures(const model_settings *s, const char *site)
{
    GPtrArray *failures = failure_list_new();
    for (uint32_t k = 0; k < s->sites->n; k++) {
        const char *name = model_site_name(s->sites, k);
        g_autoptr(GPtrArray) down = g_ptr_array_new();
        for (uint32_t i = 0; i < s->n_agents; i++)
            if (s->sites->of_agent[i] == k)
                g_ptr_array_add(down, s->agents[i].name);
        if (!site || strcmp(site, name) == 0)
            g_ptr_array_add(failures, failure_of_agents(down, name));
    }
    return failures;
}
