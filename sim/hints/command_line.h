/* A command line as options and arguments, for this folder alone.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/hints/hints.h"

typedef struct sim_word {
    const char *text;               /* as typed */
    bool is_option;
    const GOptionEntry *option;     /* NULL for an argument or an unknown option */
    const char *value;              /* of the option; or NULL */
} sim_word;

typedef struct sim_command_line {
    const sim_syntax *command, *all;
    const sim_word *words;
    guint n;
} sim_command_line;

/* The option with this long name, or NULL. */
const GOptionEntry *sim_syntax_option(const sim_syntax *command, const char *name);
/* Is this a results file, by its contents? */
bool sim_hint_is_database(const char *path);
/* Does this name a scenario: a file that ends in .ini, or a shipped scenario? */
bool sim_hint_is_scenario(const char *name);
/* Can this word be the command's file? It must exist, unless the command writes it. */
bool sim_hint_may_be_file(const sim_syntax *command, const char *word);
/* The option that sets the key which `name` means, as "--set traffic.load=80%"; or NULL. The value
 * may be NULL. g_free. */
char *sim_hint_as_key(const char *option, const char *name, const char *value);

/* The option whose value this word probably is, or NULL. */
const GOptionEntry *sim_hint_option_for(const sim_syntax *command, const char *word);
/* How to get what an unknown option, given with its dashes, was meant to do; or NULL. */
const char *sim_hint_substitute(const sim_syntax *command, const char *option);
/* Print a warning for each part of a valid command line that will not do what it suggests. */
void sim_hint_doubts(const sim_command_line *line);

/* Each returns an error (g_free), or NULL. */
char *sim_hint_options(const sim_command_line *line);
char *sim_hint_arguments(const sim_command_line *line);
/* For the only argument of a command. */
char *sim_hint_file(const sim_syntax *command, const char *path);
