/* See hour.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/hour.h"

#include <math.h>
#include <string.h>

#include "sim/fit/read/times.h"

enum { DAY_S = 86400 };

sim_file_clock sim_file_clock_of(const sim_notation *notation)
{
    return (sim_file_clock){.zone = notation->zone ? g_time_zone_ref(notation->zone)
                                                   : g_time_zone_new_offset(notation->offset_s),
                            .is_known = notation->zone || notation->has_offset};
}

bool sim_hour_request_read(const char *text, sim_hour_request *hour)
{
    sim_notation notation = {0};
    if (!strchr(text, ':') || sim_cell_time(&notation, text, 0, &hour->start_s) != SIM_CELL_VALUE)
        return false;
    hour->kind = hour->start_s < DAY_S ? SIM_HOUR_DAILY : SIM_HOUR_ONE;
    hour->is_utc = notation.has_offset;
    return !*notation.date_order.doubt && fmod(hour->start_s, SIM_QUARTER_S) == 0;
}

sim_hour_choice sim_hour_choice_of(const sim_hour_request *hour, const sim_file_clock *clock)
{
    const bool is_local = hour->kind == SIM_HOUR_ONE && !hour->is_utc;
    return (sim_hour_choice){
        .kind = hour->kind, .zone = clock->zone,
        .start_s = is_local ? sim_local_to_utc(clock->zone, hour->start_s) : hour->start_s};
}

bool sim_hour_is_allowed(const sim_hour_choice *choice, double start_s)
{
    if (choice->kind != SIM_HOUR_DAILY)
        return choice->kind == SIM_HOUR_ANY || start_s == choice->start_s;
    int interval = g_time_zone_find_interval(choice->zone, G_TIME_TYPE_UNIVERSAL, (gint64)start_s);
    return fmod(start_s + g_time_zone_get_offset(choice->zone, interval), DAY_S) == choice->start_s;
}

static char *instant_text(double seconds, GTimeZone *zone, const char *format)
{
    g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc((gint64)seconds);
    g_autoptr(GDateTime) local = g_date_time_to_timezone(utc, zone);
    return g_date_time_format(local, format);
}

char *sim_period_text(sim_period period, const sim_file_clock *clock)
{
    const bool is_relative = period.start_s < SIM_FIRST_UNIX_TIME;
    g_autoptr(GTimeZone) zone = is_relative ? g_time_zone_new_utc() : g_time_zone_ref(clock->zone);
    const double end_s = period.start_s + period.length_s;
    const char *clock_format = period.length_s < 600 ? "%T" : "%R";
    g_autofree char *day = is_relative
        ? g_strdup_printf("day %d,", (int)(period.start_s / DAY_S) + 1)
        : instant_text(period.start_s, zone, "%F");
    g_autofree char *from = instant_text(period.start_s, zone, clock_format);
    g_autofree char *end_day = instant_text(end_s, zone, "%F ");
    g_autofree char *to = instant_text(end_s, zone, clock_format);
    g_autofree char *offset = instant_text(period.start_s, zone, " UTC%:z");
    const char *suffix = is_relative || !clock->is_known ? ""
                       : strcmp(offset, " UTC+00:00") == 0 ? " UTC" : offset;
    if (is_relative && period.length_s > SIM_HOUR_S) {
        g_free(end_day);
        end_day = g_strdup_printf("day %d, ", (int)(end_s / DAY_S) + 1);
    }
    return g_strdup_printf("%s %s to %s%s%s", day, from,
                           period.length_s > SIM_HOUR_S ? end_day : "", to, suffix);
}
