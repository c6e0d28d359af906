/* Names scenario keys for readers. A name such as "offered load" describes the whole network, so it
 * is used only if no other key of the runs adds to the key or overrides it.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* Name of a key of the runs "1, 2, 5" for sentences: "offered load" for "traffic.load". Returns
 * `key` itself if it has no other name. Do not free it. */
const char *analysis_key_title(analysis_results *results, const char *ids, const char *key);
/* The same for tables, where a key without another name is split into words. g_free. */
char *analysis_key_words(analysis_results *results, const char *ids, const char *key);
