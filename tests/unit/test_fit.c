/* What the fitter makes of titles, values and spellings.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "fit_cases.h"
#include "sim/fit/column_table.h"
#include "sim/fit/read/times.h"
#include "sim/fit/scenario_text.h"

/* Checks the roles of the series, which follow the row of the time. */
static void has_roles(const char *titles, sim_fit_request request, const char *roles)
{
    g_autofree char *text = day_of(titles, 300, " Mb/s", noisy);
    g_autoptr(GError) error = NULL;
    g_autoptr(sim_fit_result) fit = fit_text(text, request, &error);
    cr_assert_not_null(fit);
    g_autoptr(GString) found = g_string_new(NULL);
    for (guint i = 1; i < fit->texts->rows->len; i++)
        g_string_append_printf(found, "%s%s", i > 1 ? "|" : "",
                               g_array_index(fit->texts->rows, sim_fit_row, i).role);
    cr_assert_str_eq(found->str, roles, "%s: %s", titles, found->str);
}

/* ---- titles --------------------------------------------------------------------------------- */

Test(fit, a_word_is_a_direction_only_if_the_other_titles_agree)
{
    has_roles("recv eth0,trans eth0", plain, "direction|direction");
    has_roles("gw1 ifHCInOctets,gw1 ifHCOutOctets", plain, "direction|direction");
    has_roles("vpn-tx,vpn-in,vpn-ny,vpn-ca", plain, "site|site|site|site");
    has_roles("Lyon in,Lyon out,gw1,gw2", plain,
              "direction at lyon|direction at lyon|gateway at gw|gateway at gw");
    day_gives("gw1 rx,gw2 rx", " Mb/s", noisy, plain, 300, "one direction");
    day_gives("Lyon in,Lyon out,Nice in", " Mb/s", noisy, plain, 600, "`Nice in` (");
    day_gives("Traffic in Mbit/s", "", noisy, plain, 100, NULL);
}

Test(fit, the_user_can_override_any_role)
{
    has_roles("vpn-in,vpn-out", (sim_fit_request){COLUMNS(ROLE(SITE, "vpn-*"))}, "site|site");
    has_roles("Lyon,Nice", (sim_fit_request){COLUMNS(ROLE(GATEWAY, "*"))}, "gateway|gateway");
    has_roles("gw1,gw2", (sim_fit_request){COLUMNS(ROLE(SITE, "GW1"))}, "site|site");
    has_roles("entrada,salida,x", (sim_fit_request){COLUMNS(ROLE(DIRECTION, "*a"),
                                                            ROLE(IGNORED, "x"))},
              "ignored|direction|direction");
    has_roles("Lyon,Nice,Total", (sim_fit_request){COLUMNS(ROLE(TOTAL, "Lyon"),
                                                           ROLE(TRAFFIC, "Total"))},
              "total, not added|site|site");
    const char *rows = "time,host,Mbit/s\n1772496000,a,1\n1772496000,b,2\n1772496000,c,4\n";
    gives(rows, (sim_fit_request){COLUMNS(ROLE(IGNORED, "b"))}, 5, "less than an hour");
    gives(rows, (sim_fit_request){COLUMNS(ROLE(RATE, "b"))}, 2, "less than an hour");
    is_refused(rows, (sim_fit_request){COLUMNS(ROLE(IGNORED, "d"))}, "no file has a column or");
}

static double third_is_sum(int column, int seconds)
{
    return column == 2 ? noisy(0, seconds) + noisy(1, seconds) : noisy(column, seconds);
}

Test(fit, a_total_is_left_out_only_if_its_parts_are_present)
{
    day_gives("Lyon,Nice,France", " Mb/s", third_is_sum, plain, 300, NULL);
    day_gives("Lyon,Nice,South,Paris", " Mb/s", third_is_sum, plain, 700, NULL);
    day_gives("Paris gw1,Paris gw2,Paris total,Lyon total", " Mb/s", third_is_sum, plain, 700,
              NULL);
    day_gives("Lyon,Total", " Mb/s", noisy, plain, 200, "counts instead of its parts");
    day_gives("Lyon,Lyon max", " Mb/s", noisy, plain, 100, NULL);
    day_gives("Lyon,Peak District", " Mb/s", noisy, plain, 300, "may mean a maximum");
    /* The third column has the sum of the means, but not of the values. */
    day_gives("Lyon,Nice,Paris,Lille", " Mb/s", noisy, plain, 1000, NULL);
}

Test(fit, volumes_are_divided_by_their_interval)
{
    const double mbps = 100 * 8 / 300.0;
    day_gives("Traffic (MB)", "", noisy, plain, mbps, NULL);
    day_gives("Madrid", " MB", noisy, plain, mbps, "names no time");
    day_gives("value", "", noisy, (sim_fit_request){STATED_VOLUME(1e6, "MB")}, mbps, NULL);
    day_gives("bytes", "", noisy, plain, mbps / 1e6, "300 times as much");
    day_gives("bytes", "", noisy, (sim_fit_request){STATED_RATE(8, "B/s")}, 800e-6, NULL);
    day_gives("Bytes Total/sec", "", noisy, plain, 800e-6, NULL);
    g_autofree char *bare = day_of("value", 300, "", noisy);
    is_refused(bare, plain, "If each is the volume of its 300 s");
}

Test(fit, a_stated_unit_overrides_no_title)
{
    const sim_fit_request per_second = {STATED_RATE(8e6, "MB/s")};
    day_gives("Traffic (MB)", "", noisy, per_second, 100 * 8 / 300.0, "as the file says");
    day_gives("Lyon,ping (ms)", "", noisy, per_second, 800, NULL);
    day_gives("Lyon (kbit/s)", "", noisy, per_second, 0.1, NULL);
    day_gives("net_bytes_sec,mem_free_mb", "", noisy, per_second, 800e-6, NULL);
    day_gives("vpn-gb,Site B", "", noisy, per_second, 2400, "looks like another unit");
    g_autofree char *packets = day_of("out_packets_sec", 300, "", noisy);
    is_refused(packets, (sim_fit_request){STATED_RATE(8, "B/s"), COLUMNS(ROLE(RATE, "out*"))},
               "ignored: packets");
}

static double third_is_unrelated(int column, int seconds)
{
    return column == 2 ? 20 + sin(seconds) : noisy(column, seconds);
}

static double second_is_tiny(int column, int seconds)
{
    return noisy(column, seconds) / (column == 1 ? 1e4 : 1);
}

Test(fit, other_numbers_do_not_become_sites_silently)
{
    const sim_fit_request mbps = {STATED_RATE(1e6, "Mbit/s")};
    day_gives("Lyon,Nice", "", noisy, mbps, 300, NULL);
    day_gives("Lyon,Nice,celsius", "", third_is_unrelated, mbps, 320, "`celsius` (");
    day_gives("Lyon,mcs", "", second_is_tiny, mbps, 100, "thousand times below");
    day_gives("traffic,celsius", "", noisy, mbps, 100, "other titles speak of traffic");
    day_gives("Lyon (Mbit/s),celsius", "", noisy, plain, 100, "lack of a unit");
    day_gives("Lyon (Mbit/s),Free (MB)", "", noisy, plain, 100, "this is a volume");
}

/* ---- values --------------------------------------------------------------------------------- */

static double second_is_constant(int column, int seconds)
{
    return column == 1 ? 1000 : noisy(column, seconds);
}

static double second_is_negative(int column, int seconds)
{
    return noisy(column, seconds) * (column == 1 ? -1 : 1);
}

Test(fit, derived_columns_do_not_become_sites_silently)
{
    day_gives("throughput,forecast", " Mb/s", noisy, plain, 300, "--column ignore=forecast");
    day_gives("value_min,value_avg", " Mb/s", noisy, plain, 200, NULL);
    day_gives("net in,net out,disk write", " Mb/s", noisy, plain, 300, "`disk write`");
}

Test(fit, quantities_of_one_site_are_not_added_silently)
{
    static const char text[] = "time,site,asked (Mbit/s),granted (Mbit/s)\n"
                               "1772496000,Lyon,4,5\n1772496060,Lyon,6,5\n";
    gives(text, plain, 10, "not just two directions");
    g_autoptr(sim_fit_result) fit = fits(text, (sim_fit_request){COLUMNS(ROLE(RATE, "*Mbit*"))}, 10,
                                         "less than an hour");
    cr_assert_eq(fit->texts->warnings->len, 2);
}

Test(fit, units_within_titles)
{
    day_gives("rxkB/s,txkB/s", "", noisy, plain, 2.4, NULL);
    day_gives("nic\\Bytes Sent/sec,nic\\Bytes Received/sec", "", noisy, plain, 0.0024, NULL);
}

Test(fit, constant_and_negative_series)
{
    day_gives("Lyon,Link", " Mb/s", second_is_constant, plain, 1100, "never changes");
    day_gives("Lyon,Link capacity", " Mb/s", second_is_constant, plain, 100, NULL);
    day_gives("rx,tx", " Mb/s", second_is_negative, plain, 300, NULL);
    day_gives("Lyon,signal", "", second_is_negative, (sim_fit_request){STATED_RATE(1e6, "Mbit/s")},
              100, "never positive");
}

static double with_false_spike(int column, int seconds)
{
    return seconds == 3 * 3600 ? 1.2e6 : noisy(column, seconds);
}

static double with_burst(int column, int seconds)
{
    return noisy(column, seconds) + (seconds == 20 * 3600 + 1800 ? 600 : 0);
}

static double last_is_high(int column, int seconds)
{
    return seconds == 23 * 3600 ? 300 : noisy(column, seconds);
}

Test(fit, spikes)
{
    g_autofree char *at_end = day_of("Lyon", 3600, " Mb/s", last_is_high);
    gives(at_end, plain, 300, "It counts, but may be false");
    const sim_fit_request keep = {.outliers = SIM_OUTLIERS_KEEP};
    const sim_fit_request drop = {.outliers = SIM_OUTLIERS_DROP};
    day_gives("Lyon", " Mb/s", with_false_spike, plain, 100, "in line 38");
    day_gives("Lyon", " Mb/s", with_false_spike, drop, 100, NULL);
    day_gives("Lyon", " Mb/s", with_false_spike, keep, 1e5, NULL);
    day_gives("Lyon", " Mb/s", with_burst, plain, 150, "may be false");
    day_gives("Lyon", " Mb/s", with_burst, drop, 100, NULL);
}

static double first_lacks_evening(int column, int seconds)
{
    const bool is_evening = seconds >= 18 * 3600 && seconds < 23 * 3600;
    return column == 0 && is_evening ? NAN : noisy(column, seconds);
}

static double second_has_one_sample(int column, int seconds)
{
    return column == 1 && seconds != 20 * 3600 + 1800 ? NAN : noisy(column, seconds);
}

static double hourly_gap_of_second(int column, int seconds)
{
    return column == 1 && seconds / 3600 >= 18 && seconds / 3600 <= 22 ? NAN
        : 100 * (column + 1) * fit_daily_curve(seconds);
}

Test(fit, gaps_and_coarse_samples)
{
    g_autofree char *with_gap = day_of("a,b", 3600, " Mb/s", hourly_gap_of_second);
    gives(with_gap, plain, 275, "`b` has a gap");
    day_gives("Lyon,Nice", " Mb/s", first_lacks_evening, plain, 281,
              "`Lyon` has a gap, 2026-03-03 18:00 to 2026-03-03 23:00");
    day_gives("Lyon", " Mb/s", first_lacks_evening, plain, 88.5, "borders on a gap");
    day_gives("Lyon,Nice", " Mb/s", second_has_one_sample, plain, 100 + noisy(1, 73800),
              "too few samples");
    g_autofree char *hourly = day_of("Lyon", 3600, " Mb/s", second_is_constant);
    g_autoptr(sim_fit_result) fit = fits(hourly, plain, 102, "too far to show a peak");
    cr_assert_null(strstr(fit->texts->report->str, "+0 %"));
}

/* This counter grows by 10 Mbit/s at night and by 20 Mbit/s from 20:00, and wraps at 2^32. */
static double wrapping_counter(int column, int seconds)
{
    (void)column;
    return fmod(1.25e6 * (seconds + MAX(seconds - 20 * 3600, 0)), 0x1p32);
}

Test(fit, counters_are_differentiated)
{
    day_gives("ifOctets", "", wrapping_counter, plain, 20, NULL);
    /* The poll at 80 s is missing, and the counter stands still for those 40 of 100 s. */
    gives("time,MB\n1772496000,1\n1772496020,26\n1772496040,51\n1772496060,76\n1772496100,76\n",
          (sim_fit_request){COLUMNS(ROLE(COUNTER, "MB"))}, 6, "less than an hour");
}

/* This is the sum of that counter, without wraps, and one of 10 Mbit/s that is reset at noon. */
static double partly_reset_counter(int column, int seconds)
{
    (void)column;
    return 1e12 + 1.25e6 * (seconds + MAX(seconds - 20 * 3600, 0) + seconds % 43200);
}

static double often_reset_counter(int column, int seconds)
{
    (void)column;
    return 1e6 * (seconds % 1200 + 300);
}

Test(fit, counters_are_not_taken_for_volumes_silently)
{
    day_gives("ifOctets", "", partly_reset_counter, plain, 30, NULL);
    day_gives("Traffic (B)", "", often_reset_counter, plain, 20, "like those of a counter");
    day_gives("Traffic (B)", "", often_reset_counter,
              (sim_fit_request){COLUMNS(ROLE(TRAFFIC, "Traffic (B)"))}, 20, "a counter");
    gives("time,Traffic (MB)\n1772496000,449\n1772499600,450\n1772503200,451\n", plain, 1,
          "like those of a counter");
}

Test(fit, series_that_are_polled_in_turn_are_not_averaged_silently)
{
    g_autoptr(GString) text = g_string_new("item,time,Mbit/s\n");
    for (int i = 0; i < 3 * 288; i++)
        g_string_append_printf(text, "%d,%d,%.2f\n", 701 + i % 3, FIT_MIDNIGHT + 100 * i,
                               noisy(i % 3, 100 * i));
    gives(text->str, plain, 200, "3 times as high: add --column name=item");
    gives(text->str, (sim_fit_request){COLUMNS(ROLE(NAME, "item"))}, 600, NULL);
}

Test(fit, all_columns_that_name_series_are_proposed_at_once)
{
    is_refused("time,switch,port,errors,bytes\n1772496000,1,1,0,5\n1772496000,1,2,7,6\n"
               "1772496000,2,1,3,7\n", plain, "add --column name=port --column name=switch.");
    is_refused("time,users,cell,bytes\n1772496000,1,6A,5\n1772496000,2,7B2,6\n", plain,
               "add --column name=cell.");
}

Test(fit, several_rows_for_one_time)
{
    g_autoptr(GString) text = g_string_new("time,host,Mbit/s,port\n");
    for (int i = 0; i < 48; i++)
        g_string_append_printf(text, "%d,gw1,%d,eth0\n%d,gw1,%d,eth1\n", FIT_MIDNIGHT + 300 * i,
                               i ? 100 + i % 2 : 0, FIT_MIDNIGHT + 300 * i, i ? 300 + i % 2 : 0);
    is_refused(text->str, plain, "add --column name=port --column name=host.");
    gives(text->str, (sim_fit_request){COLUMNS(ROLE(NAME, "port"))}, 400, NULL);
    gives(text->str, (sim_fit_request){.repeats = SIM_REPEATS_ADD}, 400, NULL);
    gives(text->str, (sim_fit_request){.repeats = SIM_REPEATS_AVERAGE}, 200, NULL);
}

Test(fit, a_column_of_remarks_does_not_multiply_the_demand_silently)
{
    g_autoptr(GString) text = g_string_new("time,state,Mbit/s\n");
    for (int i = 0; i < 288; i++)
        g_string_append_printf(text, "%d,%s,%d\n", FIT_MIDNIGHT + 300 * i,
                               i % 7 == 0 || i % 3 == 0 ? "calm" : "busy", 100 + i % 2);
    gives(text->str, plain, 200, "many gaps");
    gives(text->str, (sim_fit_request){COLUMNS(ROLE(IGNORED, "state"))}, 100, NULL);
}

Test(fit, a_damaged_first_cell_does_not_turn_a_series_into_names)
{
    gives("time,a (Mbit/s),b (Mbit/s)\n1772496000,#REF!,1\n1772496060,2,1\n1772496120,2,1\n", plain,
          3, "less than an hour");
    gives("time,Mbit/s,radio\n1772496000,2,LTE\n1772496060,2,5G\n", plain, 2, "less than an hour");
}

Test(fit, rates_with_only_a_prefix_are_not_taken_for_text)
{
    is_refused("time,Nice (Mbit/s),Lyon\n1772496000,2,5G\n1772496060,2,12G\n", plain, "`12G`");
    is_refused("time,Nice (Mbit/s),Lyon\n1772496000,2,8G\n", plain, "`8G`");
    is_refused("time,Nice (Mbit/s),Lyon (bit/s)\n1772496000,2,5G\n", plain, "`5G`");
}

/* ---- sessions ------------------------------------------------------------------------------- */

/* Each hour of a day has 40 sessions of 1 Mbit/s. */
static GString *day_of_sessions(void)
{
    GString *text = g_string_new("user,start,duration_s,bytes_in,bytes_out\n");
    for (int i = 0; i < 24 * 40; i++)
        g_string_append_printf(text, "u%d,%d,3600,45000000,405000000\n", i,
                               FIT_MIDNIGHT + 3600 * (i / 40));
    /* This idle session shows that the file begins long before its busy hour. */
    g_string_append_printf(text, "idle,%d,1,0,0\n", FIT_MIDNIGHT - 86400);
    return text;
}

Test(fit, sessions_with_counters_at_the_limit)
{
    g_autoptr(GString) text = day_of_sessions();
    for (int i = 0; i < 9; i++)
        g_string_append_printf(text, "v%d,%d,600,4294967296,4294967296\n", i, FIT_MIDNIGHT + 36000);
    g_autoptr(sim_fit_result) fit = fits(text->str, plain, 40, "(first in line 963)");
    cr_assert_float_eq(g_array_index(fit->texts->rows, sim_fit_row, 3).bps, 4e6, 1);
    cr_assert_float_eq(g_array_index(fit->texts->rows, sim_fit_row, 4).bps, 36e6, 1);
    gives(text->str, (sim_fit_request){.outliers = SIM_OUTLIERS_DROP}, 40, NULL);
    gives(text->str, (sim_fit_request){.outliers = SIM_OUTLIERS_KEEP}, 40 + 9 * 0x1p36 / 3600e6,
          NULL);
}

Test(fit, parallel_flows_are_no_snapshots)
{
    g_autoptr(GString) snapshots = day_of_sessions(), flows = day_of_sessions();
    for (int i = 0; i < 24 * 40; i++) {
        const int start = FIT_MIDNIGHT + 3600 * (i / 40);
        g_string_append_printf(snapshots, "u%d,%d,1800,22500000,202500000\n", i, start);
        g_string_append_printf(flows, "u%d,%d,%d,0,%d\n", i, start, 300 + i * 37 % 500,
                               i % 2 ? 900000000 : 0);
    }
    gives(snapshots->str, plain, 40, NULL);
    gives(flows->str, plain, 80, NULL);
    gives(snapshots->str, (sim_fit_request){COLUMNS(ROLE(IGNORED, "user"))}, 60,
          "like repeated snapshots");
}

Test(fit, sessions_are_not_lost_silently)
{
    g_autoptr(GString) text = day_of_sessions(), damaged = day_of_sessions();
    for (int i = 0; i < 10; i++)
        g_string_append_printf(damaged, "large%d,%d,60,0,1.6,G\n", i, FIT_MIDNIGHT);
    gives(damaged->str, plain, 40, "If they are the largest sessions");
    g_string_append_printf(text, "brief,%d,0,0,48e9\n", FIT_MIDNIGHT);
    gives(text->str, plain, 40, "have 10 % of all bytes");
    gives("start,duration_s,bytes\n1772496000,3600,45e7\n1772499590,0,45e7\n",
          (sim_fit_request){.outliers = SIM_OUTLIERS_KEEP}, 2, "few sessions");
}

/* These sessions form 800 million pairs, of which a hash of 27 bits would confuse six. */
Test(fit, sessions_that_begin_together_are_no_copies)
{
    g_autoptr(GString) text = g_string_new("user,start,duration_s,bytes\n");
    for (unsigned i = 0; i < 40000; i++)
        g_string_append_printf(text, "%x,%d,3600,450000\n", i * 2654435761u, FIT_MIDNIGHT);
    g_autoptr(sim_fit_result) fit = fit_text(text->str, plain, &(GError *){NULL});
    cr_assert(fit->demand->sessions == 40000);
}

Test(fit, intervals_are_not_taken_for_sessions_silently)
{
    g_autoptr(GString) text = g_string_new("start,end,MB\n");
    for (int t = FIT_MIDNIGHT; t < FIT_MIDNIGHT + 86400; t += 900)
        g_string_append_printf(text, "%d,%d,%d\n", t, t + 900, 1125 + t % 7);
    gives(text->str, (sim_fit_request){COLUMNS(ROLE(BYTES, "MB"))}, 10, "--column time=start");
    gives(text->str, (sim_fit_request){COLUMNS(ROLE(TIME, "1"))}, 10, NULL);
}

Test(fit, flows_in_fixed_windows_are_sessions)
{
    g_autoptr(GString) text = g_string_new("start,end,bytes\n");
    for (int window = 0; window < 144; window++)
        for (int flow = 0; flow < (window % 2 ? 20 : 60); flow++)
            g_string_append_printf(text, "%d,%d,18750000\n", FIT_MIDNIGHT + 600 * window,
                                   FIT_MIDNIGHT + 600 * window + 600);
    gives(text->str, plain, 10, NULL);
}

Test(fit, events_of_many_users_are_added_in_their_hour)
{
    g_autoptr(GString) text = g_string_new("time,host,MB,network\n");
    for (int i = 0; i < 100; i++)
        g_string_append_printf(text, "%d,h%d,%d,4G\n", FIT_MIDNIGHT + 7200 * i + i * i * 97 % 7000,
                               i < 20 ? 0 : i, 1 + i % 3);
    g_string_append_printf(text, "%d,h0,150,5G\n%d,h0,150,5G\n%d,rare,150,5G\n",
                           FIT_MIDNIGHT - 9000, FIT_MIDNIGHT - 9000, FIT_MIDNIGHT - 8000);
    g_autoptr(sim_fit_result) fit = fits(text->str, plain, 1, "irregular");
    g_autofree char *warnings = fit_warnings(fit);
    cr_assert_null(strstr(warnings, "gap"), "%s", warnings);
}

Test(fit, seconds_without_events_are_idle)
{
    g_autoptr(GString) text = g_string_new("time,kB\n");
    for (int t = 0; t <= 600; t += t % 100 == 49 ? 51 : 1)
        for (int event = 0; event < 1 + 2 * (t % 2); event++)
            g_string_append_printf(text, "%d,125\n", FIT_MIDNIGHT + t);
    gives(text->str, (sim_fit_request){.repeats = SIM_REPEATS_ADD}, 1, "irregular");
}

/* Each second has one burst of 20 packets, which is 0.24 Mbit/s; one second has three bursts. */
static char *packet_log(int seconds, bool has_equal_gaps)
{
    GString *text = g_string_new("time,packet_size\n");
    for (int s = 0; s < seconds; s++) {
        int us = s * 7919 % 500000;
        for (int i = 0; i < (s == 100 ? 60 : 20); i++) {
            us += has_equal_gaps ? 12 : 2 + (7 * i + s) % 11;
            g_string_append_printf(text, "%d.%06d,1500\n", FIT_MIDNIGHT + s, us);
        }
    }
    return g_string_free(text, FALSE);
}

Test(fit, a_packet_log_is_summed_by_the_second)
{
    const sim_fit_request request = {STATED_VOLUME(1, "B"), COLUMNS(ROLE(RATE, "packet_size")),
                                     .repeats = SIM_REPEATS_ADD};
    for (int has_equal_gaps = 0; has_equal_gaps < 2; has_equal_gaps++) {
        g_autofree char *text = packet_log(300, has_equal_gaps);
        g_autoptr(sim_fit_result) fit = fits(text, request, 0.24, "irregular");
        const char *peak = strstr(fit->texts->report->str, "peak");
        cr_assert_float_eq(g_ascii_strtod(peak + strlen("peak"), NULL), 720, 1, "%s", peak);
    }
    /* A log that is shorter than a bin still has its own length: 20 packets within 228 us. */
    g_autofree char *burst = packet_log(1, true);
    gives(burst, request, 20 * 1500 * 8 / 228.0, "less than an hour");
}

static double granted(int column, int seconds)
{
    return fmin(noisy(0, seconds), column == 0 ? INFINITY : 60);
}

Test(fit, columns_of_different_quantities_are_not_made_sites_silently)
{
    g_autofree char *capped = day_of("requested,granted", 300, " Mb/s", granted);
    gives(capped, plain, 160, "add --column ignore=granted");
    gives(capped, (sim_fit_request){COLUMNS(ROLE(IGNORED, "granted"))}, 100, NULL);
    gives(capped, (sim_fit_request){.series = SIM_SERIES_SITES}, 160, NULL);
    g_autofree char *table = day_of("used_mbps,free_mbps,cpu,latency", 300, "", noisy);
    gives(table, plain, 300, "--column rate=TITLE");
    gives(table, (sim_fit_request){COLUMNS(ROLE(RATE, "used_mbps"))}, 100, NULL);
    g_autofree char *places = day_of("Lyon Mb/s,Nice Mb/s,Lyon users,Nice users", 300, "", noisy);
    gives(places, plain, 300, NULL);
}

Test(fit, a_rounded_rate_takes_the_digits_of_its_plain_copy)
{
    g_autoptr(GString) text = g_string_new("time,Speed,Speed (raw)\n");
    for (int hour = 0; hour < 48; hour++) {
        const double mbps = hour == 20 ? 10.45 : 5 + hour % 5;
        g_string_append_printf(text, "%d,%.0f Mbit/s,%.0f\n", FIT_MIDNIGHT + 3600 * hour, mbps,
                               mbps * 125000);
    }
    gives(text->str, plain, 10.45, "apart");
}

Test(fit, one_error_names_all_options_that_may_be_needed)
{
    g_autoptr(GString) text = g_string_new("time,attempts,cell,volume\n");
    for (int i = 0; i < 80; i++)
        g_string_append_printf(text, "%d,%d,c%d,%d\n", FIT_MIDNIGHT + i / 40 * 900, i, i % 40, i);
    static const char *const options[] = {"--column name=cell", "`volume`, `attempts` are traffic",
                                          "--unit B", "--series gateways"};
    for (size_t i = 0; i < G_N_ELEMENTS(options); i++)
        is_refused(text->str, plain, options[i]);
    is_refused("time,Mbit/s,cell,load\n7:00,1,a,3\n7:00,2,b,4\n7:00,3,a,5\n", plain,
               "add --column name=cell.\n");
}

Test(fit, a_column_of_session_totals_is_found_by_its_values)
{
    gives("start,duration_s,a (MB),b (MB),c (MB)\n1772496000,3600,50,400,450\n",
          (sim_fit_request){COLUMNS(ROLE(BYTES, "* (MB)"))}, 1, "few sessions");
}

Test(fit, a_status_file_ends_its_sessions_at_the_time_above_the_header)
{
    gives("CLIENTS\nUpdated,2026-03-03 21:00:00\n"
          "Common Name,Real Address,Bytes Received,Bytes Sent,Connected Since\n"
          "a,192.0.2.1:1,50000000,400000000,2026-03-03 20:00:00\n"
          "ROUTES\nAddress,Common Name\n10.0.0.2,a\nEND\n", plain, 1, "status file");
}

/* ---- spellings ------------------------------------------------------------------------------ */

Test(fit, times_and_ranges)
{
    static const struct { const char *text; int hour; } rows[] = {
        {"3/13/2026 8:00:00 PM - 9:00:00 PM", 20}, {"2026-03-13 08:00-09:00", 8},
        {"2026-03-13 20:00\u201320:15", 20}, {"2026-03-13 23:00 to 2026-03-14 00:00", 23},
        {"2026-03-13T08:00:00Z/2026-03-13T09:00:00Z", 8}, {"2026-03-13 08:00-05:00", 13},
        {"2026-03-13T04:00-05:00", 9}, {"2026-03-13 - 08:00", 8}, {"202603130800", 8},
        {"2026-03-13 08:00 UTC+2", 6}, {"2026-03-13 04:00:00-05:00", 9},
        {"2026-03-13 04:00:00-05:00:00", 4}, {"2026-03-1308:00:00", 8},
        {"13/Mar/2026:08:00:00 +0100", 7}, {"2026.03.13_08.00.00", 8}, {"2026-03-13 08-00-00", 8},
        {"20260313T080000Z", 8}, {"20260313 08:00", 8}};
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        sim_notation notation = {0};
        double seconds = 0;
        cr_assert_eq(sim_cell_time(&notation, rows[i].text, 0, &seconds), SIM_CELL_VALUE, "%s",
                     rows[i].text);
        cr_assert(seconds == FIT_MIDNIGHT + 10 * 86400 + rows[i].hour * 3600, "%s", rows[i].text);
    }
}

static void begins_at(const char *text, sim_fit_request request, double start_s)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(sim_fit_result) fit = fit_text(text, request, &error);
    cr_assert_not_null(fit, "%s", error ? error->message : "");
    cr_assert(fit->demand->busy_hour.start_s == start_s, "%.0f: %s",
              fit->demand->busy_hour.start_s, text);
}

Test(fit, other_rows_tell_a_range_from_an_offset)
{
    begins_at("time,Mbit/s\n2026-03-03 04:00-05:00,9\n2026-03-03 05:00-06:00,1\n", plain,
              FIT_MIDNIGHT + 4 * 3600);
    begins_at("time,Mbit/s\n2026-03-03 04:00-05:00,9\n2026-03-03 05:00-05:00,1\n", plain,
              FIT_MIDNIGHT + 9 * 3600);
    begins_at("time,Mbit/s\n2026-03-03 02:00-04:00,9\n2026-03-03 04:00-06:00,1\n", plain,
              FIT_MIDNIGHT + 2 * 3600);
}

Test(fit, dates_without_a_year_count_from_new_year)
{
    begins_at("time,Mbit/s\nJan 2 20:00,9\nJan 2 21:00,1\n", plain, 44 * 3600);
    is_refused("time,Mbit/s\n02-08 20:00,9\n", plain, "--dates");
}

Test(fit, a_date_takes_the_time_of_day_of_another_column)
{
    begins_at("date,hour,Mbit/s\n2026-03-03 0:00,7,1\n2026-03-03 0:00,8,9\n", plain,
              FIT_MIDNIGHT + 8 * 3600);
    begins_at("date,hour,Mbit/s\n2026-03-03 07:30,7,1\n2026-03-03 08:30,8,9\n", plain,
              FIT_MIDNIGHT + 8.5 * 3600);
    begins_at("d,n,Mbit/s\n2026-03-03,7,9\n2026-03-04,7,1\n",
              (sim_fit_request){COLUMNS(ROLE(TIME, "n")), .units[SIM_DIMENSION_TIME] = {3600, "h"}},
              FIT_MIDNIGHT + 7 * 3600);
    gives("dia,time,Mbit/s\n20260303,7:00,9\n20260303,8:00,2\n20260304,7:00,1\n", plain, 9,
          "apart");
    begins_at("time,Mbit/s\n1900-01-01 20:00,9\n1900-01-01 21:00,1\n", plain, 20 * 3600);
}

Test(fit, logs_with_an_incomplete_header_are_read_by_numbers)
{
    const sim_fit_request request = {COLUMNS(ROLE(TIME, "1"), ROLE(RATE, "2"), ROLE(RATE, "3")),
                                     STATED_RATE(1e6, "Mbit/s")};
    gives("1772496600 7000000 9000000\n1772496300 4 1 8 2\n1772496000 2 3 8 9\n", request, 5,
          "less than an hour");
    gives("    in   out\n\n1772496000: 4 1\n1772496300: 2 3\n", request, 5, "less than an hour");
}

Test(fit, a_header_may_be_a_comment_above_a_row_of_types)
{
    gives("#titles\tts\tuid\tduration\tbytes\n#kinds\ttime\ttext\treal\tcount\n"
          "1772496000\ta\t3600 s\t450000000\n", (sim_fit_request){COLUMNS(ROLE(START, "ts"))}, 1,
          "few sessions");
}

Test(fit, a_later_header_must_have_the_same_titles)
{
    gives("time,Mbit/s,cpu\n1772496000,5,70\ntime,Mbit/s,cpu\n1772496300,5,90\n", plain, 5, "less");
    is_refused("time,Mbit/s,cpu\n1772496000,5,70\ntime,cpu,Mbit/s\n1772496300,90,5\n", plain,
               ":3: this header differs from that in line 1");
}

Test(fit, words_follow_rx_and_tx_without_a_mark)
{
    g_autofree char *text = day_of("RXbytes,TXbytes,RXpackets,txpackets", 300, "", noisy);
    g_autoptr(sim_fit_result) fit = fits(text, (sim_fit_request){STATED_RATE(8, "B/s")}, 0.0024,
                                         NULL);
    cr_assert_null(fit->demand->sites);
}

Test(fit, fields_of_packets_are_not_silently_taken_for_bytes)
{
    const sim_fit_request bytes = {STATED_VOLUME(1, "B")};
    day_gives("packet_size,protocol", "", noisy, bytes, 200 * 8 / 300e6, "a port or a protocol");
    day_gives("packet_size,protocol", "", noisy,
              (sim_fit_request){STATED_VOLUME(1e6, "MB"), COLUMNS(ROLE(RATE, "packet_size"))},
              100 * 8 / 300.0, NULL);
    day_gives("Lyon,Lyon packets", "", noisy, (sim_fit_request){STATED_RATE(1e6, "Mbit/s")}, 100,
              NULL);
    static const char *const numbers[] = {"packets", "packet_count", "pkt_in", "packet rate"};
    for (size_t i = 0; i < G_N_ELEMENTS(numbers); i++) {
        g_autofree char *text = day_of(numbers[i], 300, "", noisy);
        is_refused(text, (sim_fit_request){STATED_VOLUME(1, "B"), COLUMNS(ROLE(RATE, numbers[i]))},
                   "ignored: packets");
    }
}

static double every_twentieth_is_missing(int column, int seconds)
{
    return seconds / 60 % 20 == 7 ? NAN : noisy(column, seconds);
}

Test(fit, missing_volumes_may_be_idle_time)
{
    g_autofree char *volumes = day_of("Traffic (MB)", 60, "", every_twentieth_is_missing);
    gives(volumes, plain, 100 * 8 / 60.0, "the hour has only 12.7");
    g_autofree char *rates = day_of("Traffic (Mbit/s)", 60, "", every_twentieth_is_missing);
    gives(rates, plain, 100, NULL);
}

Test(fit, a_stated_rate_does_not_silently_yield_to_volumes_in_cells)
{
    day_gives("Lyon", " MB", noisy, (sim_fit_request){STATED_RATE(8e6, "MB/s")}, 100 * 8 / 300.0,
              "not as the rate in --unit");
    gives("time,Lyon\n1772496000,1 MB\n1772496001,1 MB\n1772496003,1 MB\n1772496004,1 MB\n",
          (sim_fit_request){STATED_RATE(8e6, "MB/s")}, 6.4, "1.25 times as much");
}

Test(fit, unix_seconds_under_a_title_in_milliseconds)
{
    static const char text[] = "Time [ms];\tMbit/s\n1772496000;\t9\n1772499600;\t1\n";
    gives(text, plain, 9, "add --unit ms");
    gives(text, (sim_fit_request){.units[SIM_DIMENSION_TIME] = {1e-3, "ms"}}, 5, "less than an");
}

Test(fit, columns_have_numbers_beside_known_titles)
{
    gives("inicio,duration_s,octetos\n1772496000,3600,450 MB\n",
          (sim_fit_request){COLUMNS(ROLE(START, "1"), ROLE(BYTES, "3"))}, 1, "few sessions");
}

Test(fit, a_title_takes_precedence_over_the_number_of_a_column)
{
    static const char text[] = "zeit,3,2,10\n1772496000,1,20,300\n1772496060,1,20,300\n";
    gives(text, (sim_fit_request){COLUMNS(ROLE(TIME, "1"), ROLE(RATE, "2")),
                                  STATED_RATE(1e6, "Mbit/s")}, 20, "less than an hour");
    gives(text, (sim_fit_request){COLUMNS(ROLE(TIME, "1"), ROLE(RATE, "10")),
                                  STATED_RATE(1e6, "Mbit/s")}, 300, "less than an hour");
}

Test(fit, durations_with_days)
{
    static const char *const good[] = {"01:02:03:04", "1d 02:03:04", "1.02:03:04", "1-02:03:04",
                                       "1 day, 2:03:04", "1d2h3m4s", "26:03:04", "93784 s"};
    static const char *const bad[] = {"1:30", "1:2:3:4:5", "1x2y", "soon", "::", "5 m"};
    sim_notation notation = {0};
    double seconds = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(good); i++) {
        cr_assert_eq(sim_cell_duration(&notation, good[i], 0, &seconds), SIM_CELL_VALUE, "%s",
                     good[i]);
        cr_assert(seconds == 93784, "%s", good[i]);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(bad); i++)
        cr_assert_neq(sim_cell_duration(&notation, bad[i], 0, &seconds), SIM_CELL_VALUE, "%s",
                      bad[i]);
}

Test(fit, serial_dates_are_told_from_seconds)
{
    const sim_fit_request seconds = {.units[SIM_DIMENSION_TIME] = {1, "s"}};
    g_autoptr(sim_fit_result) serial = fits("start,duration,bytes\n46084.8333333333,3600,45e7\n",
                                            seconds, 1, "few sessions");
    cr_assert(serial->demand->busy_hour.start_s == FIT_MIDNIGHT + 20 * 3600);
    g_autoptr(sim_fit_result) relative = fits("start,duration,bytes\n45000.25,3600,45e7\n", seconds,
                                              1, "few sessions");
    cr_assert(relative->demand->busy_hour.start_s == 45000);
}

/* ---- output --------------------------------------------------------------------------------- */

Test(fit, warnings_go_into_the_scenario_without_addresses)
{
    g_autofree char *text = day_of("Lyon,192.0.2.7", 300, " Mb/s", second_is_constant);
    g_autoptr(sim_fit_result) fit = fits(text, plain, 1100, "ignore=192.0.2.7");
    g_autofree char *scenario = sim_fitted_scenario(fit, &plain, "x.ini",
                                                    (sim_fit_approximations){0});
    cr_assert(strstr(scenario, "warning           series 2 (1 Gbit/s") != NULL, "%s", scenario);
    cr_assert_null(strstr(scenario, "192"));
}

Test(fit, many_similar_series_are_summarised)
{
    g_autoptr(GString) titles = g_string_new("gw1");
    for (int i = 2; i <= 30; i++)
        g_string_append_printf(titles, ",gw%d", i);
    g_autofree char *text = day_of(titles->str, 900, " Mb/s", noisy);
    g_autoptr(sim_fit_result) fit = fits(text, plain, 46500, NULL);
    g_autofree char *table = sim_column_table(fit->texts);
    g_autofree char *expected = g_strdup_printf(
        "  title             role     unit  busy hour\n"
        "  time              time\n"
        "  gw1 and 29 more   gateway  Mb/s  %s\n", sim_fit_rate_text(fit->demand->bps));
    cr_assert_str_eq(table, expected);
}
