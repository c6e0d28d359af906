/* Talks to another program by lines: writes a question to it, and reads one line back. The program
 * is a child process, or whoever is at this process's own standard input and output.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

typedef struct sim_talk sim_talk;

/* Kill a child process, its own children, theirs, and so on, whatever sessions they have. Does not
 * wait for their end. */
void sim_kill_family(GPid pid);

/* Start a program. patience_s: how long to wait for an answer, in steps of 5 s. NULL with
 * *error. */
sim_talk *sim_talk_start(const char *path, gint64 patience_s, GError **error);
/* Talk through standard input and output. Other output of this process goes to standard error. */
sim_talk *sim_talk_streams(void);

/* Write a line, and wait for the answer. Returns it without surrounding white space, borrowed until
 * the next call. NULL with *error, or without one if a signal came. */
char *sim_talk_ask(sim_talk *talk, const char *question, GError **error);
/* Write a line that expects no answer. False as NULL above. */
bool sim_talk_tell(sim_talk *talk, const char *line, GError **error);
/* End the program, and free `talk`. stop: do not wait for its end. False with *error if it has
 * printed more than answers. */
bool sim_talk_end(sim_talk *talk, bool stop, GError **error);
