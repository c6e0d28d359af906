/* Counts the steps of SQLite's virtual machine in a program, through LD_PRELOAD, and writes their
 * number to the file `steps` at its exit. SPDX-License-Identifier: GPL-3.0-or-later */

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>

enum { STEPS_PER_CALL = 16 };

static long long steps;

static int count_steps(void *unused)
{
    (void)unused;
    steps += STEPS_PER_CALL;
    return 0;
}

static int watch_connection(sqlite3 *db, char **error, const void *api)
{
    (void)error, (void)api;
    sqlite3_progress_handler(db, STEPS_PER_CALL, count_steps, NULL);
    return SQLITE_OK;
}

__attribute__((constructor)) static void begin_counting(void)
{
    unsetenv("LD_PRELOAD");     /* programs that this one starts must not overwrite the file */
    sqlite3_auto_extension((void (*)(void))watch_connection);
}

__attribute__((destructor)) static void write_steps(void)
{
    FILE *out = fopen("steps", "w");
    if (!out)
        return;
    fprintf(out, "%lld\n", steps);
    fclose(out);
}
