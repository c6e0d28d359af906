/* See agents.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/agents.h"

#include <math.h>
#include <string.h>

#include "sim/engine/list.h"
#include "sim/scenario/lines.h"
#include "sim/scenario/roster.h"
#include "sim/scenario/value.h"

#define INHERITED "=" SIM_AGENTS_GROUP "."

typedef struct agent_table {
    sim_merger *m;
    const sim_group *site_group;        /* may be NULL */
    GPtrArray *rosters;                 /* sim_roster */
    GHashTable *by_name;                /* name or alias (owned) -> name of the agent */
    GHashTable *former;                 /* name of a removed agent -> layer that removed it */
} agent_table;

bool sim_agents_is_about(const sim_merger *m, const sim_statement *statement)
{
    return strcmp(statement->word, SIM_AGENT_GROUP) == 0 && *statement->name &&
           sim_scenario_group(m->request->groups, m->request->n_groups, SIM_AGENT_GROUP);
}

const char *sim_agents_key_of_site(const sim_group *group, const sim_key *key)
{
    return strcmp(group->name, SIM_SITE_GROUP) == 0 && g_str_has_prefix(key->def, INHERITED)
        ? key->def + strlen(INHERITED) : NULL;
}

const sim_key *sim_agents_key(const sim_merger *m, const char *group, const char *key)
{
    const sim_group *g = sim_scenario_group(m->request->groups, m->request->n_groups, group);
    return g ? sim_key_find(g->keys, g->n_keys, key) : NULL;
}

/* ---- names -------------------------------------------------------------------------------- */

static void index_roster(agent_table *t, const sim_roster *r)
{
    for (guint i = 0; i < r->n; i++)
        g_hash_table_insert(t->by_name, g_strdup(r->names->pdata[i]), r->names->pdata[i]);
    for (guint k = 0; k < r->resizes->len; k++) {
        const sim_resize *resize = &g_array_index(r->resizes, sim_resize, k);
        for (guint i = MAX(resize->to, r->n); i < resize->from; i++)
            g_hash_table_insert(t->former, g_strdup(r->names->pdata[i]),
                                GINT_TO_POINTER(sim_given_layer(resize->by)));
    }
}

/* Released versions renamed all agents of a list that a count resized, so files use such names. */
static void index_aliases(agent_table *t, const sim_roster *r)
{
    for (guint i = 0; r->has_aliases && i < r->n; i++) {
        g_autofree char *alias = g_strdup_printf("%s%u", r->stem, i);
        if (!g_hash_table_contains(t->by_name, alias))
            g_hash_table_insert(t->by_name, g_steal_pointer(&alias), r->names->pdata[i]);
    }
}

static void read_rosters(agent_table *t)
{
    sim_layers *layers = t->m->layers;
    g_autoptr(GHashTable) reserved = sim_roster_listed_names(t->m);
    guint total = 0;
    for (guint i = 0; i < layers->groups->len && total <= SIM_LIST_MOST_NAMES; i++) {
        sim_given_group *g = layers->groups->pdata[i];
        if (!t->site_group || strcmp(g->word, SIM_SITE_GROUP) != 0 || !*g->name)
            continue;
        sim_roster *r = sim_roster_of_site(t->m, g, reserved);
        g_ptr_array_add(t->rosters, r);
        total += r->n;
        if (total > SIM_LIST_MOST_NAMES)
            sim_lines_error(t->m->errors, SIM_ERROR_BAD, g->file, g->line, "[%s] agents: all sites "
                            "together can have at most %d", g->header, SIM_LIST_MOST_NAMES);
    }
    sim_roster *all = sim_roster_of_all(t->m, g_hash_table_lookup(layers->by_header,
                                                                  SIM_AGENTS_GROUP));
    if (t->rosters->len == 0)
        g_ptr_array_add(t->rosters, all);
    else
        sim_roster_free(all);
    for (guint i = 0; i < t->rosters->len; i++)
        index_roster(t, t->rosters->pdata[i]);
    for (guint i = 0; i < t->rosters->len; i++)
        index_aliases(t, t->rosters->pdata[i]);
}

static void index_removed_sites(agent_table *t)
{
    const GPtrArray *removed = t->m->layers->removed;
    for (guint i = 0; i < removed->len; i++) {
        sim_given_group *g = removed->pdata[i];
        if (strcmp(g->word, SIM_SITE_GROUP) != 0)
            continue;
        sim_roster *r = sim_roster_of_site(t->m, g, NULL);
        for (guint k = 0; k < r->names->len; k++)
            g_hash_table_insert(t->former, g_strdup(r->names->pdata[k]), GINT_TO_POINTER(G_MAXINT));
        sim_roster_free(r);
    }
}

/* Replace aliases in the keys whose value is the name of an agent. */
static void resolve_aliases(const agent_table *t)
{
    static const struct { const char *word, *key; } naming[] = {
        {"failure", "agent"}, {"loss", "from"}, {"loss", "to"}, {"live", "agent"},
        {"threat", "from"}, {"threat", "target"}, {"threat", "name-of"}};
    sim_layers *layers = t->m->layers;
    for (guint i = 0; i < layers->groups->len; i++) {
        const sim_given_group *g = layers->groups->pdata[i];
        for (size_t k = 0; k < G_N_ELEMENTS(naming); k++) {
            sim_given *given = strcmp(g->word, naming[k].word) == 0
                ? g_hash_table_lookup(g->keys, naming[k].key) : NULL;
            const char *name = given ? g_hash_table_lookup(t->by_name, given->value) : NULL;
            if (name)
                given->value = g_string_chunk_insert(layers->values, name);
        }
    }
}

/* ---- headers ------------------------------------------------------------------------------ */

/* Does the statement only describe an agent that a higher layer has removed? One that makes the
 * agent fail or join is an error instead: the experiment would silently lack that event. */
static bool is_obsolete(const agent_table *t, const sim_statement *s, const char *name)
{
    gpointer layer;
    if (!g_hash_table_lookup_extended(t->former, name, NULL, &layer) ||
        GPOINTER_TO_INT(layer) <= s->layer)
        return false;
    for (guint i = 0; i < s->keys->len; i++) {
        const sim_given *given = &g_array_index(s->keys, sim_given, i);
        const sim_key *key = sim_agents_key(t->m, SIM_AGENT_GROUP, given->key);
        if (!given->by_default && (!key || !g_str_has_prefix(key->def, INHERITED)))
            return false;
    }
    return true;
}

static void select_matching_agents(const agent_table *t, const sim_statement *s,
                                   const char *pattern)
{
    sim_selection *selection = sim_merger_selection(t->m, s, sim_pattern_specificity(pattern));
    g_autoptr(GPatternSpec) spec = g_pattern_spec_new(pattern);
    bool any = false;
    for (guint i = 0; i < t->rosters->len; i++) {
        const sim_roster *r = t->rosters->pdata[i];
        for (guint k = 0; k < r->n; k++)
            if (g_pattern_spec_match_string(spec, r->names->pdata[k])) {
                sim_merger_select(t->m, selection, r->names->pdata[k]);
                any = true;
            }
    }
    GHashTableIter former;
    gpointer name;
    g_hash_table_iter_init(&former, t->former);
    while (!any && g_hash_table_iter_next(&former, &name, NULL))
        any = g_pattern_spec_match_string(spec, name) && is_obsolete(t, s, name);
    if (!any)
        sim_merger_no_match(t->m, s, pattern);
}

/* Unknown names get a section, too: the models report them, with the nearest name. */
static void select_agents(const agent_table *t, const sim_statement *s)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_auto(GStrv) items = sim_list_split(s->name);
    for (char **item = items; *item; item++) {
        bool is_known = g_hash_table_contains(t->by_name, *item) ||
                        g_hash_table_contains(t->former, *item);
        if (!is_known && strchr(*item, '*')) {
            select_matching_agents(t, s, *item);
            continue;
        }
        g_autofree char *problem = is_known ? NULL : sim_list_names(*item, names);
        if (**item == '\0')
            sim_lines_error(t->m->errors, SIM_ERROR_BAD, s->file, s->line,
                            "[%s %s]: a name is missing", s->word, s->name);
        else if (is_known || problem)
            g_ptr_array_add(names, g_strdup(*item));
    }
    sim_selection *list = sim_merger_selection(t->m, s,
                                               names->len > 1 ? SIM_FOR_LIST : SIM_FOR_ONE);
    for (guint i = 0; i < names->len; i++) {
        const char *name = g_hash_table_lookup(t->by_name, names->pdata[i]);
        if (name || !is_obsolete(t, s, names->pdata[i]))
            sim_merger_select(t->m, list, name ? name : names->pdata[i]);
    }
}

/* A key of a site is as specific as a pattern that selects the site's agents. */
static void hand_down(const agent_table *t, const sim_roster *r, const sim_key *site_key)
{
    const sim_given *given = sim_given_of(r->section, site_key->name);
    g_autofree char *problem = NULL;
    g_autofree char *value = given ? sim_value_normalise(site_key, given->value, NULL, &problem)
                                   : NULL;
    if (!value)
        return;     /* an error is reported once, when the site is read */
    g_autofree char *header = g_strconcat(SIM_AGENT_GROUP " of ", r->section->header, NULL);
    sim_statement *s = sim_merger_state(t->m, header, given->file, given->line,
                                        sim_given_layer(given));
    s->turn = given->turn;
    s->is_implied = true;
    sim_given own = *given;
    own.key = sim_agents_key_of_site(t->site_group, site_key);
    sim_merger_state_key(t->m, s, &own);
    bool for_all = sim_given_specificity(given) == SIM_FOR_ALL;
    sim_selection *selection = sim_merger_selection(t->m, s,
                                                    for_all ? SIM_FOR_ALL : SIM_FOR_PATTERN);
    for (guint i = 0; i < r->n; i++)
        sim_merger_select(t->m, selection, r->names->pdata[i]);
}

/* ---- agents that a higher count adds ------------------------------------------------------ */

static const sim_given *own_value(const agent_table *t, const char *agent, const char *key)
{
    g_autofree char *header = g_strconcat(SIM_AGENT_GROUP " ", agent, NULL);
    return sim_given_of(g_hash_table_lookup(t->m->layers->by_header, header), key);
}

typedef enum precedent {
    PRECEDENT_GENERAL,          /* the value of [home-agents] suits the added agents */
    PRECEDENT_COMMON,           /* all earlier agents have one other value, from lower layers */
    PRECEDENT_UNCLEAR           /* none of them has the value of [home-agents] */
} precedent;

static precedent precedent_of(const agent_table *t, const sim_roster *r, const sim_resize *resize,
                              const char *key, const char *general)
{
    const sim_given *first = own_value(t, r->names->pdata[0], key);
    bool is_common = true, is_lower = true;
    for (guint i = 0; i < resize->from; i++) {
        const sim_given *own = own_value(t, r->names->pdata[i], key);
        if (!own || sim_merger_agree(t->m, SIM_AGENT_GROUP, key, own->value, general))
            return PRECEDENT_GENERAL;
        is_common &= sim_merger_agree(t->m, SIM_AGENT_GROUP, key, own->value, first->value);
        is_lower &= sim_given_layer(own) < sim_given_layer(resize->by);
    }
    /* A file that sets both the count and the exceptions means the general value for the rest. */
    if (!is_lower && resize->by->line > 0)
        return PRECEDENT_GENERAL;
    return is_common && is_lower ? PRECEDENT_COMMON : PRECEDENT_UNCLEAR;
}

static void equip_added(const agent_table *t, const sim_roster *r, const sim_resize *resize,
                        const char *key)
{
    const sim_given *stated = sim_given_of(g_hash_table_lookup(t->m->layers->by_header,
                                                               SIM_AGENTS_GROUP), key);
    const char *general = stated ? stated->value : sim_agents_key(t->m, SIM_AGENTS_GROUP, key)->def;
    if (resize->from == 0 || resize->from >= MIN(resize->to, r->n) ||
        (stated && sim_given_layer(stated) >= sim_given_layer(resize->by)))
        return;
    precedent found = precedent_of(t, r, resize, key, general);
    const sim_given *first = own_value(t, r->names->pdata[0], key);
    bool any = false;
    for (guint i = resize->from; found != PRECEDENT_GENERAL && i < MIN(resize->to, r->n); i++) {
        if (own_value(t, r->names->pdata[i], key))
            continue;
        any = true;
        if (found == PRECEDENT_UNCLEAR)
            continue;
        sim_given_group *agent = sim_merger_section(t->m, SIM_AGENT_GROUP, r->names->pdata[i]);
        agent->file = first->file;
        agent->line = first->line;
        sim_merger_give(t->m, agent, first);
    }
    if (!any)
        return;
    const bool is_copied = found == PRECEDENT_COMMON;
    g_autofree char *setting = g_strdup_printf("%s = %s", key, is_copied ? first->value : general);
    sim_notes_add_detailed(t->m->layers->notes,
                           is_copied ? "added-agents-copy" : "added-agents-differ", setting, NAN,
                           r->section->header);
}

/* ---- all steps ---------------------------------------------------------------------------- */

/* Users may take `remove` for the removal of the agent itself. */
static void note_removed_sections(const agent_table *t)
{
    const GPtrArray *removed = t->m->layers->removed;
    for (guint i = 0; i < removed->len; i++) {
        const sim_given_group *g = removed->pdata[i];
        if (strcmp(g->word, SIM_AGENT_GROUP) == 0 && g_hash_table_contains(t->by_name, g->name))
            sim_notes_add(t->m->layers->notes, "agent-not-removed", g->header, NAN);
    }
}

void sim_agents_merge(sim_merger *m)
{
    agent_table t = {
        .m = m,
        .site_group = sim_scenario_group(m->request->groups, m->request->n_groups, SIM_SITE_GROUP),
        .rosters = g_ptr_array_new_with_free_func((GDestroyNotify)sim_roster_free),
        .by_name = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
        .former = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
    size_t n_site_keys = t.site_group ? t.site_group->n_keys : 0;
    read_rosters(&t);
    index_removed_sites(&t);
    resolve_aliases(&t);
    for (guint i = 0; i < m->statements->len; i++)
        if (sim_agents_is_about(m, m->statements->pdata[i]))
            select_agents(&t, m->statements->pdata[i]);
    for (size_t k = 0; k < n_site_keys; k++) {
        const sim_key *key = &t.site_group->keys[k];
        for (guint i = 0; sim_agents_key_of_site(t.site_group, key) && i < t.rosters->len; i++) {
            const sim_roster *r = t.rosters->pdata[i];
            if (r->section && *r->section->name)
                hand_down(&t, r, key);
        }
    }
    sim_merger_merge(m);
    note_removed_sections(&t);
    for (size_t k = 0; k < n_site_keys; k++) {
        const char *key = sim_agents_key_of_site(t.site_group, &t.site_group->keys[k]);
        for (guint i = 0; key && i < t.rosters->len; i++) {
            const sim_roster *r = t.rosters->pdata[i];
            for (guint step = 0; step < r->resizes->len; step++)
                equip_added(&t, r, &g_array_index(r->resizes, sim_resize, step), key);
        }
    }
    g_hash_table_destroy(t.by_name);
    g_hash_table_destroy(t.former);
    g_ptr_array_free(t.rosters, TRUE);
}
