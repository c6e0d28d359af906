/* See session_rows.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/session_rows.h"

#include <math.h>
#include <string.h>

#include "analysis/base/each.h"
#include "sim/fit/read/numbers.h"
#include "sim/fit/read/series_advice.h"
#include "sim/fit/read/session_signs.h"
#include "sim/fit/read/times.h"

static const double longest_session_s = 10 * 365 * 86400.0, fastest_session_bps = 1e12;

typedef struct session_reader {
    sim_measured_sessions *all;
    sim_source *source;
    const sim_row *row;
    sim_measured_session session;
    bool is_open;
    double *bytes;              /* of each column in the current row */
    double snapshot_s;          /* the end of all sessions, if the file is a snapshot; or 0 */
    sim_session_signs *signs;
    double share_error;         /* what the rounding of first_share has lost so far */
    guint first_in_part[SIM_SESSION_PARTS];     /* where the sessions of this file begin */
    int64_t *rows_with_sum;     /* for each column: in how many rows it is the sum of the others */
} session_reader;

static const char *session_cell(const session_reader *r, sim_role role)
{
    return sim_row_text(r->row, r->source->columns->first[role]);
}

/* Is a column of bytes known to lack a unit? */
static bool lacks_byte_unit(const session_reader *r)
{
    const sim_columns *columns = r->source->columns;
    sim_notation notation = r->source->notation;
    for (int i = 0; i < (int)columns->all->len; i++) {
        const sim_column *column = sim_column_at(columns, i);
        double bytes;
        if (sim_role_counts_bytes(column->role) &&
            sim_cell_quantity(&notation, sim_row_text(r->row, i), SIM_DIMENSION_VOLUME,
                              column->unit, &bytes) == SIM_CELL_NO_UNIT)
            return true;
    }
    return false;
}

static sim_skip ask_for_unit(const session_reader *r, int i, GError **error)
{
    static const char for_bytes[] = "--unit B, or kB, MB, MiB and so on";
    const sim_column *column = sim_column_at(r->source->columns, i);
    const bool is_duration = column->role == SIM_ROLE_DURATION;
    const bool both = is_duration && lacks_byte_unit(r);
    sim_delimited_fail(r->source->text, r->row->line, error, "the unit of `%s` in column `%s` is "
                       "unknown: add %s%s%s", sim_row_text(r->row, i), column->title,
                       is_duration ? "--unit s, or ms, min or h" : for_bytes,
                       both ? ". The bytes have no unit either: add " : "", both ? for_bytes : "");
    return SIM_SKIP_NUMBER;
}

static sim_skip store_session_times(session_reader *r, double start_s, double duration_s)
{
    if (duration_s < 0 || duration_s > longest_session_s || start_s < 0)
        return SIM_SKIP_IMPOSSIBLE;
    /* A flow of one packet has no duration, but its bytes are real. Those of other sessions without
     * a duration are often false, so the user decides. */
    if (duration_s < 1e-3 && !r->is_open && r->source->request->outliers == SIM_OUTLIERS_KEEP)
        duration_s = 1;
    r->session.start_s = (uint32_t)start_s;
    sim_session_set_duration(&r->session, duration_s);
    return duration_s >= 1e-3 ? SIM_SKIP_NOT : r->is_open ? SIM_SKIP_NO_UPDATE
                                                          : SIM_SKIP_NO_DURATION;
}

/* A status file lists the sessions that are open at the time above its header. Its other rows
 * belong to further tables, or begin the next snapshot with another time. */
static sim_skip parse_snapshot_times(session_reader *r)
{
    sim_source *source = r->source;
    double start_s;
    const char *cell = sim_row_text(r->row, source->columns->first[SIM_ROLE_START]);
    if (sim_cell_time(&source->notation, cell, 0, &start_s) != SIM_CELL_VALUE) {
        if (r->row->n <= 3 && sim_cell_is_date_time(sim_row_text(r->row, 1)))
            sim_cell_time(&source->notation, r->row->cells[1], 0, &r->snapshot_s);
        return SIM_SKIP_OTHER_TABLE;
    }
    r->is_open = true;
    return store_session_times(r, start_s, r->snapshot_s - start_s);
}

/* If start and end share a column for their date, an earlier end is on the next day. */
static double seconds_to_end(const sim_columns *columns, double start_s, double end_s)
{
    const bool is_next_day = end_s < start_s && sim_columns_have(columns, SIM_ROLE_DATE) &&
                             !sim_columns_have(columns, SIM_ROLE_END_DATE);
    return end_s - start_s + (is_next_day ? 86400 : 0);
}

/* The cell must not be empty. */
static void note_units_in_cell(sim_column *column, const char *cell)
{
    column->has_cell_units = strchr(cell, ':') || g_ascii_isalpha(cell[strlen(cell) - 1]);
}

/* The duration is preferred to the end, which a change of the clock can falsify. */
static sim_skip parse_session_times(session_reader *r, GError **error)
{
    sim_source *source = r->source;
    const int column = source->columns->first[SIM_ROLE_DURATION];
    const bool has_end = sim_columns_have(source->columns, SIM_ROLE_END);
    double start_s = 0, end_s = 0, duration_s = 0;
    sim_cell_state start = sim_source_time(source, r->row, SIM_ROLE_START, &start_s);
    sim_cell_state end = sim_source_time(source, r->row, SIM_ROLE_END, &end_s);
    r->is_open = has_end && (end == SIM_CELL_EMPTY || (end == SIM_CELL_VALUE && end_s == 0));
    if (r->is_open)
        end = sim_source_time(source, r->row, SIM_ROLE_UPDATE, &end_s);
    if (start != SIM_CELL_VALUE && (start != SIM_CELL_EMPTY || end != SIM_CELL_VALUE))
        return start == SIM_CELL_NO_UNIT || end == SIM_CELL_NO_UNIT ? SIM_SKIP_TIME_UNIT
                                                                    : SIM_SKIP_TIME;
    const char *cell = sim_row_text(r->row, column);
    sim_cell_state duration = column < 0 ? SIM_CELL_EMPTY
        : sim_cell_duration(&source->notation, cell, sim_column_at(source->columns, column)->unit,
                            &duration_s);
    if (duration == SIM_CELL_VALUE)
        note_units_in_cell(sim_column_at(source->columns, column), cell);
    if (duration != SIM_CELL_VALUE && start == SIM_CELL_VALUE && end == SIM_CELL_VALUE) {
        duration_s = seconds_to_end(source->columns, start_s, end_s);
    } else if (duration == SIM_CELL_NO_UNIT) {
        return ask_for_unit(r, column, error);
    } else if (duration != SIM_CELL_VALUE && duration != SIM_CELL_EMPTY) {
        return sim_source_unread(source, cell, SIM_SKIP_NUMBER);
    } else if (duration == SIM_CELL_EMPTY && end != SIM_CELL_VALUE && end != SIM_CELL_EMPTY) {
        return SIM_SKIP_TIME;
    }
    return store_session_times(r, start == SIM_CELL_VALUE ? start_s : end_s - duration_s,
                               duration_s);
}

/* RFC 2869 section 5.1. FreeRADIUS adds the gigawords to the octets itself, and a count of 2^32 or
 * more shows that this has been done. */
static double gigaword_bytes(const session_reader *r, sim_role role, double octets)
{
    double words;
    const char *cell = role == SIM_ROLE_BYTES ? ""
        : session_cell(r, role == SIM_ROLE_BYTES_IN ? SIM_ROLE_GIGAWORDS_IN
                                                    : SIM_ROLE_GIGAWORDS_OUT);
    bool counts = *cell && octets < 0x1p32 &&
        sim_cell_quantity(&r->source->notation, cell, SIM_DIMENSION_VOLUME, 1, &words) ==
            SIM_CELL_VALUE;
    return counts ? words * 0x1p32 : 0;
}

static sim_skip parse_session_bytes(session_reader *r, GError **error)
{
    const sim_columns *columns = r->source->columns;
    double sum = 0, bytes;
    bool any = false;
    for (int i = 0; i < (int)columns->all->len; i++) {
        sim_column *column = sim_column_at(columns, i);
        if (!sim_role_counts_bytes(column->role))
            continue;
        r->bytes[i] = 0;
        const char *cell = sim_row_text(r->row, i);
        sim_cell_state state = sim_cell_quantity(&r->source->notation, cell, SIM_DIMENSION_VOLUME,
                                                 column->unit, &bytes);
        if (state == SIM_CELL_EMPTY)
            continue;
        if (state == SIM_CELL_NO_UNIT)
            return ask_for_unit(r, i, error);
        if (state != SIM_CELL_VALUE)
            return sim_source_unread(r->source, cell, SIM_SKIP_NUMBER);
        bytes += gigaword_bytes(r, column->role, bytes);
        if (bytes < 0)
            return SIM_SKIP_IMPOSSIBLE;
        note_units_in_cell(column, cell);
        r->bytes[i] = bytes;
        sum += bytes;
        any = true;
    }
    sim_session_set_bytes(&r->session, sum);
    return !any ? SIM_SKIP_NO_VALUE : sum > SIM_MOST_PACKED ? SIM_SKIP_IMPOSSIBLE : SIM_SKIP_NOT;
}

static sim_skip parse_session_row(void *state, const sim_row *row, GError **error)
{
    session_reader *r = state;
    r->row = row;
    sim_skip why = r->snapshot_s > 0 ? parse_snapshot_times(r) : parse_session_times(r, error);
    if (why != SIM_SKIP_NOT && why != SIM_SKIP_NO_DURATION)
        return why;
    const sim_skip of_bytes = parse_session_bytes(r, error);
    if (of_bytes != SIM_SKIP_NOT)
        return why != SIM_SKIP_NOT ? why : of_bytes;
    const double bytes = sim_session_bytes(&r->session);
    if (why == SIM_SKIP_NO_DURATION) {
        /* A row with an ambiguous cell is read again later. */
        r->source->untimed_bytes += sim_notation_has_doubt(&r->source->notation) ? 0 : bytes;
        return why;
    }
    return 8 * bytes > fastest_session_bps * sim_session_duration(&r->session)
        ? SIM_SKIP_IMPOSSIBLE : SIM_SKIP_NOT;
}

/* FNV-1a. GLib's string hash collides too often on serial numbers. */
static uint64_t hash_more(uint64_t hash, const void *bytes, size_t len)
{
    for (size_t i = 0; i < len; i++)
        hash = (hash ^ ((const unsigned char *)bytes)[i]) * UINT64_C(0x100000001b3);
    return hash;
}

/* Returns the hash with high bits that depend on all of its bits. */
static uint64_t mixed_hash(uint64_t hash)
{
    return (hash ^ hash >> 32) * UINT64_C(0x9e3779b97f4a7c15);
}

/* Sets the identity of the session, and returns the part to which it belongs. */
static guint identify_session(session_reader *r)
{
    const char *id = session_cell(r, SIM_ROLE_SESSION_ID);
    id = sim_cell_is_empty(id) ? session_cell(r, SIM_ROLE_UNIQUE_ID) : id;
    const char *const parts[] = {id, session_cell(r, SIM_ROLE_USER),
                                 session_cell(r, SIM_ROLE_CLIENT),
                                 session_cell(r, SIM_ROLE_GATEWAY)};
    const bool has_id = !sim_cell_is_empty(id);
    const bool is_anonymous = !has_id && sim_cell_is_empty(parts[1]) && sim_cell_is_empty(parts[2]);
    uint64_t hash = UINT64_C(0xcbf29ce484222325);
    /* The client's address is often missing from the first record of a session. */
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        hash = has_id && i == 2 ? hash : hash_more(hash, parts[i], strlen(parts[i]) + 1);
    r->session.has_session_id = has_id;
    r->session.id = is_anonymous ? 0 : MAX((uint32_t)(mixed_hash(hash) >> 26), 1);
    /* The rows of one user are spread over the parts by the hour of their start. */
    const uint32_t time = is_anonymous ? r->session.start_s : r->session.start_s / 3600;
    hash = has_id ? hash : hash_more(hash, &time, sizeof time);
    return (guint)(mixed_hash(hash) >> 58) % SIM_SESSION_PARTS;
}

/* Notes where the counters of the row lie in relation to 2^32. */
static void note_counter_sizes(session_reader *r)
{
    const sim_columns *columns = r->source->columns;
    int n = 0, exact = 0, above = 0, below = 0;
    for (int i = 0; i < (int)columns->all->len; i++) {
        if (!sim_role_counts_bytes(sim_column_at(columns, i)->role))
            continue;
        const double of_limit = r->bytes[i] / 0x1p32;
        /* A cell such as "4.0 GiB" is exactly 2^32 only because it was rounded. */
        const bool is_exact = !sim_column_at(columns, i)->has_cell_units &&
                              (fabs(r->bytes[i] - 0x1p32) <= 1 || fabs(r->bytes[i] - 0x1p33) <= 2);
        n++;
        exact += is_exact;
        above += is_exact || (of_limit >= 1 && of_limit < 1.25);
        below += !is_exact && of_limit >= 0.75 && of_limit < 1;
        r->all->counters_by_eighth[(int)fmin(8 * of_limit, 8)] += !is_exact;
    }
    const sim_at_limit kind = n == 2 && above == 2 ? SIM_AT_LIMIT_BOTH
                            : exact > 0 ? SIM_AT_LIMIT_ONE : SIM_AT_LIMIT_NOT;
    r->session.at_limit = kind & 3;
    r->all->both_below_limit += n == 2 && below == 2;
    if (r->all->at_limit[kind]++ == 0)
        r->all->first_line_at_limit[kind] = r->row->line;
}

/* The rounding error of one share is carried over to the next, so that sums stay accurate. */
static void note_column_bytes(session_reader *r)
{
    const sim_columns *columns = r->source->columns;
    const double all = sim_session_bytes(&r->session);
    bool is_first = true;
    for (int i = 0; i < (int)columns->all->len; i++) {
        sim_column *column = sim_column_at(columns, i);
        if (!sim_role_counts_bytes(column->role))
            continue;
        column->bytes += r->bytes[i];
        r->rows_with_sum[i] += fabs(2 * r->bytes[i] - all) <= 0.005 * all;
        if (is_first && all > 0) {
            const double share = r->bytes[i] / all * SIM_SHARE_STEPS + r->share_error;
            r->session.first_share = (uint8_t)CLAMP(round(share), 0, SIM_SHARE_STEPS);
            r->share_error = share - r->session.first_share;
        }
        is_first = false;
    }
}

static void keep_session_row(void *state, GError **error)
{
    (void)error;
    session_reader *r = state;
    note_counter_sizes(r);
    note_column_bytes(r);
    GArray *part = r->all->parts[identify_session(r)];
    g_array_append_val(part, r->session);
    sim_session_signs_add(r->signs, r->row, &r->session);
    r->all->open += r->is_open;
    const char *gateway = session_cell(r, SIM_ROLE_GATEWAY);
    if (g_hash_table_size(r->all->gateways) <= SIM_MOST_GATEWAYS && !sim_cell_is_empty(gateway) &&
        !g_hash_table_contains(r->all->gateways, gateway))
        g_hash_table_add(r->all->gateways, g_strdup(gateway));
}

/* ---- columns -------------------------------------------------------------------------------- */

/* In a file of sessions, roles such as `direction` and `volume` mean bytes, and a column that is
 * simply called "name" holds the user. */
static void translate_session_roles(sim_columns *columns)
{
    ANALYSIS_EACH_IN(sim_column, column, columns->all)
        if (column->role >= SIM_ROLE_DIRECTION && column->role <= SIM_ROLE_COUNTER)
            column->role = SIM_ROLE_BYTES;
        else if (column->role == SIM_ROLE_NAME && !sim_columns_have(columns, SIM_ROLE_USER) &&
                 (column->is_named || g_ascii_strcasecmp(column->title, "name") == 0))
            column->role = SIM_ROLE_USER;
    sim_columns_index(columns);
}

/* If both directions have a column, they count, and a column of totals does not. Otherwise the
 * total counts alone. */
static void choose_byte_columns(sim_columns *columns)
{
    bool has_total = false;
    ANALYSIS_EACH_IN(const sim_column, column, columns->all)
        has_total |= column->role == SIM_ROLE_BYTES && !column->is_named;
    const bool by_direction = !has_total || (sim_columns_have(columns, SIM_ROLE_BYTES_IN) &&
                                             sim_columns_have(columns, SIM_ROLE_BYTES_OUT));
    for (int i = 0; i < (int)columns->all->len; i++) {
        sim_column *column = sim_column_at(columns, i);
        const bool is_total = column->role == SIM_ROLE_BYTES;
        if (sim_role_counts_bytes(column->role) && !column->is_named &&
            (i != columns->first[column->role] || by_direction == is_total))
            column->role = is_total && by_direction ? SIM_ROLE_TOTAL : SIM_ROLE_NONE;
    }
}

/* One error names all missing columns, so that the user needs only one more attempt. */
static bool check_session_columns(const sim_source *source, bool is_snapshot, GError **error)
{
    const sim_columns *c = source->columns;
    const bool has_end = sim_columns_have(c, SIM_ROLE_END);
    const bool has_duration = sim_columns_have(c, SIM_ROLE_DURATION);
    g_autoptr(GString) missing = g_string_new(NULL);
    if (!sim_columns_have(c, SIM_ROLE_START) && !(has_end && has_duration))
        g_string_append(missing, "; its start (--column start=TITLE, or end=TITLE)");
    if (!has_end && !has_duration && !is_snapshot)
        g_string_append(missing, "; its duration or end (--column duration=TITLE, or end=TITLE)");
    if (!sim_columns_have(c, SIM_ROLE_BYTES) && !sim_columns_have(c, SIM_ROLE_BYTES_IN) &&
        !sim_columns_have(c, SIM_ROLE_BYTES_OUT))
        g_string_append(missing, "; its bytes (--column bytes=TITLE, once for each direction)");
    return missing->len == 0 ||
           sim_delimited_fail(source->text, c->header_line, error, "the titles do not show "
                              "what the columns mean: %s.\n  If each row is a session, name the "
                              "columns with%s. If durations or bytes are plain numbers, also "
                              "state their units, as in --unit s --unit B.\n  %s",
                              sim_columns_titles(c), missing->str + 1, SIM_SERIES_COLUMN_ADVICE);
}

/* If one of three or more columns is the sum of the others, each session was stored with exactly
 * twice its bytes, so halving them removes that column. */
static void leave_out_summed_column(const session_reader *r)
{
    const sim_columns *columns = r->source->columns;
    int n = 0, total = -1;
    for (int i = 0; i < (int)columns->all->len; i++) {
        n += sim_column_at(columns, i)->bytes > 0;
        if (50 * r->rows_with_sum[i] >= 49 * r->source->tally.rows[SIM_SKIP_NOT])
            total = i;
    }
    if (n < 3 || total < 0)
        return;
    sim_column_at(columns, total)->role = SIM_ROLE_TOTAL;
    for (int i = 0; i < SIM_SESSION_PARTS; i++)
        for (guint k = r->first_in_part[i]; k < r->all->parts[i]->len; k++) {
            sim_measured_session *s = &g_array_index(r->all->parts[i], sim_measured_session, k);
            sim_session_set_bytes(s, sim_session_bytes(s) / 2);
            s->first_share = (uint8_t)MIN(2 * s->first_share, SIM_SHARE_STEPS);
        }
}

bool sim_measured_sessions_read(sim_measured_sessions *sessions, sim_source *source, GError **error)
{
    static const sim_row_reader reader = {parse_session_row, keep_session_row};
    sim_columns *c = source->columns;
    g_autofree double *bytes = g_new0(double, c->all->len);
    g_autofree int64_t *rows_with_sum = g_new0(int64_t, c->all->len);
    session_reader r = {.all = sessions, .source = source, .bytes = bytes,
                        .rows_with_sum = rows_with_sum};
    translate_session_roles(c);
    if (c->time_above && !sim_columns_have(c, SIM_ROLE_END) &&
        !sim_columns_have(c, SIM_ROLE_DURATION))
        sim_cell_time(&source->notation, c->time_above, 0, &r.snapshot_s);
    source->is_snapshot = r.snapshot_s > 0;
    if (!check_session_columns(source, source->is_snapshot, error))
        return false;
    choose_byte_columns(c);
    g_autoptr(sim_session_signs) signs = sim_session_signs_new(source);
    r.signs = signs;
    for (int i = 0; i < SIM_SESSION_PARTS; i++)
        r.first_in_part[i] = sessions->parts[i]->len;
    if (!sim_source_read(source, &reader, &r, error))
        return false;
    leave_out_summed_column(&r);
    sim_session_signs_conclude(signs);
    return true;
}
