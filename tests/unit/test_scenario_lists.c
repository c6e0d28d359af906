/* Lists and ranges: random sets of names and numbers are written in every accepted form, and read
 * back through keys, headers and overrides. SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "models/config/config_sites.h"
#include "sim/engine/list.h"
#include "sim/scenario/scenario.h"
#include "overrides.h"

#define PICK(rand, table) (table)[g_rand_int_range(rand, 0, G_N_ELEMENTS(table))]

static const char *const joints[] = {"-", "..", " - ", " .. ", "...", "\u2013", " to "};
static const char *const commas[] = {",", ", ", " , ", ",\t", ",\u00a0"};

/* Consecutive names: a stem, a number of some width, and a tail. */
typedef struct series {
    const char *stem, *tail;
    int width, first, last;
} series;

static void append_name(GString *text, const series *s, int number)
{
    g_string_append_printf(text, "%s%0*d%s", s->stem, s->width, number, s->tail);
}

static void append_series(GString *text, const series *s, GRand *rand)
{
    enum { COMMAS, BLANKS, ENDS, BRACKETS, BRACES, N_FORMS };
    int form = s->first < s->last ? g_rand_int_range(rand, 0, N_FORMS) : COMMAS;
    if (form == ENDS) {
        append_name(text, s, s->first);
        g_string_append(text, PICK(rand, joints));
        append_name(text, s, s->last);
    } else if (form == BRACKETS || form == BRACES) {
        g_string_append_printf(text, form == BRACES ? "%s{%0*d..%0*d}%s" : "%s[%0*d-%0*d]%s",
                               s->stem, s->width, s->first, s->width, s->last, s->tail);
    } else {
        for (int i = s->first; i <= s->last; i++) {
            g_string_append(text, i == s->first ? "" : form == BLANKS ? " " : PICK(rand, commas));
            append_name(text, s, i);
        }
    }
}

/* Three series with different stems. */
static void random_series(GRand *rand, series all[3])
{
    static const char *const stems[3][3] = {
        {"gw", "upf-", "Zürich_"}, {"dc1-gw", "node.", "x"}, {"lma", "r2d", "Edge"}};
    static const char *const tails[] = {"", "", "", "a", ".example"};
    for (size_t i = 0; i < 3; i++) {
        int first = g_rand_int_range(rand, 0, 102);
        all[i] = (series){.stem = PICK(rand, stems[i]), .tail = PICK(rand, tails),
                          .width = g_rand_int_range(rand, 1, 4), .first = first,
                          .last = first + g_rand_int_range(rand, 0, 5)};
    }
}

static char *random_list(GRand *rand, const series *all, size_t n)
{
    GString *text = g_string_new(NULL);
    for (size_t i = 0; i < n; i++) {
        g_string_append(text, i ? PICK(rand, commas) : "");
        append_series(text, &all[i], rand);
    }
    g_string_append(text, g_rand_int_range(rand, 0, 4) == 0 ? "," : "");
    return g_string_free(text, FALSE);
}

/* "NAME=7 NAME=10 ": the agents of a scenario, with their capacities in Mbit/s. */
static char *agents_in(const char *path, const char *text, const char *override)
{
    FILE *file = fopen(path, "w");
    cr_assert(file && fputs(text, file) >= 0 && fclose(file) == 0);
    const sim_override o = set_option(override);
    sim_request request = {.file = path, .overrides = &o, .n_overrides = override != NULL};
    request.groups = model_groups(&request.n_groups);
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autoptr(sim_config) config = sim_scenario_read(&request, errors);
    g_autoptr(GError) error = NULL;
    model_settings *s = config ? model_settings_new(config, &error) : NULL;
    if (!s)
        return g_strdup((error ? error : (GError *)errors->pdata[0])->message);
    GString *out = g_string_new(NULL);
    for (uint32_t i = 0; i < s->n_agents; i++)
        g_string_append_printf(out, "%s=%d ", s->agents[i].name,
                               (int)(s->agents[i].own.capacity_bps / 1000000));
    model_settings_free(s);
    return g_string_free(out, FALSE);
}

Test(scenario_lists, random_names_read_back_in_every_form)
{
    g_autofree char *folder = g_dir_make_tmp("mip6sim-XXXXXX", NULL);
    g_autofree char *path = g_build_filename(folder, "x.ini", NULL);
    g_autoptr(GRand) rand = g_rand_new_with_seed(1);
    for (int round = 0; round < 300; round++) {
        series all[3];
        random_series(rand, all);
        size_t n = 1 + g_rand_int(rand) % 3, chosen = 1 + g_rand_int(rand) % n;
        g_autoptr(GString) expected = g_string_new(NULL);
        for (size_t i = 0; i < n; i++)
            for (int k = all[i].first; k <= all[i].last; k++) {
                append_name(expected, &all[i], k);
                g_string_append(expected, i < chosen ? "=7 " : "=10 ");
            }
        g_autofree char *names = random_list(rand, all, n), *some = random_list(rand, all, chosen);
        const char *key = g_rand_boolean(rand) ? "[home-agents]\nnames"
                                               : "[site s]\ncells = 0-3\nagents";
        bool in_file = g_rand_boolean(rand);
        g_autofree char *header = g_strdup_printf("[home-agent %s]\ncapacity = 7 Mbit/s\n", some);
        g_autofree char *set = g_strdup_printf("home-agent %s.capacity=7 Mbit/s", some);
        g_autofree char *text = g_strdup_printf("%s = %s\n%s", key, names, in_file ? header : "");
        g_autofree char *found = agents_in(path, text, in_file ? NULL : set);
        cr_assert_str_eq(found, expected->str, "%s%s\ngives %s", text, in_file ? "" : set, found);
    }
    cr_assert_eq(remove(path), 0);
    cr_assert_eq(remove(folder), 0);
}

Test(scenario_lists, random_numbers_read_back_in_every_form)
{
    g_autoptr(GRand) rand = g_rand_new_with_seed(2);
    for (int round = 0; round < 300; round++) {
        g_autoptr(GString) text = g_string_new(NULL);
        g_autoptr(GArray) ranges = g_array_new(FALSE, FALSE, sizeof(sim_list_range));
        sim_list_range expected[4];
        const char *stem = g_rand_boolean(rand) ? "ar" : "";
        for (size_t i = 0; i < G_N_ELEMENTS(expected); i++) {
            int first = g_rand_int_range(rand, 0, 200), last = first + g_rand_int_range(rand, 0, 3);
            expected[i] = (sim_list_range){(uint64_t)first, (uint64_t)last};
            g_string_append_printf(text, "%s%d", stem, first);
            if (last > first)
                g_string_append_printf(text, "%s%s%d", PICK(rand, joints), stem, last);
            g_string_append(text, g_rand_boolean(rand) ? " " : PICK(rand, commas));
        }
        cr_assert_null(sim_list_numbers(text->str, "ar", ranges), "%s", text->str);
        cr_assert_eq(ranges->len, G_N_ELEMENTS(expected), "%s", text->str);
        cr_assert_arr_eq(ranges->data, expected, sizeof expected, "%s", text->str);
    }
}

Test(scenario_lists, what_is_not_clearly_a_name_is_refused)
{
    static const char *const all[][2] = {
        {"4 ; two spare", "begins with #"}, {"gw1; gw2", "by commas"}, {"a, b; c", "by commas"},
        {"\"4\"", "without quotes"}, {"'a', 'b'", "without quotes"}, {"[a, b]", "brackets"},
        {"gw[1,3]", "brackets"}, {"4 agents", "as a number"}, {"2.5", "as a number"},
        {"2-4", "as a number"}, {"-1", "as a number"}, {"4x", "as a number"},
        {"two", "as a number"}, {"east west", "by commas"}, {"a, b and c", "by commas"},
        {"gw1-4", "a range or a name"}, {"gw1-4, gw7", "a range or a name"},
        {"gw4-gw1", "ends before"}, {"gw01-gw4", "leading zeros"}, {"gw1-gw04", "leading zeros"},
        {"gw1:gw4", "write a range"}, {"gw1|gw2", "write a range"}, {"gw1-GW4", "write a range"},
        {"gw1, ..., gw4", "write a range"}, {"gwa-gwd", "write a range"},
        {"gw1-gw70000", "at most 65534"}, {"a,, b", "missing"}, {"a|b", "by commas"},
        {"dc1-gw1-3", "a range or a name"}, {"10.0.0.1-4, x", "a range or a name"},
        {"dc1-gw1-gw3", "write a range"}, {"gw(1-4)", "write a range"}, {"${N}", "not expanded"},
        {"gw1-gw4, !gw2", "exclude"}, {"a, not b", "exclude"}, {"a, b % spare", "begins with #"},
        {"twelve", "as a number"}, {"gw\u00d74", "as a number"}};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
        g_autofree char *problem = sim_list_names(all[i][0], names);
        cr_expect(problem && strstr(problem, all[i][1]), "%s: %s", all[i][0],
                  problem ? problem : "accepted");
    }
}

Test(scenario_lists, unusual_names_stay_as_they_are)
{
    static const char *const all[] = {
        "New York, Los Angeles", "New York,", "dc1-1, dc1-2", "dc1-2, dc1-3", "a1-b2", "5g-upf",
        "gw[0], gw[1]", "1, 2, 3", "10.0.0.1, 10.0.0.2", "north-east", "ha1, ha01", "dc-a, dc-b",
        "a+b,", "dc1-gw1-3,", "dc1-r1-1, dc1-r1-2", "eu-west-1a, eu-west-1b"};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
        g_autofree char *problem = sim_list_names(all[i], names);
        cr_assert_null(problem, "%s", problem);
        g_autofree char *again = sim_list_print_names(names);
        cr_expect_str_eq(again, all[i]);
    }
}
