/* Tied keys: two keys whose values correspond one to one, as under the constraint `A == B` of a
 * sweep. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/plot/plot.h"

/* Returns NULL if `other` is tied to `key` in these runs, or else the reason why not. A policy may
 * lack `other`, or both keys. Do not free the text. */
const char *analysis_why_not_tied(const analysis_subject *subject, const char *key,
                                  const char *other);

/* Returns "--parameter A,B", quoted for a shell, for two swept keys that are tied; or NULL if there
 * are none. A is `preferred` if possible. Do not free the text. */
const char *analysis_find_tied_option(const analysis_subject *subject, const char *preferred);
