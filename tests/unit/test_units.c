/* The table of units, and the spellings that only measurement files may use.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <glib.h>
#include <math.h>

#include "sim/units/measured.h"
#include "sim/units/quantity.h"

Test(units, quantities_of_any_dimension)
{
    static const struct { const char *text; double number; const char *symbol; } good[] = {
        {"50 kbps", 50, "kbit/s"}, {" 1.5µs ", 1.5, "µs"}, {"200 000 bit/s", 2e5, "bit/s"},
        {"-2 percent", -2, "%"}, {"1e3 pkts", 1000, "packets"}, {"3 million pps", 3, "Mpps"},
        {"5. s", 5, "s"}, {"7", 7, NULL}};
    static const char *const bad[] = {"", "ms", "1 KB", "1 MB/s", "1,5 s", "09:15", "1 s, 2 s",
                                      "inf s", "1 \xff"};
    double number;
    const sim_unit *unit;
    for (size_t i = 0; i < G_N_ELEMENTS(good); i++) {
        cr_assert(sim_quantity_read(good[i].text, &number, &unit), "%s", good[i].text);
        cr_assert(number == good[i].number, "%s", good[i].text);
        cr_assert_eq(g_strcmp0(unit ? unit->symbol : NULL, good[i].symbol), 0, "%s", good[i].text);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(bad); i++)
        cr_assert(!sim_quantity_read(bad[i], &number, &unit), "%s", bad[i]);
}

Test(units, rounded_values_use_the_largest_unit_that_fits)
{
    cr_assert_str_eq(sim_rate_text(0), "0 bit/s");
    cr_assert_str_eq(sim_rate_text(999), "999 bit/s");
    cr_assert_str_eq(sim_rate_text(1234567), "1.235 Mbit/s");
    cr_assert_str_eq(sim_rate_text(2e12), "2 Tbit/s");
    cr_assert_str_eq(sim_unit_for_rounded(SIM_DIMENSION_RATE, 2e12, "Gbit/s")->symbol, "Gbit/s");
    cr_assert_str_eq(sim_unit_for_rounded(SIM_DIMENSION_TIME, 1e-9, NULL)->symbol, "us");
    cr_assert_str_eq(sim_unit_for_rounded(SIM_DIMENSION_TIME, 1e-3, NULL)->symbol, "ms");
    cr_assert_str_eq(sim_unit_for_rounded(SIM_DIMENSION_TIME, 7200, NULL)->symbol, "s");
    cr_assert_str_eq(sim_unit_for_rounded(SIM_DIMENSION_VOLUME, 2048, NULL)->symbol, "kB");
}

Test(units, measurement_files)
{
    static const struct { const char *text; double bytes, bps; } rows[] = {
        {"Mb/s", 0, 1e6}, {"MB/s", 0, 8e6}, {"mbps", 0, 1e6}, {"MBps", 0, 8e6}, {"Mbit", 0, 1e6},
        {"Kibit/s", 0, 1024}, {"MiB/s", 0, 8 << 20}, {"bytes_sec", 0, 8}, {"GB/h", 0, 8e9 / 3600},
        {"B/5min", 0, 8 / 300.0}, {"megabits per second", 0, 1e6}, {"KB", 1000, 0},
        {"mb", 1e6, 0}, {"kibibytes", 1024, 0}, {"octets", 1, 0}, {"bits", 0.125, 0},
        {"Mbit/sample", 125000, 0},
        /* These are ambiguous, or do not measure bytes. */
        {"mb/s", 0, 0}, {"MBPS", 0, 0}, {"Mb", 0, 0}, {"b", 0, 0}, {"Mbits", 0, 0},
        {"bytes_min", 0, 0}, {"pps", 0, 0}, {"packets", 0, 0}, {"Madrid", 0, 0}, {"", 0, 0}};
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        const double bytes = sim_measured_unit_size(rows[i].text, SIM_DIMENSION_VOLUME);
        const double bps = sim_measured_unit_size(rows[i].text, SIM_DIMENSION_RATE);
        cr_assert(bytes == rows[i].bytes && fabs(bps - rows[i].bps) <= 1e-12 * bps,
                  "`%s` is %g B or %g bit/s", rows[i].text, bytes, bps);
    }
    sim_dimension dimension;
    cr_assert(sim_measured_unit_stated("mb/s", &dimension) == 1e6);
    cr_assert_eq(dimension, SIM_DIMENSION_RATE);
    cr_assert(sim_measured_unit_stated("MS", &dimension) == 1e-3);
    cr_assert_eq(dimension, SIM_DIMENSION_TIME);
}
