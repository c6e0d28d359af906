/* analysis/clock: times of a run by the clock, and without one.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <math.h>

#include "analysis/results/clock.h"

enum { MINUTE = 60, HOUR = 3600 };

static void shows(double clock_s, double t_s, int digits, const char *expected)
{
    cr_assert_str_eq(analysis_time_text(clock_s, t_s, digits), expected);
}

Test(analysis_clock, a_time_without_a_clock_is_in_seconds)
{
    shows(NAN, 150.25, 2, "150.25 s");
    shows(NAN, 150.25, -1, "150.25 s");
    shows(NAN, 7200, -1, "7200 s");
}

Test(analysis_clock, a_time_by_the_clock)
{
    shows(8 * HOUR, 150.25, 2, "08:02:30.25");
    shows(8 * HOUR, 150.25, -1, "08:02:30.25");
    shows(8 * HOUR, 150, -1, "08:02:30");
    shows(8 * HOUR, 59.999, 1, "08:01:00.0");
    shows(23 * HOUR, HOUR, 0, "00:00:00 +1d");
    shows(23 * HOUR + 59 * MINUTE, 59.96, 1, "00:00:00.0 +1d");
}

Test(analysis_clock, a_time_of_day_is_read)
{
    cr_assert_eq(analysis_clock_parse("08:30"), 8 * HOUR + 30 * MINUTE);
    cr_assert_eq(analysis_clock_parse("08:30:05"), 8 * HOUR + 30 * MINUTE + 5);
    static const char *const none[] = {"", "08", "08:", "08:30x", "8 h", "default"};
    for (size_t i = 0; i < G_N_ELEMENTS(none); i++)
        cr_assert(isnan(analysis_clock_parse(none[i])), "%s", none[i]);
    cr_assert(isnan(analysis_clock_parse(NULL)));
}

/* first: seconds after the run's start. */
static void tics(double clock_s, double to_s, int most, double first, double step)
{
    double found;
    cr_assert_eq(analysis_clock_tics(clock_s, 0, to_s, most, &found), first);
    cr_assert_eq(found, step);
}

Test(analysis_clock, tics_are_at_round_times_of_day)
{
    tics(8 * HOUR + 50 * MINUTE, 40 * MINUTE, 10, 0, 5 * MINUTE);
    tics(8 * HOUR + 52 * MINUTE, 40 * MINUTE, 10, 3 * MINUTE, 5 * MINUTE);
    tics(8 * HOUR, 30, 6, 0, 10);
    tics(8 * HOUR, 7 * 24 * HOUR, 10, 16 * HOUR, 24 * HOUR);
}
