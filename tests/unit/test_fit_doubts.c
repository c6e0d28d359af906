/* Files that can be read in two ways get a warning, and the option that it names settles it.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "fit_cases.h"
#include "sim/fit/column_table.h"

/* ---- per second or per sample --------------------------------------------------------------- */

Test(fit_doubts, a_volume_in_a_cell_may_be_per_second)
{
    const sim_fit_request per_second = {COLUMNS(ROLE(PER_SECOND, "Lyon"))};
    day_gives("Lyon", " MB", noisy, plain, 800.0 / 300, "--column per-second=Lyon");
    day_gives("Lyon", " MB", noisy, per_second, 800, NULL);
    day_gives("Lyon", " MB", noisy, (sim_fit_request){STATED_VOLUME(1e6, "MB")}, 800.0 / 300, NULL);
    day_gives("Volume", " MB", noisy, plain, 800.0 / 300, NULL);
}

Test(fit_doubts, a_volume_in_a_title_is_in_doubt_only_with_short_steps)
{
    g_autofree char *log = day_of("net_mb", 10, "", noisy);
    gives(log, plain, 80, "10 times as much if it is per second");
    gives(log, (sim_fit_request){COLUMNS(ROLE(PER_SECOND, "net_mb"))}, 800, NULL);
    gives(log, (sim_fit_request){STATED_VOLUME(1e6, "MB")}, 80, NULL);
    day_gives("net_mb", "", noisy, plain, 800.0 / 300, NULL);
}

Test(fit_doubts, a_mean_of_volumes_has_a_period_of_its_own)
{
    day_gives("network_avg", "", noisy, (sim_fit_request){STATED_VOLUME(1e6, "MB")}, 800.0 / 300,
              "--unit B/min");
    day_gives("network_avg", "", noisy, (sim_fit_request){STATED_RATE(8e6 / 60, "MB/min")},
              800.0 / 60, NULL);
}

/* A counter of about 1 MB per second, with a transfer of 45 GB at noon. */
static double counter_with_burst(int column, int seconds)
{
    return seconds + noisy(column, seconds) / 100 + (seconds > 43200 ? 45000 : 0);
}

Test(fit_doubts, a_counter_that_never_falls_confirms_its_spike)
{
    day_gives("traffic (MB)", "", counter_with_burst, plain, 108, "It counts, but may be false");
}

/* ---- the same traffic twice ----------------------------------------------------------------- */

Test(fit_doubts, forecasts_are_not_sites)
{
    const sim_fit_request mbps = {STATED_RATE(1e6, "Mbit/s")};
    day_gives("actual,predicted", "", noisy, mbps, 300, "`predicted` (");
    day_gives("used,requested", "", noisy, mbps, 300, "forecast or an allocation");
    day_gives("Lyon,Nice", "", noisy, mbps, 300, NULL);
    day_gives("requested", "", noisy, mbps, 100, NULL);
}

/* Returns an hour of rows for each adapter, with 4 Mbit/s on average, and for each machine, with
 * `factor` times the sum of its adapters. The last machine has no rows of adapters. g_free. */
static char *machines_and_adapters(int machines, int adapters, double factor)
{
    GString *out = g_string_new("time,machine,adapter,traffic (Mbit/s)\n");
    for (int t = FIT_MIDNIGHT; t < FIT_MIDNIGHT + 3600; t += 60) {
        for (int m = 1; m <= machines; m++) {
            double sum = 0;
            for (int a = 1; a <= adapters; a++) {
                const double mbps = 4 + sin((t - FIT_MIDNIGHT) / 60.0 * (m + 0.3 * a));
                g_string_append_printf(out, "%d,%d,%d,%.2f\n", t, m, a, mbps);
                sum += mbps;
            }
            g_string_append_printf(out, "%d,%d,,%.2f\n", t, m, factor * sum);
        }
        g_string_append_printf(out, "%d,%d,,%d\n", t, machines + 1, 2 + t / 60 % 3);
    }
    return g_string_free(out, FALSE);
}

Test(fit_doubts, a_machine_is_not_added_to_its_adapters)
{
    const sim_fit_request names = {COLUMNS(ROLE(NAME, "machine"), ROLE(NAME, "adapter"))};
    for (int n = 1; n <= 3; n++) {
        g_autofree char *text = machines_and_adapters(n, n, 1);
        gives(text, names, 4 * n * n + 3, NULL);
    }
    g_autofree char *above = machines_and_adapters(2, 2, 1.25);
    gives(above, names, 16 + 20 + 3, "an empty label");
    g_autofree char *balanced = machines_and_adapters(1, 1, 1.02);
    gives(balanced, names, 4 + 4.08 + 3, "an empty label");
    g_autofree char *remainder = machines_and_adapters(2, 2, 0.25);
    gives(remainder, names, 16 + 4 + 3, NULL);
}

Test(fit_doubts, the_adapter_of_a_total_may_be_a_dash_or_the_machine)
{
    const sim_fit_request names = {COLUMNS(ROLE(NAME, "machine"), ROLE(NAME, "adapter"))};
    g_autoptr(GRegex) part = g_regex_new(",(\\d),(\\d),", 0, 0, NULL);
    g_autoptr(GRegex) total = g_regex_new(",(\\d),,", 0, 0, NULL);
    static const char *const labels[][2] = {
        {",gw\\1,eth\\2,", ",gw\\1,-,"}, {",gw\\1,eth\\2,", ",gw\\1,N/A,"},
        {",gw\\1,eth\\2,", ",gw\\1,gw\\1,"}, {",eth\\2,gw\\1,", ",gw\\1,gw\\1,"}};
    static const struct { int n; double factor, mbps; const char *warning; } cases[] = {
        {1, 1, 4 + 3, NULL}, {3, 1, 36 + 3, NULL}, {2, 0.25, 16 + 4 + 3, NULL},
        {2, 1.25, 16 + 20 + 3, "may mark a total"}};
    for (size_t i = 0; i < G_N_ELEMENTS(labels); i++)
        for (size_t k = 0; k < G_N_ELEMENTS(cases); k++) {
            g_autofree char *rows = machines_and_adapters(cases[k].n, cases[k].n, cases[k].factor);
            g_autofree char *named = g_regex_replace(part, rows, -1, 0, labels[i][0], 0, NULL);
            g_autofree char *text = g_regex_replace(total, named, -1, 0, labels[i][1], 0, NULL);
            gives(text, names, cases[k].mbps, cases[k].warning);
        }
}

/* Columns 0 and 1 are an interface with 300 and 100, and columns 2 and 3 a second one. */
static double first_interface(int column, int seconds)
{
    return noisy(column == 0 ? 2 : 0, seconds);
}

static double second_forwards(int column, int seconds)
{
    return column < 2 ? first_interface(column, seconds)
                      : 1.05 * first_interface(3 - column, seconds);
}

static double second_is_bridge(int column, int seconds)
{
    return first_interface(column % 2, seconds);
}

static double second_is_loopback(int column, int seconds)
{
    return column < 2 ? first_interface(column, seconds) : noisy(1, seconds);
}

Test(fit_doubts, suspect_columns_that_equal_others_are_copies)
{
    day_gives("Inbound,Outbound,cdefa,cdefe", "", second_is_bridge,
              (sim_fit_request){STATED_RATE(1e6, "Mbit/s")}, 400, NULL);
}

Test(fit_doubts, interfaces_that_show_the_same_packets)
{
    static const char tunnel[] = "tun0 in,tun0 out,eth0 in,eth0 out";
    day_gives(tunnel, " Mb/s", second_forwards, plain, 820, "each packet probably counts twice");
    day_gives(tunnel, " Mb/s", second_forwards,
              (sim_fit_request){COLUMNS(ROLE(IGNORED, "eth0*"))}, 400, NULL);
    day_gives("eth0 rx,eth0 tx,br0 rx,br0 tx", " Mb/s", second_is_bridge, plain, 800, "`br0 rx`");
    day_gives("gw1 rx,gw1 tx,gw2 rx,gw2 tx", " Mb/s", second_is_bridge, plain, 800, NULL);
    day_gives("eth0 rx,eth0 tx,lo rx,lo tx", " Mb/s", second_is_loopback, plain, 800, "loopback");
}

/* ---- sessions ------------------------------------------------------------------------------- */

/* Returns the interim records of 1 Mbit/s sessions, of which one begins each minute and lasts for
 * an hour; g_free. */
static char *interim_records(void)
{
    GString *out = g_string_new("timestamp,session_id,duration_s,bytes\n");
    for (int minute = 0; minute < 600; minute++)
        for (int age_s = 601; age_s < 3700; age_s += 601)
            g_string_append_printf(out, "%d,s%d,%d,%d\n", FIT_MIDNIGHT + 60 * minute + age_s,
                                   minute, age_s, 125000 * age_s);
    return g_string_free(out, FALSE);
}

Test(fit_doubts, the_time_of_an_interim_record_is_not_a_start)
{
    g_autofree char *text = interim_records();
    gives(text, (sim_fit_request){COLUMNS(ROLE(START, "timestamp"))}, 210,
          "--column end=timestamp");
    gives(text, (sim_fit_request){COLUMNS(ROLE(END, "timestamp"))}, 60, NULL);
}

/* Returns such sessions in one row each, with a further column of so many bytes; g_free. */
static char *sessions_with_column(const char *title, double bytes)
{
    GString *out = g_string_new(NULL);
    g_string_printf(out, "start,duration_s,bytes,%s\n", title);
    for (int minute = 0; minute < 600; minute++)
        g_string_append_printf(out, "%d,3600,45e7,%g\n", FIT_MIDNIGHT + 60 * minute, bytes);
    return g_string_free(out, FALSE);
}

Test(fit_doubts, ignored_bytes_that_are_no_part_of_the_counted_ones)
{
    g_autofree char *reverse = sessions_with_column("reverse_bytes", 9e8);
    g_autofree char *part = sessions_with_column("src_bytes", 1e8);
    gives(reverse, plain, 60, "`reverse_bytes` was ignored, although it has 2 times");
    gives(reverse, (sim_fit_request){COLUMNS(ROLE(BYTES, "*bytes"))}, 180, NULL);
    gives(reverse, (sim_fit_request){COLUMNS(ROLE(IGNORED, "reverse_bytes"))}, 60, NULL);
    gives(part, plain, 60, NULL);
}

/* ---- advice --------------------------------------------------------------------------------- */

Test(fit_doubts, only_cells_that_recur_are_proposed_as_names)
{
    g_autoptr(GString) text = g_string_new("No.,time,waiting,port,bytes\n");
    for (int i = 0; i < 400; i++)
        g_string_append_printf(text, "%d,%d,%d,%d,%d\n", i, FIT_MIDNIGHT + i / 2, i % 11, i % 2,
                               60 + i % 7);
    is_refused(text->str, plain, "series, add --column name=port.");
}

Test(fit_doubts, a_proposed_name_keeps_the_names_that_were_recognised)
{
    is_refused("time,interface,protocol,Mbit/s\n1772496000,a,v4,5\n1772496000,a,v6,7\n", plain,
               "add --column name=protocol --column name=interface.");
}

Test(fit_doubts, a_rounded_cell_is_no_overflow)
{
    g_autoptr(sim_fit_result) fit = fits("start,duration_s,bytes\n1772496000,3600,4.0 GiB\n", plain,
                                         9.54, "few sessions");
    g_autofree char *warnings = fit_warnings(fit);
    cr_assert_null(strstr(warnings, "2^32"), "%s", warnings);
}

Test(fit_doubts, the_table_tells_long_titles_apart)
{
    g_autofree char *text = day_of("node_network_total_receive_of_the_first_gateway,"
                                   "node_network_total_transmit_of_the_first_gateway", 300, " Mb/s",
                                   noisy);
    g_autoptr(sim_fit_result) fit = fits(text, plain, 300, NULL);
    g_autofree char *table = sim_column_table(fit->texts);
    cr_assert_not_null(strstr(table, "transmit"), "%s", table);
}

Test(fit_doubts, one_error_asks_for_all_that_the_rows_need)
{
    static const char text[] = "time,port,load\n3/4/2026 20:00,1,\"1,500\"\n"
                               "3/4/2026 20:00,2,\"2,500\"\n";
    static const char *const options[] = {"--dates", "--decimal", "--column name=port", "--unit"};
    for (size_t i = 0; i < G_N_ELEMENTS(options); i++)
        is_refused(text, plain, options[i]);
}

Test(fit_doubts, files_that_are_no_tables)
{
    is_refused("{\"ts\": 1772496000, \"bytes\": 5}\n", plain, "found JSON");
    is_refused("[\n  {\"ts\": 1772496000}\n]\n", plain, "found JSON");
    is_refused("<?xml version=\"1.0\"?>\n<xport>\n", plain, "found XML");
    is_refused("date=2026-03-03 time=20:00:00 user=\"a b\" duration=5 sentbyte=9\n", plain,
               "key=value");
    gives("<report>\ntime,Mbit/s\n1772496000,5\n", plain, 5, "less than an hour");
    gives("# a=1 b=2 c=3 d=4 e=5\ntime Mbit/s\n1772496000 5\n", plain, 5, "less than an hour");
    gives("{site=\"a\"} Mbit/s,time\n5,2026-03-03 20:00\n", plain, 5, "less than an hour");
}

Test(fit_doubts, blanks_in_titles_do_not_separate_the_cells_of_a_csv_file)
{
    gives("Period start time,Cell name,Mbit/s\n2026-03-03 20:00:00,a,5\n", plain, 5,
          "less than an hour");
}

/* ---- the ends of the file ------------------------------------------------------------------- */

Test(fit_doubts, a_busy_hour_that_begins_before_the_file)
{
    g_autoptr(GString) text = g_string_new("time,Mbit/s\n");
    for (int minute = 12; minute < 180; minute++)
        g_string_append_printf(text, "%d,%d\n", FIT_MIDNIGHT + 60 * minute,
                               minute < 18 ? 900 : 100 + minute % 2);
    gives(text->str, plain, 200, "The busiest whole hour is 2026-03-03 00:15 to 01:15 UTC");
}

Test(fit_doubts, a_column_with_values_above_32_bits_has_not_wrapped)
{
    g_autoptr(GString) text = g_string_new("time,name,volume (B)\n");
    for (int t = 0; t < 86400; t += 300)
        g_string_append_printf(text, "%d,a,%.0f\n", FIT_MIDNIGHT + t,
                               fmod(1e8 * noisy(0, t), 0x1p32));
    g_autoptr(sim_fit_result) alone = fit_text(text->str, plain, &(GError *){NULL});
    g_string_append_printf(text, "%d,b,5e9\n", FIT_MIDNIGHT);
    g_autoptr(sim_fit_result) both = fit_text(text->str, plain, &(GError *){NULL});
    g_autofree char *of_alone = fit_warnings(alone), *of_both = fit_warnings(both);
    cr_assert_not_null(strstr(of_alone, "wrapped"));
    cr_assert_null(strstr(of_both, "wrapped"));
}

/* ---- units in titles ------------------------------------------------------------------------ */

Test(fit_doubts, a_prefix_that_is_joined_to_the_word_before_it)
{
    day_gives("TotalkBytes/s", "", noisy, plain, 0.8, NULL);
    day_gives("NetworkBytes/s", "", noisy, plain, 0.0008, NULL);
}

Test(fit_doubts, flows_that_all_lack_a_duration)
{
    is_refused("start,duration_s,bytes\n1772496000,0,40\n", plain, "--outliers keep");
}

/* ---- headers -------------------------------------------------------------------------------- */

Test(fit_doubts, columns_without_titles_are_not_added_silently)
{
    static const char text[] = "# first run\n2026-03-03 20:00,80,5\n2026-03-03 20:05,85,6\n"
                               "# second run\n2026-03-03 20:10,90,7\n";
    g_autoptr(sim_fit_result) fit = fits(text, (sim_fit_request){STATED_RATE(1e6, "Mbit/s")}, 91,
                                         "`column 2` and `column 3` (91 Mbit/s");
    g_autofree char *warnings = fit_warnings(fit);
    cr_assert_null(strstr(warnings, "unreadable"), "%s", warnings);
}

Test(fit_doubts, numbers_of_columns_replace_a_header_that_is_too_short)
{
    static const char text[] = "Mbit/s,time\n5,1772496000,remark\n";
    is_refused(text, plain, "name the columns by number");
    gives(text, (sim_fit_request){COLUMNS(ROLE(TIME, "2"), ROLE(RATE, "1")),
                                  STATED_RATE(1e6, "Mbit/s")}, 5, "less than an hour");
}

Test(fit_doubts, a_name_that_matches_no_column_is_reported_before_its_effects)
{
    static const char text[] = "time,Cell\u00a0No,Mbit/s\n1772496000,1,5\n1772496000,2,7\n";
    gives(text, (sim_fit_request){COLUMNS(ROLE(NAME, "Cell No"))}, 12, "less than an hour");
    gives(text, (sim_fit_request){COLUMNS(ROLE(NAME, "Cell\u00a0No"))}, 12, "less than an hour");
    is_refused(text, (sim_fit_request){COLUMNS(ROLE(NAME, "Cell"))}, "no file has a column");
}

/* ---- long steps ----------------------------------------------------------------------------- */

Test(fit_doubts, daily_volumes_are_not_events_of_one_hour)
{
    g_autoptr(GString) text = g_string_new("time,region,volume (GB)\n");
    for (int day = 0; day < 20; day++)
        for (int cell = 0; cell <= day % 2; cell++)
            g_string_append_printf(text, "%d,north,%d\n", FIT_MIDNIGHT + 86400 * day,
                                   500 + 80 * cell);
    gives(text->str, (sim_fit_request){.repeats = SIM_REPEATS_ADD}, 100, "24 h apart");
}

Test(fit_doubts, the_recent_part_of_an_archive_shows_a_peak)
{
    g_autoptr(GString) text = g_string_new("time,Mbit/s\n");
    for (int t = -40 * 86400; t < 86400; t += t < 0 ? 7200 : 300)
        g_string_append_printf(text, "%d,%.1f\n", FIT_MIDNIGHT + t,
                               (t < 0 ? 0.8 : 1) * noisy(0, t));
    gives(text->str, plain, 100, NULL);
}

Test(fit_doubts, whole_days_of_a_spreadsheet)
{
    static const char text[] = "time,volume (TB)\n46084,1.08\n46085,1\n";
    is_refused(text, plain, "--unit d");
    const sim_fit_request days = {.units[SIM_DIMENSION_TIME] = {86400, "d"}};
    g_autoptr(sim_fit_result) fit = fits(text, days, 100, "24 h apart");
    cr_assert(fit->demand->busy_hour.start_s == FIT_MIDNIGHT);
    gives("time,volume (TB)\n46084,50\n46085,50\n",
          (sim_fit_request){.units[SIM_DIMENSION_TIME] = {1, "s"}}, 4e8, "hardly any network");
}
