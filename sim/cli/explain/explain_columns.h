/* The cells of the tables that `mip6sim explain` prints.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdint.h>

/* These are the widths of columns, in characters. */
enum { NAME = 12, TIME = 11, COUNT = 9 };

/* Append a right-aligned cell; a negative width aligns it to the left. A right-aligned cell
 * that is too wide still keeps a blank between itself and the previous cell. */
void sim_put_cell(GString *out, int width, const char *format, ...) G_GNUC_PRINTF(3, 4);
void sim_put_count(GString *out, int width, int64_t n);
/* Print a time of day if the run has a clock, otherwise the seconds since its start. */
void sim_put_time(GString *out, int width, double clock_s, double s);
/* Append text in a last column, broken into lines. width: of the columns before it. */
void sim_put_words(GString *out, int width, const char *text);
