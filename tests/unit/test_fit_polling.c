/* The fitted demand must not depend on when it was polled. The demand has a closed form, with one
 * peak in four days. SPDX-License-Identifier: GPL-3.0-or-later */

#include "tests/unit/fit_fixture.h"

enum { HOUR = 3600, END = 96 * HOUR, SEEDS = 15 };

typedef enum poller {
    EXTRA_POLLS, JITTER, MISSED_POLLS, DRIFT, RESTART, FASTER_SPELL, BURST, COARSER_PART, POLLERS
} poller;

typedef enum polled_form { RATE, COUNTER, VOLUME_AT_END, VOLUME_AT_START, FORMS } polled_form;

/* The integral of 300 Mbit/s plus a bell curve with a height of 600 Mbit/s. */
static double megabits_until(int t, int peak)
{
    const double width = 4 * HOUR;
    return 300.0 * t + 300 * width * sqrt(G_PI) * (1 + erf((t - peak) / width));
}

/* Returns the poll that follows the one at t. The disturbance happens at the time `event`. */
static int next_poll(poller kind, int t, int step, int event, GRand *rng)
{
    const int scheduled = (t / step + 1) * step;
    const bool meets_event = t < event && event <= t + step;
    switch (kind) {
    case EXTRA_POLLS:  return meets_event || t == step ? t + (scheduled - t + 2) / 3 : scheduled;
    case JITTER:       return ((t + 3) / step + 1) * step + g_rand_int_range(rng, -3, 4);
    case DRIFT:        return t + step + 7;
    case RESTART:      return t + (meets_event ? step / 2 : step);
    case FASTER_SPELL: return t >= HOUR && t < 4 * HOUR ? t + 300 : scheduled;
    case BURST:        return t >= event && t < event + HOUR ? t + 10 : scheduled;
    case COARSER_PART: return t + (abs(t - event) < 8 * HOUR ? step : 300);
    default:           return scheduled;
    }
}

static GString *polled_header(polled_form form)
{
    return g_string_new(form == RATE ? "time,traffic (Mbit/s)\n" : "time,traffic (MB)\n");
}

static void append_poll(GString *out, polled_form form, int from, int to, double from_mbit,
                        double to_mbit)
{
    const double mbit = to_mbit - (form == COUNTER ? 0 : from_mbit);
    g_string_append_printf(out, "%d,%.3f\n", FIT_MIDNIGHT + (form == VOLUME_AT_START ? from : to),
                           form == RATE ? mbit / (to - from) : mbit / 8);
}

static char *polled_text(poller kind, polled_form form, int step, int peak, GRand *rng)
{
    GString *out = polled_header(form);
    const int event = peak + g_rand_int_range(rng, -2 * HOUR, 2 * HOUR);
    for (int from = 0, to; from < END; from = to) {
        to = next_poll(kind, from, step, event, rng);
        if (kind == MISSED_POLLS && abs(to - peak) > step && g_rand_double(rng) < 0.03)
            continue;
        append_poll(out, form, from, to, megabits_until(from, peak), megabits_until(to, peak));
    }
    return g_string_free(out, FALSE);
}

static sim_fit_result *fit_polls(const char *text)
{
    g_autoptr(GError) error = NULL;
    sim_fit_result *fit = fit_text(text, (sim_fit_request){0}, &error);
    cr_assert(fit, "%s", error ? error->message : "");
    return fit;
}

static void check_polled_fit(poller kind, polled_form form, guint32 seed)
{
    static const int steps[] = {300, 900, 1200, 1800, 3600};
    g_autoptr(GRand) rng = g_rand_new_with_seed(seed);
    const int step = steps[seed % G_N_ELEMENTS(steps)];
    const int peak = g_rand_int_range(rng, 6 * HOUR, END - 6 * HOUR);
    g_autofree char *text = polled_text(kind, form, step, peak, rng);
    g_autoptr(sim_fit_result) fit = fit_polls(text);
    g_autofree char *name = g_strdup_printf("poller %d, form %d, seed %u", kind, form, seed);
    const double mbps =
        (megabits_until(peak + HOUR / 2, peak) - megabits_until(peak - HOUR / 2, peak)) / HOUR;
    /* Hourly polls may miss the peak by half an hour, which costs 1 %. */
    cr_expect(fabs(fit->demand->bps / 1e6 / mbps - 1) < 0.02, "%s: %g", name, fit->demand->bps);
    g_autofree char *warnings = fit_warnings(fit);
    if (kind == COARSER_PART || kind == JITTER) {
        cr_expect(!strstr(warnings, "gap"), "%s: %s", name, warnings);
        cr_expect((strstr(warnings, "apart") != NULL) == (step >= 1800), "%s: %s", name, warnings);
    }
}

Test(fit_polling, every_poller_finds_the_busy_hour)
{
    for (poller kind = 0; kind < POLLERS; kind++)
        for (polled_form form = 0; form < FORMS; form++)
            for (guint32 seed = 0; seed < SEEDS; seed++)
                check_polled_fit(kind, form, seed);
}

/* The integral of 100 Mbit/s, with 900 Mbit/s in the hour that begins at `busy`. */
static double sharp_megabits_until(int t, int busy)
{
    return 100.0 * t + 800.0 * CLAMP(t - busy, 0, HOUR);
}

/* The schedule includes the time `busy`. After a restart, it continues from the extra poll. */
static void check_sharp_hour(polled_form form, int step, int busy, int extra, bool restarts)
{
    g_autoptr(GString) text = polled_header(form);
    for (int from = busy % step, to; from < 30 * HOUR; from = to) {
        to = from + step - (restarts ? 0 : (from - busy % step) % step);
        to = from < extra && extra < to ? extra : to;
        append_poll(text, form, from, to, sharp_megabits_until(from, busy),
                    sharp_megabits_until(to, busy));
    }
    g_autoptr(sim_fit_result) fit = fit_polls(text->str);
    cr_expect_float_eq(fit->demand->bps, 900e6, 1e6, "form %d, step %d, busy %d, extra %d: %g",
                       form, step, busy, extra, fit->demand->bps);
}

Test(fit_polling, an_extra_poll_does_not_dilute_a_sharp_busy_hour)
{
    static const int minutes[] = {-50, -30, -10, -1, 1, 10, 30, 50, 59, 61, 70, 90, 110};
    for (polled_form form = 0; form < FORMS; form++)
        for (int step = HOUR / 4; step <= HOUR; step *= 2)
            for (size_t i = 0; i < G_N_ELEMENTS(minutes); i++)
                for (int busy = 12 * HOUR; busy <= 12 * HOUR + 720; busy += 720)
                    check_sharp_hour(form, step, busy, busy + 60 * minutes[i], false);
}

Test(fit_polling, a_restart_does_not_dilute_a_sharp_busy_hour)
{
    for (polled_form form = 0; form < FORMS; form++)
        for (int step = HOUR / 4; step <= HOUR; step *= 2)
            for (int late = step / 6; late < step; late += step / 3)
                check_sharp_hour(form, step, 12 * HOUR, 13 * HOUR + late, true);
}

Test(fit_polling, fast_polls_during_a_surge_count_only_for_its_duration)
{
    g_autoptr(GString) text = g_string_new("time,traffic (Mbit/s)\n");
    for (int t = 0; t < END; t += t >= 9 * HOUR && t < 9 * HOUR + 600 ? 10 : 300)
        g_string_append_printf(text, "%d,%d\n", FIT_MIDNIGHT + t,
                               t > 9 * HOUR && t <= 9 * HOUR + 600 ? 700 : 100);
    g_autoptr(sim_fit_result) fit = fit_polls(text->str);
    cr_assert_float_eq(fit->demand->bps, (700e6 + 5 * 100e6) / 6, 1e5);
}

Test(fit_polling, a_lone_sample_in_an_outage_is_no_busy_hour)
{
    g_autoptr(GString) text = g_string_new("time,traffic (Mbit/s)\n");
    for (int t = 0; t < END; t += t >= 8 * HOUR && t < 10 * HOUR ? HOUR : 300)
        g_string_append_printf(text, "%d,%d\n", FIT_MIDNIGHT + t, t == 9 * HOUR ? 180 : 100);
    g_autoptr(sim_fit_result) fit = fit_polls(text->str);
    cr_assert_float_eq(fit->demand->bps, 100e6, 1e5);
}
