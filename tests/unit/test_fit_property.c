/* Generates a known demand, and writes it in random layouts with random accidents. The fit must
 * give the true throughput within 2 %, or a warning. Without an accident it must be right and
 * silent, so that warning of everything does not pass.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <time.h>

#include "fit_fixture.h"

enum { MOST_SAMPLES = 2 * 288, MOST_COLUMNS = 10 };
/* The formats before these are dates written as text. */
enum { COMPACT = 4, RANGE, UNIX_MS, SERIAL_DATE, TIME_FORMATS };

typedef struct random_case {
    GRand *random;
    sim_fit_request request;
    char separator;
    int time_format;
    GPtrArray *rows;
    GString *text;
    double true_bps;
    bool has_accident;
} random_case;

static int pick(random_case *c, int n)
{
    return g_rand_int_range(c->random, 0, n);
}

static double between(random_case *c, double low, double high)
{
    return g_rand_double_range(c->random, low, high);
}

static bool accident(random_case *c)
{
    const bool happens = pick(c, 9) == 0;
    c->has_accident |= happens;
    return happens;
}

static void put_time(random_case *c, GString *out, int seconds, int step_s)
{
    static const char *const formats[] = {"%F %T", "%FT%TZ", "%d.%m.%Y %T", "%F %I:%M:%S %p",
                                          "%Y%m%d%H%M%S"};
    const time_t start = FIT_MIDNIGHT + seconds, end = start + step_s;
    struct tm parts;
    char text[40];
    if (strftime(text, sizeof text, formats[c->time_format % 5], gmtime_r(&start, &parts)) == 0)
        cr_assert_fail("the time does not fit");
    if (c->time_format == UNIX_MS)
        g_string_append_printf(out, "%.0f", 1e3 * (double)start);
    else if (c->time_format == SERIAL_DATE)
        g_string_append_printf(out, "%.8f", (double)start / 86400 + 25569);
    else
        g_string_append(out, text);
    if (c->time_format == RANGE && strftime(text, sizeof text, " - %T", gmtime_r(&end, &parts)) > 0)
        g_string_append(out, text);
}

/* Appends the rows in order, in reverse or shuffled. */
static void put_rows(random_case *c)
{
    const int order = pick(c, 4), n = (int)c->rows->len;
    for (int i = 0; i < n; i++) {
        const int at = order == 0 ? n - 1 - i : order == 1 ? pick(c, n - i) : i;
        g_string_append_printf(c->text, "%s\n", (char *)c->rows->pdata[at]);
        if (order == 1)
            g_ptr_array_remove_index_fast(c->rows, (guint)at);
    }
}

/* ---- series --------------------------------------------------------------------------------- */

typedef struct random_series {
    int step_s, n, columns;
    char titles[MOST_COLUMNS][40];
    double bps[MOST_COLUMNS][MOST_SAMPLES];     /* NAN is a gap */
    double bytes_so_far[MOST_COLUMNS];
    bool is_traffic[MOST_COLUMNS];
} random_series;

static int add_column(random_series *s, const char *first, const char *second, bool is_traffic)
{
    g_snprintf(s->titles[s->columns], sizeof *s->titles, "%s%s", first, second);
    s->is_traffic[s->columns] = is_traffic;
    return s->columns++;
}

static double true_series_demand(const random_series *s)
{
    const int per_hour = 3600 / s->step_s;
    double most = 0;
    for (int first = 0; first + per_hour <= s->n; first += 900 / s->step_s) {
        double sum = 0;
        for (int k = 0; k < s->columns; k++)
            for (int i = first; i < first + per_hour; i++)
                sum += s->bps[k][i] / per_hour;
        most = fmax(most, sum);
    }
    return most;
}

static void generate_series(random_case *c, random_series *s, bool has_directions)
{
    static const char *const names[][3] = {{"Lyon", "Nice", "Paris"}, {"gw1", "gw2", "gw3"},
                                           {"vpn-ny", "vpn-ca", "vpn-wa"}};
    static const char *const pairs[][2] = {{" in", " out"}, {"_rx", "_tx"}, {" DL", " UL"}};
    const int naming = pick(c, 3), pair = pick(c, 3), n_sites = 1 + pick(c, 3);
    *s = (random_series){.step_s = pick(c, 2) ? 300 : 900};
    s->n = (1 + pick(c, 2)) * 86400 / s->step_s;
    for (int site = 0; site < n_sites; site++)
        for (int side = 0; side <= has_directions; side++) {
            const int k = add_column(s, names[naming][site],
                                     has_directions ? pairs[pair][side] : "", true);
            const double peak = between(c, 1e8, 9e8) / (side ? 5 : 1), lag = between(c, 0, 3600);
            for (int i = 0; i < s->n; i++)
                s->bps[k][i] = peak * fit_daily_curve(i * s->step_s - lag) * between(c, 0.9, 1.1);
        }
    c->true_bps = true_series_demand(s);
}

static void add_extra_columns(random_case *c, random_series *s)
{
    static const char *const totals[] = {"Total", "France", "Aggregate", "sum(rate(x[5m]))*8"};
    static const char *const others[] = {"mem_free_mb", "rx_packets", "active users", "CPU %"};
    const int parts = s->columns;
    if (parts > 1 && accident(c)) {
        const int k = add_column(s, totals[pick(c, 4)], "", true);
        for (int i = 0; i < s->n; i++)
            for (int part = 0; part < parts; part++)
                s->bps[k][i] += s->bps[part][i];
    }
    if (accident(c)) {
        const int k = add_column(s, pick(c, 2) ? "Link" : "Capacity", "", true);
        for (int i = 0; i < s->n; i++)
            s->bps[k][i] = 1e9;
    }
    if (accident(c)) {
        const int k = add_column(s, others[pick(c, 4)], "", false);
        for (int i = 0; i < s->n; i++)
            s->bps[k][i] = between(c, 100, 900);
    }
    if (accident(c))
        add_column(s, "Standby", "", true);
}

static void damage_series(random_case *c, random_series *s, int parts, bool is_counter)
{
    const int per_hour = 3600 / s->step_s;
    if (!is_counter && accident(c))
        s->bps[pick(c, parts)][pick(c, s->n)] = pow(10, between(c, 9.5, 13));
    if (accident(c)) {
        /* The gap recurs each day, since nothing shows the loss of one whole evening of two. */
        const int from = (16 + pick(c, 5)) * per_hour, length = (1 + pick(c, 3)) * per_hour;
        const int only = pick(c, 2) ? pick(c, parts) : -1;
        for (int k = 0; k < s->columns; k++)
            for (int i = 0; i < s->n && (only < 0 || k == only); i++)
                if (i % (24 * per_hour) >= from && i % (24 * per_hour) < from + length)
                    s->bps[k][i] = NAN;
    }
    if (!is_counter && accident(c)) {
        const int k = pick(c, parts);
        for (int i = 0; i < s->n; i++)
            s->bps[k][i] = -s->bps[k][i];
    }
}

typedef enum value_form {
    RATE_IN_CELL, RATE_IN_TITLE, RATE_STATED, VOLUME_IN_TITLE, VOLUME_STATED, COUNTER, VALUE_FORMS
} value_form;

static void put_value(GString *out, random_series *s, value_form form, int k, int i)
{
    const double bps = s->bps[k][i], counter = 5e12 + s->bytes_so_far[k];
    s->bytes_so_far[k] += isnan(bps) ? s->bps[k][0] * s->step_s / 8 : bps * s->step_s / 8;
    if (isnan(bps))
        return;
    if (!s->is_traffic[k])
        g_string_append_printf(out, "%.0f", bps);
    else if (form == RATE_IN_CELL)
        g_string_append_printf(out, "%.2f Mb/s", bps / 1e6);
    else
        g_string_append_printf(out, "%.0f", form == RATE_IN_TITLE ? bps / 1e3
            : form == RATE_STATED ? bps / 8 : form == COUNTER ? counter
            : bps * s->step_s / (form == VOLUME_IN_TITLE ? 8e6 : 8));
}

static void write_series(random_case *c, random_series *s, value_form form)
{
    static const char *const units[VALUE_FORMS] = {"", " (kbit/s)", "", " [MB]", "", " (bytes)"};
    const bool is_long = pick(c, 3) == 0, has_copies = accident(c);
    g_string_append(c->text, pick(c, 2) ? "Time" : "Zeitpunkt");
    if (is_long)
        g_string_append_printf(c->text, "%cSeries%cValue", c->separator, c->separator);
    for (int k = 0; k < s->columns && !is_long; k++)
        g_string_append_printf(c->text, "%c%s%s", c->separator, s->titles[k],
                               s->is_traffic[k] ? units[form] : "");
    g_string_append_c(c->text, '\n');
    for (int i = 0; i < s->n; i++)
        for (int k = 0; k < s->columns;) {
            GString *row = g_string_new(NULL);
            put_time(c, row, i * s->step_s, s->step_s);
            if (is_long)
                g_string_append_printf(row, "%c%s%s", c->separator, s->titles[k],
                                       s->is_traffic[k] ? units[form] : "");
            do {
                g_string_append_c(row, c->separator);
                put_value(row, s, form, k++, i);
            } while (!is_long && k < s->columns);
            if (has_copies && i % 5 == 0)
                g_ptr_array_add(c->rows, g_strdup(row->str));
            g_ptr_array_add(c->rows, g_string_free(row, FALSE));
        }
}

static void make_series_case(random_case *c)
{
    g_autofree random_series *s = g_new(random_series, 1);
    const value_form form = (value_form)pick(c, VALUE_FORMS);
    const bool has_directions = pick(c, 2);
    generate_series(c, s, has_directions);
    if (has_directions && accident(c))
        memset(s->bps[--s->columns], 0, sizeof *s->bps);
    const int parts = s->columns;
    add_extra_columns(c, s);
    damage_series(c, s, parts, form == COUNTER);
    if (form == RATE_STATED)
        c->request.units[SIM_DIMENSION_RATE] = (sim_stated_unit){8, "B/s"};
    if (form == VOLUME_STATED)
        c->request.units[SIM_DIMENSION_VOLUME] = (sim_stated_unit){1, "B"};
    /* Serial dates and plain numbers are recognised as times only under a known title. */
    write_series(c, s, form);
    if (c->time_format >= COMPACT && c->time_format != RANGE)
        g_string_replace(c->text, "Zeitpunkt", "Time", 1);
}

/* ---- sessions ------------------------------------------------------------------------------- */

typedef struct session_layout {
    bool has_id, has_days, has_snapshots, wraps, lacks_download;
} session_layout;

static void put_session(random_case *c, session_layout layout, int number, const int times[2],
                        const double bytes[2])
{
    GString *row = g_string_new(NULL);
    const char sep = c->separator;
    const int seconds = times[1];
    g_string_append_printf(row, "s%d%cuser%d%c", number, sep, number % 500, sep);
    put_time(c, row, times[0], 0);
    if (layout.has_days)
        g_string_append_printf(row, "%c00:%02d:%02d:%02d", sep, seconds / 3600, seconds / 60 % 60,
                               seconds % 60);
    else
        g_string_append_printf(row, "%c%d", sep, seconds);
    for (int side = 0; side < 2; side++)
        g_string_append_printf(row, "%c%.0f", sep, side && layout.lacks_download ? 0
                               : layout.wraps ? fmod(bytes[side], 0x1p32) : bytes[side]);
    g_ptr_array_add(c->rows, g_string_free(row, FALSE));
}

static void make_sessions_case(random_case *c)
{
    enum { QUARTERS = 4 * 30 };
    session_layout layout = {.has_id = pick(c, 2), .has_days = pick(c, 2)};
    layout.has_snapshots = accident(c);
    layout.wraps = accident(c);
    layout.lacks_download = accident(c);
    const bool has_false_rows = !layout.wraps && !layout.lacks_download && accident(c);
    g_autofree char *header = g_strdup_printf(
        "%s,username,start,%s,bytes_in,bytes_out\n", layout.has_id ? "acctsessionid" : "ref",
        layout.has_days ? "duration" : "duration_s");
    g_string_append(c->text, g_strdelimit(header, ",", c->separator));
    double quarters[QUARTERS] = {0};
    for (int start = 0, number = 0; start < 86400; number++) {
        start += 1 + (int)(between(c, 0, 90) / fit_daily_curve(start));
        const int seconds = 600 + pick(c, 6000);
        const double bps = between(c, 1e6, 2e7);
        for (int q = start / 900; q * 900 < start + seconds; q++)
            quarters[q] += bps * (MIN(start + seconds, (q + 1) * 900) - MAX(start, q * 900)) / 3600;
        for (int t = layout.has_snapshots ? 1800 : seconds; t < seconds + 1800; t += 1800) {
            const double bytes = bps * MIN(t, seconds) / 8;
            put_session(c, layout, number, (int[]){start, MIN(t, seconds)},
                        (double[]){0.1 * bytes, 0.9 * bytes});
        }
        if (has_false_rows && number % 40 == 0)
            put_session(c, layout, number + 100001, (int[]){start, 300},
                        (double[]){0x1p32, 0x1p32 + number});
    }
    for (int q = 0; q + 4 <= QUARTERS; q++)
        c->true_bps = fmax(c->true_bps,
                           quarters[q] + quarters[q + 1] + quarters[q + 2] + quarters[q + 3]);
}

/* ---- the property --------------------------------------------------------------------------- */

/* Returns whether the throughput is right. */
static bool try_random_case(guint32 seed, void (*make)(random_case *c))
{
    g_autoptr(GRand) random = g_rand_new_with_seed(seed);
    g_autoptr(GPtrArray) rows = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) text = g_string_new(NULL);
    random_case c = {.random = random, .rows = rows, .text = text};
    c.separator = ",;\t"[pick(&c, 3)];
    c.time_format = pick(&c, TIME_FORMATS);
    make(&c);
    put_rows(&c);
    g_autoptr(GError) error = NULL;
    g_autoptr(sim_fit_result) fit = fit_text(text->str, c.request, &error);
    /* A file whose only series is damaged may be refused. */
    cr_assert(fit || (c.has_accident && strstr(error->message, "show no traffic")),
              "seed %u: %s\n%.400s", seed, error ? error->message : "", text->str);
    if (!fit)
        return false;
    g_autofree char *warnings = fit_warnings(fit);
    const bool is_right = fabs(fit->demand->bps / c.true_bps - 1) < 0.02;
    cr_expect(c.has_accident ? is_right || *warnings : is_right && !*warnings,
              "seed %u: %g instead of %g bit/s\n%s%.400s", seed, fit->demand->bps, c.true_bps,
              warnings, text->str);
    return is_right;
}

/* Most accidents are also corrected. THOROUGH=1, as in `make check-long`, tries more cases. */
static void try_random_cases(int n, void (*make)(random_case *c))
{
    n *= g_getenv("THOROUGH") ? 10 : 1;
    int right = 0;
    for (int seed = 1; seed <= n; seed++)
        right += try_random_case((guint32)seed, make);
    cr_assert_gt(right, n * 2 / 3);
}

Test(fit_property, series_give_the_true_throughput_or_a_warning)
{
    try_random_cases(200, make_series_case);
}

Test(fit_property, sessions_give_the_true_throughput_or_a_warning)
{
    try_random_cases(40, make_sessions_case);
}
