/* Tests how vehicles, persons and containers are told apart in SUMO's CSV.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "tests/unit/trace_support.h"

#define SUMO "@id;@type;@lane;@edge;@tag"

static const char *const prefixes[] = { "", "vehicle_", "person_", "container_" };

/* Each @ in `columns` stands for the prefix. */
static GString *new_table(const char *prefix, const char *columns)
{
    GString *table = g_string_new(NULL);
    g_string_printf(table, "time;@x;@y;%s\n", columns);
    g_string_replace(table, "@", prefix, 0);
    return table;
}

/* Appends `rows`, which blanks separate, to each time step of [from, to). */
static void add_steps(GString *table, int from, int to, const char *rows)
{
    g_auto(GStrv) each = g_strsplit(rows, " ", 0);
    for (int t = from; t < to; t++)
        for (char **row = each; *row != NULL; row++)
            g_string_append_printf(table, "%d;%d;500;%s\n", t, t, *row);
}

/* Expects exactly these nodes, and a warning about `no_lane` rows unless that is 0. */
static void expect_table(const GString *table, bool persons, const char *names, int no_lane)
{
    g_auto(GStrv) each = g_strsplit(names, " ", 0);
    g_autofree char *note = g_strdup_printf("trace-no-lane %d", no_lane);
    for (int gzip = 0; gzip < 2; gzip++) {
        g_autoptr(GError) error = NULL;
        trace_run *run = trace_open_text(table->str, table->len, gzip,
                                         (trace_options){ .persons = persons }, &error);
        cr_assert(run != NULL, "%s\n%.300s", error->message, table->str);
        cr_expect(run->n == g_strv_length(each), "%u nodes in\n%.300s", run->n, table->str);
        for (char **name = each; *name != NULL; name++)
            cr_expect(trace_node(run, *name) < run->n);
        if (no_lane > 0)
            trace_expect_note(run, note);
        else
            trace_expect_no_note(run, "trace-no-lane *");
        trace_free(run);
    }
}

static void expect_vehicles(const char *prefix, const char *columns, const char *rows,
                            const char *names)
{
    g_autoptr(GString) table = new_table(prefix, columns);
    add_steps(table, 0, 2, rows);
    expect_table(table, false, names, 0);
}

Test(models_trace_kinds, neither_order_nor_prefix_matters)
{
    static const struct { const char *rows[3]; int no_lane; } cases[] = {
        {{"1;bus;e_0;;", "1;adult;;e_2;", "1;DEFAULT_CONTAINERTYPE;;e;"}, 2},
        {{"1;bus;e_0;;", "1;DEFAULT_PEDTYPE;;e;", "1;DEFAULT_CONTAINERTYPE;;e;"}, 0},
        {{"1;bus;e_0;;vehicle", "1;adult;;e;person", "1;box;;e;container"}, 0},
        {{"1;bus;;e;vehicle", "1;adult;;e;person", "1;box;;e;container"}, 0},
        {{"1;DEFAULT_VEHTYPE;;e;", "1;DEFAULT_PEDTYPE;;e;", "1;DEFAULT_CONTAINERTYPE;;e;"}, 0},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        for (size_t p = 0; p < G_N_ELEMENTS(prefixes); p++) {
            for (int order = 0; order < 6; order++) {
                g_autoptr(GString) table = new_table(prefixes[p], SUMO);
                for (int t = 0; t < 2; t++)
                    for (int k = 0; k < 3; k++)
                        add_steps(table, t, t + 1,
                                  cases[i].rows[(order < 3 ? order + k : order - k) % 3]);
                expect_table(table, false, "1", cases[i].no_lane);
                expect_table(table, true, "1 person:1 container:1", 0);
            }
        }
    }
}

/* The vehicle is several blocks into the file, and never meets the person that has its id. */
Test(models_trace_kinds, late_vehicle)
{
    g_autoptr(GString) table = new_table("", SUMO);
    add_steps(table, 0, 10000, "1;adult;;e; 2;adult;;e;");
    add_steps(table, 10000, 10002, "1;bus;e_0;;");
    expect_table(table, false, "1", 20000);
    expect_table(table, true, "1 person:1 person:2", 0);
}

Test(models_trace_kinds, mesoscopic_vehicles_stay)
{
    expect_vehicles("vehicle_", SUMO, "a;bus;;e; b;car;;e;", "a b");
    expect_vehicles("vehicle_", SUMO, "p;DEFAULT_PEDTYPE;;e; a;bus;;e;", "a");
    expect_vehicles("vehicle_", SUMO, "a;DEFAULT_VEHTYPE;;e; b;car;e_0;;", "a b");
    expect_vehicles("vehicle_", "@id;@lane;@edge;person_id;person_x;person_y",
                    "a;;e;;; b;e_0;;p;1;1", "a b");
}

Test(models_trace_kinds, pedestrians_only)
{
    expect_vehicles("", "id;type", "a;DEFAULT_PEDTYPE b;DEFAULT_PEDTYPE", "a b");
    expect_vehicles("", SUMO, "a;DEFAULT_PEDTYPE;;e;person b;adult;;e;person", "a b");
    expect_vehicles("", SUMO, "a;DEFAULT_PEDTYPE;;e; b;adult;;e;", "a b");
    expect_vehicles("person_", "@id;@tag", "a;pupil b;teacher", "a b");
}

Test(models_trace_kinds, other_writers)
{
    expect_vehicles("", "id;tag", "a;tanker b;container c;bus", "a b c");
    expect_vehicles("", "id;edge;tag", "a;e;container b;e;tanker", "a b");
    expect_vehicles("", "id;lane;edge", "a;2;main b;;side c;1;", "a b c");
    g_autoptr(GString) table = new_table("person_", "@id;@lane;@edge");
    add_steps(table, 0, 2, "a;;park b;ring_0; c;;");
    expect_table(table, false, "b c", 2);
}

Test(models_trace_kinds, time_in_the_last_column)
{
    for (size_t p = 1; p < G_N_ELEMENTS(prefixes); p++) {
        g_autoptr(GString) table = g_string_new("@id;@x;@y;@type;@lane;@edge;timestep_time\n"
                                                "a;0;0;bus;e_0;;0\na;9;0;bus;e_0;;1\n");
        g_string_replace(table, "@", prefixes[p], 0);
        expect_table(table, false, "a", 0);
    }
}
