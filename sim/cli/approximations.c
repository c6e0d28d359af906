/* See approximations.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/cli/approximations.h"

#include "analysis/base/json.h"
#include "models/config/support.h"
#include "sim/common/say.h"

static const struct { const char *member, *title; } columns[MODEL_N_APPROXIMATIONS] = {
    [MODEL_FLUID] = {"fluid", "fluid mode"},
    [MODEL_SAMPLE] = {"sample", "sample"},
    [MODEL_STEADY_START] = {"steady_start", "steady-start"}};

static const char *support_word(model_support level)
{
    return level == MODEL_SUPPORTED ? "yes" : level == MODEL_UNSUPPORTED ? "warns"
         : level == MODEL_IGNORED ? "ignored" : "refused";
}

/* The reasons of a row, as sentences. Free with g_free. */
static char *feature_reasons(const model_feature *row)
{
    GString *text = g_string_new(NULL);
    for (int a = 0; a < MODEL_N_APPROXIMATIONS; a++)
        if (row->with[a].reason)
            g_string_append_printf(text, "%s%c%s: %s.", text->len > 0 ? " " : "",
                                   g_ascii_toupper(*columns[a].title), columns[a].title + 1,
                                   row->with[a].reason);
    return g_string_free(text, FALSE);
}

static void put_feature_json(const model_feature *row, GString *out)
{
    g_autofree char *reasons = feature_reasons(row);
    analysis_json_begin(out, 2, NULL, '{');
    analysis_json_text(out, "name", row->name);
    analysis_json_text(out, "help", reasons);
    analysis_json_text(out, "keys", row->keys);
    for (int a = 0; a < MODEL_N_APPROXIMATIONS; a++)
        analysis_json_text(out, columns[a].member, support_word(row->with[a].level));
    analysis_json_close(out, "}");
}

void sim_list_approximations(GString *out, bool json)
{
    enum { INDENT = 32 };
    size_t n;
    const model_feature *rows = model_features(&n);
    if (!json)
        g_string_append_printf(out, "%-9s%-9s%-14s%s\n", "fluid", "sample", "steady-start",
                               "feature");
    for (const model_feature *row = rows; row < rows + n; row++) {
        if (json) {
            put_feature_json(row, out);
            continue;
        }
        g_string_append_printf(out, "%-9s%-9s%-14s", support_word(row->with[MODEL_FLUID].level),
                               support_word(row->with[MODEL_SAMPLE].level),
                               support_word(row->with[MODEL_STEADY_START].level));
        sim_cli_add_words(out, INDENT, INDENT + 2, row->name);
    }
}
