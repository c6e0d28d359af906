/* See merge.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/merge.h"

#include <stdarg.h>
#include <string.h>

#include "sim/scenario/lines.h"
#include "sim/scenario/value.h"

enum { MOST_SELECTED = 1000000 };       /* pairs of a header and a section that it selects */

struct sim_selection {
    const sim_statement *statement;
    int precedence;
    bool by_name;               /* it defines its sections, whereas a pattern only finds them */
    GHashTable *sections;       /* set of sim_given_group */
    GHashTable *within;         /* set of selections that are known to contain this one */
};

static void statement_free(gpointer p)
{
    g_array_free(((sim_statement *)p)->keys, TRUE);
    g_free(p);
}

static void selection_free(gpointer p)
{
    sim_selection *selection = p;
    g_hash_table_destroy(selection->sections);
    g_hash_table_destroy(selection->within);
    g_free(selection);
}

void sim_merger_init(sim_merger *m, const sim_request *request, sim_layers *layers,
                     GPtrArray *errors)
{
    *m = (sim_merger){
        .request = request, .layers = layers, .errors = errors,
        .statements = g_ptr_array_new_with_free_func(statement_free),
        .selections = g_ptr_array_new_with_free_func(selection_free),
        .pending = g_hash_table_new_full(g_str_hash, g_str_equal, NULL,
                                         (GDestroyNotify)g_ptr_array_unref),
        .told = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
}

void sim_merger_clear(sim_merger *m)
{
    g_ptr_array_free(m->statements, TRUE);
    g_ptr_array_free(m->selections, TRUE);
    g_hash_table_destroy(m->pending);
    g_hash_table_destroy(m->told);
}

void sim_merger_no_match(sim_merger *m, const sim_statement *statement, const char *pattern)
{
    if (sim_pattern_specificity(pattern) == SIM_FOR_ALL && statement->line > 0)
        sim_lines_error(m->errors, SIM_ERROR_BAD, statement->file, statement->line,
                        "there is no [%s NAME] for it", statement->word);
    else
        sim_lines_error(m->errors, SIM_ERROR_BAD, statement->file, statement->line,
                        "the scenario has no [%s %s]", statement->word, pattern);
}

/* ---- statements --------------------------------------------------------------------------- */

sim_statement *sim_merger_state(sim_merger *m, const char *header, const char *file, int line,
                                int layer)
{
    size_t word = strcspn(header, " ");
    sim_statement *statement = g_new(sim_statement, 1);
    *statement = (sim_statement){
        .word = g_string_chunk_insert_len(m->layers->values, header, (gssize)word),
        .name = g_string_chunk_insert(m->layers->values, header + word + (header[word] == ' ')),
        .file = file, .line = line, .layer = layer,
        .keys = g_array_new(FALSE, FALSE, sizeof(sim_given))};
    g_ptr_array_add(m->statements, statement);
    return statement;
}

void sim_merger_state_key(sim_merger *m, sim_statement *statement, const sim_given *given)
{
    sim_given copy = *given;
    g_autofree char *at_home = g_str_has_prefix(given->value, "~/")
        ? g_build_filename(g_get_home_dir(), given->value + 2, NULL) : NULL;
    copy.turn = statement->turn;
    copy.key = sim_keep(m->layers->arena, g_strdup(given->key));
    copy.value = g_string_chunk_insert(m->layers->values, at_home ? at_home : given->value);
    g_array_append_val(statement->keys, copy);
}

/* ---- sections ----------------------------------------------------------------------------- */

sim_given_group *sim_merger_section(sim_merger *m, const char *word, const char *name)
{
    g_autofree char *header = *name ? g_strconcat(word, " ", name, NULL) : g_strdup(word);
    sim_given_group *g = g_hash_table_lookup(m->layers->by_header, header);
    if (g)
        return g;
    g = g_new0(sim_given_group, 1);
    g->header = sim_keep(m->layers->arena, g_steal_pointer(&header));
    g->word = sim_keep(m->layers->arena, g_strdup(word));
    g->name = g->header + strlen(word) + (*name != '\0');
    g->keys = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
    g->order = g_ptr_array_new();
    g_ptr_array_add(m->layers->groups, g);
    g_hash_table_insert(m->layers->by_header, (gpointer)g->header, g);
    return g;
}

void sim_merger_give(sim_merger *m, sim_given_group *section, const sim_given *given)
{
    sim_given now = *given, *slot = g_hash_table_lookup(section->keys, given->key);
    now.before = slot ? sim_keep(m->layers->arena, g_memdup2(slot, sizeof *slot)) : NULL;
    if (!slot) {
        slot = g_new(sim_given, 1);
        g_hash_table_insert(section->keys, (gpointer)now.key, slot);
        g_ptr_array_add(section->order, slot);
    }
    *slot = now;
}

void sim_merger_remove(sim_merger *m, sim_given_group *section)
{
    g_hash_table_remove(m->layers->by_header, section->header);
    g_ptr_array_remove(m->layers->groups, section);
    g_ptr_array_add(m->layers->removed, section);
}

const sim_given *sim_given_of(const sim_given_group *section, const char *key)
{
    const sim_given *given = section ? g_hash_table_lookup(section->keys, key) : NULL;
    return given && *given->value ? given : NULL;
}

sim_selection *sim_merger_selection(sim_merger *m, const sim_statement *statement,
                                    sim_specificity specificity)
{
    sim_selection *selection = g_new(sim_selection, 1);
    *selection = (sim_selection){
        .statement = statement, .by_name = specificity >= SIM_FOR_LIST,
        .precedence = statement->layer * SIM_N_SPECIFICITIES + (int)specificity,
        .sections = g_hash_table_new(NULL, NULL), .within = g_hash_table_new(NULL, NULL)};
    g_ptr_array_add(m->selections, selection);
    return selection;
}

void sim_merger_select(sim_merger *m, sim_selection *selection, const char *name)
{
    const sim_statement *statement = selection->statement;
    if (m->n_selected++ == MOST_SELECTED)
        sim_lines_error(m->errors, SIM_ERROR_BAD, statement->file, statement->line,
                        "the headers of a scenario can select at most %d sections", MOST_SELECTED);
    if (m->n_selected > MOST_SELECTED)
        return;
    sim_given_group *section = sim_merger_section(m, statement->word, name);
    if (!g_hash_table_add(selection->sections, section))
        return;
    GPtrArray *selections = g_hash_table_lookup(m->pending, section->header);
    if (!selections) {
        selections = g_ptr_array_new();
        g_hash_table_insert(m->pending, (gpointer)section->header, selections);
    }
    g_ptr_array_add(selections, selection);
}

/* ---- conflicts ---------------------------------------------------------------------------- */

bool sim_merger_agree(const sim_merger *m, const char *word, const char *key, const char *a,
                      const char *b)
{
    if (strcmp(a, b) == 0)
        return true;
    const sim_request *r = m->request;
    g_autofree char *path = g_strconcat(word, ".", key, NULL);
    g_autofree char *x = sim_scenario_normalise(r->groups, r->n_groups, path, a, NULL);
    g_autofree char *y = sim_scenario_normalise(r->groups, r->n_groups, path, b, NULL);
    return x && y && strcmp(x, y) == 0;
}

static bool is_part_of(const sim_selection *part, const sim_selection *whole)
{
    GHashTableIter sections;
    gpointer section;
    if (g_hash_table_contains(part->within, whole))
        return true;
    if (g_hash_table_size(part->sections) >= g_hash_table_size(whole->sections))
        return false;
    g_hash_table_iter_init(&sections, part->sections);
    while (g_hash_table_iter_next(&sections, &section, NULL))
        if (!g_hash_table_contains(whole->sections, section))
            return false;
    g_hash_table_add(part->within, (gpointer)whole);
    return true;
}

/* Positive if x takes precedence over y; 0 if neither does. */
static int compare_selections(const sim_selection *x, const sim_selection *y)
{
    const sim_statement *a = x->statement, *b = y->statement;
    return a->layer == b->layer && a->turn != b->turn ? a->turn - b->turn
                                                      : x->precedence - y->precedence;
}

/* An override that is repeated within a turn replaces its earlier value. */
static bool is_repeated_option(const sim_given *later, const sim_given *earlier)
{
    const sim_statement *a = later->by->statement, *b = earlier->by->statement;
    return a->line == 0 &&
           (sim_given_specificity(later) == SIM_FOR_ONE || strcmp(a->name, b->name) == 0);
}

static void check_agreement(sim_merger *m, const sim_given_group *section, const sim_given *last)
{
    const sim_given *kept = last;
    for (const sim_given *other = last->before;
         other && compare_selections(other->by, last->by) == 0; other = other->before) {
        if (is_repeated_option(kept, other))
            continue;
        kept = other;
        g_autofree char *pair = g_strdup_printf("%p %p %s", (const void *)last->by,
                                                (const void *)other->by, last->key);
        if (g_hash_table_contains(m->told, pair) || is_part_of(last->by, other->by) ||
            sim_merger_agree(m, section->word, last->key, last->value, other->value))
            continue;
        g_hash_table_add(m->told, g_steal_pointer(&pair));
        g_autofree char *place = sim_lines_place(other->file, other->line);
        sim_lines_error(m->errors, SIM_ERROR_BAD, last->file, last->line,
                        "[%s] %s: `%s` contradicts `%s` (%s), and neither header is more specific",
                        section->header, last->key, last->value, other->value, place);
    }
}

/* ---- merging ------------------------------------------------------------------------------ */

static gint by_precedence(gconstpointer a, gconstpointer b)
{
    const sim_selection *x = *(const sim_selection *const *)a;
    const sim_selection *y = *(const sim_selection *const *)b;
    int order = compare_selections(x, y);
    return order ? order
                 : (int)g_hash_table_size(y->sections) - (int)g_hash_table_size(x->sections);
}

/* In [policy], a policy from a file may have a key of its own that is called `remove`. */
static bool is_remove_key(const sim_merger *m, const sim_given_group *in, const sim_given *given)
{
    if (strcmp(given->key, SIM_REMOVE_KEY) != 0)
        return false;
    const sim_group *group = sim_scenario_group(m->request->groups, m->request->n_groups, in->word);
    return !group || !group->loads || *in->name;
}

/* The value of a `remove` key. Returns NULL, or an error (g_free). */
static char *read_remove_key(const sim_given *given, bool *removes)
{
    static const sim_key key = {.name = SIM_REMOVE_KEY, .kind = SIM_KEY_BOOL, .def = "off"};
    return sim_value_parse(&key, given->value, NULL, NULL, removes);
}

/* The selection whose `remove = yes` is in force, or NULL. */
static const sim_selection *removal_of(sim_merger *m, const sim_given_group *section,
                                       const GPtrArray *selections)
{
    g_autofree char *problem = NULL;
    bool removes = false;
    const sim_given *last = NULL;
    const sim_selection *by = NULL;
    for (guint i = 0; i < selections->len; i++) {
        const sim_selection *selection = selections->pdata[i];
        const GArray *keys = selection->statement->keys;
        for (guint k = 0; k < keys->len; k++) {
            if (!is_remove_key(m, section, &g_array_index(keys, sim_given, k)))
                continue;
            bool removed = removes;
            last = &g_array_index(keys, sim_given, k);
            g_free(problem);
            problem = read_remove_key(last, &removes);
            if (!problem && by && removes != removed && compare_selections(selection, by) == 0 &&
                !is_part_of(selection, by))
                problem = g_strdup("another header says the opposite, and neither is more "
                                   "specific");
            by = selection;
        }
    }
    if (last && !problem && by->by_name && selections->len == 1 && by->statement->keys->len == 1)
        problem = g_strdup("the scenario has no such section");
    if (problem)
        sim_lines_error(m->errors, SIM_ERROR_BAD, last->file, last->line,
                        "[%s] " SIM_REMOVE_KEY ": %s", section->header, problem);
    return removes ? by : NULL;
}

/* Returns false if the section is removed, and no statement of higher precedence names it. */
static bool merge_section(sim_merger *m, sim_given_group *section, GPtrArray *selections)
{
    g_ptr_array_sort(selections, by_precedence);
    const sim_selection *removal = removal_of(m, section, selections);
    bool stays = !removal;
    for (guint i = 0; removal && i < selections->len; i++) {
        const sim_selection *selection = selections->pdata[i];
        stays |= (compare_selections(selection, removal) > 0 && selection->by_name) ||
                 selection->statement->is_implied;
    }
    bool is_named = false;
    for (guint i = 0; i < selections->len; i++) {
        const sim_selection *selection = selections->pdata[i];
        const sim_statement *statement = selection->statement;
        if (stays && removal && compare_selections(selection, removal) < 0 &&
            !statement->is_implied)
            continue;
        /* Errors name the last header of a file, and prefer one that has the section's name. */
        if (!is_named || (selection->by_name && statement->line > 0)) {
            section->file = statement->file;
            section->line = statement->line;
        }
        is_named |= selection->by_name;
        for (guint k = 0; k < statement->keys->len; k++) {
            sim_given given = g_array_index(statement->keys, sim_given, k);
            given.precedence = selection->precedence;
            given.by = selection;
            if (!is_remove_key(m, section, &given))
                sim_merger_give(m, section, &given);
        }
    }
    for (guint i = 0; stays && i < section->order->len; i++)
        check_agreement(m, section, section->order->pdata[i]);
    return stays;
}

void sim_merger_merge(sim_merger *m)
{
    GPtrArray *all = m->layers->groups;
    guint kept = 0;
    for (guint i = 0; i < all->len; i++) {
        sim_given_group *section = all->pdata[i];
        GPtrArray *selections = g_hash_table_lookup(m->pending, section->header);
        if (!selections || merge_section(m, section, selections)) {
            all->pdata[kept++] = section;
            continue;
        }
        g_hash_table_remove(m->layers->by_header, section->header);
        g_ptr_array_add(m->layers->removed, section);
    }
    g_ptr_array_set_size(all, (gint)kept);
    g_hash_table_remove_all(m->pending);
}
