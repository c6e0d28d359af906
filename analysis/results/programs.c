/* See programs.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/programs.h"

#include <string.h>

char *analysis_invocation_time(const char *name)
{
    g_autofree char *time = g_strndup(name ? name : "", strlen("2026-03-01T14:05:09"));
    return g_strconcat(g_strdelimit(time, "T", ' '), " UTC", NULL);
}
