/* Warns of command lines that are valid, but do something other than they suggest.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "models/config/config_system.h"
#include "sim/common/say.h"
#include "sim/hints/command_line.h"

#define WARN(...) sim_cli_say("warning", 0, __VA_ARGS__)

/* value NULL: with any value. */
static bool is_on_line(const sim_command_line *line, const char *option, const char *value)
{
    for (guint i = 0; i < line->n; i++) {
        const sim_word *word = &line->words[i];
        if (word->option && strcmp(word->option->long_name, option) == 0 &&
            (!value || g_strcmp0(word->value, value) == 0))
            return true;
    }
    return false;
}

/* Scripts override --out, --jobs and --replications on purpose. */
static void doubt_repetition(const sim_command_line *line, const sim_word *word)
{
    const char *name = word->option->long_name;
    if (word->option->arg == G_OPTION_ARG_STRING_ARRAY ||
        word->option->arg == G_OPTION_ARG_FILENAME_ARRAY ||
        g_regex_match_simple("^(out|jobs|replications)$", name, G_REGEX_RAW, 0))
        return;
    for (const sim_word *later = word + 1; later < line->words + line->n; later++)
        if (later->option == word->option && g_strcmp0(later->value, word->value) != 0) {
            WARN("--%s takes one value, so `%s` is ignored: %s", name, word->value,
                 strcmp(name, "seed") == 0 ? "for independent runs, give --replications N"
                                           : "run the command once for each");
            return;
        }
}

/* The parser ignores the value of `--quiet=false` or `--json=out.json`. */
static void doubt_value_of_flag(const sim_word *word)
{
    const char *name = word->option->long_name;
    if (g_regex_match_simple("^(true|yes|on|1)$", word->value, G_REGEX_CASELESS | G_REGEX_RAW, 0))
        return;
    if (strcmp(name, "json") == 0 || strcmp(name, "csv") == 0 || strcmp(name, "latex") == 0)
        WARN("--%s takes no value, and prints to standard output: write --%s > FILE", name, name);
    else
        WARN("--%s is on, since it takes no value and `%s` is ignored: write --%s alone, or omit "
             "it", name, word->value, name);
}

/* The parser takes `--quiet` in `--pcap --quiet` for the name of a directory. */
static void doubt_option_as_value(const sim_syntax *command, const sim_word *word)
{
    const char *value = word->value, *kind = word->option->arg_description;
    if (*value != '-' || strchr(word->text, '='))
        return;
    for (const GOptionEntry *o = command->options; o->long_name; o++)
        if (value[1] == '-' ? *o->long_name && strcmp(value + 2, o->long_name) == 0
                            : o->short_name && value[1] == o->short_name && value[2] == '\0')
            WARN("`%s` was read as the value of %s: write %s %s %s", value, word->text, word->text,
                 kind ? kind : "NAME", value);
}

/* The name `haha` sets `placement` of [system], and --policy takes precedence over --set. */
static void doubt_system_setting(const sim_command_line *line, const char *policy)
{
    const char *system = strrchr(policy, '+') ? strrchr(policy, '+') + 1 : policy;
    g_autofree char *kind = NULL, *setting = NULL;
    if (!model_system_parse_name(system, &kind, &setting) || !setting)
        return;
    g_autofree char *pattern = g_strdup_printf("^\\s*system\\.%.*s\\s*=\\s*(.*?)\\s*$",
                                               (int)strcspn(setting, "="), setting);
    for (const sim_word *word = line->words; word < line->words + line->n; word++) {
        if (!word->option || !word->value || strcmp(word->option->long_name, "set") != 0)
            continue;
        g_auto(GStrv) parts = g_regex_split_simple(pattern, word->value, G_REGEX_RAW, 0);
        if (g_strv_length(parts) > 1 && strcmp(parts[1], strchr(setting, '=') + 1) != 0)
            WARN("`%s` means system.%s, and overrides --set %s: for that value, write %s:%s",
                 system, setting, word->value, kind, parts[1]);
    }
}

static void doubt_policies(const sim_command_line *line, const sim_word *word)
{
    if (!g_str_has_prefix(word->option->long_name, "polic"))
        return;
    g_auto(GStrv) policies = g_strsplit(word->value, ",", -1);
    for (char **policy = policies; *policy; policy++)
        doubt_system_setting(line, g_strstrip(*policy));
}

static void doubt_figure_options(const sim_command_line *line)
{
    const bool draws_metric = is_on_line(line, "figure", "sweep") ||
                              is_on_line(line, "figure", "peak-to-mean") ||
                              is_on_line(line, "figure", "classes");
    if (is_on_line(line, "metric", NULL) && !draws_metric)
        WARN("--metric applies only to --figure sweep and classes");
    if (is_on_line(line, "node", NULL) && !is_on_line(line, "figure", "timeline"))
        WARN("--node applies only to --figure timeline");
}

void sim_hint_doubts(const sim_command_line *line)
{
    for (guint i = 0; i < line->n; i++) {
        const sim_word *word = &line->words[i];
        if (!word->option || !word->value)
            continue;
        if (word->option->arg == G_OPTION_ARG_NONE) {
            doubt_value_of_flag(word);
            continue;
        }
        doubt_option_as_value(line->command, word);
        doubt_repetition(line, word);
        doubt_policies(line, word);
    }
    if (is_on_line(line, "json", NULL) && is_on_line(line, "latex", NULL))
        WARN("--latex is ignored with --json: give one of them");
    if (strcmp(line->command->name, "plot") == 0 && is_on_line(line, "figure", NULL))
        doubt_figure_options(line);
}
