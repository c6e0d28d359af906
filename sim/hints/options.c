/* Corrects options: unknown ones, missing values, and keys without their section.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "models/config/config.h"
#include "sim/common/say.h"
#include "sim/hints/command_line.h"
#include "sim/scenario/hints.h"
#include "sim/scenario/repair.h"
#include "sim/scenario/scenario.h"

/* The value as the key takes it, with its unit if that is missing; NULL if the key takes no such
 * value. g_free. */
static char *value_for_key(const char *key, const char *value)
{
    size_t n;
    const sim_group *const *groups = model_groups(&n);
    g_autofree char *normal = sim_scenario_normalise(groups, n, key, value, NULL);
    if (normal)
        return g_strdup(value);
    const char *repaired = sim_value_repair(sim_scenario_key(groups, n, key), value);
    g_auto(GStrv) words = g_strsplit(repaired ? repaired : "", " ", -1);
    return repaired ? g_strjoinv("", words) : NULL;
}

/* only_valid: omit the keys that cannot take the value. */
static char *settings_text(const char *option, const GPtrArray *keys, const char *value,
                           bool only_valid)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < keys->len; i++) {
        g_autofree char *valid = value ? value_for_key(keys->pdata[i], value) : NULL;
        if (only_valid && !valid)
            continue;
        const bool is_list = value && (strcmp(option, "vary") == 0 || strchr(value, ','));
        g_autofree char *setting = g_strconcat(keys->pdata[i], "=",
                                               valid ? valid : is_list ? value : "VALUE", NULL);
        g_string_append_printf(text, "%s--%s %s", text->len > 0 ? " or " : "", option,
                               sim_cli_quote(setting));
    }
    return g_string_free(text, text->len == 0);
}

/* The paths of the keys that a name may mean. */
static GPtrArray *keys_near(const char *name, sim_nearness nearness)
{
    size_t n;
    const sim_group *const *groups = model_groups(&n);
    g_autoptr(GPtrArray) paths = sim_key_paths(groups, n);
    GPtrArray *near = sim_nearest_names(name, paths, nearness);
    for (guint i = 0; i < near->len; i++)
        near->pdata[i] = (gpointer)g_intern_string(near->pdata[i]);
    return near;
}

char *sim_hint_as_key(const char *option, const char *name, const char *value)
{
    g_autoptr(GPtrArray) near = keys_near(name, SIM_NEAR_NAME);
    char *valid = settings_text(option, near, value, true);
    return valid ? valid : settings_text(option, near, value, false);
}

/* The commands that have this option, as "`mip6sim plot` and `mip6sim explain`"; or NULL. The
 * options of `new` stand for keys, so they do not count. */
static char *commands_with(const sim_syntax *all, const char *option)
{
    GString *text = g_string_new(NULL);
    for (; all->name; all++)
        if (sim_syntax_option(all, option) && strcmp(all->name, "new") != 0)
            g_string_append_printf(text, "%s`mip6sim %s`", text->len ? ", " : "", all->name);
    return g_string_free(text, text->len == 0);
}

/* Without their dashes, and with those that the help omits. */
static GPtrArray *option_names(const sim_syntax *command)
{
    GPtrArray *names = g_ptr_array_new();
    for (const GOptionEntry *o = command->options; o->long_name; o++)
        if (*o->long_name)
            g_ptr_array_add(names, (gpointer)o->long_name);
    return names;
}

/* Can --set be given? Not for a results file, whose runs are made. */
static bool takes_settings(const sim_command_line *line)
{
    for (guint i = 0; i < line->n; i++)
        if (!line->words[i].is_option && sim_hint_is_database(line->words[i].text))
            return false;
    return sim_syntax_option(line->command, "set") != NULL;
}

/* The reference to the help makes the command line list the options. guess: may be NULL. */
static char *guess_and_help(const sim_command_line *line, const char *guess)
{
    const char *name = line->command->name;
    const char *other = takes_settings(line) ? "; `mip6sim list keys` shows what --set can change"
        : strcmp(name, "new") == 0 ? "; for other settings, edit the file that it writes" : "";
    return g_strdup_printf("%s (see `mip6sim help %s`)", guess ? guess : other, name);
}

/* The word for which a single letter usually stands, or else the name itself. */
static const char *spelt_out(const char *name)
{
    static const char *const words[] = {"agents", "duration", "load", "message", "nodes", "output",
                                        "policy", "runs", "time", "verbose"};
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
        if (name[0] == words[i][0] && name[1] == '\0')
            return words[i];
    return name;
}

/* A key that an unknown option may mean; or NULL. A key that only shares words with
 * it must take the value. */
static char *guess_setting(const char *name, const char *value)
{
    g_autoptr(GRegex) affixes = g_regex_new("^no-|[-_](s|secs?|seconds)$", G_REGEX_RAW, 0, NULL);
    g_autofree char *key = g_regex_replace_literal(affixes, name, -1, 0, "", 0, NULL);
    g_autoptr(GPtrArray) by_words = keys_near(key, SIM_NEAR_WORDS);
    g_autofree char *text = by_words->len == 1 ? settings_text("set", by_words, value, true) : NULL;
    text = text ? text : sim_hint_as_key("set", key, NULL);
    return text ? g_strdup_printf("; did you mean a key of the scenario, %s?", text) : NULL;
}

/* The advice for the first word of an option such as --log-file; or NULL. */
static char *guess_by_word(const sim_syntax *command, const char *name)
{
    g_auto(GStrv) words = g_strsplit_set(name, "-_", -1);
    g_autofree char *option = g_strconcat("--", words[0], NULL);
    const char *advice = words[0] && words[1] ? sim_hint_substitute(command, option) : NULL;
    return advice ? g_strconcat("; ", advice, NULL) : NULL;
}

/* What an unknown option may mean; or NULL. */
static char *guess_option(const sim_command_line *line, const char *name, const char *value)
{
    g_autoptr(GPtrArray) names = option_names(line->command);
    g_autoptr(GPtrArray) near = sim_nearest_names(name, names, SIM_NEAR_WORDS);
    const GOptionEntry *by_value = value ? sim_hint_option_for(line->command, value) : NULL;
    g_autofree char *others = commands_with(line->all, name);
    char *guess = guess_by_word(line->command, name);
    if (guess)
        return guess;
    if (near->len > 0 && name[1] != '\0')
        return g_strdup_printf("; did you mean `--%s`?", (char *)near->pdata[0]);
    /* Numbers and names of directories suit too many options. */
    if (by_value && !g_ascii_isdigit(*value) && strcmp(by_value->long_name, "csv") != 0)
        return g_strdup_printf("; did you mean `--%s`?", by_value->long_name);
    if (others)
        return g_strconcat("; it is an option of ", others, NULL);
    for (const sim_syntax *other = line->all; other->name; other++)
        if (strcmp(other->name, name) == 0 && strcmp(name, line->command->name) != 0)
            return g_strdup_printf("; `mip6sim %s` is a command of its own", name);
    return name[1] != '\0' && takes_settings(line) ? guess_setting(name, value) : NULL;
}

/* For an unknown option with a value such as `dwell=5`; otherwise NULL. */
static char *setting_in_value(const char *value)
{
    if (!g_regex_match_simple("^[\\w.-]+=[^,]+$", value, G_REGEX_RAW, 0) || strstr(value, ".."))
        return NULL;
    g_autofree char *key = g_strndup(value, strcspn(value, "="));
    g_autofree char *as_key = sim_hint_as_key("set", key, strchr(value, '=') + 1);
    return as_key ? g_strconcat("; to change the scenario, write ", as_key, NULL) : NULL;
}

/* As in `sweep --load 50%,60%` or `plan --agents 2..8`; otherwise NULL. */
static char *axis_for_option(const sim_syntax *command, const char *name, const char *value)
{
    if (!sim_syntax_option(command, "vary") ||
        !g_regex_match_simple(",|\\.\\.", value, G_REGEX_RAW, 0))
        return NULL;
    g_autoptr(GPtrArray) keys = keys_near(name, SIM_NEAR_NAME);
    const bool is_axis = keys->len > 0 && strcmp(keys->pdata[0], "scenario.replications") != 0;
    g_autofree char *setting = !is_axis ? NULL
        : g_strconcat((char *)keys->pdata[0], "=", value, NULL);
    return setting ? g_strdup_printf("; write --vary %s", sim_cli_quote(setting)) : NULL;
}

/* For an option that has the name of a key, or a setting as its value. Only a key that takes the
 * value counts. Otherwise NULL. */
static char *setting_for_option(const sim_syntax *command, const char *name, const char *value)
{
    if (!value || name[1] == '\0')
        return NULL;
    char *hint = axis_for_option(command, name, value);
    hint = hint ? hint : setting_in_value(value);
    g_autoptr(GPtrArray) names = option_names(command);
    g_autoptr(GPtrArray) options = sim_nearest_names(name, names, SIM_NEAR_NAME);
    if (hint || (options->len > 0 && !strchr(name, '.')))
        return hint;
    g_autoptr(GPtrArray) keys = keys_near(name, SIM_NEAR_NAME);
    g_autofree char *text = settings_text("set", keys, value, true);
    return text ? g_strconcat("; to change the scenario, write ", text, NULL) : NULL;
}

/* value: the word that may be the option's value, or NULL. */
static char *unknown_option_hint(const sim_command_line *line, const char *option,
                                 const char *value)
{
    const char *name = spelt_out(option + strspn(option, "-"));
    const char *advice = sim_hint_substitute(line->command, option);
    const bool is_axis = advice && strcmp(line->command->name, "sweep") == 0 &&
                         strstr(advice, "[sweep]") && value &&
                         g_regex_match_simple("^[\\w -]+\\.[\\w-]+=.", value, 0, 0);
    if (is_axis)
        return g_strconcat("; write --vary ", sim_cli_quote(value), NULL);
    if (advice)
        return g_strconcat("; ", advice, NULL);
    if (*name == '\0')
        return guess_and_help(line, NULL);
    g_autoptr(GPtrArray) names = option_names(line->command);
    if (name[1] != '\0' && sim_nearest_is_plain(name, names)) {
        g_autoptr(GPtrArray) near = sim_nearest_names(name, names, SIM_NEAR_NAME);
        return g_strdup_printf("; did you mean `--%s`?", (char *)near->pdata[0]);
    }
    char *setting = takes_settings(line) ? setting_for_option(line->command, name, value) : NULL;
    /* A single letter has several meanings, so its key is only a guess. */
    if (setting && g_str_has_prefix(option, "--"))
        return setting;
    g_autofree char *guess = setting ? setting : guess_option(line, name, value);
    return guess_and_help(line, guess);
}

static char *refuse_option(const sim_command_line *line, guint i)
{
    const sim_word *word = &line->words[i], *next = i + 1 < line->n ? word + 1 : NULL;
    const bool next_is_value = next && !next->is_option && !sim_hint_is_scenario(next->text) &&
                               !sim_hint_is_database(next->text);
    g_autofree char *option = g_strndup(word->text, strcspn(word->text, "="));
    g_autofree char *hint = unknown_option_hint(
        line, option, word->value ? word->value : next_is_value ? next->text : NULL);
    return g_strdup_printf("Unknown option %s%s", option, hint);
}

/* `-seed 2` would be read as `-s eed 2`. */
static char *refuse_single_dash(const sim_syntax *command, const sim_word *word)
{
    g_autofree char *name = g_strndup(word->text + 1, strcspn(word->text + 1, "="));
    return sim_syntax_option(command, name)
        ? g_strdup_printf("`-%s` needs two dashes: --%s", name, name) : NULL;
}

/* As in `--set load=80%`. */
static char *refuse_bare_key(const sim_word *word)
{
    const char *option = word->option->long_name, *equals = strchr(word->value, '=');
    if (!equals || (strcmp(option, "set") != 0 && strcmp(option, "vary") != 0))
        return NULL;
    g_autofree char *key = g_strstrip(g_strndup(word->value, (gsize)(equals - word->value)));
    const bool has_section = strchr(key, '.') && *key != '*';
    g_autofree char *as_key = has_section ? NULL : sim_hint_as_key(option, key, equals + 1);
    return as_key ? g_strdup_printf("--%s: `%s` is not of the form `section.key=value`: write %s",
                                    option, word->value, as_key) : NULL;
}

char *sim_hint_options(const sim_command_line *line)
{
    char *error = NULL;
    for (guint i = 0; i < line->n && !error; i++) {
        const sim_word *word = &line->words[i];
        if (!word->is_option || (error = refuse_single_dash(line->command, word)) != NULL)
            continue;
        if (!word->option)
            error = refuse_option(line, i);
        else if (word->option->arg == G_OPTION_ARG_NONE)
            continue;
        else if (word->value)
            error = refuse_bare_key(word);
        else
            error = g_strdup_printf("Missing argument for %s: write %s %s", word->text, word->text,
                                    word->option->arg_description ? word->option->arg_description
                                                                  : "NAME");
    }
    return error;
}
