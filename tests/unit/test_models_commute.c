/* models/mobility/commute: to work and back, by the clock.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <math.h>

#include "models/config/config.h"
#include "models/mobility/mobility.h"
#include "sim/engine/engine.h"
#include "world_fixture.h"

#define HOUR_NS (3600 * SIM_SECOND_NS)
enum { NODES = 4000, SIDE_MM = 3600000, SPEED_MM_S = 1000 };    /* an hour from side to side */

typedef struct commuters {
    const model_mobility_class *cls;
    model_mobility *mobility;
    sim_config *config;
} commuters;

static commuters open_at(const char *clock_start, const char *keys)
{
    char *refused = NULL;
    GError *error = NULL;
    g_autofree char *text = g_strdup_printf("[scenario]\nclock-start = %s\n[mobility]\n"
                                            "model = commute\nspeed = 1 m/s\n%s",
                                            clock_start, keys);
    commuters c = {.config = config_from(text, &refused)};
    cr_assert_not_null(c.config, "%s", refused);
    const model_scenario_config *scenario = sim_config_section(c.config, "scenario")->base;
    const sim_section *section = sim_config_section(c.config, "mobility");
    const model_mobility_env env = {.seed = 5, .n_cells = 9, .width_mm = SIDE_MM,
                                    .height_mm = SIDE_MM, .n_nodes = NODES,
                                    .end_ns = 72 * HOUR_NS, .section = section,
                                    .clock_start_ns = scenario->clock_start_ns};
    c.cls = section->variant->impl;
    c.mobility = c.cls->open(section->variant_data, &env, &error);
    cr_assert_not_null(c.mobility, "%s", error ? error->message : "");
    return c;
}

static void close_all(const commuters *c)
{
    c->cls->close(c->mobility);
    sim_scenario_free(c->config);
}

/* Two uniform points in a unit square are 0.5214 apart in the mean; one and the middle, 0.3826. */
Test(models_commute, a_day_is_home_and_work_and_two_journeys)
{
    commuters c = open_at("06:00", "leave = 07:00\nreturn = 16:00\nspread = 30 min\n");
    double journeys_h = 0;
    for (uint32_t i = 0; i < NODES; i++) {
        model_leg home, to, work, back;
        c.cls->next(c.mobility, i, &home);
        c.cls->next(c.mobility, i, &to);
        c.cls->next(c.mobility, i, &work);
        c.cls->next(c.mobility, i, &back);
        cr_assert_eq(home.start_ns, 0);
        cr_assert_geq(home.end_ns, HOUR_NS);
        cr_assert_leq(home.end_ns, HOUR_NS + HOUR_NS / 2);
        cr_assert(to.x1_mm == SIDE_MM / 2 && to.y1_mm == SIDE_MM / 2);
        cr_assert(to.x0_mm == home.x0_mm && to.y0_mm == home.y0_mm);
        cr_assert_geq(work.end_ns, 10 * HOUR_NS);
        cr_assert_leq(work.end_ns, 10 * HOUR_NS + HOUR_NS / 2);
        cr_assert(back.x1_mm == home.x0_mm && back.y1_mm == home.y0_mm);
        journeys_h += (double)(to.end_ns - to.start_ns) / HOUR_NS;
    }
    cr_assert_float_eq(journeys_h / NODES, 0.3826, 0.007, "%g", journeys_h / NODES);
    close_all(&c);
}

Test(models_commute, legs_join_over_many_days)
{
    commuters c = open_at("07:10", "leave = 22:00\nreturn = 06:30\ncentre = 2 km\n");
    for (uint32_t i = 0; i < 200; i++) {
        model_leg last = {0}, leg;
        for (int k = 0; k < 40; k++, last = leg) {
            c.cls->next(c.mobility, i, &leg);
            cr_assert_eq(leg.start_ns, last.end_ns);
            cr_assert_geq(leg.end_ns, leg.start_ns);
            cr_assert(k == 0 || (leg.x0_mm == last.x1_mm && leg.y0_mm == last.y1_mm));
        }
        cr_assert_gt(last.end_ns, 8 * 24 * HOUR_NS);
        cr_assert_lt(last.end_ns, 11 * 24 * HOUR_NS);
    }
    close_all(&c);
}

static void refuses(const char *text, const char *part)
{
    char *refused = NULL;
    GError *error = NULL;
    sim_config *config = config_from(text, &refused);
    cr_assert_not_null(config, "%s", refused);
    cr_assert_not(model_check(config, NULL, &error), "accepted: %s", text);
    cr_assert(strstr(error->message, part), "expected `%s` in `%s`", part, error->message);
    g_error_free(error);
    sim_scenario_free(config);
}

Test(models_commute, what_cannot_be_is_refused)
{
    refuses("[mobility]\nmodel = commute\n", "needs clock-start");
    refuses("[scenario]\nclock-start = 08:00\n[mobility]\nmodel = commute\nreturn = 08:00\n",
            "another time of day");
    refuses("[scenario]\nclock-start = 08:00\n[mobility]\nmodel = commute\ncentre = 2 km\n",
            "larger than the area");
}
