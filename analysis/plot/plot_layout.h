/* The text of figures: headings, legends, labels and tics. gnuplot neither measures nor wraps text,
 * so these functions do both, and reserve the room. Text that cannot be wrapped is shortened, and a
 * note gives it in full. plot_draw.h includes this file.
 *
 * A figure is laid out from the top: plot->top is the upper edge of the room that is still free.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/plot/plot.h"

/* In pixels. */
enum {
    ANALYSIS_LINE = 16,         /* distance between lines of text that is not large */
    ANALYSIS_MARGIN = 8,        /* between text and the edge of the picture */
    ANALYSIS_RIGHT = 22,        /* right of a panel, for half of the last tic label */
    ANALYSIS_HEADING_GAP = 8,   /* between a heading and its panel, for half of a tic label */
};

/* ---- text (plot_text.c) ------------------------------------------------------------------- */

typedef enum analysis_font {
    ANALYSIS_NORMAL_FONT, ANALYSIS_SMALL_FONT, ANALYSIS_LARGE_FONT
} analysis_font;

/* The size of a font, as a multiple of the normal one. */
double analysis_plot_font_scale(const analysis_plot *plot, analysis_font font);
/* An upper bound of the width of a line, in pixels. */
int analysis_plot_text_width(const analysis_plot *plot, const char *text, analysis_font font);
/* Break text into lines of at most `width` pixels. There is at least one. g_ptr_array_unref. */
GPtrArray *analysis_plot_wrap(const analysis_plot *plot, const char *text, analysis_font font,
                              int width);
/* The name itself if it fits `width`; otherwise a short form that no other name in this figure has,
 * which a note explains. Do not free it. */
const char *analysis_plot_shorten(analysis_plot *plot, const char *name, analysis_font font,
                                  int width);

/* The place of a text. The lines of a horizontal text are aligned at x and follow each other from y
 * downwards. Those of an upright text are aligned at y and follow each other from x rightwards. */
typedef struct analysis_text_box {
    int x, y;
    int length;                 /* of the longest line that fits */
    const char *align;          /* "left", "center" or "right", in the direction of reading */
    analysis_font font;
    bool upright;
} analysis_text_box;

/* The room that the lines of a text need, across the direction of reading. */
int analysis_plot_text_depth(const analysis_plot *plot, const char *text, analysis_font font,
                             int length);
/* Draw a wrapped text, and return the height of its lines (their width, if it is upright). */
int analysis_plot_text(analysis_plot *plot, const char *text, const analysis_text_box *box);
/* Draw a text at plot->top, and move plot->top below the text. The text begins at the left edge of
 * the panels. */
void analysis_plot_heading(analysis_plot *plot, const char *text, analysis_font font);

/* ---- legends (plot_legend.c) -------------------------------------------------------------- */

/* Lay out a legend at plot->top, and move plot->top below the legend. The first panel must then
 * draw each entry with analysis_plot_title; gnuplot itself would place a plain title, and not wrap
 * it. */
void analysis_plot_legend(analysis_plot *plot, char *const *labels, int n);
/* The clause "title ..." of a plot element, which makes it entry i of the legend. */
const char *analysis_plot_title(const analysis_plot *plot, guint i);
/* A legend in a panel of its own. styles: gnuplot's style of each entry, such as "points pt 7 lc
 * rgb '#000000'". */
void analysis_plot_legend_panel(analysis_plot *plot, char *const *labels,
                                const char *const *styles, int n);

/* ---- axes (plot_axes.c); the functions refer to the last analysis_plot_panel --------------- */

/* Set the range of an axis, 'x' or 'y', to 0..analysis_plot_top, and its tics. */
void analysis_plot_range(analysis_plot *plot, char axis, double most);
/* Set the range of a linear axis, and tics that are at least `least_step` apart. */
void analysis_plot_linear(analysis_plot *plot, char axis, double low, double high,
                          double least_step);
/* The smallest round step between tics at which their labels have room. */
double analysis_plot_tic_step(const analysis_plot *plot, char axis, double low, double high);
/* Make an axis logarithmic, and set its range and tics. 0 < low < high. */
void analysis_plot_log(analysis_plot *plot, char axis, double low, double high);
/* Label the places 0, 1, ... of the x axis with names. The axis extends by `air` beyond the first
 * and the last place. */
void analysis_plot_columns(analysis_plot *plot, const GPtrArray *names, double air);
/* Label the rows 0, 1, ... of the y axis with names, from the top. They leave label_room pixels
 * free for a label of the axis. */
void analysis_plot_rows(analysis_plot *plot, const GPtrArray *names, int label_room);
/* Label the x axis, below its tics, and reserve the room in plot->bottom. */
void analysis_plot_x_label(analysis_plot *plot, const char *text);
/* Label the y axis of the panels between `top` and top + height. */
void analysis_plot_y_label(analysis_plot *plot, const char *text, int top, int height);

/* The next three are called before the panel exists, to choose its left edge. */

/* The room beyond the usual for tic labels of a y axis that are as small or as large as `value`. */
int analysis_plot_tic_room(double value);
/* The room beyond the usual for the label of a y axis, if it needs several lines. */
int analysis_plot_y_label_room(const analysis_plot *plot, const char *text, int height);
/* Move plot->left to the right, as far as analysis_plot_rows needs for these names. */
void analysis_plot_make_room_for_rows(analysis_plot *plot, const GPtrArray *names);

typedef enum analysis_side {
    ANALYSIS_WHOLE_WIDTH, ANALYSIS_LEFT_HALF, ANALYSIS_RIGHT_HALF
} analysis_side;

/* Start a panel at plot->top, and label its y axis. tic_room: from analysis_plot_tic_room. */
void analysis_plot_labelled_panel(analysis_plot *plot, analysis_side side, int height,
                                  const char *y_label, int tic_room);
