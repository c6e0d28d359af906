/* Opens results files of every release. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* NULL with *error; its code is CANNOT if the user may not read the file. */
analysis_results *analysis_results_open(const char *path, GError **error);
/* False with *error if the SQLite library is older than 3.38, the first version that always has the
 * JSON functions. */
bool analysis_check_sqlite(GError **error);
