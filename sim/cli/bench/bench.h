/* The benchmarks of `mip6sim bench`. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

#include "sim/scenario/override.h"

/* A table of measurements. */
typedef struct sim_figures sim_figures;

/* what: name of the benchmark, borrowed. */
sim_figures *sim_figures_new(const char *what);
void sim_figures_free(sim_figures *f);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_figures, sim_figures_free)

/* Add a value to the row with this name and unit (borrowed), which is created if necessary. */
void sim_figures_add(sim_figures *f, const char *unit, double value, const char *name, ...)
    G_GNUC_PRINTF(4, 5);
/* The row must exist. */
double sim_figures_median(const sim_figures *f, const char *unit, const char *name);
double sim_figures_least(const sim_figures *f, const char *unit, const char *name);

/* Free with g_free. */
char *sim_figures_text(const sim_figures *f);
char *sim_figures_json(const sim_figures *f);

typedef struct sim_bench {
    int64_t repetition;     /* from 0 */
    int64_t divide;         /* divides numbers of nodes and the like, to measure faster */
    double seconds;         /* simulated time to measure */
    int64_t seed;           /* used by `path` */
    const char *folder;     /* for temporary files */
} sim_bench;

/* Run a benchmark once, and add its measurements. Returns an exit code; errors are printed. */
int sim_bench_hold(const sim_bench *b, sim_figures *f);
int sim_bench_path(const sim_bench *b, sim_figures *f);
int sim_bench_memory(const sim_bench *b, sim_figures *f);
int sim_bench_record(const sim_bench *b, sim_figures *f);
int sim_bench_jobs(const sim_bench *b, sim_figures *f);
int sim_bench_million(const sim_bench *b, sim_figures *f);
/* Called after the last repetition: add ratios of other rows. */
void sim_bench_hold_end(const sim_bench *b, sim_figures *f);
void sim_bench_jobs_end(const sim_bench *b, sim_figures *f);

double sim_bench_cpu_s(void);

/* Write a scenario to the folder. Returns its path (g_free), or NULL after an error, which is
 * printed. */
char *sim_bench_scenario(const sim_bench *b, const char *name, const char *text);

/* Cost of a run: of its warm-up (setup), of the time after it (run), and of writing the results
 * (finish). run_s is processor time. */
typedef struct sim_bench_cost {
    double setup_wall_s, run_wall_s, finish_wall_s;
    double run_s, run_simulated_s;
    int64_t run_events;
    int64_t peak_kib;
} sim_bench_cost;

/* Run the scenario `file` with an array of sim_override in a separate process. Replaces
 * the results file `db`. Returns an exit code; errors are printed. */
int sim_bench_run(const char *file, const GArray *overrides, const char *db, sim_bench_cost *cost);

/* The number that a query of a results file returns, or NAN. */
double sim_bench_ask(const char *db, const char *sql);
/* A metric of the whole run, or NAN. */
double sim_bench_metric(const char *db, const char *name);
