/* See schedule.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/schedule.h"

#include <stdlib.h>
#include <string.h>

#include "sim/engine/list.h"
#include "sim/scenario/value.h"

#define SECOND INT64_C(1000000000)

static const sim_key time_key = {.name = "time", .kind = SIM_KEY_TIME, .def = "0 s",
                                 .max = 3.1536e16};
static const sim_key share_key = {.name = "share", .kind = SIM_KEY_SHARE, .def = "100 %",
                                  .max = 1e9};

static bool has_clock(const char *text)
{
    return strchr(text, ':') != NULL;
}

bool sim_clock_suits(const sim_key *key, const char *text)
{
    return (key->kind == SIM_KEY_MOMENT || key->kind == SIM_KEY_TIMES) && has_clock(text);
}

bool sim_clock_parse(const char *text, int64_t *ns)
{
    static const char form[] = "^([01]?[0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9])?$";
    if (!g_regex_match_simple(form, text, G_REGEX_DOLLAR_ENDONLY, 0))
        return false;
    char *rest;
    int64_t h = g_ascii_strtoll(text, &rest, 10), min = g_ascii_strtoll(rest + 1, &rest, 10);
    int64_t s = *rest ? g_ascii_strtoll(rest + 1, NULL, 10) : 0;
    *ns = (h * 3600 + min * 60 + s) * SECOND;
    return true;
}

char *sim_clock_print(int64_t ns)
{
    int s = (int)(ns / SECOND);
    if (ns < 0)
        return g_strdup("");
    if (s % 60 == 0)
        return g_strdup_printf("%02d:%02d", s / 3600, s / 60 % 60);
    return g_strdup_printf("%02d:%02d:%02d", s / 3600, s / 60 % 60, s % 60);
}

char *sim_clock_to_run(const char *text, int64_t start_ns)
{
    const int64_t day_ns = 24 * 3600 * SECOND;
    g_auto(GStrv) parts = g_strsplit(text, ",", -1);
    for (char **part = parts; *part; part++) {
        int64_t ns;
        if (!sim_clock_parse(g_strstrip(*part), &ns))
            continue;
        g_free(*part);
        *part = g_strdup_printf("%" G_GINT64_FORMAT " s",
                                (ns - start_ns + day_ns) % day_ns / SECOND);
    }
    return g_strjoinv(", ", parts);
}

/* The share begins at the last number, since a time may contain a blank: `10 s 20 %`. */
static char *parse_point(char *text, sim_schedule_point *point, bool *by_clock)
{
    char *share = text + strlen(text);
    while (share > text && !g_ascii_isdigit(share[-1]))
        share--;
    while (share > text && (g_ascii_isdigit(share[-1]) || share[-1] == '.'))
        share--;
    if (share == text || !g_ascii_isspace(share[-1]))
        return g_strdup_printf("`%s` is not understood: expected a time and a percentage, such as "
                               "`07:00 20 %%` or `10 s 20 %%`", text);
    char *problem = sim_value_parse(&share_key, share, "", NULL, &point->share_ppm);
    if (problem)
        return problem;
    share[-1] = '\0';
    g_strchomp(text);
    if (g_str_has_suffix(text, ":") || g_str_has_suffix(text, "="))
        return g_strdup_printf("only a blank separates time and percentage: write `%.*s %s`",
                               (int)strlen(text) - 1, text, share);
    *by_clock = has_clock(text);
    if (!*by_clock)
        return sim_value_parse(&time_key, text, "", NULL, &point->at_ns);
    return sim_clock_parse(text, &point->at_ns) ? NULL
        : g_strdup_printf("`%s` is not a time of day: expected 00:00 to 23:59", text);
}

static int by_point_time(const void *a, const void *b)
{
    int64_t x = ((const sim_schedule_point *)a)->at_ns, y = ((const sim_schedule_point *)b)->at_ns;
    return x < y ? -1 : x > y;
}

char *sim_schedule_parse(const char *text, GPtrArray *arena, sim_schedule *out)
{
    *out = (sim_schedule){0};
    if (*text == '\0')
        return NULL;
    g_auto(GStrv) parts = sim_list_split(text);
    size_t n = g_strv_length(parts);
    sim_schedule_point *points = sim_keep(arena, g_new0(sim_schedule_point, n));
    size_t next_day = 0;        /* the first point after midnight; 0: none so far */
    for (size_t i = 0; i < n; i++) {
        bool by_clock = false;
        char *problem = parse_point(parts[i], &points[i], &by_clock);
        if (problem)
            return problem;
        if (i > 0 && by_clock != out->by_clock)
            return g_strdup("mixes times of day with times of the run");
        bool goes_back = i > 0 && points[i].at_ns <= points[i - 1].at_ns;
        if (goes_back && (!by_clock || next_day > 0 || points[i].at_ns >= points[0].at_ns))
            return g_strdup_printf("`%s` must be later than the time before it", parts[i]);
        next_day = goes_back ? i : next_day;
        if (next_day > 0 && points[i].at_ns >= points[0].at_ns)
            return g_strdup_printf("`%s` is a day or more after the first time: a schedule by the "
                                   "clock repeats daily", parts[i]);
        out->by_clock = by_clock;
    }
    qsort(points, n, sizeof *points, by_point_time);
    out->points = points;
    out->n = n;
    return NULL;
}

char *sim_schedule_print(const sim_schedule *schedule)
{
    g_autoptr(GString) s = g_string_new(NULL);
    for (size_t i = 0; i < schedule->n; i++) {
        const sim_schedule_point *p = &schedule->points[i];
        g_autofree char *at = schedule->by_clock ? sim_clock_print(p->at_ns)
                                                 : sim_value_print(&time_key, &p->at_ns);
        g_autofree char *share = sim_value_print(&share_key, &p->share_ppm);
        g_string_append_printf(s, "%s%s %s", i ? ", " : "", at, share);
    }
    return g_string_free(g_steal_pointer(&s), FALSE);
}
