/* Kaplan and Meier's estimate of how long outages last, although some had not ended.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/measure_failures.h"

/* By length. Of equal lengths, outages that have ended come first. */
static int by_length(const void *a, const void *b)
{
    const model_outage *x = a, *y = b;
    return x->ns != y->ns ? (x->ns < y->ns ? -1 : 1) : x->unfinished - y->unfinished;
}

static void come_down(double survival, double share, int64_t at, double *out)
{
    if (*out < 0 && survival <= share + 1e-9)
        *out = (double)at / 1e9;
}

model_survival model_survival_of(const GArray *outages, const uint32_t *class_of,
                                 uint32_t class_index)
{
    g_autofree model_outage *all = g_new(model_outage, outages->len);
    model_survival s = {0};
    for (guint i = 0; i < outages->len; i++) {
        const model_outage *o = &g_array_index(outages, model_outage, i);
        if (class_of && class_of[o->node] != class_index)
            continue;
        all[s.n++] = *o;
        s.unfinished += o->unfinished;
    }
    if (s.n == 0)
        return s;
    qsort(all, s.n, sizeof *all, by_length);
    s.median_s = s.p99_s = -1;
    double survival = 1;
    int64_t last = 0;
    for (guint i = 0, many = 1; i < s.n; i += many, many = 1) {
        while (!all[i].unfinished && i + many < s.n && by_length(&all[i], &all[i + many]) == 0)
            many++;
        s.mean_s += survival * (double)(all[i].ns - last) / 1e9;
        survival *= all[i].unfinished ? 1 : 1 - (double)many / (double)(s.n - i);
        come_down(survival, 0.5, all[i].ns, &s.median_s);
        come_down(survival, 0.01, all[i].ns, &s.p99_s);
        last = all[i].ns;
    }
    s.longest_s = (double)last / 1e9;
    return s;
}
