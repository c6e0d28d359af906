/* A column of remarks does not change the fit, and a column of names is not taken for remarks.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "tests/unit/fit_cases.h"

enum { DAY_S = 86400, POLL_S = 300 };

#define ANY_WARNINGS ""

/* Appends a row with a time, some texts, and a rate close to `mbps`. */
static void add_poll(GString *file, int seconds, const char *texts, double mbps)
{
    g_string_append_printf(file, "%d,%s,%.3f\n", FIT_MIDNIGHT + seconds, texts,
                           mbps * (1 + 0.01 * sin((double)seconds * seconds)));
}

Test(fit_remarks, a_status_is_no_name)
{
    g_autoptr(GString) file = g_string_new("Time,Status,Mbit/s\n");
    for (int t = 0; t < DAY_S; t += POLL_S)
        add_poll(file, t, t % (13 * POLL_S) ? "ok" : "slow", 6);
    gives(file->str, plain, 6, NULL);
    /* An option that refers to one of the texts makes them names. */
    gives(file->str, (sim_fit_request){COLUMNS(ROLE(IGNORED, "slow"))}, 6, ANY_WARNINGS);
}

Test(fit_remarks, texts_that_never_recur_are_no_names)
{
    g_autoptr(GString) file = g_string_new("Time,Log,Mbit/s\n");
    for (int t = 0; t < DAY_S; t += POLL_S) {
        g_autofree char *remark = g_strdup_printf("poll %d ok", t / POLL_S);
        add_poll(file, t, remark, 6);
    }
    gives(file->str, plain, 6, NULL);
}

Test(fit_remarks, remarks_that_differ_at_every_poll_are_no_names)
{
    static const char *const remarks[] = {"ok", "slow", "retry"};
    g_autoptr(GRand) random = g_rand_new_with_seed(2);
    g_autoptr(GString) file = g_string_new("Time,Remark,Router,Mbit/s\n");
    for (int t = 0; t < DAY_S; t += POLL_S) {
        const int first = g_rand_int_range(random, 0, 3);
        const int second = (first + g_rand_int_range(random, 1, 3)) % 3;
        g_autofree char *north = g_strconcat(remarks[first], ",north", NULL);
        g_autofree char *south = g_strconcat(remarks[second], ",south", NULL);
        add_poll(file, t, north, 2);
        add_poll(file, t, south, 4);
    }
    gives(file->str, plain, 6, NULL);
}

Test(fit_remarks, an_ignored_status_does_not_hide_the_names)
{
    g_autoptr(GString) file = g_string_new("Time,Status,Sensor,Traffic (Mbit/s)\n");
    for (int row = 0; row < 2 * DAY_S / POLL_S; row++) {
        g_autofree char *texts = g_strdup_printf("%s,wan%d", row % 23 == 7 ? "Warning" : "Up",
                                                 row % 2);
        add_poll(file, row / 2 * POLL_S + row % 2 * 100, texts, 30);
    }
    gives(file->str, plain, 60, ANY_WARNINGS);
}

Test(fit_remarks, even_turns_are_ambiguous)
{
    g_autoptr(GString) file = g_string_new("Time,Mbit/s,Polling Agent\n");
    for (int t = 0; t < DAY_S; t += POLL_S)
        g_string_append_printf(file, "%d,%.2f,p%d\n", FIT_MIDNIGHT + t, noisy(0, t),
                               t / POLL_S % 2);
    gives(file->str, plain, 200, "ignore=Polling Agent");
    gives(file->str, (sim_fit_request){COLUMNS(ROLE(IGNORED, "Polling Agent"))}, 100, NULL);
    gives(file->str, (sim_fit_request){COLUMNS(ROLE(NAME, "Polling Agent"))}, 200, NULL);
}

Test(fit_remarks, links_that_are_polled_round_robin_keep_their_names_under_any_title)
{
    static const char *const links[] = {"north", "south", "east"};
    g_autoptr(GString) file = g_string_new("Time,Comment,Mbit/s\n");
    for (int row = 0; row < 3 * DAY_S / POLL_S; row++)
        if (row % 29 != 11)
            add_poll(file, row * POLL_S / 3, links[row % 3], 2 << row % 3);
    gives(file->str, plain, 14, "ignore=Comment");
}

Test(fit_remarks, a_standby_link_without_traffic_keeps_its_name)
{
    for (int lag_s = 0; lag_s <= 2; lag_s += 2) {
        g_autoptr(GString) file = g_string_new("Time,Link,Mbit/s\n");
        for (int t = 0; t < DAY_S; t += POLL_S) {
            const bool is_swapped = t >= 10 * 3600 && t < 12 * 3600;
            add_poll(file, t, "fibre", is_swapped ? 0 : 60);
            add_poll(file, t + lag_s, "lte", is_swapped ? 60 : 0);
        }
        gives(file->str, plain, 60, ANY_WARNINGS);
    }
}

/* Once the second link has appeared, the first is polled less often. */
static void fits_late_link(int appears_s, int later_step_s)
{
    g_autoptr(GString) file = g_string_new("Time,Link,Mbit/s\n");
    for (int t = 0; t < DAY_S; t += t < appears_s ? 60 : later_step_s) {
        add_poll(file, t, "north", 20);
        if (t >= appears_s)
            add_poll(file, t + 60, "south", 40);
    }
    gives(file->str, plain, 60, ANY_WARNINGS);
}

Test(fit_remarks, a_link_that_appears_late_keeps_its_name)
{
    fits_late_link(18 * 3600, 120);
    fits_late_link(12 * 3600, 300);
}

Test(fit_remarks, the_counter_of_a_new_router_does_not_continue_the_old_one)
{
    enum { REPLACED = 144 };
    g_autoptr(GString) file = g_string_new("Time,ifHCInOctets,Router\n");
    for (int poll = 0; poll < DAY_S / POLL_S; poll++) {
        const double octets = poll < REPLACED ? 1e9 + 3e8 * poll : 2.5e11 + 6e8 * (poll - REPLACED);
        g_string_append_printf(file, "%d,%.0f,%s\n", FIT_MIDNIGHT + poll * POLL_S,
                               octets + 1e5 * sin(poll), poll < REPLACED ? "old" : "new");
    }
    gives(file->str, plain, 16, ANY_WARNINGS);
}

/* Returns what a counter of about 1 Mbit/s has gained by this poll. */
static double octets_per_mbps(int poll)
{
    return 1e6 / 8 * POLL_S * (poll + 0.01 * sin(poll));
}

Test(fit_remarks, a_replacement_router_may_have_an_idle_counter)
{
    enum { REPLACED = 144 };
    static const struct { double sign; const char *idle; } cases[] = {{1, "0"}, {1, ""}, {-1, "0"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GString) file = g_string_new("Time,ifHCInOctets,ifHCOutOctets,Router\n");
        for (int poll = 0; poll < DAY_S / POLL_S; poll++) {
            const double sign = cases[i].sign, octets = octets_per_mbps(poll);
            g_string_append_printf(file, "%d,", FIT_MIDNIGHT + poll * POLL_S);
            if (poll < REPLACED)
                g_string_append_printf(file, "%.0f,%.0f,old\n", sign * (1e9 + 8 * octets),
                                       sign * (2e9 + 3 * octets));
            else
                g_string_append_printf(file, "%.0f,%s,new\n", sign * (1e13 + 15 * octets),
                                       cases[i].idle);
        }
        gives(file->str, plain, 15, ANY_WARNINGS);
    }
}

/* Returns the counters of a link of 6 Mbit/s; g_free. At one poll in `period`, one counter has the
 * text `failed`. */
static char *link_with_timeouts(const char *failed, int period)
{
    GString *file = g_string_new("Time,ifHCInOctets,ifHCOutOctets,Status\n");
    for (int poll = 0; poll < 2 * DAY_S / POLL_S; poll++) {
        g_string_append_printf(file, "%d,%.0f,", FIT_MIDNIGHT + poll * POLL_S,
                               5e12 + 4 * octets_per_mbps(poll));
        if (poll % period == 7)
            g_string_append_printf(file, "%s,timeout\n", failed);
        else
            g_string_append_printf(file, "%.0f,ok\n", 3e12 + 2 * octets_per_mbps(3 * poll) / 3);
    }
    return g_string_free(file, FALSE);
}

Test(fit_remarks, a_status_that_marks_failed_polls_is_no_name)
{
    g_autofree char *empty = link_with_timeouts("", 11);
    gives(empty, plain, 6, NULL);
    g_autofree char *negative = link_with_timeouts("-1", 11);
    gives(negative, plain, 6, ANY_WARNINGS);
}

static bool fit_warns_of(const char *text, const char *words)
{
    g_autoptr(GError) error = NULL;
    sim_fit_result *fit = fit_text(text, plain, &error);
    cr_assert_not_null(fit);
    g_autofree char *warnings = fit_warnings(fit);
    sim_fit_result_free(fit);
    return strstr(warnings, words) != NULL;
}

Test(fit_remarks, a_status_that_marks_wrong_readings_is_ambiguous)
{
    g_autofree char *file = link_with_timeouts("17", 11);
    cr_assert(fit_warns_of(file, "ignore=Status"));
}

Test(fit_remarks, zeros_of_failed_polls_do_not_inflate_a_counter_silently)
{
    g_autofree char *many = link_with_timeouts("0", 29);
    cr_assert(fit_warns_of(many, "ifHCOutOctets"));
    cr_assert(fit_warns_of(many, "failed polls"));
    /* A few leaps are dropped as outliers. */
    g_autofree char *few = link_with_timeouts("0", 97);
    gives(few, plain, 6, ANY_WARNINGS);
    cr_assert(!fit_warns_of(few, "failed polls"));
}

Test(fit_remarks, one_repeated_time_does_not_make_a_status_a_name)
{
    g_autoptr(GString) file = g_string_new("Time,Status,Mbit/s\n");
    for (int t = 0; t < DAY_S; t += POLL_S) {
        add_poll(file, t, t % (7 * POLL_S) ? "ok" : "slow", 40);
        if (t == 100 * POLL_S)
            add_poll(file, t, "restarted", 40);
    }
    gives(file->str, plain, 40, NULL);
}

/* Returns the polls of five circuits with two classes, and 6 Mbit/s in all; g_free. If `random` is
 * not NULL, it chooses the first circuit of each round. */
static char *staggered_circuits(const char *title, GRand *random)
{
    enum { CIRCUITS = 5 };
    GString *file = g_string_new(NULL);
    g_string_printf(file, "Time,%s,Class,Mbit/s\n", title);
    for (int t = 0; t < DAY_S; t += POLL_S) {
        const int first = random ? g_rand_int_range(random, 0, CIRCUITS) : 0;
        for (int row = 0; row < 2 * CIRCUITS; row++) {
            g_autofree char *texts = g_strdup_printf("c%d,%s", (first + row / 2) % CIRCUITS,
                                                     row % 2 ? "voice" : "data");
            add_poll(file, t + row / 2 * POLL_S / CIRCUITS, texts, row % 2 ? 0.4 : 0.8);
        }
    }
    return g_string_free(file, FALSE);
}

Test(fit_remarks, staggered_circuits_with_classes_are_not_ignored_silently)
{
    const sim_fit_request both = {COLUMNS(ROLE(NAME, "Circuit"), ROLE(NAME, "Class"))};
    g_autofree char *ordered = staggered_circuits("Circuit", NULL);
    is_refused(ordered, plain, "name=Circuit");
    gives(ordered, both, 6, ANY_WARNINGS);
    g_autofree char *commented = staggered_circuits("Comment", NULL);
    is_refused(commented, plain, "name=Comment");
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    g_autofree char *shuffled = staggered_circuits("Circuit", random);
    cr_assert(fit_warns_of(shuffled, "name=Circuit"));
    gives(shuffled, both, 6, ANY_WARNINGS);
}
