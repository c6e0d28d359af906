/* The axes of figures. SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <math.h>

#include "analysis/plot/plot_draw.h"

/* The number of labelled tics within the range of a logarithmic axis. */
static int count_log_labels(double low, double high, int pixels)
{
    analysis_plot p = {.script = g_string_new(NULL), .panel.right = pixels};
    analysis_plot_log(&p, 'x', low, high);
    g_autofree char *script = g_string_free(p.script, FALSE);
    g_autoptr(GRegex) tic = g_regex_new("[( ]'[^',]+' ([-+.e0-9]+)", 0, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    int labels = 0;
    for (g_regex_match(tic, script, 0, &match); g_match_info_matches(match);
         g_match_info_next(match, NULL)) {
        g_autofree char *at = g_match_info_fetch(match, 1);
        labels += g_ascii_strtod(at, NULL) >= low && g_ascii_strtod(at, NULL) <= high;
    }
    return labels;
}

Test(analysis_axes, a_logarithmic_axis_has_three_to_twelve_labels)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    for (int i = 0; i < 2000; i++) {
        const double low = pow(10, g_rand_double_range(random, -7, 5));
        const double high = low * pow(10, g_rand_double_range(random, 0.02, i % 2 ? 3 : 12));
        const int labels = count_log_labels(low, high, g_rand_int_range(random, 60, 900));
        cr_assert(labels >= 3 && labels <= 12, "%d labels from %g to %g", labels, low, high);
    }
}

Test(analysis_axes, scales_suit_the_largest)
{
    static const struct {
        const char *unit;
        double most;
        const char *shown;
    } cases[] = {{"s", 2, "s"}, {"s", 0.02, "ms"}, {"s", 2e-5, "us"}, {"bit/s", 9e6, "Mbit/s"},
                 {"bit/s", 3e9, "Gbit/s"}, {"packets", 9000, "packets"},
                 {"packets", 1e9, "million packets"}, {"s", 0, "s"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
        cr_assert_str_eq(analysis_plot_scale(cases[i].unit, cases[i].most).unit, cases[i].shown);
}
