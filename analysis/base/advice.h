/* Removes the advice from notes, for readers who cannot follow it, such as those of a paper. A
 * sentence is kept unless it is known to be advice. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

/* Returns the findings in the sentences of a text, each without its full stop. */
GPtrArray *analysis_statements_of(const char *text);
/* Returns those findings as running text. g_free. */
char *analysis_without_advice(const char *sentences);
