/* models/config/config_nodes: classes of nodes, which do not overlap.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/config_nodes.h"
#include "world_fixture.h"

static const char two[] = "[nodes cars]\ncount = 7\nmodel = random-waypoint\nlifetime = 60 s\n"
                          "[nodes sensors]\ncount = 5\nunmodified = 100 %\n"
                          "[traffic video]\nclass = cars\n[mobile-nodes]\nlifetime = 80 s\n";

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

Test(models_classes, each_node_has_one_class_at_most)
{
    for (int others = 0; others <= 3; others += 3) {
        g_autofree char *text = others ? g_strdup_printf("%scount = %d\n", two, others)
                                       : g_strdup(two);
        char *refused = NULL;
        GError *error = NULL;
        g_autoptr(sim_config) config = config_from(text, &refused);
        cr_assert_not_null(config, "%s", refused);
        model_settings *s = model_settings_new(config, &error);
        cr_assert_not_null(s, "%s", error ? error->message : "");
        cr_assert_eq(model_nodes_count(config), others + 12);
        for (int i = 0; i < others + 14; i++) {
            const model_node_class *class = model_settings_class_of(s, (uint32_t)i);
            const char *name = class ? class->section->name : "";
            const char *expected = i < others || i >= others + 12 ? ""
                                   : i < others + 7 ? "cars" : "sensors";
            cr_assert_str_eq(name, expected, "node %d", i);
        }
        cr_assert_eq(s->classes[0].own->lifetime_ns, 60 * SIM_SECOND_NS);
        cr_assert_eq(s->classes[1].own->lifetime_ns, 80 * SIM_SECOND_NS, "that of all nodes");
        model_settings_free(s);
    }
}

/* `explain` and others repeat a run from its results, which have the groups sorted by name. */
Test(models_classes, the_order_in_the_file_does_not_matter)
{
    static const char *const orders[] = {
        "[nodes cars]\ncount = 3\n[nodes bikes]\ncount = 2\n[traffic]\nclass = cars\n",
        "[traffic]\nclass = cars\n[nodes bikes]\ncount = 2\n[nodes cars]\ncount = 3\n"};
    char prints[2][33];
    for (int i = 0; i < 2; i++) {
        tally_sink t;
        tally_init(&t);
        cr_assert_eq(run_text(orders[i], 1, &t, prints[i]), SIM_STOP_END);
        tally_clear(&t);
    }
    cr_assert_str_eq(prints[0], prints[1]);
}

/* Classes have the keys of [mobility] and some of [mobile-nodes], which stay the ones to name. */
Test(models_classes, a_key_in_the_wrong_group_is_told_its_own)
{
    char *refused = NULL;
    cr_assert_null(config_from("[scenario]\nspeed-max = 5 m/s\n", &refused));
    cr_assert(strstr(refused, "it is a key of [mobility]"), "%s", refused);
    g_free(refused);
    cr_assert_null(config_from("[scenario]\nlifetime = 5 s\n", &refused));
    cr_assert(strstr(refused, "it is a key of [mobile-nodes]"), "%s", refused);
    g_free(refused);
}

Test(models_classes, what_cannot_be_is_refused)
{
    refuses("[traffic]\nclass = cars\n", "there is no [nodes cars]");
    refuses("[nodes cars]\nmodel = trace\n", "a class cannot use a trace");
    refuses("[nodes cars]\nmodel = commute\n", "[nodes cars]: model = commute needs clock-start");
}

/* ---- what is measured ----------------------------------------------------------------------- */

static const char busy[] =
    "[scenario]\nduration = 70 s\nwarm-up = 10 s\n[home-agents]\ncapacity = 1 Mbit/s\n"
    "queue-limit = 30 packets\n[policy]\nname = hybrid\nprofile = tuned\n[failure x]\nagent = ha1\n"
    "at = 30 s\nuntil = 45 s\n[traffic]\nload = 95 %%\nmodel = poisson\nrates = zipf\n"
    "[traffic web]\nmodel = downloads\nnode-rate = 10 kbit/s\nsize = 10 kB\n"
    "[nodes cars]\ncount = %d\nmodel = exponential-sojourn\nmean-sojourn = 10 s\n%s";

/* If all nodes are in one class, it has each value that the run has. */
Test(models_classes, a_class_of_all_nodes_has_the_figures_of_the_run)
{
    tally_sink t;
    char print[33];
    g_autofree char *text = g_strdup_printf(busy, 20, "");
    const model_metric *m;
    int n = 0;
    tally_init(&t);
    cr_assert_eq(run_text(text, 3, &t, print), SIM_STOP_END);
    for (size_t i = 0; (m = model_metric_at(i)) != NULL; i++) {
        g_autofree char *name = g_strconcat(m->name, "@cars", NULL);
        if (!m->per_class || g_strcmp0(m->only_per, "site") == 0)
            continue;
        double value = tally_metric_of(&t, name);
        cr_assert_float_eq(value, tally_metric_of(&t, m->name), 1e-9, "%s", name);
        /* No time of an outage goes unobserved, and all nodes recover. */
        const bool is_zero = g_str_equal(m->name, "failure_unobserved_time") ||
                             g_str_equal(m->name, "down_at_end");
        cr_assert((value > 0) != is_zero, "%s", name);
        n++;
    }
    cr_assert_geq(n, 7);
    cr_assert_null(g_hash_table_lookup(t.metrics, "loss_ratio@others"), "there are none");
    tally_clear(&t);
}

Test(models_classes, a_site_has_exactly_the_metrics_that_the_reference_promises)
{
    tally_sink t;
    char print[33];
    g_autofree char *text = g_strdup_printf(
        busy, 20, "[site lyon]\nagents = ha1\ncells = 0-2\nrate = 20 Mbit/s\n"
                  "[site nice]\nagents = ha0, ha2\ncells = 3\n");
    const model_metric *m;
    tally_init(&t);
    cr_assert_eq(run_text(text, 3, &t, print), SIM_STOP_END);
    for (size_t i = 0; (m = model_metric_at(i)) != NULL; i++) {
        g_autofree char *name = g_strconcat(m->name, "@lyon", NULL);
        const bool is_promised = m->per_class && g_strcmp0(m->only_per, "node class") != 0;
        if (is_promised || !(m->per_agent || m->per_node))      /* These repeat names of the run. */
            cr_assert(g_hash_table_contains(t.metrics, name) == is_promised, "%s", name);
    }
    tally_clear(&t);
}

/* Each packet counts for one class, and those of nodes without a class for the rest. The rest has
 * another name if a class is called `others`. */
Test(models_classes, classes_add_up_to_the_run)
{
    static const char *const sums[] = {"sent_packets", "lost_packets"};
    static const char *const others[] = {"sensors", "others"};
    static const char *const rest[] = {"others", "no class"};
    for (size_t k = 0; k < G_N_ELEMENTS(others); k++) {
        tally_sink t;
        char print[33];
        g_autofree char *more = g_strdup_printf("[nodes %s]\ncount = 8\n[mobile-nodes]\ncount = 4\n"
                                                "crowd = 3\ncrowd-start = 30 s\n", others[k]);
        g_autofree char *text = g_strdup_printf(busy, 8, more);
        tally_init(&t);
        cr_assert_eq(run_text(text, 3, &t, print), SIM_STOP_END);
        for (size_t i = 0; i < G_N_ELEMENTS(sums); i++) {
            g_autofree char *a = g_strconcat(sums[i], "@cars", NULL);
            g_autofree char *b = g_strconcat(sums[i], "@", others[k], NULL);
            g_autofree char *c = g_strconcat(sums[i], "@", rest[k], NULL);
            double all = tally_metric_of(&t, a) + tally_metric_of(&t, b) + tally_metric_of(&t, c);
            cr_assert_eq(all, tally_metric_of(&t, sums[i]), "%s", sums[i]);
        }
        tally_clear(&t);
    }
}
