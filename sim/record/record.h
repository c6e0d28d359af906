/* Stores the results of runs in a SQLite file: implements the sink of a run, and handles the file.
 *
 * Rows are kept in memory, and written in short transactions about once a second. So another
 * process can write to the same file at the same time. A run's status is `running` until its last
 * transaction, which has its last rows: a run that dies or fails does not look complete.
 *
 * While another program locks the file, a record waits. If the file is moved, replaced or deleted,
 * the record goes on in a new one beside it, with all runs that were there.
 *
 * Errors are of domain SIM_CONFIG_ERROR, code SIM_ERROR_CANNOT, and begin with the path.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

#include "sim/engine/sink.h"

#define SIM_RECORD_APPLICATION_ID 0x6d697036    /* "mip6" */
#define SIM_RECORD_USER_VERSION 1

typedef struct sim_record sim_record;

/* What to do while another program locks the file. Applies to the whole process; by default,
 * records wait silently. */
typedef struct sim_record_talk {
    void (*tell)(const char *text);
    bool (*give_up)(void);          /* called repeatedly; true: stop waiting */
} sim_record_talk;
void sim_record_set_talk(sim_record_talk talk);

/* Open a file for appending, or create it with its folder. Returns NULL with *error. */
sim_record *sim_record_open(const char *path, GError **error);
/* Like sim_record_open, for a file that will only be merged into another. This is faster: it has no
 * indexes and views, and is flushed to disk only when it is closed, not after each run. */
sim_record *sim_record_open_shard(const char *path, GError **error);
/* Close the file. An unfinished run keeps the status `running`. NULL is allowed. */
void sim_record_close(sim_record *record);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_record, sim_record_close)

/* Path of the file with the runs: the one that was opened, or one beside it. */
const char *sim_record_path(const sim_record *record);
/* Merge the log into the file, so that the file alone has all runs. If somebody reads the file for
 * long, the log stays. Returns false with *error. */
bool sim_record_settle(sim_record *record, GError **error);

/* What identifies a run. Strings are borrowed. */
typedef struct sim_run_start {
    const char *scenario, *policy;
    int64_t seed, replication;
    const char *config_sha256, *code_version, *protocol_sha256;
    const char *const *params;      /* key, value, key, value ...; NULL at the end */
    const char *const *point;       /* like params, for a sweep; may be NULL */
    const char *series, *invocation;    /* table run_program; NULL unless a program is the policy */
    const char *policy_sha256;      /* table run_policy; NULL if the policy is built in */
    const struct sim_row_request *request;      /* see sim_record_request_new_run */
} sim_run_start;

/* One run at a time. The sink is valid until sim_record_finish. Returns NULL with *error. */
sim_sink *sim_record_begin(sim_record *record, const sim_run_start *start, GError **error);
int64_t sim_record_run_id(const sim_record *record);


typedef enum sim_run_status {
    SIM_RUN_COMPLETE,
    SIM_RUN_INTERRUPTED,
    SIM_RUN_FAILED
} sim_run_status;

typedef struct sim_run_end {
    sim_run_status status;
    double wall_seconds;
    int64_t simulated_ns, events;
    const char *fingerprint;        /* borrowed; NULL: none */
} sim_run_end;

/* Write the remaining rows and the end of the run. False with *error if any row could not be
 * written; the run's status is then `failed`, or still `running`. */
bool sim_record_finish(sim_record *record, const sim_run_end *end, GError **error);

/* For tests: limit the file to this many pages (PRAGMA max_page_count), as on a full disk; set the
 * longest wait for another writer. */
void sim_record_limit(sim_record *record, int pages);
void sim_record_patience(sim_record *record, int milliseconds);
