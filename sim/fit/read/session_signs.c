/* See session_signs.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/session_signs.h"

#include <math.h>

#include "analysis/base/each.h"
#include "sim/fit/read/numbers.h"
#include "sim/fit/read/titles.h"

/* These limit the memory and the time that a large file takes. */
enum { MOST_COUNTED_INTERVALS = 10000, MOST_WATCHED_ROWS = 50000 };

/* A column that is not counted, although its title has a unit of volume. */
typedef struct unused_column {
    int index;
    double unit;
    int64_t larger_rows;        /* rows in which it has more bytes than the counted columns */
    double bytes;
} unused_column;

struct sim_session_signs {
    sim_source *source;
    int64_t rows;

    sim_measured_session first;
    int64_t intervals;          /* rows that are as long as the first, and in step with it */
    GHashTable *rows_by_start;  /* the number of such rows in each of the first intervals */

    GHashTable *before, *after; /* the distinct values of start - duration and start + duration */

    GArray *unused;             /* unused_column */
    double counted_bytes;
};

sim_session_signs *sim_session_signs_new(sim_source *source)
{
    sim_session_signs *signs = g_new(sim_session_signs, 1);
    *signs = (sim_session_signs){
        .source = source, .rows_by_start = g_hash_table_new(NULL, NULL),
        .before = g_hash_table_new(NULL, NULL), .after = g_hash_table_new(NULL, NULL),
        .unused = g_array_new(FALSE, FALSE, sizeof(unused_column))};
    bool has_named_bytes = false;
    ANALYSIS_EACH_IN(const sim_column, column, source->columns->all)
        has_named_bytes |= column->is_named && sim_role_counts_bytes(column->role);
    for (int i = 0; i < (int)source->columns->all->len && !has_named_bytes; i++) {
        const sim_column *column = sim_column_at(source->columns, i);
        const sim_title_unit unit = sim_title_traffic_unit(column->title);
        const unused_column unused = {.index = i, .unit = unit.size};
        if (column->role == SIM_ROLE_NONE && unit.size > 0 &&
            unit.dimension == SIM_DIMENSION_VOLUME &&
            !sim_title_has(column->title, SIM_TITLE_SPEED) &&
            !sim_title_has(column->title, SIM_TITLE_STATISTIC))
            g_array_append_val(signs->unused, unused);
    }
    return signs;
}

void sim_session_signs_free(sim_session_signs *signs)
{
    g_hash_table_unref(signs->rows_by_start);
    g_hash_table_unref(signs->before);
    g_hash_table_unref(signs->after);
    g_array_unref(signs->unused);
    g_free(signs);
}

/* ---- intervals of a series ------------------------------------------------------------------ */

/* Statistics of cells or gateways also have a start and an end in each row, but name no user. */
static void note_interval(sim_session_signs *signs, const sim_measured_session *session)
{
    const double after_s = (double)session->start_s - signs->first.start_s;
    if (session->id != 0 || session->packed_duration != signs->first.packed_duration ||
        fmod(after_s, sim_session_duration(session)) != 0)
        return;
    signs->intervals++;
    gpointer start = GUINT_TO_POINTER(session->start_s);
    const guint n = GPOINTER_TO_UINT(g_hash_table_lookup(signs->rows_by_start, start));
    if (n > 0 || g_hash_table_size(signs->rows_by_start) < MOST_COUNTED_INTERVALS)
        g_hash_table_insert(signs->rows_by_start, start, GUINT_TO_POINTER(n + 1));
}

/* Each cell or gateway has a row in every interval, whereas the number of flows varies. */
static bool are_intervals_of_series(const sim_session_signs *signs)
{
    GHashTableIter all;
    gpointer n;
    double rows = 0, most = 0;
    g_hash_table_iter_init(&all, signs->rows_by_start);
    while (g_hash_table_iter_next(&all, NULL, &n)) {
        rows += GPOINTER_TO_UINT(n);
        most = fmax(most, GPOINTER_TO_UINT(n));
    }
    const guint starts = g_hash_table_size(signs->rows_by_start);
    return starts > 1 && rows >= 0.8 * most * starts && 10 * signs->intervals >= 9 * signs->rows &&
           !sim_columns_have(signs->source->columns, SIM_ROLE_DURATION);
}

/* ---- the time of the record, taken for the start -------------------------------------------- */

/* Records are written with a varying delay, so times within a few seconds count as equal. */
static void note_session_edges(sim_session_signs *signs, const sim_measured_session *session)
{
    enum { SLOT_S = 4, SHORTEST_S = 10 };
    const int64_t duration_s = (int64_t)sim_session_duration(session);
    if (duration_s < SHORTEST_S)
        return;
    const guint before = (guint)(session->start_s - duration_s) / SLOT_S;
    const guint after = (guint)(session->start_s + duration_s) / SLOT_S;
    g_hash_table_add(signs->before, GUINT_TO_POINTER(before));
    g_hash_table_add(signs->after, GUINT_TO_POINTER(after));
}

/* If the column holds true starts, start - duration and start + duration take about equally many
 * values. If it holds the times of interim records, all records of one session have the same
 * difference, which is its true start. */
static bool is_end_taken_for_start(const sim_session_signs *signs)
{
    const sim_columns *columns = signs->source->columns;
    const guint before = g_hash_table_size(signs->before), after = g_hash_table_size(signs->after);
    return sim_columns_have(columns, SIM_ROLE_START) && !sim_columns_have(columns, SIM_ROLE_END) &&
           after >= 10 && 3 * before <= 2 * after;
}

/* ---- bytes that are not counted ------------------------------------------------------------- */

static void note_unused_bytes(sim_session_signs *signs, const sim_row *row, double counted)
{
    signs->counted_bytes += counted;
    ANALYSIS_EACH_IN(unused_column, column, signs->unused) {
        /* The copy keeps an odd cell of this column from changing how the others are read. */
        sim_notation notation = signs->source->notation;
        double bytes;
        if (sim_cell_quantity(&notation, sim_row_text(row, column->index), SIM_DIMENSION_VOLUME,
                              column->unit, &bytes) != SIM_CELL_VALUE)
            continue;
        column->bytes += bytes;
        column->larger_rows += bytes > 1.1 * counted;
    }
}

/* A column that never exceeds the counted bytes may be a part of them. One that does is further
 * traffic, or no traffic at all. */
static void find_unused_bytes(const sim_session_signs *signs)
{
    sim_source *source = signs->source;
    ANALYSIS_EACH_IN(const unused_column, column, signs->unused) {
        const double ratio = column->bytes / signs->counted_bytes;
        if (50 * column->larger_rows > MIN(signs->rows, MOST_WATCHED_ROWS) &&
            ratio > fmax(source->unused_ratio, 0.02)) {
            source->unused_bytes = column->index;
            source->unused_ratio = ratio;
        }
    }
}

/* ---- all signs ------------------------------------------------------------------------------ */

void sim_session_signs_add(sim_session_signs *signs, const sim_row *row,
                           const sim_measured_session *session)
{
    if (signs->rows++ == 0)
        signs->first = *session;
    note_interval(signs, session);
    if (signs->rows > MOST_WATCHED_ROWS)
        return;
    note_session_edges(signs, session);
    note_unused_bytes(signs, row, sim_session_bytes(session));
}

void sim_session_signs_conclude(const sim_session_signs *signs)
{
    signs->source->has_intervals = are_intervals_of_series(signs);
    signs->source->has_end_as_start = is_end_taken_for_start(signs);
    find_unused_bytes(signs);
}
