/* Corrects commands, and says which command explains a name.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "analysis/base/format.h"
#include "analysis/figures/figures.h"
#include "analysis/notes/catalogue.h"
#include "analysis/plot/plot.h"
#include "analysis/results/losses.h"
#include "models/config/config.h"
#include "models/measure/metric.h"
#include "sim/common/say.h"
#include "sim/hints/command_line.h"

/* Every name that the manual explains. */
typedef struct subjects {
    GPtrArray *names;
    GHashTable *commands;       /* by name: the command that explains it */
} subjects;

/* If a name has several meanings, the first one counts. */
static void add_subject(subjects *s, const char *name, const char *command)
{
    if (g_hash_table_contains(s->commands, name))
        return;
    g_ptr_array_add(s->names, (gpointer)name);
    g_hash_table_insert(s->commands, (gpointer)name, (gpointer)command);
}

/* A key that several sections have is found in the list of all keys. */
static void add_key_subject(subjects *s, const sim_group *group, const char *key)
{
    const char *own = analysis_print("list keys %s", group->name);
    const char *known = g_hash_table_lookup(s->commands, key);
    if (known && strcmp(known, own) != 0 && g_str_has_prefix(known, "list keys ") &&
        strcmp(known + strlen("list keys "), key) != 0)
        g_hash_table_insert(s->commands, (gpointer)key, (gpointer)"list keys");
    add_subject(s, key, own);
}

static void add_section_subjects(subjects *s, const sim_group *group)
{
    for (size_t k = 0; k < group->n_keys; k++)
        add_key_subject(s, group, group->keys[k].name);
    for (size_t v = 0; v < group->n_variants; v++) {
        const sim_variant *variant = &group->variants[v];
        add_subject(s, analysis_print("%.*s", (int)strcspn(variant->name, ":"), variant->name),
                    group->loads ? "list policies" : analysis_print("list %s", group->name));
        for (size_t k = 0; k < variant->n_keys; k++)
            add_key_subject(s, group, variant->keys[k].name);
    }
}

static subjects all_subjects(void)
{
    static const char *const topics[][2] = {
        {"policies", "list policies"}, {"policy", "list policies"}, {"systems", "list systems"},
        {"mobility", "list mobility"}, {"traffic", "list traffic"}, {"metrics", "help metrics"},
        {"scenarios", "list scenarios"}, {"keys", "list keys"}, {"figures", "help plot"},
        {"losses", "help losses"}, {"results", "help results"}, {"commands", "help"},
        {"notes", "help notes"}, {"version", "--version"}};
    subjects s = {g_ptr_array_new(), g_hash_table_new(g_str_hash, g_str_equal)};
    for (size_t i = 0; i < G_N_ELEMENTS(topics); i++)
        add_subject(&s, topics[i][0], topics[i][1]);
    size_t n;
    const sim_group *const *groups = model_groups(&n);
    for (size_t i = 0; i < n; i++)
        add_subject(&s, groups[i]->name, analysis_print("list keys %s", groups[i]->name));
    for (size_t i = 0; i < n; i++)
        add_section_subjects(&s, groups[i]);
    for (size_t i = 0; model_metric_at(i); i++)
        add_subject(&s, model_metric_at(i)->name, "help metrics");
    for (size_t i = 0; analysis_figure_at(i); i++)
        add_subject(&s, analysis_figure_at(i)->name, "help plot");
    for (size_t i = 0; analysis_cause_at(i); i++)
        add_subject(&s, analysis_cause_at(i)->name, "help losses");
    for (size_t i = 0; analysis_note_kind_at(i); i++)
        add_subject(&s, analysis_note_kind_at(i)->id,
                    analysis_print("help %s", analysis_note_kind_at(i)->id));
    return s;
}

static void clear_subjects(const subjects *s)
{
    g_ptr_array_unref(s->names);
    g_hash_table_unref(s->commands);
}

const char *sim_hint_topic(const char *word, const GPtrArray *names)
{
    if (g_regex_match_simple("^runs$|\\.db$", word, G_REGEX_RAW, 0))
        return "; to see the runs of a results file: sqlite3 -header DB 'SELECT * FROM "
               "experiment_runs' (see `mip6sim help results`)";
    const char *other_topics = sim_nearest_is_plain(word, names) ? ""
        : " (`mip6sim list keys` explains scenario files, and `mip6sim help metrics` the results)";
    const subjects s = all_subjects();
    g_autoptr(GPtrArray) own = sim_nearest_names(word, names, SIM_NEAR_WORDS);
    g_autoptr(GPtrArray) other = sim_nearest_names(word, s.names, SIM_NEAR_NAME);
    const char *subject = g_hash_table_contains(s.commands, word) ? word
                        : own->len == 0 && other->len > 0 ? other->pdata[0] : NULL;
    const char *command = subject ? g_hash_table_lookup(s.commands, subject) : NULL;
    const char *hint = !subject ? analysis_print("%s%s", sim_name_hint(word, names), other_topics)
        : subject == word ? analysis_print("; see `mip6sim %s`", command)
                          : analysis_print("; for `%s`, see `mip6sim %s`", subject, command);
    clear_subjects(&s);
    return hint;
}

static bool is_subject(const char *word)
{
    const subjects s = all_subjects();
    const bool found = g_hash_table_contains(s.commands, word);
    clear_subjects(&s);
    return found;
}

const char *sim_hint_command(const sim_syntax *all, char **words)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (; all->name; all++)
        g_ptr_array_add(names, (gpointer)all->name);
    if (g_ascii_strcasecmp(words[0], "-v") == 0)
        return sim_hint_topic("version", names);
    const bool is_out_of_place = *words[0] == '-' || sim_hint_is_database(words[0]) ||
                                 (sim_hint_is_scenario(words[0]) && !is_subject(words[0]));
    for (char **word = words; is_out_of_place && *word; word++)
        if (g_ptr_array_find_with_equal_func(names, *word, g_str_equal, NULL))
            return analysis_print("; the command comes first: `mip6sim %s ...`", *word);
    for (char **word = words; is_out_of_place && *word; word++) {
        if (sim_hint_is_scenario(*word))
            return analysis_print("; to run a scenario: `mip6sim run %s`", sim_cli_quote(*word));
        if (sim_hint_is_database(*word))
            return analysis_print("; to read results: `mip6sim report %s`, or `compare`, `plot` "
                                  "and `explain`", sim_cli_quote(*word));
    }
    /* A word that merely resembles a key, as `log` does `low`, was meant as a command. */
    return is_subject(words[0]) ? sim_hint_topic(words[0], names) : sim_name_hint(words[0], names);
}
