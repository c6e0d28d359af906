/* See headers.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/headers.h"

#include <math.h>
#include <string.h>

#include "sim/engine/list.h"
#include "sim/scenario/agents.h"
#include "sim/scenario/lines.h"

/* The group of a header whose name may select other sections; otherwise NULL. */
static const sim_group *named_group_of(const sim_merger *m, const sim_statement *s)
{
    const sim_group *group = sim_scenario_group(m->request->groups, m->request->n_groups, s->word);
    return group && group->named && *s->name && !s->is_exact ? group : NULL;
}

static bool is_stated(const sim_merger *m, const char *word, const char *name)
{
    g_autofree char *header = g_strconcat(word, " ", name, NULL);
    return g_hash_table_contains(m->layers->by_header, header);
}

/* The names and patterns that a header may list, or NULL if it can only be a single name. */
static GPtrArray *listed_names(const sim_merger *m, const sim_statement *s)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    if (!named_group_of(m, s))
        return NULL;
    g_autofree char *as_list = g_strconcat(s->name, strchr(s->name, ',') ? "" : ",", NULL);
    g_autofree char *problem = sim_list_names(as_list, names);
    bool is_single = problem || (names->len == 1 && strcmp(names->pdata[0], s->name) == 0);
    if (is_single && !strchr(s->name, '*'))
        return NULL;
    if (problem) {
        g_ptr_array_set_size(names, 0);
        g_ptr_array_add(names, g_strdup(s->name));
    }
    return g_steal_pointer(&names);
}

static void note_header(sim_merger *m, const sim_statement *s, const char *id, double value)
{
    g_autofree char *place = sim_lines_place(s->file, s->line);
    g_autofree char *header = g_strdup_printf("%s: [%s %s]", place, s->word, s->name);
    sim_notes_add(m->layers->notes, id, header, value);
}

/* Keys refer to sites and to classes of nodes by name, so a list in their header defines several.
 * The name of any other section is a mere label, as in [distance dc1-dc2]. It is a list only if it
 * names sections that have headers of their own. */
static bool is_label(sim_merger *m, const sim_statement *s, const GPtrArray *names)
{
    if (strcmp(s->word, SIM_SITE_GROUP) == 0 || strcmp(s->word, "nodes") == 0)
        return false;
    const char *missing = NULL;
    bool any = false;
    for (guint i = 0; i < names->len; i++) {
        bool found = strchr(names->pdata[i], '*') || is_stated(m, s->word, names->pdata[i]);
        any |= found;
        missing = found || missing ? missing : names->pdata[i];
    }
    if (any && missing)
        sim_lines_error(m->errors, SIM_ERROR_BAD, s->file, s->line, "[%s %s]: there is no [%s %s]",
                        s->word, s->name, s->word, missing);
    else if (missing && strcmp(s->word, SIM_DISTANCE_GROUP) != 0)
        note_header(m, s, "single-section", NAN);
    return !any;
}

/* [traffic voice video] and [nodes c1-3] would add a section. If the sections that they seem to
 * list exist, that is hardly what was meant. */
static void check_single_name(sim_merger *m, const sim_statement *s)
{
    if (!named_group_of(m, s) || !strpbrk(s->name, " -"))
        return;
    g_auto(GStrv) ends = g_regex_split_simple("^(\\D+)(\\d+)-(\\d+)$", s->name, 0, 0);
    g_autofree char *range = g_strv_length(ends) > 3
        ? g_strconcat(ends[1], ends[2], " ", ends[1], ends[3], NULL) : NULL;
    g_auto(GStrv) words = g_strsplit(range ? range : s->name, " ", -1);
    bool all = words[1] != NULL;
    for (char **word = words; all && *word; word++)
        all = is_stated(m, s->word, *word);
    if (all)
        sim_lines_error(m->errors, SIM_ERROR_BAD, s->file, s->line, "[%s %s] may be a new section "
                        "or several others: write `%s%s%s`, or choose another name", s->word,
                        s->name, words[0], range ? "-" : ", ", words[1]);
}

/* Does the name consist of those of other sections, as `voice+video` or `Voice` does? */
static bool resembles_others(const sim_merger *m, const sim_statement *s)
{
    g_autofree char *lower = g_utf8_strdown(s->name, -1);
    if (strcmp(lower, s->name) != 0 && is_stated(m, s->word, lower))
        return true;
    if (!strpbrk(s->name, " ;|+&"))
        return false;
    g_auto(GStrv) words = g_regex_split_simple(" and | *[;|+&] *", s->name, 0, 0);
    bool all = words[0] && words[1];
    for (char **word = words; all && *word; word++)
        all = is_stated(m, s->word, *word);
    return all;
}

/* Such names were always valid, and may be meant as they stand, so they only get a note. */
static void note_single_name(sim_merger *m, const sim_statement *s)
{
    if (!named_group_of(m, s))
        return;
    const bool resembles_range = strcmp(s->word, "nodes") == 0 && strchr(s->name, '-') &&
                                 g_regex_match_simple("\\pL\\d+-\\d+$", s->name, 0, 0);
    if (resembles_others(m, s) || resembles_range)
        note_header(m, s, "single-section", NAN);
}

/* A name such as `ipv4-ipv6` may be a range by accident, which multiplies the nodes. */
static void note_range_of_classes(sim_merger *m, const sim_statement *s, const GPtrArray *names)
{
    bool is_new = strcmp(s->word, "nodes") == 0 && names->len > 1 && !strpbrk(s->name, ",*");
    for (guint i = 0; is_new && i < names->len; i++)
        is_new = !is_stated(m, s->word, names->pdata[i]);
    if (is_new)
        note_header(m, s, "class-range", names->len);
}

static void select_listed(sim_merger *m, const sim_statement *s, const GPtrArray *names)
{
    if (is_label(m, s, names)) {
        sim_merger_select(m, sim_merger_selection(m, s, SIM_FOR_ONE), s->name);
        return;
    }
    note_range_of_classes(m, s, names);
    sim_selection *list = sim_merger_selection(m, s, names->len > 1 ? SIM_FOR_LIST : SIM_FOR_ONE);
    for (guint i = 0; i < names->len; i++)
        if (!strchr(names->pdata[i], '*'))
            sim_merger_select(m, list, names->pdata[i]);
}

/* `skipped`: a set of names that the pattern leaves out, or NULL. */
static void select_matching(sim_merger *m, const sim_statement *s, const char *pattern,
                            GHashTable *skipped)
{
    sim_selection *selection = sim_merger_selection(m, s, sim_pattern_specificity(pattern));
    g_autoptr(GPatternSpec) spec = g_pattern_spec_new(pattern);
    bool any = false;
    for (guint i = 0; i < m->layers->groups->len; i++) {
        const sim_given_group *g = m->layers->groups->pdata[i];
        if (strcmp(g->word, s->word) != 0 || !g_pattern_spec_match_string(spec, g->name))
            continue;
        any = true;
        if (skipped && g_hash_table_contains(skipped, g->name))
            sim_notes_add(m->layers->notes, "skipped-site", g->header, NAN);
        else
            sim_merger_select(m, selection, g->name);
    }
    if (!any && named_group_of(m, s)->with_default && g_pattern_spec_match_string(spec, ""))
        sim_merger_select(m, selection, "");
    else if (!any)
        sim_merger_no_match(m, s, pattern);
}

/* The names of sites without agents in the files, if other sites have some. An override such as
 * `site *.agents=3` resizes the pools of agents, and must not create a pool where none was meant,
 * for example at the site of the correspondents. */
static GHashTable *sites_without_agents(const sim_merger *m)
{
    sim_layers *files = sim_layers_new(m->layers->arena);
    g_autoptr(GPtrArray) errors = sim_errors_new();     /* the full merge reports them */
    sim_merger in_files;
    sim_merger_init(&in_files, m->request, files, errors);
    g_ptr_array_set_free_func(in_files.statements, NULL);
    for (guint i = 0; i < m->statements->len; i++) {
        sim_statement *s = m->statements->pdata[i];
        if (s->line > 0 && strcmp(s->word, SIM_SITE_GROUP) == 0)
            g_ptr_array_add(in_files.statements, s);
    }
    sim_headers_merge(&in_files);
    GHashTable *names = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < files->groups->len; i++) {
        const sim_given_group *site = files->groups->pdata[i];
        const sim_given *agents = sim_given_of(site, "agents");
        if (!agents || strcmp(agents->value, "0") == 0)
            g_hash_table_add(names, (gpointer)site->name);
    }
    if (g_hash_table_size(names) == files->groups->len)
        g_hash_table_remove_all(names);
    sim_merger_clear(&in_files);
    sim_layers_free(files);
    return names;
}

static void select_by_patterns(sim_merger *m, const sim_statement *s, const GPtrArray *names)
{
    bool resizes = s->line == 0 && strcmp(s->word, SIM_SITE_GROUP) == 0 &&
                   strcmp(g_array_index(s->keys, sim_given, 0).key, "agents") == 0;
    g_autoptr(GHashTable) skipped = resizes ? sites_without_agents(m) : NULL;
    for (guint i = 0; i < names->len; i++)
        if (strchr(names->pdata[i], '*'))
            select_matching(m, s, names->pdata[i], skipped);
}

/* Without any section of such a group, the reader would add one with default values. */
static void check_some_left(sim_merger *m)
{
    g_autoptr(GHashTable) left = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < m->layers->groups->len; i++)
        g_hash_table_add(left, (gpointer)((sim_given_group *)m->layers->groups->pdata[i])->word);
    for (guint i = 0; i < m->layers->removed->len; i++) {
        const sim_given_group *g = m->layers->removed->pdata[i];
        const sim_group *group = sim_scenario_group(m->request->groups, m->request->n_groups,
                                                    g->word);
        if (group && group->with_default && g_hash_table_add(left, (gpointer)g->word))
            sim_lines_error(m->errors, SIM_ERROR_BAD, m->request->file, 0, "every [%s] section is "
                            "removed: keep one, with a rate of 0 if necessary", g->word);
    }
}

/* Single names come first, then lists, then patterns: each needs the sections of those before. */
void sim_headers_merge(sim_merger *m)
{
    enum { SINGLE, LISTS, PATTERNS };
    for (int pass = SINGLE; pass <= PATTERNS; pass++)
        for (guint i = 0; i < m->statements->len; i++) {
            const sim_statement *s = m->statements->pdata[i];
            if (sim_agents_is_about(m, s))
                continue;
            g_autoptr(GPtrArray) names = listed_names(m, s);
            if (pass == SINGLE && !names)
                sim_merger_select(m, sim_merger_selection(m, s, SIM_FOR_ONE), s->name);
            else if (pass == LISTS && !names)
                check_single_name(m, s);
            else if (pass == LISTS)
                select_listed(m, s, names);
            else if (pass == PATTERNS && !names)
                note_single_name(m, s);
            else if (pass == PATTERNS)
                select_by_patterns(m, s, names);
        }
    sim_merger_merge(m);
    check_some_left(m);
}
