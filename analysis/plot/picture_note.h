/* Metadata of pictures. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/plot/plot.h"

/* Add a description to a picture drawn by gnuplot, without changing how it looks: as <metadata> of
 * an SVG, text chunk Description of a PNG, or title of a PDF. */
bool analysis_picture_describe(const char *path, analysis_format format, const char *text,
                               GError **error);
