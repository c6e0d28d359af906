/* Fits measurements that a test has in memory. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <criterion/criterion.h>
#include <math.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "analysis/base/each.h"
#include "sim/fit/fit.h"

/* 2026-03-03 00:00 UTC */
#define FIT_MIDNIGHT 1772496000

/* The files of the request are set here. Returns NULL with *error. */
static inline sim_fit_result *fit_text(const char *text, sim_fit_request request, GError **error)
{
    const int file = memfd_create("measurements", MFD_CLOEXEC);
    cr_assert_eq(write(file, text, strlen(text)), (ssize_t)strlen(text));
    g_autofree char *path = g_strdup_printf("/proc/self/fd/%d", file);
    const char *const files[] = {path, NULL};
    request.files = files;
    sim_fit_result *fit = sim_fit(&request, error);
    close(file);
    return fit;
}

/* Returns the warnings as one text (g_free), without the one that every series gets. */
static inline char *fit_warnings(const sim_fit_result *fit)
{
    GString *out = g_string_new(NULL);
    ANALYSIS_EACH(const char, warning, fit->texts->warnings)
        if (!strstr(warning, "sizes of sessions"))
            g_string_append_printf(out, "%s\n", warning);
    return g_string_free(out, FALSE);
}

/* A day of traffic as a share of its peak, which is at 20:30. */
static inline double fit_daily_curve(double seconds)
{
    return 0.6 + 0.4 * cos((seconds / 3600 - 20.5) * G_PI / 12);
}
