/* See cell.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/table/cell.h"

#include <math.h>

#include "analysis/table/rounding.h"

analysis_cell analysis_plain_cell(const analysis_metric_row *as, const analysis_sample *sample)
{
    static const analysis_metric_row count;
    return (analysis_cell){.row = as ? as : &count, .n_runs = sample->n, .sample = *sample,
                           .interval = analysis_mean_interval(sample, ANALYSIS_LEVEL)};
}

analysis_cell analysis_cell_of(analysis_results *r, const analysis_runs *runs, const char *metric)
{
    const analysis_sample sample = analysis_metric(r, runs, metric);
    analysis_cell cell = analysis_plain_cell(analysis_metric_row_find(metric), &sample);
    cell.n_runs = analysis_values_of_runs(r, runs->ids)->len;
    cell.accuracy = analysis_runs_accuracy(r, runs, cell.row);
    return cell;
}

analysis_cell analysis_shown_cell(analysis_results *r, const analysis_runs *runs,
                                  const char *metric)
{
    const analysis_metric_row *row = analysis_metric_row_find(metric);
    return analysis_applies(row, runs->policy) ? analysis_cell_of(r, runs, metric)
                                               : (analysis_cell){.row = row};
}

analysis_cell analysis_worst_run_cell(const analysis_cell *cell)
{
    return (analysis_cell){.row = cell->row, .n_runs = 1, .accuracy = cell->accuracy,
                           .sample = analysis_sample_of(&cell->sample.most, cell->sample.n > 0)};
}

analysis_paired analysis_pair_runs(analysis_results *r, const analysis_runs *a,
                                   const analysis_runs *b, const char *metric)
{
    const GPtrArray *first = analysis_values_of_runs(r, a->ids);
    const GPtrArray *second = analysis_values_of_runs(r, b->ids);
    g_autofree double *x = analysis_metric_values(first, metric);
    g_autofree double *y = analysis_metric_values(second, metric);
    g_autoptr(GHashTable) by_replication = g_hash_table_new(g_int64_hash, g_int64_equal);
    for (guint i = 0; i < second->len; i++)
        g_hash_table_insert(by_replication, &((analysis_run_values *)second->pdata[i])->replication,
                            &y[i]);
    g_autofree double *partners = g_new(double, first->len);
    for (guint i = 0; i < first->len; i++) {
        const analysis_run_values *run = first->pdata[i];
        const double *partner = g_hash_table_lookup(by_replication, &run->replication);
        partners[i] = partner ? *partner : (double)NAN;
    }
    return analysis_pair_known(x, partners, first->len, 0, ANALYSIS_LEVEL);
}

/* ---- text ----------------------------------------------------------------------------------- */

const char *analysis_bound_mark(const analysis_cell *cell, const analysis_style *style,
                                analysis_legend *legend)
{
    if (!cell->accuracy.lower_bound)
        return "";
    const char *mark = style->unicode ? "≥ " : ">= ";
    if (legend)
        legend->bound_mark = mark;
    return mark;
}

static const char *abbreviated_mean(const analysis_cell *cell, const analysis_interval *interval,
                                    const analysis_style *style)
{
    static const analysis_marks marks[] = {{" +-", " +", "/-", ""}, {" ±", " +", "/−", ""}};
    const double mean = cell->sample.mean;
    analysis_rounding s = analysis_rounding_for(cell->row->unit, mean);
    if (cell->row->unit == ANALYSIS_PLAIN && interval->known &&
        interval->high - interval->low < s.by / 100)
        s = (analysis_rounding){1, ""};        /* not "57.7k ±0.001k" */
    g_autofree char *number = analysis_rounded_like(mean / s.by, mean / s.by);
    g_autofree char *sides = analysis_interval_sides(interval, mean, s.by, &marks[style->unicode]);
    /* A letter belongs to both numbers: "100k ±1k", not "100 ±1k". */
    const bool has_letter = *sides && *s.unit && *s.unit != ' ';
    return analysis_print("%s%s%s%s", number, has_letter ? s.unit : "", sides, s.unit);
}

static const char *unmarked_cell_text(const analysis_cell *cell, analysis_cell_form form,
                                      const analysis_style *style)
{
    const analysis_sample *x = &cell->sample;
    if (x->n == 0)
        return form == ANALYSIS_CELL_FULL ? "–" : "-";
    if (form == ANALYSIS_CELL_MEAN)
        return abbreviated_mean(cell, &(analysis_interval){0}, style);
    /* The columns of a summary are narrow, so the number of runs replaces the spread. */
    const bool is_bare = form == ANALYSIS_CELL_SPREAD ? x->sd == 0 || x->n < cell->n_runs
                       : form == ANALYSIS_CELL_FULL && !cell->interval.known;
    if (is_bare)
        return analysis_value_text(cell->row->unit, x->mean);
    if (form == ANALYSIS_CELL_SPREAD && x->n < analysis_fewest_runs(ANALYSIS_LEVEL))
        return analysis_value_spread(cell->row->unit, x->mean, x->sd);
    return abbreviated_mean(cell, &cell->interval, style);
}

const char *analysis_cell_text(const analysis_cell *cell, analysis_cell_form form,
                               const analysis_style *style, analysis_legend *legend)
{
    const size_t n = cell->sample.n;
    const bool has_gaps = n > 0 && n < cell->n_runs;
    if (legend) {
        legend->has_gaps |= has_gaps;
        legend->has_empty_cells |= n == 0;
    }
    return analysis_print("%s%s%s", analysis_bound_mark(cell, style, legend),
                          unmarked_cell_text(cell, form, style),
                          has_gaps ? analysis_print(" (n=%zu)", n) : "");
}

void analysis_legend_print(const analysis_legend *legend, GString *out)
{
    if (legend->bound_mark)
        g_string_append_printf(out, "%slower bound: packets still queued, or cases unfinished "
                                    "(censored)\n", legend->bound_mark);
    if (legend->has_gaps)
        g_string_append(out, "n: runs that have a value\n");
}
