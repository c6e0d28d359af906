/* Lets a command that reads a results file take a scenario instead.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

/* The results file that the command's argument stands for: the argument itself, or the default
 * results file of a scenario. It is an error if that scenario was not run as it is now. Returns an
 * exit code, and prints errors. Free *path with g_free. *scenario becomes the scenario's name
 * (interned), or NULL if the argument is a results file. */
int sim_cli_results_argument(const char *command, char **rest, char **path, const char **scenario);
