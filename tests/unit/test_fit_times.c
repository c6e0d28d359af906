/* Times that stand in several cells. SPDX-License-Identifier: GPL-3.0-or-later */

#include "fit_cases.h"

/* Writes a day of samples, whose times have this format of strftime, and checks the busy hour. */
static void finds_evening(const char *titles, const char *format, sim_fit_request request)
{
    g_autoptr(GString) text = g_string_new(titles);
    for (int t = 0; t < 86400; t += 300) {
        g_autoptr(GDateTime) time = g_date_time_new_from_unix_utc(FIT_MIDNIGHT + 10 * 86400 + t);
        g_autofree char *cells = g_date_time_format(time, format);
        g_string_append_printf(text, "\n%s%d", cells, t >= 73800 && t < 77400 ? 100 : 60 + t % 7);
    }
    g_autoptr(sim_fit_result) fit = fits(text->str, request, 100, NULL);
    cr_assert(fit->demand->busy_hour.start_s == FIT_MIDNIGHT + 10 * 86400 + 73800, "%s", titles);
}

Test(fit_times, parts_are_recognised_by_their_titles)
{
    finds_evening("Year,Month,Day,Hour,Minute,Mbit/s", "%Y,%-m,%-d,%-H,%-M,", plain);
    finds_evening("day,month,year,hour,minute,second,Mbit/s", "%d,%B,%Y,%H,%M,%S,", plain);
    finds_evening("year,month,day,time,Mbit/s", "%Y,%m,%d,%R,", plain);
    finds_evening("Date,Hour,Minute,Mbit/s", "%F,%-H,%-M,", plain);
}

Test(fit_times, the_user_can_name_the_parts)
{
    finds_evening("a,m,j,h,mn,Mbit/s", "%Y,%m,%d,%H,%M,",
                  (sim_fit_request){COLUMNS(ROLE(DATE, "a"), ROLE(DATE, "m"), ROLE(DATE, "j"),
                                            ROLE(TIME, "h"), ROLE(TIME, "mn"))});
}

Test(fit_times, a_whole_time_is_preferred_to_its_hour)
{
    finds_evening("hour,timestamp,Mbit/s", "%-H,%F %T,", plain);
}

Test(fit_times, am_and_pm_belong_to_the_time_between_blanks)
{
    finds_evening("date time Mbit/s", "%F  %I:%M:%S %p  ", plain);
}

Test(fit_times, a_header_may_begin_with_a_time)
{
    gives("Linux (gw1) 03/13/2026\n08:00:01 PM IFACE rxkB/s txkB/s\n08:10:01 PM eth0 100 25\n",
          (sim_fit_request){COLUMNS(ROLE(TIME, "1"))}, 1, "times without a date");
}

Test(fit_times, a_time_needs_no_colon_behind_a_date_that_begins_with_its_year)
{
    finds_evening("when,Mbit/s", "%F-%H-%M,", plain);
    finds_evening("when,Mbit/s", "%F_%H.%M,", plain);
    finds_evening("when,Mbit/s", "%F %Hh%M,", plain);
}

/* Returns a day of hourly samples with a peak at 20:00; g_free. The hour follows `date`. */
static char *hourly_day(const char *titles, const char *date)
{
    GString *out = g_string_new(titles);
    for (int hour = 0; hour < 24; hour++)
        g_string_append_printf(out, "\n%s%02d,%d", date, hour, hour == 20 ? 100 : 60 + hour % 7);
    return g_string_free(out, FALSE);
}

Test(fit_times, whole_hours)
{
    static const char *const layouts[][2] = {{"time,Mbit/s", "20260303"},
                                             {"hour,Mbit/s", "20260303"},
                                             {"time,Mbit/s", "2026-03-03 "},
                                             {"date,time,Mbit/s", "2026-03-03,"}};
    for (size_t i = 0; i < G_N_ELEMENTS(layouts); i++) {
        g_autofree char *text = hourly_day(layouts[i][0], layouts[i][1]);
        g_autoptr(sim_fit_result) fit = fits(text, plain, 100, "60 min apart");
        cr_assert(fit->demand->busy_hour.start_s == FIT_MIDNIGHT + 20 * 3600, "%s", text);
    }
}

Test(fit_times, a_clock_of_twelve_hours_without_its_halves)
{
    g_autoptr(GString) text = g_string_new("start,duration_s,bytes\n");
    for (int hour = 0; hour < 24; hour++)
        g_string_append_printf(text, "2026-03-03 %d:00,3600,45e7\n", (hour + 11) % 12 + 1);
    gives(text->str, plain, 2, "all hours are between 1 and 12");
}

/* Exports of rates have no values at their first time. Only the dates show the column of time. */
Test(fit_times, a_first_row_without_values)
{
    static const char *const blanks[] = {"", ",,", ",\" \",\" \"", ",,\n2026-03-03 07:59,,"};
    for (size_t i = 0; i < G_N_ELEMENTS(blanks); i++) {
        g_autoptr(GString) text = g_string_new("(PDH-CSV 4.0),in (Mbit/s),out (Mbit/s)\n");
        g_string_append_printf(text, "2026-03-03 07:58%s\n", blanks[i]);
        for (int minute = 0; minute < 120; minute++)
            g_string_append_printf(text, "2026-03-03 %02d:%02d,%d,%d\n", 8 + minute / 60,
                                   minute % 60, 29 + minute % 3, 9 + minute % 2 * 2);
        gives(text->str, plain, 40, NULL);
    }
}

Test(fit_times, a_file_without_values)
{
    is_refused("", plain, "an empty file");
    is_refused("\xef\xbb\xbf\r\n,,\r\n", plain, "an empty file");
    is_refused("time,Mbit/s\n", plain, "only a header");
    is_refused("sep=;\r\nstart;duration_s;bytes\r\n", plain, "only a header");
    is_refused("\"(PDH-CSV 4.0) (UTC)(0)\",\"Port 1 in\",\"Port 2 in\"", plain, "only a header");
    is_refused("1,2,3\n4,5,6\n", plain, "--column");
}
