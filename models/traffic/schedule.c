/* See schedule.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/traffic/schedule.h"

#include <math.h>

#include "sim/engine/engine.h"

#define DAY_NS (INT64_C(24) * 3600 * SIM_SECOND_NS)

/* The share changes linearly from one point to the next, and is constant after the last one. */
typedef struct point {
    int64_t run_ns, source_ns;  /* its time: of the run, and by the clock of the source */
    double share;
} point;

struct model_schedule {
    guint n;
    point points[];
};

static void add_schedule_point(model_schedule *s, int64_t run_ns, double share)
{
    point *p = &s->points[s->n++];
    *p = (point){.run_ns = run_ns, .share = share};
    if (s->n > 1)
        p->source_ns = p[-1].source_ns + (int64_t)((p[-1].share + share) / 2 *
                                                   (double)(run_ns - p[-1].run_ns));
}

model_schedule *model_schedule_new(const sim_schedule *given, int64_t clock_start_ns,
                                   int64_t end_ns)
{
    /* A schedule by the clock needs a point before the run starts and one after it ends. */
    int64_t first_ns = given->by_clock ? -clock_start_ns - DAY_NS : 0;
    int64_t last_ns = given->by_clock ? end_ns + DAY_NS : 0;
    size_t days = (size_t)((last_ns - first_ns) / DAY_NS) + 1;
    model_schedule *s = g_malloc(sizeof *s + (days * given->n + 1) * sizeof *s->points);
    s->n = 0;
    if (!given->by_clock && given->points[0].at_ns > 0)
        add_schedule_point(s, 0, (double)given->points[0].share_ppm / 1e6);
    for (int64_t day_ns = first_ns; day_ns <= last_ns; day_ns += DAY_NS)
        for (size_t i = 0; i < given->n; i++)
            add_schedule_point(s, day_ns + given->points[i].at_ns,
                               (double)given->points[i].share_ppm / 1e6);
    return s;
}

/* The last point at or before `ns`, which is a time of the run or, with by_source, of the source's
 * clock. */
static const point *schedule_point_at(const model_schedule *s, int64_t ns, bool by_source)
{
    guint low = 0, high = s->n;
    while (high - low > 1) {
        guint middle = (low + high) / 2;
        if ((by_source ? s->points[middle].source_ns : s->points[middle].run_ns) <= ns)
            low = middle;
        else
            high = middle;
    }
    return &s->points[low];
}

static bool is_last(const model_schedule *s, const point *p)
{
    return p == &s->points[s->n - 1];
}

/* Change of the share per ns after a point. */
static double slope(const model_schedule *s, const point *p)
{
    return is_last(s, p) ? 0 : (p[1].share - p->share) / (double)(p[1].run_ns - p->run_ns);
}

double model_schedule_share(const model_schedule *s, int64_t run_ns)
{
    const point *p = schedule_point_at(s, run_ns, false);
    return p->share + slope(s, p) * (double)(run_ns - p->run_ns);
}

void model_schedule_range(const model_schedule *s, int64_t from_ns, int64_t to_ns, double *least,
                          double *most)
{
    const double first = model_schedule_share(s, from_ns), last = model_schedule_share(s, to_ns);
    *least = fmin(first, last);
    *most = fmax(first, last);
    for (const point *p = schedule_point_at(s, from_ns, false);
         !is_last(s, p) && p[1].run_ns < to_ns; p++) {
        *least = fmin(*least, p[1].share);
        *most = fmax(*most, p[1].share);
    }
}

int64_t model_schedule_changed_ns(const model_schedule *s, int64_t from_ns, int64_t to_ns,
                                  double by)
{
    const double first = model_schedule_share(s, from_ns);
    for (const point *p = schedule_point_at(s, from_ns, false);
         !is_last(s, p) && p->run_ns < to_ns; p++) {
        if (fabs(p[1].share - first) <= by)
            continue;
        const double share = first + copysign(by, p[1].share - first);
        const double part = (share - p->share) / (p[1].share - p->share);
        return MIN(p->run_ns + (int64_t)(part * (double)(p[1].run_ns - p->run_ns)), to_ns);
    }
    return to_ns;
}

int64_t model_schedule_source_ns(const model_schedule *s, int64_t run_ns)
{
    const point *p = schedule_point_at(s, run_ns, false);
    double t = (double)(run_ns - p->run_ns);
    return p->source_ns + (int64_t)(t * (p->share + slope(s, p) * t / 2));
}

/* Solves share * t + slope * t^2 / 2 = passed for t, in a form that stays accurate if the slope is
 * near 0. */
int64_t model_schedule_run_ns(const model_schedule *s, int64_t source_ns)
{
    if (source_ns == SIM_NEVER)
        return SIM_NEVER;
    const point *p = schedule_point_at(s, source_ns, true);
    double passed = (double)(source_ns - p->source_ns);
    if (passed <= 0)
        return p->run_ns;
    double root = sqrt(fmax(p->share * p->share + 2 * slope(s, p) * passed, 0));
    double t = 2 * passed / (p->share + root);
    if (!is_last(s, p))
        return p->run_ns + (int64_t)fmin(t, (double)(p[1].run_ns - p->run_ns));
    return t < 0x1p60 ? p->run_ns + (int64_t)t : SIM_NEVER;
}
