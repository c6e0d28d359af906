/* Mobility: nodes go to work and back home every day, by the clock. Homes are at random places of
 * the area, and places of work in a square in its middle. Each journey is a straight line.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "models/base/keys.h"
#include "models/mobility/mobility.h"
#include "sim/engine/engine.h"

#define DAY_NS (INT64_C(24) * 3600 * SIM_SECOND_NS)

typedef struct commute_config {
    int64_t leave_ns, return_ns;    /* since midnight */
    int64_t spread_ns;
    int64_t speed_mm_s;
    int64_t centre_mm;
} commute_config;

#define K(...) KEY(commute_config, __VA_ARGS__)
static const sim_key keys[] = {
    K(leave_ns, "leave", CLOCK, "08:00", "time of day at which the first nodes go to work"),
    K(return_ns, "return", CLOCK, "17:00", "time of day at which the first nodes go home"),
    K(spread_ns, "spread", TIME, "1 h",
      "length of the rush hour: each node sets out at a random time within this window after "
      "`leave` and after `return`", 0, 4.32e13),
    K(speed_mm_s, "speed", SPEED, "30 km/h", "speed of all nodes", 1, 1e7),
    K(centre_mm, "centre", LENGTH, "0 m",
      "side length of the square, in the middle of the area, that contains all workplaces; 0 m: "
      "all nodes work at one point",
      0, 1e12),
};

typedef struct place {
    int64_t x_mm, y_mm;
} place;

typedef struct commuter {
    int64_t until_ns;           /* end of the last leg */
    uint32_t legs;              /* number so far: at home, to work, at work, to home ... */
} commuter;

struct model_mobility {
    model_mobility_env env;     /* must be first */
    commute_config config;
    commuter nodes[];
};

static model_mobility *commute_open(const void *config, const model_mobility_env *env,
                                    GError **error)
{
    const commute_config *c = config;
    if (env->clock_start_ns < 0) {
        sim_config_fail(env->section, NULL, error,
                        "model = commute needs clock-start of [scenario], such as "
                        "`clock-start = 08:00`");
        return NULL;
    }
    if (c->leave_ns < 0 || c->return_ns < 0 || c->leave_ns == c->return_ns) {
        sim_config_fail(env->section, "return", error, "must be another time of day than leave");
        return NULL;
    }
    if (c->centre_mm > MIN(env->width_mm, env->height_mm)) {
        sim_config_fail(env->section, "centre", error, "is larger than the area of [access]");
        return NULL;
    }
    model_mobility *m =
        model_mobility_new(env, sizeof *m + env->n_nodes * sizeof *m->nodes, error);
    if (!m)
        return NULL;
    m->config = *c;
    /* Begin two days before the run, with all nodes at home, so that their schedule decides where
     * they are when the run starts. */
    for (uint32_t i = 0; i < env->n_nodes; i++)
        m->nodes[i].until_ns = -env->clock_start_ns - 2 * DAY_NS;
    return m;
}

/* Random numbers of a node: two for its home, two for its work, then one for each journey. */
enum { HOME, WORK = 2, JOURNEYS = 4 };

static place commute_place_of(const model_mobility *m, const sim_stream *draws, bool at_work)
{
    int64_t width = at_work ? m->config.centre_mm : m->env.width_mm;
    int64_t height = at_work ? m->config.centre_mm : m->env.height_mm;
    uint64_t first = at_work ? WORK : HOME;
    double x = sim_uniform(sim_stream_at(draws, first));
    double y = sim_uniform(sim_stream_at(draws, first + 1));
    return (place){(m->env.width_mm - width) / 2 + (int64_t)(x * (double)width),
                   (m->env.height_mm - height) / 2 + (int64_t)(y * (double)height)};
}

/* Time at which a node starts a journey: a random time in the journey's window, or at_ns, when its
 * last journey ended, if that is later. */
static int64_t departure_ns(const model_mobility *m, const sim_stream *draws, uint32_t journey,
                            int64_t at_ns)
{
    const commute_config *c = &m->config;
    int64_t clock_ns = journey % 2 == 0 ? c->leave_ns : c->return_ns;
    int64_t first_ns = clock_ns - m->env.clock_start_ns - 2 * DAY_NS;
    if (journey % 2 == 1 && c->return_ns < c->leave_ns)
        first_ns += DAY_NS;     /* night shift */
    int64_t window_ns = first_ns + journey / 2 * DAY_NS;
    int64_t late_ns = sim_uniform_ns(sim_stream_at(draws, JOURNEYS + journey), 0, c->spread_ns);
    return MAX(window_ns + late_ns, at_ns);
}

static void commute_next_leg(const model_mobility *m, commuter *node, const sim_stream *draws,
                             model_leg *leg)
{
    uint32_t journey = node->legs / 2;
    bool is_journey = node->legs % 2 == 1, from_work = journey % 2 == 1;
    place from = commute_place_of(m, draws, from_work), to = commute_place_of(m, draws, !from_work);
    int64_t start_ns = node->until_ns;
    if (is_journey) {
        double dx = (double)(to.x_mm - from.x_mm), dy = (double)(to.y_mm - from.y_mm);
        double s = sqrt(dx * dx + dy * dy) / (double)m->config.speed_mm_s;
        node->until_ns += (int64_t)(s * 1e9) + 1;
        *leg = (model_leg){.kind = MODEL_LEG_LINE, .start_ns = start_ns, .end_ns = node->until_ns,
                           .x0_mm = from.x_mm, .y0_mm = from.y_mm,
                           .x1_mm = to.x_mm, .y1_mm = to.y_mm};
    } else {
        node->until_ns = departure_ns(m, draws, journey, start_ns);
        model_leg_still(leg, start_ns, node->until_ns, from.x_mm, from.y_mm);
    }
    node->legs++;
}

static void commute_next(model_mobility *m, uint32_t index, model_leg *leg)
{
    const sim_stream draws = model_mobility_stream(&m->env, index);
    do
        commute_next_leg(m, &m->nodes[index], &draws, leg);
    while (leg->end_ns <= 0);
    if (leg->start_ns >= 0)
        return;
    /* The run starts in the middle of this leg. */
    int64_t x_mm, y_mm;
    model_leg_at(leg, 0, &x_mm, &y_mm);
    leg->start_ns = 0;
    leg->x0_mm = x_mm;
    leg->y0_mm = y_mm;
}

static const model_mobility_class class = {
    .open = commute_open, .close = model_mobility_free, .n_nodes = model_mobility_n_nodes,
    .next = commute_next};

const sim_variant model_mobility_commute = {
    TABLE("commute", keys, commute_config,
          "commuting: nodes travel to work and back home at given times of day"),
    .impl = &class};
