/* See watch.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/watch/watch.h"

#include <gio/gio.h>
#include <string.h>

#include "analysis/figures/figures.h"
#include "analysis/results/clock.h"
#include "analysis/explain/explain.h"
#include "analysis/base/files.h"
#include "analysis/base/format.h"
#include "analysis/base/json.h"
#include "analysis/plot/plot_draw.h"
#include "analysis/report/report_html.h"
#include "texts.h"                  /* watch_html, watch_css, watch_js: contents of the files */

bool analysis_watchable(analysis_results *r, int64_t run_id)
{
    return analysis_any(r, "SELECT 1 FROM cell WHERE run_id = %" G_GINT64_FORMAT, run_id) &&
           analysis_explains(r, run_id);
}

bool analysis_watch_fits(analysis_results *r, int64_t run_id, GError **error)
{
    double nodes = analysis_number(r, "SELECT count(*) FROM node WHERE kind = 'mobile-node'"
                                      " AND run_id = %" G_GINT64_FORMAT, run_id);
    bool fits = nodes <= ANALYSIS_WATCH_MOST_NODES;
    if (!fits)
        g_set_error(error, ANALYSIS_ERROR, ANALYSIS_ERROR_BAD, "a page can show %d mobile nodes, "
                    "and this run has %.0f" ANALYSIS_WATCH_FEWER, ANALYSIS_WATCH_MOST_NODES, nodes);
    return fits;
}

/* Compressed and in base64, to embed it in HTML. */
static char *packed(const GString *text)
{
    g_autoptr(GOutputStream) memory = g_memory_output_stream_new_resizable();
    g_autoptr(GZlibCompressor) gzip = g_zlib_compressor_new(G_ZLIB_COMPRESSOR_FORMAT_GZIP, 6);
    g_autoptr(GOutputStream) stream = g_converter_output_stream_new(memory, G_CONVERTER(gzip));
    g_output_stream_write_all(stream, text->str, text->len, NULL, NULL, NULL);
    g_output_stream_close(stream, NULL, NULL);
    GMemoryOutputStream *m = G_MEMORY_OUTPUT_STREAM(memory);
    return g_base64_encode(g_memory_output_stream_get_data(m),
                           g_memory_output_stream_get_data_size(m));
}

/* Returns the label of a run's group. It adds the replication if the runs differ in it, and the
 * loss, which may be NULL. */
static const char *watched_label(const analysis_subject *t, int64_t run_id, const char *loss)
{
    guint g = 0;
    while (!analysis_is_among(((const analysis_runs *)t->groups->pdata[g])->run_ids, run_id))
        g++;
    g_autofree char *replication = analysis_text(t->results,
        "SELECT ', replication ' || replication FROM run WHERE run_id = %" G_GINT64_FORMAT
        " AND (SELECT count(DISTINCT replication) FROM run WHERE run_id IN (%s)) > 1", run_id,
        t->ids);
    return analysis_print("%s%s%s%s", t->labels[g], replication ? replication : "",
                          loss ? ", " : "", loss ? loss : "");
}

/* Returns the title of the page, with the replication if all runs have the same. */
static const char *watched_title(const analysis_subject *t, const analysis_watch_options *options)
{
    g_autofree char *replication = analysis_text(t->results,
        "SELECT iif(count(DISTINCT replication) = 1, ', replication ' || min(replication), '')"
        " FROM run WHERE run_id IN (%s)", t->ids);
    return analysis_print("%s%s", options->title, replication ? replication : "");
}

/* The still picture has only the losses of these runs, so its caption adds the means over their
 * replications. The result is HTML; g_free. */
static char *still_losses(const analysis_subject *t, const analysis_watch_options *options)
{
    GString *lines = g_string_new(NULL);
    for (guint i = 0; i < t->run_ids->len; i++) {
        g_autofree char *label = analysis_html(
            watched_label(t, g_array_index(t->run_ids, int64_t, i), options->losses[i]));
        g_string_append_printf(lines, "<br>%s", label);
    }
    return g_string_free(lines, FALSE);
}

static char *data_of(const analysis_subject *subject, const analysis_watch_options *options)
{
    analysis_results *r = subject->results;
    const GArray *run_ids = subject->run_ids;
    g_autoptr(GString) json = g_string_new(NULL);
    analysis_json_open(json, NULL, '{');
    analysis_json_open(json, "commands", '[');
    for (guint i = 0; i < run_ids->len; i++)
        analysis_json_text(json, NULL, options->commands[i]);
    analysis_json_close(json, "]");
    analysis_json_open(json, "labels", '[');
    for (guint i = 0; i < run_ids->len; i++)
        analysis_json_text(json, NULL, watched_label(subject, g_array_index(run_ids, int64_t, i),
                                                     options->losses[i]));
    analysis_json_close(json, "]");
    analysis_json_open(json, "levels", '[');
    for (int i = 0; i < ANALYSIS_N_LEVELS; i++) {
        analysis_json_open(json, NULL, '{');
        analysis_json_number(json, "up_to", analysis_levels[i].up_to);
        analysis_json_text(json, "colour", analysis_levels[i].colour);
        analysis_json_close(json, "}");
    }
    analysis_json_close(json, "]");
    analysis_json_open(json, "colours", '[');
    for (int i = 0; i < ANALYSIS_COLOURS; i++)
        analysis_json_text(json, NULL, analysis_plot_colour(i));
    analysis_json_close(json, "]");
    analysis_json_number(json, "clock", analysis_clock_of(r, subject->ids));
    analysis_json_open(json, "runs", '[');
    for (guint i = 0; i < run_ids->len; i++) {
        analysis_json_line(json, 0);
        analysis_watch_run(r, g_array_index(run_ids, int64_t, i), json);
    }
    analysis_json_close(json, "]}");
    return packed(json);
}

/* Fill in the template watch_html, in which {{name}} stands for a part. */
static char *fill_page(const char *const parts[][2], size_t n)
{
    GString *page = g_string_new(NULL);
    g_auto(GStrv) pieces = g_strsplit(watch_html, "{{", -1);
    g_string_append(page, pieces[0]);
    for (char **piece = pieces + 1; *piece; piece++) {
        char *end = strstr(*piece, "}}");
        g_assert(end);
        *end = '\0';
        size_t i = 0;
        while (strcmp(parts[i][0], *piece) != 0)
            g_assert(++i < n);
        g_string_append(page, parts[i][1]);
        g_string_append(page, end + 2);
    }
    return g_string_free(page, FALSE);
}

char *analysis_watch(analysis_results *r, const GArray *run_ids,
                     const analysis_watch_options *options, GError **error)
{
    for (guint i = 0; i < run_ids->len; i++)
        if (!analysis_watch_fits(r, g_array_index(run_ids, int64_t, i), error))
            return NULL;
    g_autoptr(analysis_subject) subject = analysis_subject_new(r, run_ids, error);
    g_autofree char *still = subject ? analysis_figure_inline(
        subject, analysis_figure_find("loads"), NULL, error) : NULL;
    if (!still)
        return NULL;
    g_autofree char *data = data_of(subject, options);
    g_autofree char *title = analysis_html(watched_title(subject, options));
    g_autofree char *note = analysis_html(options->note);
    g_autofree char *losses = still_losses(subject, options);
    if (!analysis_queries_succeeded(error))
        return NULL;
    const char *const parts[][2] = {{"title", title}, {"note", note}, {"still", still},
                                    {"losses", losses}, {"data", data}, {"style", watch_css},
                                    {"script", watch_js}};
    return fill_page(parts, G_N_ELEMENTS(parts));
}
