/* Rescues results whose file is moved, replaced or deleted while runs are written to it.
 *
 * SQLite then goes on writing to the open file, wherever that is now. Its contents are copied to a
 * new file beside the old place, "x-rescued.db" for "x.db". If another file has taken the old
 * place, it is left alone. Also reserves room on the disk.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <sqlite3.h>
#include <stdbool.h>
#include <sys/types.h>

/* The write-ahead log beside an open database. */
typedef struct sim_place {
    char *log;                  /* "x.db-wal"; owned */
    guint64 inode;              /* of the log; 0: there was no log */
} sim_place;

/* Remember the log of an open database. The database must have been read before. */
void sim_place_init(sim_place *place, sqlite3 *db);
/* If the database was moved, SQLite leaves its log behind when it closes the database. Remove the
 * log then, since another database at the old place would use it. */
void sim_place_remove_log(const sim_place *place);
void sim_place_clear(sim_place *place);

/* Has the open database been moved or deleted? */
bool sim_place_is_lost(sqlite3 *db);
/* Is the open file `fd` the one at `path`? */
bool sim_place_is_at(int fd, const char *path);

/* Create an empty database if there is none, with the permissions that the umask allows. SQLite
 * would never let the group write. Errors are left to SQLite, which opens the file next. */
void sim_place_create(const char *path);
/* An unused name beside `path`; g_free. */
char *sim_place_beside(const char *path);
/* Copy an open database, including its log, to a new file. Returns an SQLite code. */
int sim_place_copy(sqlite3 *db, const char *to);
/* Copy an open file, to which nobody writes, to a new file. mode: as for open(2). False with
 * *error. */
bool sim_place_copy_file(int fd, const char *to, mode_t mode, GError **error);
/* Grow the database file to the size that it will have with the log and the open transaction
 * merged. Otherwise a full disk could stop the merge half-way, and corrupt the file. Returns an
 * SQLite code, or SIM_PLACE_QUOTA if the file cannot grow although the disk has room. */
#define SIM_PLACE_QUOTA (SQLITE_FULL | 0x7f00)
int sim_place_reserve(sqlite3 *db);
/* Find out why SQLite could not write, by allocating a megabyte beside the file. Returns 0 or an
 * errno, such as EDQUOT. */
int sim_place_write_problem(const char *path);
/* Flush the file at `path` to disk. This process must not have a database open there: closing a
 * file releases all its locks on it. */
void sim_place_sync(const char *path);
