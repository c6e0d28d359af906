/* Reads rows of sessions, such as those of RADIUS accounting. See sessions.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "sim/fit/sessions.h"

static const double longest_session_s = 10 * 365 * 86400.0, fastest_session_bps = 1e12;

typedef struct session_reader {
    sim_measured_sessions *all;
    sim_source *source;
    const sim_row *row;
    sim_measured_session session;
    bool is_open;
} session_reader;

sim_measured_sessions *sim_measured_sessions_new(void)
{
    sim_measured_sessions *sessions = g_new0(sim_measured_sessions, 1);
    for (int i = 0; i < SIM_SESSION_PARTS; i++)
        sessions->parts[i] = g_array_new(FALSE, FALSE, sizeof(sim_measured_session));
    sessions->gateways = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    return sessions;
}

void sim_measured_sessions_free(sim_measured_sessions *sessions)
{
    for (int i = 0; i < SIM_SESSION_PARTS; i++)
        g_array_unref(sessions->parts[i]);
    g_hash_table_unref(sessions->gateways);
    g_free(sessions);
}

static const char *session_cell(const session_reader *r, sim_role role)
{
    return sim_row_text(r->row, r->source->columns->first[role]);
}

static sim_skip ask_for_unit(const session_reader *r, int column, const char *examples,
                             GError **error)
{
    sim_delimited_fail(r->source->text, r->row->line, error, "the unit of `%s` in column `%s` is "
                       "unknown: add %s", sim_row_text(r->row, column),
                       sim_column_at(r->source->columns, column)->title, examples);
    return SIM_SKIP_NUMBER;
}

/* If start and end share a column for their date, an earlier end is on the next day. */
static double seconds_to_end(const sim_columns *columns, double start_s, double end_s)
{
    const bool is_next_day = end_s < start_s && sim_columns_have(columns, SIM_ROLE_DATE) &&
                             !sim_columns_have(columns, SIM_ROLE_END_DATE);
    return end_s - start_s + (is_next_day ? 86400 : 0);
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
    if (duration != SIM_CELL_VALUE && start == SIM_CELL_VALUE && end == SIM_CELL_VALUE) {
        duration_s = seconds_to_end(source->columns, start_s, end_s);
    } else if (duration == SIM_CELL_NO_UNIT) {
        return ask_for_unit(r, column, "--unit s, or ms, min or h", error);
    } else if (duration != SIM_CELL_VALUE && duration != SIM_CELL_EMPTY) {
        return sim_source_unread(source, cell, SIM_SKIP_NUMBER);
    } else if (duration == SIM_CELL_EMPTY && end != SIM_CELL_VALUE && end != SIM_CELL_EMPTY) {
        return SIM_SKIP_TIME;
    }
    start_s = start == SIM_CELL_VALUE ? start_s : end_s - duration_s;
    if (duration_s < 0 || duration_s > longest_session_s || start_s < 0)
        return SIM_SKIP_IMPOSSIBLE;
    r->session.start_s = (uint32_t)start_s;
    r->session.duration_s = (float)duration_s;
    return duration_s >= 1e-3 ? SIM_SKIP_NOT : r->is_open ? SIM_SKIP_NO_UPDATE
                                                          : SIM_SKIP_NO_DURATION;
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
        const sim_column *column = sim_column_at(columns, i);
        if (!sim_role_counts_bytes(column->role))
            continue;
        const char *cell = sim_row_text(r->row, i);
        sim_cell_state state = sim_cell_quantity(&r->source->notation, cell, SIM_DIMENSION_VOLUME,
                                                 column->unit, &bytes);
        if (state == SIM_CELL_EMPTY)
            continue;
        if (state == SIM_CELL_NO_UNIT)
            return ask_for_unit(r, i, "--unit B, or kB, MB, MiB and so on", error);
        if (state != SIM_CELL_VALUE)
            return sim_source_unread(r->source, cell, SIM_SKIP_NUMBER);
        bytes += gigaword_bytes(r, column->role, bytes);
        if (bytes < 0)
            return SIM_SKIP_IMPOSSIBLE;
        sum += bytes;
        any = true;
    }
    r->session.bytes = (float)sum;
    return !any ? SIM_SKIP_NO_VALUE
         : 8 * sum > fastest_session_bps * r->session.duration_s ? SIM_SKIP_IMPOSSIBLE
                                                                 : SIM_SKIP_NOT;
}

static sim_skip parse_session_row(void *state, const sim_row *row, GError **error)
{
    session_reader *r = state;
    r->row = row;
    sim_skip why = parse_session_times(r, error);
    return why != SIM_SKIP_NOT ? why : parse_session_bytes(r, error);
}

/* FNV-1a. GLib's string hash collides too often on serial numbers. */
static uint32_t hash_more(uint32_t hash, const void *bytes, size_t len)
{
    for (size_t i = 0; i < len; i++)
        hash = (hash ^ ((const unsigned char *)bytes)[i]) * 16777619;
    return hash;
}

/* Without a session id, rows are copies only if they name a user and agree in everything. Without
 * a user either, equal rows may well be different sessions. */
static uint32_t session_identity(const session_reader *r)
{
    const char *id = session_cell(r, SIM_ROLE_SESSION_ID);
    id = sim_cell_is_empty(id) ? session_cell(r, SIM_ROLE_UNIQUE_ID) : id;
    const char *const parts[] = {id, session_cell(r, SIM_ROLE_USER),
                                 session_cell(r, SIM_ROLE_CLIENT),
                                 session_cell(r, SIM_ROLE_GATEWAY)};
    const bool has_id = !sim_cell_is_empty(id);
    if (!has_id && sim_cell_is_empty(parts[1]) && sim_cell_is_empty(parts[2]))
        return 0;
    uint32_t hash = 2166136261;
    /* The client's address is often missing from the first record of a session. */
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        hash = has_id && i == 2 ? hash : hash_more(hash, parts[i], strlen(parts[i]) + 1);
    if (!has_id) {
        hash = hash_more(hash, &r->session.duration_s, sizeof r->session.duration_s);
        hash = hash_more(hash, &r->session.bytes, sizeof r->session.bytes);
    }
    return MAX(hash & ~1u, 2) | has_id;
}

static void keep_session_row(void *state, GError **error)
{
    (void)error;
    session_reader *r = state;
    r->session.id = session_identity(r);
    r->all->open += r->is_open;
    uint32_t part = r->session.id ? r->session.id >> 8 : (uint32_t)r->row->line;
    g_array_append_val(r->all->parts[part % SIM_SESSION_PARTS], r->session);
    const char *gateway = session_cell(r, SIM_ROLE_GATEWAY);
    if (g_hash_table_size(r->all->gateways) <= SIM_MOST_GATEWAYS && !sim_cell_is_empty(gateway) &&
        !g_hash_table_contains(r->all->gateways, gateway))
        g_hash_table_add(r->all->gateways, g_strdup(gateway));
}

/* A total counts only if the two directions are not both there, and then they do not. */
static void choose_byte_columns(sim_columns *columns)
{
    const bool by_direction = !sim_columns_have(columns, SIM_ROLE_BYTES) ||
                              (sim_columns_have(columns, SIM_ROLE_BYTES_IN) &&
                               sim_columns_have(columns, SIM_ROLE_BYTES_OUT));
    for (int i = 0; i < (int)columns->all->len; i++) {
        sim_column *column = sim_column_at(columns, i);
        if (sim_role_counts_bytes(column->role) && !column->is_named &&
            (i != columns->first[column->role] || by_direction == (column->role == SIM_ROLE_BYTES)))
            column->role = SIM_ROLE_NONE;
    }
}

bool sim_measured_sessions_read(sim_measured_sessions *sessions, sim_source *source, GError **error)
{
    static const sim_row_reader reader = {parse_session_row, keep_session_row};
    sim_columns *c = source->columns;
    const char *missing = NULL;
    if (!sim_columns_have(c, SIM_ROLE_BYTES) && !sim_columns_have(c, SIM_ROLE_BYTES_IN) &&
        !sim_columns_have(c, SIM_ROLE_BYTES_OUT))
        missing = "bytes: add --column bytes=TITLE, once for each direction";
    if (!sim_columns_have(c, SIM_ROLE_END) && !sim_columns_have(c, SIM_ROLE_DURATION))
        missing = "duration or end: add --column duration=TITLE or --column end=TITLE";
    else if (!sim_columns_have(c, SIM_ROLE_START) &&
             !(sim_columns_have(c, SIM_ROLE_END) && sim_columns_have(c, SIM_ROLE_DURATION)))
        missing = "start: add --column start=TITLE, or --column end=TITLE";
    if (missing)
        return sim_delimited_fail(source->text, c->header_line, error,
                                  "no column is known to hold a session's %s", missing);
    choose_byte_columns(c);
    session_reader state = {.all = sessions, .source = source};
    return sim_source_read(source, &reader, &state, error);
}

/* Copies follow each other. */
static int by_session_identity(const void *a, const void *b)
{
    const sim_measured_session *x = a, *y = b;
    return x->id != y->id ? (x->id < y->id ? -1 : 1)
         : x->start_s != y->start_s ? (x->start_s < y->start_s ? -1 : 1)
         : x->duration_s != y->duration_s ? (x->duration_s > y->duration_s ? -1 : 1)
         : (x->bytes < y->bytes) - (x->bytes > y->bytes);
}

/* A log of interim updates gives the start as the time of the record minus the duration, which
 * varies with the delay of the record. Records that follow each other in time are not copies. */
static bool is_session_copy(const sim_measured_session *earlier, const sim_measured_session *later)
{
    enum { MOST_DELAY_S = 30 };
    const uint32_t delay_s = later->start_s - earlier->start_s;
    return later->id != 0 && later->id == earlier->id &&
           (delay_s == 0 ||
            (later->id & 1 && delay_s <= MOST_DELAY_S && (float)delay_s < earlier->duration_s / 2));
}

int64_t sim_measured_sessions_drop_copies(sim_measured_sessions *sessions)
{
    int64_t dropped = 0;
    for (int i = 0; i < SIM_SESSION_PARTS; i++) {
        GArray *part = sessions->parts[i];
        g_array_sort(part, by_session_identity);
        sim_measured_session *all = (sim_measured_session *)(void *)part->data;
        guint n = 0;
        for (guint k = 0; k < part->len; k++)
            if (n == 0 || !is_session_copy(&all[n - 1], &all[k]))
                all[n++] = all[k];
            else if (all[k].duration_s > all[n - 1].duration_s)
                all[n - 1] = all[k];
        dropped += part->len - n;
        g_array_set_size(part, n);
    }
    return dropped;
}
