/* The options that `regress` and `bless` share. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/regress/session.h"
#include "sim/runs/invocation.h"

/* An initialiser of GOptionEntry. o: the address of a sim_regress_options. */
#define SIM_REGRESS_ENTRIES(o) \
    {"quick", 'q', 0, G_OPTION_ARG_NONE, &(o)->quick, \
     "Run the quick suite, which takes seconds and covers every built-in policy. Its baselines " \
     "are in the subdirectory `quick`.", NULL}, \
    SIM_POLICIES_ENTRY(&(o)->policies, "With --quick: only these policies, each NAME or ./FILE " \
                       "(a shared object or a program), optionally with :PROFILE or :VARIANT"), \
    {"baseline", 'b', 0, G_OPTION_ARG_FILENAME, &(o)->baseline, \
     "Directory of regression baselines (default: results/baselines; with --full: " \
     "results/baselines/full)", \
     "DIR"}, \
    {"full", 'f', 0, G_OPTION_ARG_NONE, &(o)->full, \
     "Run scenarios as they are written, which takes long. Make these baselines with `bless " \
     "--full` before the change.", NULL}, \
    {"replications", 'r', 0, G_OPTION_ARG_FILENAME, &(o)->replications, \
     "At most this many replications, compared with the same ones of the baseline. `bless` " \
     "renews all that a baseline already has.", "N"}, \
    SIM_LAUNCH_ENTRY(o), \
    SIM_JOBS_ENTRY(o), \
    SIM_REUSE_ENTRY, \
    {"out", 'o', 0, G_OPTION_ARG_FILENAME, &(o)->out, \
     "Keep the runs in this results file, and reuse those that it has (default: the runs " \
     "are deleted)", "DB"}, \
    {G_OPTION_REMAINING, 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &(o)->rest, NULL, NULL}
