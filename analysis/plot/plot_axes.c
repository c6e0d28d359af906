/* Ranges, tics and labels of axes. See plot_layout.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/base/format.h"
#include "analysis/plot/plot_draw.h"

/* In pixels. */
enum {
    LABEL_GAP = 10,             /* between neighbouring labels of the x axis */
    TIC_LENGTH = 6,
    ROW_INDENT = 14,            /* between the name of a row and its panel */
    LONGEST_UPRIGHT = 210,      /* of a rotated name; each cause of loss fits */
};

enum { MOST_TICS = 10, FEWEST_LOG_LABELS = 3 };

static int axis_length(const analysis_plot *p, char axis)
{
    return axis == 'x' ? p->panel.right - p->panel.left : p->panel.height;
}

/* The room that a tic label needs along its axis. */
static int label_extent(const analysis_plot *p, char axis, const char *text)
{
    return axis == 'x' ? analysis_plot_text_width(p, text, ANALYSIS_NORMAL_FONT) + LABEL_GAP
                       : ANALYSIS_LINE + 4;
}

static const char *number_text(const char *format, double value)
{
    char text[G_ASCII_DTOSTR_BUF_SIZE];
    return analysis_print("%s", g_ascii_formatd(text, sizeof text, format, value));
}

/* ---- linear axes -------------------------------------------------------------------------- */

static bool has_room_at_step(const analysis_plot *p, char axis, double low, double high,
                             double step)
{
    const double pixels = axis_length(p, axis) * step / (high - low), first = ceil(low / step);
    for (int i = 0; i <= MOST_TICS && (first + i) * step <= high; i++)
        if (label_extent(p, axis, number_text("%g", (first + i) * step)) > pixels)
            return false;
    return (high - low) / step <= MOST_TICS;
}

double analysis_plot_tic_step(const analysis_plot *p, char axis, double low, double high)
{
    static const double grow[] = {2, 2.5, 2};       /* from 1 to 2, to 5, and to 10 */
    if (!(high > low) || isinf(high - low))
        return 1;
    double step = pow(10, floor(log10((high - low) / MOST_TICS)));
    for (size_t i = 0; step < high - low && !has_room_at_step(p, axis, low, high, step); i++)
        step *= grow[i % G_N_ELEMENTS(grow)];
    return step;
}

void analysis_plot_linear(analysis_plot *p, char axis, double low, double high, double least_step)
{
    const double step = fmax(analysis_plot_tic_step(p, axis, low, high), least_step);
    analysis_plot_add(p, "set %crange [%s:%s]; set %ctics %s", axis, number_text("%.10g", low),
                      number_text("%.10g", high), axis, number_text("%g", step));
}

void analysis_plot_range(analysis_plot *p, char axis, double most)
{
    analysis_plot_linear(p, axis, 0, analysis_plot_top(most), 0);
}

/* ---- logarithmic axes --------------------------------------------------------------------- */

typedef struct log_axis {
    char name;
    double low, high;
} log_axis;

typedef struct log_tic {
    double value;
    const char *text;           /* "" for a minor tic */
} log_tic;

/* A label for 10 to the power e. gnuplot's enhanced text is off, because it would interpret
 * characters such as _ in names. */
static const char *decade(int e)
{
    static const char *const digits[] = {"⁰", "¹", "²", "³", "⁴",
                                         "⁵", "⁶", "⁷", "⁸", "⁹"};
    if (e >= -3 && e <= 4)
        return number_text("%.10g", pow(10, e));
    const char *text = e < 0 ? "10⁻" : "10";
    for (const char *c = analysis_print("%d", abs(e)); *c; c++)
        text = analysis_print("%s%s", text, digits[*c - '0']);
    return text;
}

static void add_log_tic(GArray *tics, const log_axis *a, double value, const char *text)
{
    if (value >= a->low * (1 - 1e-9) && value <= a->high * (1 + 1e-9))
        g_array_append_vals(tics, &(log_tic){value, text}, 1);
}

/* Returns tics at the powers of ten and at their multiples. Every `step`th power has a label, and
 * so has each multiple whose leading digit is in `multiples`. */
static GArray *decade_tics(const log_axis *a, int step, const char *multiples)
{
    enum { MOST_DECADES_WITH_MULTIPLES = 7 };
    GArray *tics = g_array_new(FALSE, FALSE, sizeof(log_tic));
    const int first = (int)floor(log10(a->low)), last = (int)ceil(log10(a->high));
    for (int e = first; e <= last; e++) {
        add_log_tic(tics, a, pow(10, e), e % step == 0 ? decade(e) : "");
        for (int k = 2; k <= 9 && last - first <= MOST_DECADES_WITH_MULTIPLES; k++)
            add_log_tic(tics, a, k * pow(10, e),
                        strchr(multiples, '0' + k) ? number_text("%g", k * pow(10, e)) : "");
    }
    return tics;
}

/* Tics at the multiples of the largest round step that gives enough of them. */
static GArray *even_tics(const log_axis *a)
{
    static const double shrink[] = {2, 2.5, 2};       /* from 10 to 5, to 2, and to 1 */
    GArray *tics = g_array_new(FALSE, FALSE, sizeof(log_tic));
    double step = pow(10, ceil(log10(a->high)));
    for (size_t i = 0; floor(a->high / step) - ceil(a->low / step) < FEWEST_LOG_LABELS; i++)
        step /= shrink[i % G_N_ELEMENTS(shrink)];
    for (int64_t k = (int64_t)ceil(a->low / step); k <= (int64_t)floor(a->high / step); k++)
        add_log_tic(tics, a, (double)k * step, number_text("%.10g", (double)k * step));
    return tics;
}

static int count_labels(const GArray *tics)
{
    int n = 0;
    ANALYSIS_EACH_IN(const log_tic, tic, tics)
        n += *tic->text != '\0';
    return n;
}

/* Remove each label that would touch the one before it. False if any was removed. */
static bool thin_labels(const analysis_plot *p, const log_axis *a, GArray *tics)
{
    double end = -INFINITY;
    const int before = count_labels(tics);
    ANALYSIS_EACH_IN(log_tic, tic, tics) {
        const double at = axis_length(p, a->name) * log(tic->value) / log(a->high / a->low);
        const double half = label_extent(p, a->name, tic->text) / 2.0;
        if (*tic->text && at - half >= end)
            end = at + half;
        else
            tic->text = "";
    }
    return count_labels(tics) == before;
}

/* The densest regular pattern of labels that has room. A short axis also labels multiples. */
static GArray *choose_log_tics(const analysis_plot *p, const log_axis *a)
{
    static const char *const multiples[] = {"25", "3"};
    GArray *tics = decade_tics(a, 1, "");
    const bool is_short = count_labels(tics) < FEWEST_LOG_LABELS || log10(a->high / a->low) < 2.2;
    for (size_t i = 0; is_short && i < G_N_ELEMENTS(multiples); i++) {
        g_array_unref(tics);
        tics = decade_tics(a, 1, multiples[i]);
        if (thin_labels(p, a, tics) && count_labels(tics) >= FEWEST_LOG_LABELS)
            return tics;
    }
    if (is_short) {
        g_array_unref(tics);
        tics = even_tics(a);
        thin_labels(p, a, tics);
        return tics;
    }
    for (int step = 2; !thin_labels(p, a, tics) || count_labels(tics) > MOST_TICS; step++) {
        g_array_unref(tics);
        tics = decade_tics(a, step, "");
    }
    return tics;
}

/* Two labels do not show that an axis is logarithmic. If no regular pattern has room, the first
 * and last round values get a label, and the one nearest to the middle between them. */
static GArray *three_label_tics(const log_axis *a)
{
    GArray *tics = decade_tics(a, 1, "");
    if (count_labels(tics) < FEWEST_LOG_LABELS) {
        g_array_unref(tics);
        tics = decade_tics(a, 1, "25");
    }
    if (count_labels(tics) < FEWEST_LOG_LABELS) {
        g_array_unref(tics);
        tics = even_tics(a);
    }
    const log_tic *first = NULL, *last = NULL, *middle = NULL;
    ANALYSIS_EACH_IN(const log_tic, tic, tics) {
        first = first || !*tic->text ? first : tic;
        last = *tic->text ? tic : last;
    }
    double least = INFINITY;
    ANALYSIS_EACH_IN(const log_tic, tic, tics) {
        if (!first || !*tic->text || tic == first || tic == last)
            continue;
        const double distance = fabs(log(tic->value / first->value * tic->value / last->value));
        middle = distance < least ? tic : middle;
        least = fmin(least, distance);
    }
    ANALYSIS_EACH_IN(log_tic, tic, tics)
        if (tic != first && tic != middle && tic != last)
            tic->text = "";
    return tics;
}

void analysis_plot_log(analysis_plot *p, char axis, double low, double high)
{
    const log_axis range = {axis, low, high};
    g_autoptr(GArray) tics = choose_log_tics(p, &range);
    if (count_labels(tics) < FEWEST_LOG_LABELS) {
        g_array_unref(tics);
        tics = three_label_tics(&range);
    }
    char from[G_ASCII_DTOSTR_BUF_SIZE], to[G_ASCII_DTOSTR_BUF_SIZE];
    analysis_plot_add(p, "set logscale %c; set %crange [%s:%s]", axis, axis,
                      g_ascii_formatd(from, sizeof from, "%.6g", low),
                      g_ascii_formatd(to, sizeof to, "%.6g", high));
    g_string_append_printf(p->script, "set %ctics (", axis);
    for (guint i = 0; i < tics->len; i++) {
        const log_tic *tic = &g_array_index(tics, log_tic, i);
        g_string_append_printf(p->script, "%s'%s' %s%s", i > 0 ? ", " : "", tic->text,
                               number_text("%.10g", tic->value), *tic->text ? "" : " 1");
    }
    g_string_append(p->script, ")\n");
}

/* ---- names along an axis ------------------------------------------------------------------ */

/* Does each word of the names fit `width`, so that no name has to be broken within a word? */
static bool words_fit(const analysis_plot *p, const GPtrArray *names, int width)
{
    bool fit = true;
    ANALYSIS_EACH(const char, name, names) {
        g_auto(GStrv) words = g_strsplit_set(name, " -", -1);
        for (char **word = words; *word; word++)
            fit = fit && analysis_plot_text_width(p, analysis_print("%s%s", *word,
                                                                    word[1] ? "-" : ""),
                                                  ANALYSIS_NORMAL_FONT) <= width;
    }
    return fit;
}

/* Draw a rotated name below x, in as many lines as `width` holds. Returns its length. */
static int put_upright_name(analysis_plot *p, const char *name, int x, int y, int width)
{
    analysis_text_box box = {.y = y, .length = LONGEST_UPRIGHT, .align = "right", .upright = true};
    if (analysis_plot_text_depth(p, name, box.font, box.length) > MAX(width, ANALYSIS_LINE))
        name = analysis_plot_shorten(p, name, box.font, box.length);
    box.x = x - analysis_plot_text_depth(p, name, box.font, box.length) / 2;
    analysis_plot_text(p, name, &box);
    return MIN(analysis_plot_text_width(p, name, box.font), box.length);
}

/* Label only every nth of the names if they are closer than a line. Returns n. */
static guint thin_names(analysis_plot *p, double distance)
{
    const guint every = (guint)ceil(ANALYSIS_LINE / distance);
    if (every > 1)
        analysis_plot_note(p, "One name in %u is shown along the axis", every);
    return every;
}

void analysis_plot_columns(analysis_plot *p, const GPtrArray *names, double air)
{
    const double distance = axis_length(p, 'x') / (names->len - 1 + 2 * air);
    /* A single name may use the whole axis. */
    const int width = (int)(names->len > 1 ? distance : axis_length(p, 'x')) - LABEL_GAP / 2;
    const int y = p->panel.top + p->panel.height + TIC_LENGTH + 2;
    const bool upright = !words_fit(p, names, width);
    const guint every = thin_names(p, distance);
    int depth = 0;
    analysis_plot_add(p, "set xrange [%g:%g]; set xtics 0, %u, %u; set format x ''", -air,
                      names->len - 1 + air, every, MAX(names->len - 1, 1));
    for (guint i = 0; i < names->len; i += every) {
        const int x = p->panel.left + (int)lround((air + i) * distance);
        const analysis_text_box box = {.x = x, .y = y, .length = width, .align = "center"};
        const int own = upright ? put_upright_name(p, names->pdata[i], x, y, width)
                                : analysis_plot_text(p, names->pdata[i], &box);
        depth = MAX(depth, own);
    }
    p->panel.tics_depth = TIC_LENGTH + 2 + depth;
    p->bottom = p->panel.tics_depth + p->foot;
}

void analysis_plot_make_room_for_rows(analysis_plot *p, const GPtrArray *names)
{
    ANALYSIS_EACH(const char, name, names) {
        const int width = analysis_plot_text_width(p, name, ANALYSIS_NORMAL_FONT);
        const int room = MIN(ANALYSIS_MARGIN + width + ROW_INDENT, p->width * 2 / 5);
        p->left = MAX(p->left, p->fit.indent + room);
    }
}

void analysis_plot_rows(analysis_plot *p, const GPtrArray *names, int label_room)
{
    const guint rows = MAX(names->len, 1);
    const guint every = thin_names(p, (double)p->panel.height / rows);
    analysis_plot_add(p, "set yrange [%u.5:-0.5]", rows - 1);
    g_string_append(p->script, "set ytics scale 0 (");
    for (guint i = 0; i < rows; i += every) {
        g_autofree char *name = analysis_plot_quote_tic(analysis_plot_shorten(
            p, names->len > 0 ? names->pdata[i] : "", ANALYSIS_NORMAL_FONT,
            p->panel.left - label_room - ANALYSIS_MARGIN - ROW_INDENT));
        g_string_append_printf(p->script, "%s%s %u", i > 0 ? ", " : "", name, i);
    }
    g_string_append(p->script, ")\n");
}

/* ---- labels of axes ----------------------------------------------------------------------- */

void analysis_plot_x_label(analysis_plot *p, const char *text)
{
    const analysis_panel *panel = &p->panel;
    const int begin = panel->edge + ANALYSIS_MARGIN;
    const int end = panel->right + ANALYSIS_RIGHT - ANALYSIS_MARGIN;
    const int half = MIN(analysis_plot_text_width(p, text, ANALYSIS_NORMAL_FONT), end - begin) / 2;
    const int above = panel->tics_depth + 4;
    const int depth = analysis_plot_text(p, text, &(analysis_text_box){
        .x = CLAMP((panel->left + panel->right) / 2, begin + half, end - half),
        .y = panel->top + panel->height + above, .length = end - begin, .align = "center"});
    p->bottom = above + depth + p->foot;
}

int analysis_plot_tic_room(double value)
{
    enum { DIGIT = 9, USUAL_CHARACTERS = 3, MOST_CHARACTERS = 7 };  /* "100"; "2.5e+06" */
    if (!(value > 0) || isinf(value))
        return 0;
    const int exponent = (int)floor(log10(value));
    const int characters = exponent < 0 ? 3 - exponent : exponent + 1;
    return DIGIT * (CLAMP(characters, USUAL_CHARACTERS, MOST_CHARACTERS) - USUAL_CHARACTERS);
}

int analysis_plot_y_label_room(const analysis_plot *p, const char *text, int height)
{
    return analysis_plot_text_depth(p, text, ANALYSIS_NORMAL_FONT, height) - ANALYSIS_LINE;
}

static void put_y_label(analysis_plot *p, const char *text, int top, int height)
{
    analysis_plot_text(p, text, &(analysis_text_box){
        .x = p->panel.edge + ANALYSIS_MARGIN / 2, .y = top + height / 2, .length = height,
        .align = "center", .upright = true});
}

/* The panels exist already, so a label that wraps gets its room in the next attempt. */
void analysis_plot_y_label(analysis_plot *p, const char *text, int top, int height)
{
    p->least_fit.indent = MAX(p->least_fit.indent, analysis_plot_y_label_room(p, text, height));
    put_y_label(p, text, top, height);
}

void analysis_plot_labelled_panel(analysis_plot *p, analysis_side side, int height,
                                  const char *y_label, int tic_room)
{
    const int edge = side == ANALYSIS_RIGHT_HALF ? p->width / 2 : 0;
    const int end = side == ANALYSIS_LEFT_HALF ? p->width / 2 : p->width;
    const int room = tic_room + analysis_plot_y_label_room(p, y_label, height);
    analysis_plot_panel(p, edge + p->left + room, end - ANALYSIS_RIGHT, p->top, height);
    p->panel.edge = edge;
    put_y_label(p, y_label, p->top, height);
}
