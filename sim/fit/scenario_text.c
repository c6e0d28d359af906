/* See scenario_text.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/scenario_text.h"

#include <math.h>

#include "analysis/base/each.h"
#include "analysis/base/format.h"
#include "sim/common/say.h"
#include "sim/fit/scenario_lines.h"

/* A run of this many sessions takes about a second. Larger networks get a sample. */
enum { MANY_SESSIONS = 10000 };

typedef struct fitted_text {
    const sim_fitted_demand *demand;
    const sim_fitted_anchors *anchors;
    sim_fit_approximations approximations;
    GString *out;
} fitted_text;

static void put_comment_lines(GString *out, const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (char **line = lines; *line; line++)
        if (**line)
            g_string_append_printf(out, "# %s\n", *line);
}

bool sim_fitted_is_large(const sim_fit_result *fit)
{
    return fit->demand->sessions >= MANY_SESSIONS;
}

/* Runs of a small network are quick and differ much, so it gets more replications. */
char *sim_fitted_next_command(const sim_fit_result *fit, const char *path)
{
    return g_strdup_printf(
        "mip6sim compare %s %s-p %s", sim_cli_quote(path), sim_fitted_is_large(fit) ? "" : "-r 20 ",
        fit->demand->sites ? "assign:nearest-with-room,assign:least-load"
                           : "assign:round-robin,assign:least-load,assign:better-of-two");
}

static void put_fitted_head(const fitted_text *t, const sim_fit_result *fit, const char *path)
{
    const sim_fit_texts *texts = fit->texts;
    const bool has_sites = t->demand->sites;
    g_autofree char *name = g_path_get_basename(path);
    g_autofree char *compare = sim_fitted_next_command(fit, name);
    guint most = 0;
    for (guint i = 0; i < (has_sites ? t->demand->sites->len : 1); i++)
        most = MAX(most, t->anchors->counts[i]);
    const char *file = sim_cli_quote(name);
    g_string_append(t->out, "# The busy hour of measured demand, fitted by `mip6sim new --from`.\n"
                            "# Anchors are home agents here, and sessions are mobile nodes.\n#\n");
    put_comment_lines(t->out, texts->report->str);
    ANALYSIS_EACH(const char, warning, texts->public_warnings) {
        g_autoptr(GString) text = g_string_new(NULL);
        g_autofree char *clean = sim_cli_clean(warning, "");
        sim_cli_add_line(text, 20, "warning", clean);
        put_comment_lines(t->out, text->str);
    }
    g_string_append_printf(
        t->out, "#\n# The measurements do not give the values marked ASSUMED: correct them. Then:\n"
        "#\n#   %s\n#   mip6sim plan %s --vary %s..%u%s --failures %s "
        "--require 'loss_ratio<0.1 %%'\n",
        compare, file, has_sites ? "'site *.agents=1" : "home-agents.count=2", 2 * most + 4,
        has_sites ? "'" : "", has_sites ? "site" : "1");
}

static void put_fitted_anchors(const fitted_text *t)
{
    GString *out = t->out;
    g_string_append(out, "\n[home-link]\n");
    sim_put_key(out, "dad", "off", "anchors need no duplicate address detection");
    g_string_append(out, "\n[home-agents]\n");
    if (!t->demand->sites)
        sim_put_key(out, "count", analysis_print("%u", t->anchors->all), t->anchors->count_from);
    sim_put_key(out, "capacity", sim_fit_rate_text(t->anchors->capacity_bps),
                analysis_print("per anchor, both directions; %s", t->anchors->capacity_from));
    /* A shorter buffer than this would lose packets at any load. */
    const double least_kb = 250, buffer_kb = t->anchors->capacity_bps * 0.02 / 8e3;
    sim_put_key(out, "queue-limit", "unlimited", NULL);
    sim_put_key(out, "queue-limit-bytes", analysis_print("%.0f kB", fmax(buffer_kb, least_kb)),
                buffer_kb < least_kb ? "ASSUMED" : "ASSUMED: 20 ms");
    sim_put_key(out, "tunnel-overhead", "36 B", "ASSUMED: GTP-U; WireGuard has 60 B");
    sim_put_key(out, "signalling-priority", "on", "signalling has a separate path");
    sim_put_key(out, "ra-min-interval", "1 s", "ASSUMED: load reports are 1 s to 3 s apart");
}

static guint cells_of_site(const sim_measured_site *site, double all_bps, guint cells)
{
    return (guint)fmax(round(site->bps / all_bps * cells), 1);
}

/* Sessions are assigned to the cells round-robin, so many cells would fill unevenly. This returns
 * the fewest cells that give each site its share of the traffic within two percentage points. */
static guint cells_for_shares(const sim_fitted_demand *demand)
{
    guint cells = demand->sites->len;
    for (; cells < MIN(50, demand->sessions / 4); cells++) {
        double sum = 0, error = 0;
        ANALYSIS_EACH(const sim_measured_site, site, demand->sites)
            sum += cells_of_site(site, demand->bps, cells);
        ANALYSIS_EACH(const sim_measured_site, site, demand->sites)
            error = fmax(error, fabs(cells_of_site(site, demand->bps, cells) / sum -
                                     site->bps / demand->bps));
        if (error <= 0.02)
            break;
    }
    return cells;
}

/* Returns the number of cells. */
static guint put_fitted_sites(const fitted_text *t)
{
    const guint cells = cells_for_shares(t->demand);
    guint first = 0;
    for (guint i = 0; i < t->demand->sites->len; i++) {
        const sim_measured_site *site = t->demand->sites->pdata[i];
        const guint n = cells_of_site(site, t->demand->bps, cells);
        g_string_append_printf(t->out, "\n[site %s]\n", site->name);
        sim_put_key(t->out, "agents", analysis_print("%u", t->anchors->counts[i]),
                    t->anchors->count_from);
        sim_put_key(t->out, "cells", n > 1 ? analysis_print("%u-%u", first, first + n - 1)
                                           : analysis_print("%u", first),
                    "its share of the sessions follows that of the throughput");
        sim_put_key(t->out, "delay", "4 ms", "ASSUMED: to the core, one way");
        first += n;
    }
    g_string_append(t->out, "\n[mobility]\n");
    sim_put_key(t->out, "placement", "cells", "each cell has the same number of sessions");
    return first;
}

static void put_fitted_sessions(const fitted_text *t)
{
    const sim_fitted_demand *demand = t->demand;
    GString *out = t->out;
    g_string_append(out, "\n[mobile-nodes]\n");
    sim_put_key(out, "count", analysis_print("%.0f", demand->sessions),
                analysis_print("sessions present: %s", demand->sessions_from));
    const char *scale = analysis_print("%" G_GINT64_FORMAT, t->approximations.scale);
    if (t->approximations.scale > 1)
        sim_put_key(out, "scale", scale, analysis_print("simulate one session in %s; lower it if "
                                                        "you add anchors", scale));
    sim_put_key(out, "session-length", sim_fit_time_text(demand->length_s), demand->length_from);
    if (t->approximations.steady_start)
        sim_put_key(out, "steady-start", "on", "start with sessions placed as in the steady state");
    sim_put_key(out, "setup-time", "500 ms", "a session registers before it sends");
    sim_put_key(out, "refresh-phase", "random", "sessions do not refresh their bindings in phase");
    sim_put_key(out, "discovery", "direct", "anchors have no anycast address");
    sim_put_key(out, "failure-detection", "5 s", "ASSUMED: by heartbeats");
}

/* site: NULL if there are no sites. */
static void put_fitted_traffic(const fitted_text *t, const char *site, double bps)
{
    const sim_spread spread = t->demand->spread;
    GString *out = t->out;
    g_string_append_printf(out, "\n[traffic%s%s]\n", site ? " " : "", site ? site : "");
    if (site)
        sim_put_key(out, "site", site, NULL);
    sim_put_key(out, "model", "poisson", NULL);
    sim_put_key(out, "rate", sim_fit_rate_text(bps), "measured: all sessions, both directions");
    if (spread.active_percent < 100)
        sim_put_key(out, "nodes", analysis_print("%d %%", spread.active_percent),
                    "fitted: the other sessions are nearly idle");
    sim_put_key(out, "rates", spread.sigma > 0 ? "lognormal" : "equal",
                spread.sigma > 0 ? NULL : t->demand->spread_from);
    if (spread.sigma > 0)
        sim_put_key(out, "rate-spread", analysis_print("%.2f", spread.sigma),
                    t->demand->spread_from);
    sim_put_key(out, "packet-size", "1000 B", "ASSUMED");
    sim_put_key(out, "direction", "both", NULL);
    if (t->approximations.fluid_mode)
        sim_put_key(out, "step", "4 s", "fluid mode: run time does not depend on the rates");
}

char *sim_fitted_scenario(const sim_fit_result *fit, const sim_fit_request *request,
                          const char *path, sim_fit_approximations approximations)
{
    const sim_fitted_demand *demand = fit->demand;
    GString *out = g_string_new(NULL);
    const fitted_text t = {demand, &fit->anchors, approximations, out};
    put_fitted_head(&t, fit, path);
    g_string_append(out, "\n[scenario]\n");
    sim_put_key(out, "duration", analysis_print("%.9g s", demand->duration_s),
                "a part of the busy hour; replications give others");
    sim_put_key(out, "warm-up",
                analysis_print("%.0f s", fmin(SIM_FITTED_WARM_UP_S, 0.6 * demand->duration_s)),
                "excluded from results");
    put_fitted_anchors(&t);
    const guint cells = demand->sites ? put_fitted_sites(&t) : 0;
    g_string_append(out, "\n[access]\n");
    if (cells > 0)
        sim_put_key(out, "routers", analysis_print("%u", cells), "one for each cell");
    sim_put_key(out, "l2-delay", "0 s", "a session starts with its link already up");
    sim_put_key(out, "movement-detection", "0 s", NULL);
    put_fitted_sessions(&t);
    if (demand->sites)
        ANALYSIS_EACH(const sim_measured_site, site, demand->sites)
            put_fitted_traffic(&t, site->name, site->bps);
    else
        put_fitted_traffic(&t, NULL, demand->bps);
    sim_put_policy(out, request->policy ? request->policy
                      : demand->sites ? "assign:nearest-with-room" : "assign:least-load");
    return g_string_free(out, FALSE);
}
