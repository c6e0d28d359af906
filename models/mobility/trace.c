/* Traces of movement: reads numbers and words, and has other functions that the formats share.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/mobility/trace.h"

#include <string.h>

#include "sim/engine/engine.h"

const char *model_trace_being_read;

/* ---- numbers ----------------------------------------------------------------------- */

const char *model_trace_decimal(const char *text, int decimals, int64_t limit, int64_t *value)
{
    enum { MAX_DIGITS = 19 };       /* further digits do not change the result */
    const char *p = text + (*text == '-' || *text == '+');
    uint64_t v = 0;                 /* the number is v * 10^exponent */
    int64_t exponent = decimals, given = 0;
    int n = 0, last = 0;            /* number of digits in v; the digit cut off last */
    bool any = false, fraction = false;
    for (; g_ascii_isdigit(*p) || (*p == '.' && !fraction); p++) {
        if (*p == '.') {
            fraction = true;
            continue;
        }
        any = true;
        if (n == MAX_DIGITS) {
            exponent += !fraction;
            continue;
        }
        v = 10 * v + (uint64_t)(*p - '0');
        n += v > 0;
        exponent -= fraction;
    }
    if (any && (*p == 'e' || *p == 'E')) {
        char *end;
        any = g_ascii_isdigit(p[1]) || ((p[1] == '-' || p[1] == '+') && g_ascii_isdigit(p[2]));
        given = g_ascii_strtoll(p + 1, &end, 10);
        exponent += CLAMP(given, -10000, 10000);
        p = end;
    }
    if (!any || *p != '\0')
        return "a decimal number";
    if (v > 0 && n + exponent > 18)
        return "a smaller number";
    for (; exponent > 0 && v > 0; exponent--)
        v *= 10;
    for (; exponent < 0 && v > 0; exponent++) {
        last = (int)(v % 10);
        v /= 10;
    }
    v += exponent == 0 && last >= 5;
    if (v > (uint64_t)limit)
        return "a smaller number";
    *value = *text == '-' ? -(int64_t)v : (int64_t)v;
    return NULL;
}

const char *model_trace_time(const char *text, int64_t *time_ns)
{
    static const int64_t seconds[] = { 1, 60, 3600, 86400 };
    g_auto(GStrv) parts = NULL;
    int64_t value, sum = 0;
    if (strchr(text, ':') == NULL)
        return model_trace_decimal(text, 9, MODEL_TRACE_MAX_TIME_NS, time_ns);
    parts = g_strsplit(text, ":", -1);
    guint n = g_strv_length(parts);
    if (n < 3 || n > 4)
        return "seconds or HH:MM:SS";
    for (guint i = 0; i < n; i++) {
        int64_t unit = seconds[n - 1 - i];
        if (!g_ascii_isdigit(*parts[i]) ||
            model_trace_decimal(parts[i], 9, MODEL_TRACE_MAX_TIME_NS / 4 / unit, &value) != NULL)
            return "seconds or HH:MM:SS";
        sum += value * unit;
    }
    *time_ns = sum;
    return NULL;
}

const char *model_trace_seconds(int64_t time_ns)
{
    uint64_t magnitude = time_ns < 0 ? -(uint64_t)time_ns : (uint64_t)time_ns;
    g_autofree char *text = g_strdup_printf("%s%" G_GUINT64_FORMAT ".%09" G_GUINT64_FORMAT,
                                            time_ns < 0 ? "-" : "", magnitude / SIM_SECOND_NS,
                                            magnitude % SIM_SECOND_NS);
    size_t len = strlen(text);
    while (text[len - 1] == '0')
        text[--len] = '\0';
    if (text[len - 1] == '.')
        text[len - 1] = '\0';
    return g_intern_string(text);
}

/* ---- lines of words ---------------------------------------------------------------- */

void model_trace_reader_init(model_trace_reader *reader, model_trace_input *in)
{
    *reader = (model_trace_reader){ .in = in, .line = 0, .line_over = true };
}

/* Returns the next byte without consuming it; -1: end of the file, -2: *error. */
static int peek(model_trace_reader *reader, GError **error)
{
    size_t len;
    if (reader->at == reader->end) {
        if (!model_trace_input_block(reader->in, &reader->at, &len, error))
            return -2;
        if (len == 0) {
            reader->at = reader->end = "";
            return -1;
        }
        reader->end = reader->at + len;
    }
    return (unsigned char)*reader->at;
}

static bool is_blank(int c)
{
    return c == ' ' || c == '\t';
}

static bool is_line_end(int c)
{
    return c == '\n' || c == '\r';
}

static bool is_single(int c)
{
    return c == '"' || c == '{' || c == '}' || c == ';';
}

/* Consume the end of a line: LF, CR LF or CR. False: *error. */
static bool take_line_end(model_trace_reader *reader, GError **error)
{
    bool return_first = *reader->at++ == '\r';
    int c = return_first ? peek(reader, error) : 0;
    if (c == '\n')
        reader->at++;
    reader->line_over = true;
    return c != -2;
}

static bool read_word(model_trace_reader *reader, char word[MODEL_TRACE_WORD], GError **error)
{
    size_t n = 0;
    int c = peek(reader, error);
    do {
        if (n < MODEL_TRACE_WORD - 1)
            word[n++] = (char)c;
        else
            word[MODEL_TRACE_WORD - 2] = '~';       /* truncated: '~' makes it an invalid number */
        reader->at++;
        c = peek(reader, error);
    } while (c >= 0 && !is_blank(c) && !is_line_end(c) && !is_single(c) && !is_single(word[0]));
    word[n] = '\0';
    return c != -2;
}

model_trace_item model_trace_read(model_trace_reader *reader, char word[MODEL_TRACE_WORD],
                                  GError **error)
{
    int c = peek(reader, error);
    while (is_blank(c)) {
        reader->at++;
        c = peek(reader, error);
    }
    if (c == -2)
        return MODEL_TRACE_ERROR;
    if (c == -1)
        return MODEL_TRACE_END;
    if (reader->line_over)
        reader->line++;
    reader->line_over = false;
    if (is_line_end(c))
        return take_line_end(reader, error) ? MODEL_TRACE_NEWLINE : MODEL_TRACE_ERROR;
    return read_word(reader, word, error) ? MODEL_TRACE_WORD_READ : MODEL_TRACE_ERROR;
}

bool model_trace_skip_line(model_trace_reader *reader, GError **error)
{
    int c = peek(reader, error);
    while (c >= 0 && !is_line_end(c)) {
        reader->at++;
        c = peek(reader, error);
    }
    return c == -2 ? false : c == -1 || take_line_end(reader, error);
}

bool model_trace_names_columns(const char *comment)
{
    return g_regex_match_simple("^#(?=.*time)(?=.*[;,|\\t ](\\w+_)?x\\b)(?=.*[;,|\\t ](\\w+_)?y\\b)"
                                ".*[;,|\\t]", comment, G_REGEX_CASELESS | G_REGEX_RAW, 0);
}

const char *model_trace_quote(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    g_autofree char *begin = g_utf8_substring(valid, 0, MIN(g_utf8_strlen(valid, -1), 60));
    char letters[0x81] = "";        /* bytes above 0x7f, which are not escaped */
    for (int i = 0; i < 0x80; i++)
        letters[i] = (char)(0x80 + i);
    g_autofree char *escaped = g_strescape(begin, letters);
    return g_intern_string(escaped);
}

static bool fail_number(const model_trace_reader *reader, const char *word, const char *what,
                        const char *expected, GError **error)
{
    return model_trace_fail(reader->in, reader->line, error, "expected %s for %s, found \"%s\"",
                            expected, what, model_trace_quote(word));
}

bool model_trace_number(const model_trace_reader *reader, const char *word, const char *what,
                        int decimals, int64_t limit, int64_t *value, GError **error)
{
    const char *expected = model_trace_decimal(word, decimals, limit, value);
    return expected == NULL || fail_number(reader, word, what, expected, error);
}

bool model_trace_position(const model_trace_reader *reader, const model_trace_unit *unit,
                          model_trace_axis axis, const char *word, const char *what,
                          int64_t *value_mm, GError **error)
{
    const char *expected = model_trace_coordinate(unit, axis, word, value_mm);
    return expected == NULL || fail_number(reader, word, what, expected, error);
}

/* ---- traces ------------------------------------------------------------------------ */

void model_trace_init(model_trace *trace, const model_trace_class *cls,
                      const model_trace_options *options)
{
    *trace = (model_trace){ .cls = cls, .options = *options,
                            .begin_ns = INT64_MAX, .end_ns = INT64_MIN,
                            .x_min_mm = INT64_MAX, .y_min_mm = INT64_MAX,
                            .x_max_mm = INT64_MIN, .y_max_mm = INT64_MIN,
                            .nodes = g_array_new(FALSE, FALSE, sizeof(model_trace_node)),
                            .names = g_string_chunk_new(4096),
                            .notes = sim_notes_new() };
}

void model_trace_free(model_trace *trace)
{
    for (uint32_t i = 0; i < trace->nodes->len; i++)
        g_array_unref(model_trace_node_at(trace, i)->points);
    g_array_unref(trace->nodes);
    g_string_chunk_free(trace->names);
    g_array_unref(trace->notes);
    g_free(trace);
}

model_trace_node *model_trace_node_at(const model_trace *trace, uint32_t i)
{
    return &g_array_index(trace->nodes, model_trace_node, i);
}

model_trace_point *model_trace_point_at(const GArray *points, uint32_t i)
{
    return &g_array_index(points, model_trace_point, i);
}

void model_trace_add_node(model_trace *trace, const char *name, GArray *points, bool leaves)
{
    model_trace_node node = { .name = g_string_chunk_insert(trace->names, name), .points = points,
                              .leaves = leaves };
    g_array_append_val(trace->nodes, node);
}

void model_trace_see_life(model_trace *trace, const GArray *points)
{
    trace->begin_ns = MIN(trace->begin_ns, model_trace_point_at(points, 0)->t_ns);
    trace->end_ns = MAX(trace->end_ns, model_trace_point_at(points, points->len - 1)->t_ns);
}

void model_trace_next(model_trace_node *node, model_leg *leg)
{
    uint32_t to = node->next++;
    const model_trace_point *from = model_trace_point_at(node->points, MAX(to, 1) - 1), *at = from;
    if (to == 0) {
        model_leg_empty(leg, MODEL_LEG_ABSENT, INT64_MIN, from->t_ns);
        return;
    }
    *leg = (model_leg){ .kind = MODEL_LEG_OVER, .start_ns = from->t_ns, .end_ns = SIM_NEVER,
                        .x0_mm = from->x_mm, .y0_mm = from->y_mm };
    if (to == node->points->len)
        return;
    at = model_trace_point_at(node->points, to);
    leg->kind = at->away ? MODEL_LEG_ABSENT : MODEL_LEG_LINE;
    leg->end_ns = at->t_ns;
    leg->x1_mm = at->x_mm;
    leg->y1_mm = at->y_mm;
}

void model_trace_note(model_trace *trace, const char *id, uint64_t count, int64_t first_line)
{
    g_autofree char *line = first_line > 0 ? g_strdup_printf("%" G_GINT64_FORMAT, first_line)
                                           : NULL;
    if (count > 0)
        sim_notes_add(trace->notes, id, line, (double)count);
}

bool model_trace_count(model_trace *trace, const model_trace_input *in, int64_t line,
                       GError **error)
{
    uint64_t most = trace->options.max_positions;
    return ++trace->n_positions <= most ||
           model_trace_fail(in, line, error, "expected at most %" G_GUINT64_FORMAT " positions "
                            "within the run's time, found more: simulate a shorter time or fewer "
                            "vehicles", most);
}

void model_trace_see_point(model_trace *trace, int64_t x_mm, int64_t y_mm)
{
    trace->x_min_mm = MIN(trace->x_min_mm, x_mm);
    trace->y_min_mm = MIN(trace->y_min_mm, y_mm);
    trace->x_max_mm = MAX(trace->x_max_mm, x_mm);
    trace->y_max_mm = MAX(trace->y_max_mm, y_mm);
}
