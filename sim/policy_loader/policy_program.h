/* Policies that are programs in any language. docs/writing-policies.md describes the questions that
 * they read, and the answers that they write. Each run starts the program anew.
 *
 * With `--policy -`, the questions go to standard output, and the answers come from standard input.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "mip6_policy.h"
#include "models/world.h"

/* Name of the policy that answers on standard input. */
#define SIM_POLICY_STREAMS "-"

/* Make a policy from the comments at the beginning of an executable file, without starting it.
 * Never freed; NULL with *error. */
const mip6_policy *sim_program_load(const char *path, const char *bytes, GError **error);
const mip6_policy *sim_program_streams(void);
bool sim_policy_is_program(const mip6_policy *policy);

/* Like model_world_new, but also starts the policy's program if it has one. End the run with
 * sim_program_end before freeing the world. Only one run at a time. */
model_world *sim_program_world(const sim_config *config, uint64_t seed, uint32_t replication,
                               sim_sink *sink, GError **error);
/* End the program, if there is one. False with *error if it has failed. */
bool sim_program_end(GError **error);

/* "/x/My rule.py" -> "my-rule"; g_free. */
char *sim_program_name(const char *path);

/* ---- for policy_program.c and policy_head.c ------------------------------------------------- */

/* When a program is asked or told something. */
enum { SIM_ON_MOVE = 1, SIM_ON_REGISTER = 2, SIM_ON_PREFERENCE = 4, SIM_ON_END = 8,
       SIM_ON_PLACE = 16 };

typedef struct sim_program {
    mip6_policy policy;
    const char *file;           /* NULL: standard input and output */
    unsigned occasions;         /* SIM_ON_ flags */
} sim_program;

/* Settings that every program has. Its own settings follow them. */
typedef struct sim_program_config {
    int64_t every_ns, patience_ns;
} sim_program_config;
enum { SIM_PROGRAM_KEYS = 2 };

/* Fill in name, help, settings, presets and occasions from the comments at the beginning of a
 * program. False with *error. */
bool sim_program_read_head(sim_program *program, const char *path, const char *text,
                           GError **error);
