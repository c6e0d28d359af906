/* Shared by the files of this folder. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <sqlite3.h>

#include "sim/record/record.h"

sqlite3 *sim_record_database(sim_record *record);
/* Set an error "PATH: text". Returns false. */
bool sim_cannot(GError **error, const char *path, const char *format, ...) G_GNUC_PRINTF(3, 4);
/* Set an error for an SQLite code. Returns false. */
bool sim_record_error(GError **error, const sim_record *record, int rc);
