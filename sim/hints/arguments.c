/* Corrects surplus arguments, which are usually values that lack their quotes or their option.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "analysis/figures/figures.h"
#include "analysis/plot/plot.h"
#include "mip6.h"
#include "models/measure/metric.h"
#include "sim/common/say.h"
#include "sim/hints/command_line.h"
#include "sim/regress/previous.h"

#define FILE_ENDING "\\.(ini|db|svg|png|pdf|html|csv)$"

static bool text_matches(const char *pattern, const char *text)
{
    return g_regex_match_simple(pattern, text, G_REGEX_RAW, 0);
}

static bool is_policy_word(const char *word)
{
    g_autofree char *name = g_strndup(word, strcspn(word, ":+,"));
    return mip6_policy_find(name) != NULL;
}

static bool is_file_word(const char *word)
{
    return sim_hint_is_scenario(word) || g_str_has_suffix(word, ".db") ||
           sim_hint_is_database(word);
}

const GOptionEntry *sim_hint_option_for(const sim_syntax *command, const char *word)
{
    const struct { bool fits; const char *option; } kinds[] = {
        {is_policy_word(word), "policies"},
        {is_policy_word(word), "policy"},
        {text_matches("=.*(\\.\\.|,)", word), "vary"},
        {strchr(word, '=') && !strpbrk(word, "<>"), "set"},
        {text_matches("^[a-z-]+\\.[a-z-]+$", word) && !text_matches(FILE_ENDING, word),
         "parameter"},
        {strpbrk(word, "<>") != NULL, "require"},
        {model_metric_find(word, true) != NULL, "metric"},
        {analysis_figure_find(word) && strcmp(command->name, "plot") == 0, "figure"},
        {text_matches("^ha\\d+$", word), "agent"},
        {text_matches("^(ha|mn)\\d+$", word), "node"},
        {text_matches("^\\d+$", word), "replications"},
        {text_matches("^\\d+$", word), "run"},
        {text_matches("^\\d+$", word), "runs"},
        {text_matches("^[\\d.]+ ?(ms|s|min|h)$", word), "at"},
        {text_matches("^(svg|png|pdf)$", word), "format"},
        {text_matches("\\.(svg|png|pdf|html)$", word), "out"},
        {text_matches("\\.db$", word) && strcmp(command->arguments, "FILE") == 0, "out"},
        {!is_file_word(word) && !text_matches("\\.\\w+$", word), "csv"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        const GOptionEntry *option = sim_syntax_option(command, kinds[i].option);
        if (kinds[i].fits && option && option->arg != G_OPTION_ARG_NONE)
            return option;
    }
    return NULL;
}

/* The option with all these values, in the form that it takes them. A later value may belong to
 * another option. */
static char *option_with_values(const sim_syntax *command, const GOptionEntry *option,
                                char **values)
{
    if (g_str_has_prefix(option->long_name, "polic")) {
        g_autofree char *all = g_strjoinv(",", values);
        g_auto(GStrv) names = g_regex_split_simple("[, ]+(?:(?:vs\\.?|versus|and)[, ]+)?", all,
                                                   G_REGEX_RAW, 0);
        g_autofree char *list = g_strjoinv(",", names);
        return g_strdup_printf("write --%s %s", option->long_name, list);
    }
    GString *text = g_string_new("write");
    for (char **value = values; *value; value++) {
        const GOptionEntry *own = value > values ? sim_hint_option_for(command, *value) : NULL;
        g_string_append_printf(text, " --%s %s", (own ? own : option)->long_name,
                               sim_cli_quote(*value));
    }
    return g_string_free(text, FALSE);
}

/* The option with one value that consists of all these words. */
static char *option_with_quotes(const GOptionEntry *option, char **words)
{
    g_autofree char *value = g_strjoinv(" ", words);
    if (text_matches("^(set|vary|where)$", option->long_name) && !strchr(value, '=')) {
        value[strlen(words[0])] = '=';
        return g_strdup_printf("write --%s %s", option->long_name, sim_cli_quote(value));
    }
    return g_strdup_printf("quote the value, as in --%s %s", option->long_name,
                           sim_cli_quote(value));
}

/* Is `next` the rest of the option's value, such as its unit? */
static bool continues_value(const sim_word *option, const char *next)
{
    const char *name = option->option->long_name;
    const bool is_unit = text_matches("[\\d.]$", option->value) &&
                         text_matches("^(%|\\pL{1,7}(/\\pL+)?),?$", next) && !is_policy_word(next);
    const bool is_open = text_matches("^(set|where|vary|require)$", name) &&
                         (!text_matches("[=<>].*[^,=]$", option->value) || *next == '%');
    return is_unit || is_open;
}

/* Returns advice for a command line that names a second file, `word`, after `file`; or NULL. */
static char *second_file_hint(const sim_syntax *command, const char *file, const char *word)
{
    const bool compares = strcmp(command->name, "compare") == 0;
    if (g_str_has_suffix(word, ".db") && compares && sim_hint_is_scenario(file))
        return g_strdup_printf("to keep the runs in that file, write --out %s",
                               sim_cli_quote(word));
    if (g_str_has_suffix(word, ".db") && g_str_has_suffix(file, ".db"))
        return g_strdup_printf("one results file at a time, and files cannot be merged. To see "
                               "runs together, repeat the command that wrote %s with --out %s",
                               sim_cli_quote(word), sim_cli_quote(file));
    if (strcmp(command->name, "new") == 0)
        return !sim_hint_is_scenario(file) && !sim_hint_is_scenario(word) ? NULL
            : g_strconcat("name one file to write; ", sim_hint_substitute(command, "--base"), NULL);
    if (!g_str_has_suffix(word, ".ini") && !sim_hint_is_scenario(word))
        return NULL;
    if (compares)
        return g_strdup("one scenario at a time. --policies A,B compares policies in it, and "
                        "`mip6sim sweep FILE --vary 'SECTION.KEY=A, B'` the values of a key");
    return g_strdup("one scenario at a time. Repeat the command for each, or combine them with "
                    "`include = FILE` at the top of one");
}

/* Returns the --vary option for a sweep axis that was typed as an argument, as in
 * `sweep x.ini traffic.load=50%,60%`; or NULL. Blanks may also separate the key and values. */
static char *axis_hint(char **words)
{
    g_autofree char *all = g_strjoinv(",", words);
    char *end = all + strcspn(all, "=,");
    if (*end == '\0' || !text_matches("^[\\w -]+\\.[\\w-]+[=,].*,|=.*\\.\\.", all))
        return NULL;
    *end = '=';
    return g_strdup_printf("write --vary %s", sim_cli_quote(all));
}

/* first: the first surplus word. file: the argument that is the command's file. */
static char *surplus_hint(const sim_command_line *line, guint first, guint file)
{
    const sim_word *before = first > 0 && line->words[first - 1].value ? &line->words[first - 1]
                                                                       : NULL;
    const char *word = line->words[first].text;
    const GOptionEntry *option = sim_hint_option_for(line->command, word);
    const bool continues = before && continues_value(before, word);
    const bool repeats = before && !is_file_word(word) && (option ? option->arg_data ==
        before->option->arg_data : before->option->arg == G_OPTION_ARG_FILENAME_ARRAY ||
        before->option->arg == G_OPTION_ARG_STRING_ARRAY);
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    if (continues || repeats)
        g_strv_builder_add(builder, before->value);
    for (guint i = first; i < line->n && !line->words[i].is_option && i != file; i++)
        g_strv_builder_add(builder, line->words[i].text);
    g_auto(GStrv) words = g_strv_builder_end(builder);
    if (continues)
        return option_with_quotes(before->option, words);
    char *axis = !repeats && strcmp(line->command->name, "sweep") == 0 ? axis_hint(words) : NULL;
    if (axis)
        return axis;
    if (repeats || option)
        return option_with_values(line->command, repeats ? before->option : option, words);
    const char *flag = first > 0 ? line->words[first - 1].text : "";
    if (text_matches("^--(json|csv|latex)$", flag))
        return g_strdup_printf("%s prints to standard output, so write %s > %s", flag, flag,
                               sim_cli_quote(word));
    if (strcmp(line->command->name, "export") == 0 && !g_str_has_suffix(word, ".db"))
        return g_strdup(sim_hint_substitute(line->command, "--format"));
    return second_file_hint(line->command, line->words[file].text, word);
}

/* For a command line on which no argument is a file. first: the first argument, or line->n. */
static char *refuse_missing_file(const sim_command_line *line, guint first)
{
    const char *kind = strcmp(line->command->arguments, "DB") == 0 ? "results file" : "scenario";
    if (first < line->n) {
        const char *word = line->words[first].text;
        return !is_policy_word(word) || sim_hint_may_be_file(line->command, word) ? NULL
            : g_strdup_printf("`%s` is a policy: name a %s, and policies with --policies A,B (see "
                              "`mip6sim help %s`)", word, kind, line->command->name);
    }
    for (guint i = 0; i < line->n; i++) {
        const sim_word *word = &line->words[i];
        if (word->value && g_str_has_suffix(word->value, ".ini"))
            return g_strdup_printf("name a %s: `%s` was read as the value of %s, which takes %s",
                                   kind, word->value, word->text, word->option->arg_description
                                       ? word->option->arg_description : "a name");
    }
    return NULL;
}

/* As in `mip6sim diff HEAD~1`. */
static char *refuse_commit(const sim_command_line *line)
{
    g_autofree char *make = sim_make_command("previous", NULL);
    for (guint i = 0; i < line->n; i++) {
        const char *word = line->words[i].text;
        if (!line->words[i].is_option && !is_file_word(word) &&
            !g_file_test(word, G_FILE_TEST_EXISTS) &&
            text_matches("^(HEAD([~^].*)?|(origin/)?(main|master)|[0-9a-f]{7,40})$", word))
            return g_strdup_printf("`%s` is not a scenario or a results file. To compare with that "
                                   "commit, name its build with --with BINARY%s%s", word,
                                   make ? ", or first run: make previous REV=" : "",
                                   make ? word : "");
    }
    return NULL;
}

/* The argument that is most likely the command's file, or line->n. */
static guint file_argument(const sim_command_line *line)
{
    guint file = line->n;
    for (guint i = 0; i < line->n; i++)
        if (!line->words[i].is_option && (file == line->n ||
            (!is_file_word(line->words[file].text) && is_file_word(line->words[i].text))))
            file = i;
    return file;
}

/* The job scripts of a sweep give --part, with a directory in place of the scenario. */
static bool runs_part(const sim_command_line *line)
{
    for (guint i = 0; i < line->n; i++)
        if (line->words[i].option && strcmp(line->words[i].option->long_name, "part") == 0)
            return true;
    return false;
}

char *sim_hint_arguments(const sim_command_line *line)
{
    char *commit = strcmp(line->command->name, "diff") == 0 ? refuse_commit(line) : NULL;
    if (commit)
        return commit;
    if (!text_matches("^(FILE|DB|FILE\\|DB)$", line->command->arguments) || runs_part(line))
        return NULL;
    const guint file = file_argument(line);
    guint surplus = line->n;
    for (guint i = line->n; i-- > 0;)
        if (!line->words[i].is_option && i != file)
            surplus = i;
    char *missing = file == line->n || !is_file_word(line->words[file].text)
        ? refuse_missing_file(line, file) : NULL;
    if (missing)
        return missing;
    if (surplus == line->n)
        return file < line->n ? sim_hint_file(line->command, line->words[file].text) : NULL;
    g_autofree char *hint = surplus_hint(line, surplus, file);
    return hint ? g_strdup_printf("unexpected argument `%s`: %s", line->words[surplus].text, hint)
                : NULL;
}
