/* Metrics of each class of nodes, [nodes NAME], and of each [site NAME], under names such as
 * loss_ratio@commuters. Nodes without a class form one more class. A packet counts for the site
 * where its node is when the packet is delivered or lost, or for the last site of a node that has
 * left.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/metrics_classes.h"

#include <math.h>

#include "models/config/config_nodes.h"
#include "models/hosts/mn_host.h"
#include "models/hosts/movement.h"
#include "models/measure/downloads.h"
#include "models/measure/measure_failures.h"
#include "models/measure/recorders.h"

typedef struct node_class {
    const char *name;
    uint64_t moves, sent, lost;
    model_histogram delay;
    bool has_measured_outages;              /* the outages of some of its nodes are measured */
    GArray *outages;                        /* model_outage */
    model_downtime_sum downtime;
    /* Nodes have spent stayed_ns + n_present * now at a site since the warm-up. */
    __int128 stayed_ns;
    int64_t n_present;
} node_class;

/* Where a node is, in a run with sites and failures. */
typedef struct site_visit {
    uint32_t site_of_period[2];             /* by direction */
    bool is_present;
} site_visit;

typedef struct classes {
    const model_measure *m;
    uint32_t n;
    node_class *all;                        /* by class; then nodes without a class; then sites */
    uint32_t *of_node;
    const model_sites *sites;               /* may be NULL */
    uint32_t *site_of_node;                 /* the last site, if the node has left */
    node_class *of_site;
    site_visit *visits;                     /* by node; may be NULL */
} classes;

/* The class of a flow's node, or the site where the node is. NULL if the packet does not count. */
static node_class *packet_class_of(const classes *c, uint32_t flow, int64_t created_ns, bool site)
{
    if (flow == SIM_NO_FLOW || created_ns < c->m->setup.warm_up_ns || (site ? !c->sites : !c->n))
        return NULL;
    uint32_t node = c->m->setup.net->flows[flow].node;
    return site ? &c->of_site[c->site_of_node[node]] : &c->all[c->of_node[node]];
}

static int64_t measured_now_ns(const model_measure *m)
{
    return MAX(sim_now(m->setup.net->engine), m->setup.warm_up_ns);
}

static void set_site_presence(const classes *c, uint32_t node, bool is_present)
{
    if (!c->visits)
        return;
    node_class *site = &c->of_site[c->site_of_node[node]];
    const int change = is_present - c->visits[node].is_present;
    c->visits[node].is_present = is_present;
    site->n_present += change;
    site->stayed_ns -= (__int128)change * measured_now_ns(c->m);
    site->has_measured_outages |= is_present && c->m->failures->nodes[node].watched;
}

static double site_node_seconds(const model_measure *m, const node_class *site)
{
    return (double)(site->stayed_ns + (__int128)site->n_present * measured_now_ns(m)) / 1e9;
}

static void classes_moved(void *self, uint32_t node, uint32_t cell, const model_leg *leg)
{
    const classes *c = self;
    (void)leg;
    set_site_presence(c, node, false);
    if (!c->sites || cell == MODEL_NO_CELL_HERE)
        return;
    c->site_of_node[node] = c->sites->of_cell[cell];
    set_site_presence(c, node, c->m->setup.places->nodes[node].started);
}

void model_classes_begin_period(const model_measure *m, uint32_t node, bool to_node)
{
    const classes *c = m->classes;
    if (c && c->visits)
        c->visits[node].site_of_period[to_node] = c->site_of_node[node];
}

static void add_class_period(node_class *x, const model_downtime_sum *period,
                             const model_outage *outage)
{
    model_downtime_add(&x->downtime, period);
    if (outage)
        g_array_append_vals(x->outages, outage, 1);
}

void model_classes_add_period(const model_measure *m, uint32_t node, bool to_node,
                              const model_downtime_sum *period, const model_outage *outage)
{
    const classes *c = m->classes;
    if (c && c->n > 0)
        add_class_period(&c->all[c->of_node[node]], period, outage);
    if (c && c->visits)
        add_class_period(&c->of_site[c->visits[node].site_of_period[to_node]], period, outage);
}

/* Count a packet as sent when it is delivered or lost, or when the run ends. */
static void add_sent(void *self, const sim_packet *packet)
{
    for (int site = 0; site < 2; site++) {
        node_class *of = packet_class_of(self, packet->flow, packet->created_ns, site);
        if (of)
            of->sent += packet->count;
    }
}

static void classes_delivered(void *self, const sim_packet *packet, bool to_node)
{
    const classes *c = self;
    (void)to_node;
    add_sent(self, packet);
    if (packet->agent == 0)
        return;         /* no agent has tunnelled the packet */
    for (int site = 0; site < 2; site++) {
        node_class *of = packet_class_of(c, packet->flow, packet->created_ns, site);
        if (of)
            model_histogram_add_n(&of->delay, sim_now(c->m->setup.net->engine) - packet->created_ns,
                                  packet->count);
    }
}

static void classes_lost(void *self, sim_id where, const sim_packet *packet, unsigned cause)
{
    (void)where;
    (void)cause;
    add_sent(self, packet);
    for (int site = 0; site < 2; site++) {
        node_class *of = packet_class_of(self, packet->flow, packet->created_ns, site);
        if (of)
            of->lost += packet->count;
    }
}

static void put_of_class(const model_measure *m, const node_class *x, const char *metric,
                         double value)
{
    g_autofree char *name = g_strconcat(metric, "@", x->name, NULL);
    put_run(m, name, value);
}

/* x: class i, or a site. Sites do not count moves and downloads. */
static void write_class(const classes *c, const model_measure *m, const node_class *x, uint32_t i)
{
    bool site = x >= c->of_site;
    double s = site ? site_node_seconds(m, x)
        : model_movement_class_seconds(m->setup.places, i, sim_now(m->setup.net->engine));
    bool has_failed = x->has_measured_outages && m->failures->all->len > 0;
    bool has_downloads = !site && m->download_times;
    model_download_times downloads = has_downloads
        ? model_download_times_of(m->download_times, c->of_node, i)
        : (model_download_times){.mean_s = NAN, .p99_s = NAN};
    const model_survival outages = has_failed
        ? model_survival_of(x->outages, NULL, 0)
        : (model_survival){.mean_s = NAN};
    const struct { const char *metric; double value; } values[] = {
        {"loss_ratio", model_metric_ratio((double)x->lost, (double)x->sent)},
        {"lost_packets", (double)x->lost},
        {"sent_packets", (double)x->sent},
        {"delay_mean", model_mean_s(&x->delay)},
        {"delay_p99", model_quantile_s(&x->delay, 990000)},
        {"moves_per_mn_hour", site || m->setup.moves_are_free
            ? NAN : model_metric_ratio((double)x->moves, s / 3600)},
        {"failure_outage_mean", outages.mean_s},
        {"download_time_mean", downloads.mean_s},
        {"download_time_p99", downloads.p99_s},
    };
    for (size_t k = 0; k < G_N_ELEMENTS(values); k++)
        put_of_class(m, x, values[k].metric, values[k].value);
    g_autofree char *suffix = g_strconcat("@", x->name, NULL);
    if (m->failures)
        model_downtime_put(m, &x->downtime, s, suffix);
    if (has_failed)
        put_of_class(m, x, "failure_unobserved_time", outages.n > 0 ? 0 : NAN);
    if (has_downloads) {
        put_of_class(m, x, "downloads", downloads.completed);
        put_of_class(m, x, "downloads_unfinished", downloads.unfinished);
    }
}

static void classes_finish(void *self, const model_measure *m)
{
    const classes *c = self;
    for (uint32_t i = 0; c->n > 0 && i < m->setup.n_nodes; i++) {
        node_class *x = &c->all[c->of_node[i]];
        x->moves += model_measure_moves(m, i);
        x->has_measured_outages |= m->failures && m->failures->nodes[i].watched;
    }
    sim_packet_pool_each(m->setup.net->packets, add_sent, self);
    for (uint32_t i = 0; i < c->n; i++)
        write_class(c, m, &c->all[i], i);
    for (uint32_t i = 0; c->sites && i < c->sites->n; i++)
        write_class(c, m, &c->of_site[i], i);
}

static void *classes_begin(model_measure *m)
{
    const model_settings *s = m->setup.places ? m->setup.places->run->settings : NULL;
    if (!s || (s->n_classes == 0 && !s->sites))
        return NULL;
    classes *c = m->classes = g_new0(classes, 1);
    uint32_t n_sites = s->sites ? s->sites->n : 0;
    c->m = m;
    c->sites = s->sites;
    c->all = g_new0(node_class, s->n_classes + 1 + n_sites);
    c->of_site = &c->all[s->n_classes + 1];
    for (uint32_t i = 0; i < n_sites; i++)
        c->of_site[i].name = model_site_name(s->sites, i);
    for (node_class *x = c->all; x < c->of_site + n_sites; x++)
        x->outages = g_array_new(FALSE, FALSE, sizeof(model_outage));
    c->visits = s->sites && m->failures ? g_new0(site_visit, m->setup.n_nodes) : NULL;
    c->of_node = g_new(uint32_t, m->setup.n_nodes);
    c->site_of_node = s->sites ? g_new0(uint32_t, m->setup.n_nodes) : NULL;
    for (uint32_t i = 0; i < s->n_classes; i++)
        c->all[i].name = s->classes[i].section->name;
    c->all[s->n_classes].name = model_settings_class_named(s, "others") ? "no class" : "others";
    for (uint32_t i = 0; s->n_classes > 0 && i < m->setup.n_nodes; i++) {
        uint32_t class = c->of_node[i] = model_settings_class_index(s, i);
        c->n = MAX(c->n, class + 1);
        sim_put(m->setup.sink, node_class, &(sim_row_node_class){
            .mn_id = model_measure_node_id(m, i), .class = c->all[class].name});
    }
    return c;
}

static void free_classes(void *self)
{
    classes *c = self;
    for (node_class *x = c->all; x < c->of_site + (c->sites ? c->sites->n : 0); x++) {
        model_histogram_clear(&x->delay);
        g_array_unref(x->outages);
    }
    g_free(c->visits);
    g_free(c->all);
    g_free(c->of_node);
    g_free(c->site_of_node);
    g_free(c);
}

static const model_observer_class observer = {
    .delivered = classes_delivered, .lost = classes_lost, .moved = classes_moved};

const model_recorder model_recorder_classes = {
    .begin = classes_begin, .observer = &observer, .finish = classes_finish, .free = free_classes};
