/* Prints the summary as text. See summary.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/summary/summary.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/load/agent_tables.h"
#include "analysis/results/clock.h"
#include "analysis/load/distribution.h"
#include "analysis/accuracy/failure_loss.h"
#include "analysis/base/grid.h"
#include "analysis/results/losses.h"
#include "analysis/load/samples.h"
#include "analysis/results/open.h"
#include "analysis/results/scale_label.h"
#include "analysis/selection/selection_label.h"
#include "analysis/table/cell.h"

enum {
    WIDTH = 80,
    LABEL = 29,             /* width of the first column */
    COLUMN = 17,            /* least width of the others */
    MAX_COLUMN = 24,
    FITTING = (WIDTH - LABEL) / COLUMN,     /* policies that fit side by side */
    BAR = 8,
    MAX_AGENTS = 16,        /* agents that are shown one by one */
    MAX_BRIEF_AGENTS = 8
};

typedef struct row {
    const char *metric;
    bool always;            /* show the row even if all values are 0 */
} row;

/* The rows of the short form. Links have a load only if they have a `rate`. Their rows are included
 * because a full link causes loss and delay that no row about the agents explains. */
static const row brief_rows[] = {
    {"download_time_mean", false}, {"download_time_p99", false}, {"downloads_unfinished", false},
    {"loss_ratio", true}, {"never_served_nodes", false},
    {"downtime_per_node", false}, {"failure_outage_mean", false},
    {"delay_mean", true}, {"delay_p99", true}, {"peak_queue_packets", true},
    {"overloaded_seconds", true}, {"backhaul_load", false}, {"home_link_load", false},
    {"access_load", false}, {"correspondent_load", false}, {"jain_load", true}, {"moves", true},
    {"warm_up_moves", false}, {"moves_failed", false},
};

/* For runs with downloads. */
static const row download_rows[] = {
    {"download_time_mean", true}, {"download_time_p50", true}, {"download_time_p99", true},
    {"small_download_time_mean", true}, {"small_download_time_p99", true},
    {"slowest_nodes_rate", true}, {"goodput", true}, {"downloads", true},
    {"downloads_unfinished", true},
};

static const row balance_rows[] = {
    {"jain_load", true}, {"peak_to_mean_load", true}, {"jain_mn", true}, {"peak_to_mean_mn", true},
    {"overloaded_seconds", false}, {"settling_time", false},
};

static const row service_rows[] = {
    {"loss_ratio", true}, {"loss_before_registration", false}, {"delay_p50", true},
    {"delay_p99", true}, {"delay_max", true}, {"sent_packets", true}, {"delivered_packets", true},
    {"peak_queue_packets", true},
};

static const row move_rows[] = {
    {"moves", true}, {"warm_up_moves", false}, {"moves_failed", false},
    {"moves_per_mn_hour", true}, {"most_moves", false},
    {"ping_pongs", true}, {"outage_mean", true},
    {"outage_max", true}, {"information_age_mean", false}, {"simultaneous_movers", false},
    {"signalling_bytes_per_mn_hour", true}, {"icmp_error_bytes_per_mn_hour", false},
    {"unanswered_ns_bytes_per_mn_hour", false},
    {"far_traffic", false}, {"backhaul_rate", false}, {"backhaul_load", false},
    {"failed_registrations", false}, {"refused_nodes", false}, {"never_served_nodes", false},
    {"registration_timeouts", false}, {"double_binding_seconds", false},
    {"mn_unfilled_lists", false}, {"registered_at_end", true}, {"unbound_at_end", false},
};

/* The rows of move_rows that a run with a sample of the sessions still has. */
static const row site_rows[] = {
    {"far_traffic", true}, {"backhaul_rate", true}, {"backhaul_load", false}};

/* For runs in which agents failed. */
static const row failure_rows[] = {
    {"downtime_per_node", false}, {"unavailability", false},
    {"failure_outages", true}, {"failure_outages_unfinished", true}, {"failure_outage_mean", true},
    {"failure_outage_median", true}, {"failure_outage_p99", true},
    {"failure_outage_gap", false}, {"failure_nodes_hit", true},
    {"failure_nodes_unhurt", true}, {"failure_nodes_idle", false},
    {"survivors_peak_to_mean_load", true},
    {"return_share_time", true}, {"returns_without_share", false}, {"return_overshoot", true},
    {"storm_bu_per_s", true}, {"storm_queue_packets", true},
};

/* For runs with IPsec. */
static const row ipsec_rows[] = {
    {"esp_packets", true}, {"esp_overhead_bytes", true}, {"esp_payload_packets", true},
    {"esp_payload_overhead_bytes", true}, {"esp_replayed", false}, {"esp_unknown_spi", false},
    {"signalling_outages", true}, {"signalling_outages_unfinished", false},
    {"signalling_outage_mean", false},
    {"signalling_outage_p99", false}, {"ike_handshakes", false}, {"ike_setup_mean", false},
    {"ike_setup_p99", false}, {"ike_given_up", false},
    {"ike_queue_peak", false}, {"ike_cookies", false},
};

/* The table being written. If the columns do not fit the width, there are several tables. */
typedef struct table {
    analysis_results *results;
    const analysis_style *style;
    analysis_runs **columns;
    guint n;
    int width;              /* of a column */
    char *ids;              /* ids of its runs: "1, 2, 5" */
    bool is_sample;         /* some run simulated only a sample of the sessions */
    analysis_legend *legend;    /* shared by all tables */
    GString *out;
} table;

/* ---- cells -------------------------------------------------------------------------------- */

static const char *summary_paint(const table *t, const char *code)
{
    return t->style->colour ? code : "";
}

/* `on` and `off` are the escape sequences around the text, or "". They take no room. */
static void put_right(GString *out, const char *text, int width, const char *on, const char *off)
{
    int pad = width - (int)g_utf8_strlen(text, -1);
    g_string_append_printf(out, "%*s%s%s%s", MAX(pad, 1), "", on, text, off);
}

static void put_summary_label(table *t, const char *label)
{
    int pad = LABEL - (int)g_utf8_strlen(label, -1);
    g_string_append_printf(t->out, "%s%*s", label, MAX(pad, 0), "");
}

static const char *summary_cell_text(const table *t, const analysis_cell *cell)
{
    return analysis_cell_text(cell, ANALYSIS_CELL_SPREAD, t->style, t->legend);
}

/* `as` is explained at analysis_plain_cell. */
static const char *summary_sample_text(const table *t, const analysis_metric_row *as,
                                       const analysis_sample *sample)
{
    const analysis_cell cell = analysis_plain_cell(as, sample);
    return summary_cell_text(t, &cell);
}

static const char *row_label_of(const table *t, const analysis_metric_row *m)
{
    /* Links have queues too, and the short form has no table that shows whose queue this is. */
    if (t->style->brief && strcmp(m->name, "peak_queue_packets") == 0)
        return "peak agent queue, packets";
    if (!t->style->brief && strcmp(m->name, "moves_failed") == 0)
        return "reassignments failed";      /* which scripts expect; see put_failed_moves */
    /* Scripts expect these shorter labels. A heading or a note supplies what they lack. */
    static const char *const released[][2] = {{"settling_time", "settling time"},
                                              {"failure_nodes_hit", "nodes hit by failures"},
                                              {"return_share_time", "return to 80 % load"},
                                              {"returns_without_share", "returns below 80 %"},
                                              {"backhaul_rate", "busiest backhaul, Mbit/s"}};
    for (size_t i = 0; i < G_N_ELEMENTS(released); i++)
        if (strcmp(m->name, released[i][0]) == 0)
            return released[i][1];
    return analysis_metric_label(m);
}

/* ---- rows --------------------------------------------------------------------------------- */

static void put_count_row(table *t, const char *label, const analysis_sample *values)
{
    put_summary_label(t, label);
    for (guint i = 0; i < t->n; i++)
        put_right(t->out, summary_sample_text(t, NULL, &values[i]), t->width, "", "");
    g_string_append_c(t->out, '\n');
}

static void put_heading(table *t, const char *text)
{
    g_string_append_printf(t->out, "\n%s%s%s\n", summary_paint(t, "\033[1m"), text,
                           summary_paint(t, "\033[0m"));
}

/* Returns false if all columns are 0 or empty. No value is highlighted as the best, since that
 * takes the tests of `compare`. */
static bool put_metric_row(table *t, const analysis_metric_row *m, bool always)
{
    g_autofree analysis_cell *cells = g_new(analysis_cell, t->n);
    /* Only runs with a failure have a downtime, and then even a value of 0 is their main result. */
    const bool shows_zero = analysis_is_downtime(m) && m->primary;
    bool any = false;
    for (guint i = 0; i < t->n; i++) {
        cells[i] = analysis_cell_of(t->results, t->columns[i], m->name);
        any = any || (cells[i].sample.n > 0 && (cells[i].sample.mean != 0 || shows_zero));
    }
    if (!any && !(always && (m->scales || !t->is_sample)))
        return false;
    const char *label = m->of_class ? analysis_print("    %s", m->of_class)
                                    : analysis_print("  %s", row_label_of(t, m));
    put_summary_label(t, label);
    for (guint i = 0; i < t->n; i++)
        put_right(t->out, summary_cell_text(t, &cells[i]), t->width, "", "");
    g_string_append_c(t->out, '\n');
    return any;
}

/* Rows of classes of nodes follow that of the metric, highest mean first. */
static void put_summary_rows(table *t, const row *rows, size_t n)
{
    for (size_t k = 0; k < n; k++) {
        const analysis_metric_row *m = analysis_metric_row_find(rows[k].metric);
        /* Only the backhauls with a `rate` have a load, so even a single one needs its name. */
        const bool names_links = strcmp(rows[k].metric, "backhaul_load") == 0;
        if (!put_metric_row(t, m, rows[k].always) || !m->per_class ||
            (m->better == 0 && !names_links))
            continue;
        g_autoptr(GPtrArray) classes = analysis_texts(t->results,
            "SELECT name FROM metric WHERE run_id IN (%s) AND name GLOB '%s@*'"
            " AND value IS NOT NULL GROUP BY name ORDER BY avg(value) DESC", t->ids, m->name);
        for (guint i = 0; (classes->len > 1 || names_links) && i < classes->len; i++)
            put_metric_row(t, analysis_metric_row_find(g_ptr_array_index(classes, i)), true);
    }
}

static bool has_value_of(const table *t, const char *metric)
{
    bool any = false;
    for (guint i = 0; i < t->n; i++)
        any = any || analysis_metric(t->results, t->columns[i], metric).n > 0;
    return any;
}

/* Appends a section if its first metric has a value. */
static void put_part(table *t, const char *heading, const row *rows, size_t n)
{
    if (!has_value_of(t, rows[0].metric))
        return;
    put_heading(t, heading);
    put_summary_rows(t, rows, n);
}

/* ---- agents ------------------------------------------------------------------------------- */

/* A bar of BAR characters, which is full at the capacity, and a mark if the load exceeds that. */
static char *bar_text(const table *t, double share)
{
    static const char *const eighths[] = {"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"};
    int cells = (int)lround(CLAMP(share, 0, 1) * BAR * 8);
    GString *s = g_string_new(NULL);
    for (int i = 0; i < cells / 8; i++)
        g_string_append(s, t->style->unicode ? "█" : "#");
    if (t->style->unicode)
        g_string_append(s, eighths[cells % 8]);
    else if (cells % 8 >= 4)
        g_string_append_c(s, '+');
    for (int pad = BAR - (int)g_utf8_strlen(s->str, -1); pad > 0; pad--)
        g_string_append_c(s, t->style->unicode ? ' ' : '.');
    g_string_append_c(s, share > 1 ? '!' : ' ');
    return g_string_free(s, FALSE);
}

static void put_utilisation(table *t, const analysis_sample *share)
{
    g_autofree char *bar = bar_text(t, share->mean);
    g_autofree char *text = g_strdup_printf("%s %3.0f %%", bar, 100 * share->mean);
    bool over = share->mean > 1;
    put_right(t->out, text, t->width, over ? summary_paint(t, "\033[31m") : "",
              over ? summary_paint(t, "\033[0m") : "");
}

/* With `bars`, a utilisation is drawn as a bar. */
static void put_agent_row(table *t, const analysis_table_row *line, bool bars)
{
    const char *indent = line->nested ? "    " : "  ";
    if (!line->cells) {
        g_string_append_printf(t->out, "%s%s\n", indent, line->label);
        return;
    }
    g_autofree char *label = g_strdup_printf("%s%.*s", indent, LABEL - 1 - (int)strlen(indent),
                                             line->label);
    put_summary_label(t, g_utf8_validate(label, -1, NULL) ? label : "  ?");
    for (guint i = 0; i < t->n; i++)
        if (bars && line->utilisation && line->cells[i].n > 0)
            put_utilisation(t, &line->cells[i]);
        else
            put_right(t->out, summary_sample_text(t, &line->as, &line->cells[i]), t->width, "", "");
    g_string_append_c(t->out, '\n');
}

/* Only the first table, the load distribution, has bars. */
static void put_agents(table *t)
{
    g_autoptr(GPtrArray) tables = analysis_agent_tables(t->results, t->columns, t->n, MAX_AGENTS,
                                                        false);
    ANALYSIS_EACH(const analysis_agent_table, agents, tables) {
        put_heading(t, agents->heading);
        ANALYSIS_EACH_IN(const analysis_table_row, line, agents->rows)
            put_agent_row(t, line, agents == tables->pdata[0]);
    }
}

/* ---- packets ------------------------------------------------------------------------------ */

static void put_summary_kinds(table *t, const char *heading, const char *from, const char *column,
                              const char *unit, guint most)
{
    g_autoptr(GPtrArray) kinds = analysis_kinds(t->results, t->ids, from, column);
    g_autofree analysis_sample *values = g_new(analysis_sample, t->n);
    if (kinds->len > 0)
        put_heading(t, heading);
    for (guint k = 0; k < kinds->len && k < most; k++) {
        const char *kind = g_ptr_array_index(kinds, k);
        for (guint i = 0; i < t->n; i++)
            values[i] = analysis_sum(t->results, t->columns[i], from, column, kind, unit);
        g_autofree char *label = g_strdup_printf("  %s", kind);
        put_count_row(t, label, values);
    }
    if (kinds->len > most)
        g_string_append_printf(t->out, "  ... and %u more\n", kinds->len - most);
}

static void put_counted_losses(table *t, analysis_sample *values)
{
    for (guint i = 0; i < t->n; i++)
        values[i] = analysis_metric(t->results, t->columns[i], "lost_packets");
    if (values[0].n > 0)
        put_count_row(t, "  counted after the warm-up", values);
}

/* The table of losses is printed even if nothing was lost. It includes the warm-up, so its total is
 * followed by the part that the metrics count. */
static void put_summary_losses(table *t)
{
    g_autoptr(GPtrArray) lines = analysis_losses(t->results, t->ids);
    g_autofree analysis_sample *values = g_new(analysis_sample, t->n);
    put_heading(t, analysis_losses_heading);
    ANALYSIS_EACH(const analysis_loss, line, lines) {
        for (guint i = 0; i < t->n; i++)
            values[i] = analysis_loss_value(t->results, t->columns[i], line);
        const char *expected = analysis_cause_row(line->cause);
        g_autofree char *label = g_strdup_printf("  %s", expected ? expected : line->words);
        put_count_row(t, label, values);
        if (expected)
            g_string_append_printf(t->out, "    (%s)\n", line->words);
        if (line->kind == ANALYSIS_LOSS_ALL)
            put_counted_losses(t, values);
    }
}

/* The cause from which the runs of a column lost most packets after the warm-up, with its share of
 * these losses. Runs that lost nothing have none, and neither have those of earlier releases. */
static const char *main_cause_text(const table *t, const analysis_runs *runs)
{
    /* The packets of an outage are dropped in many places, some of which suggest another cause. */
    const double in_outages = analysis_outage_loss_share(t->results, runs);
    if (in_outages > 0.5)
        return analysis_print("failure or drain outages (%s of the losses)",
                              analysis_time_share_text(in_outages));
    g_autoptr(sqlite3_stmt) s = analysis_query(t->results, 0,
        "SELECT cause, total(packets) FROM measured_loss WHERE run_id IN (%s) GROUP BY cause"
        " ORDER BY 2 DESC, 1", runs->ids);
    if (!analysis_row(t->results, s))
        return NULL;
    const char *cause = analysis_column(s, 0);
    const double most = sqlite3_column_double(s, 1);
    double all = most;
    while (analysis_row(t->results, s))
        all += sqlite3_column_double(s, 1);
    /* Causes that are listed separately may belong together, as those of a handover do. */
    if (most < all / 2)
        return analysis_print("several; largest: %s (%s)", analysis_cause_words(cause),
                              analysis_time_share_text(most / all));
    return analysis_print("%s (%s of the losses)", analysis_cause_words(cause),
                          analysis_time_share_text(most / all));
}

static const char *warm_up_heading(const table *t)
{
    const int64_t first_run = g_array_index(t->columns[0]->run_ids, int64_t, 0);
    const double warm_up_s = analysis_warm_up_s(t->results, first_run);
    return warm_up_s > 0 ? analysis_print("After a warm-up of %g s", warm_up_s) : "";
}

static void put_main_causes(table *t)
{
    const char *when = *warm_up_heading(t) ? " after the warm-up" : "";
    bool any = false;
    for (guint i = 0; i < t->n; i++) {
        const char *text = main_cause_text(t, t->columns[i]);
        if (!text)
            continue;
        if (!any)
            put_heading(t, analysis_print("Main cause of loss%s (see `mip6sim help losses`)",
                                          when));
        any = true;
        put_summary_label(t, analysis_print("  %s ", t->columns[i]->policy));
        g_string_append_printf(t->out, "%s\n", text);
    }
}

/* ---- the whole ---------------------------------------------------------------------------- */

/* Prints the header row. A policy name that is wider than its column uses the padding of adjacent
 * columns, so that the other names stay aligned with their values. */
static void put_summary_columns(table *t, const char *label)
{
    int used = (int)g_utf8_strlen(label, -1);
    g_string_append(t->out, label);
    for (guint i = 0; i < t->n; i++) {
        const char *policy = *t->columns[i]->policy ? t->columns[i]->policy : "-";
        const int room = LABEL + ((int)i + 1) * t->width - used;
        const int width = MAX(room, (int)g_utf8_strlen(policy, -1) + 1);
        put_right(t->out, policy, width, summary_paint(t, "\033[1;36m"),
                  summary_paint(t, "\033[0m"));
        used += width;
    }
    g_string_append_c(t->out, '\n');
}

static void put_brief_table(table *t)
{
    put_summary_columns(t, warm_up_heading(t));
    for (size_t k = 0; k < G_N_ELEMENTS(brief_rows); k++)
        put_metric_row(t, analysis_metric_row_find(brief_rows[k].metric), brief_rows[k].always);
}

static void put_brief_agents(table *t)
{
    g_autoptr(GPtrArray) tables = analysis_load_table(t->results, t->columns, t->n,
                                                      MAX_BRIEF_AGENTS);
    ANALYSIS_EACH(const analysis_agent_table, agents, tables) {
        put_heading(t, agents->heading);
        ANALYSIS_EACH_IN(const analysis_table_row, line, agents->rows)
            put_agent_row(t, line, true);
    }
}

/* Without this note, a policy whose reassignments all fail would seem to cause no outage. */
static void put_failed_moves(table *t)
{
    bool any = false;
    for (guint i = 0; i < t->n; i++)
        any = any || analysis_metric(t->results, t->columns[i], "moves_failed").mean > 0;
    if (any)
        g_string_append(t->out, "  (the rate and the outages are those of completed "
                                "reassignments;\n  each failed retry counts as a failure)\n");
}

static void put_summary_table(table *t)
{
    put_summary_columns(t, "");
    put_part(t, "Downloads", download_rows, G_N_ELEMENTS(download_rows));
    put_agents(t);
    put_heading(t, "Balance");
    put_summary_rows(t, balance_rows, G_N_ELEMENTS(balance_rows));
    put_heading(t, "Service");
    put_summary_rows(t, service_rows, G_N_ELEMENTS(service_rows));
    if (t->is_sample) {
        put_part(t, "Sites", site_rows, G_N_ELEMENTS(site_rows));
    } else {
        put_heading(t, "Reassignments and their cost");
        put_summary_rows(t, move_rows, G_N_ELEMENTS(move_rows));
        put_failed_moves(t);
    }
    /* Files of earlier releases have no downtime, and a sample of the sessions has no outages. */
    if (has_value_of(t, "downtime_per_node") || has_value_of(t, "failure_outages")) {
        put_heading(t, "Agent failures");
        put_summary_rows(t, failure_rows, G_N_ELEMENTS(failure_rows));
    }
    put_part(t, "IPsec", ipsec_rows, G_N_ELEMENTS(ipsec_rows));
    if (t->style->details)
        put_main_causes(t);
    put_summary_losses(t);
    put_summary_kinds(t, "Signalling packets, by message (whole run; with ICMPv6 errors)",
                      "signalling", "message", "packets", 16);
}

static char *join_ids(analysis_runs *const *columns, guint n)
{
    GString *s = g_string_new(NULL);
    for (guint i = 0; i < n; i++)
        g_string_append_printf(s, "%s%s", i ? ", " : "", columns[i]->ids);
    return g_string_free(s, FALSE);
}

/* " (08:00:00 to 10:00:00)"; "" if the runs have no clock. g_free. */
static char *clock_span(analysis_results *r, const char *ids)
{
    double clock_s = analysis_clock_of(r, ids);
    if (isnan(clock_s))
        return g_strdup("");
    double length_s = analysis_number(
        r, "SELECT max(simulated_ns) / 1e9 FROM run WHERE run_id IN (%s)", ids);
    return g_strdup_printf(" (%s to %s)", analysis_time_text(clock_s, 0, 0),
                           analysis_time_text(clock_s, length_s, 0));
}

/* "hotspot: seed 1, 5 runs of 300 s, 1.2 M events in 0.8 s" */
static void put_summary_title(analysis_results *r, const analysis_style *style, const char *ids,
                              const char *scenario, GString *out)
{
    g_autofree char *clock = clock_span(r, ids);
    g_autofree char *text = analysis_text(r,
        "SELECT printf('seed %%s, %%d run%%s of %%.15g s%s, %%.1f M events in %%.1f s',"
        " group_concat(DISTINCT seed), count(*), iif(count(*) > 1, 's', ''),"
        " coalesce(max(simulated_ns) / 1e9, 0), coalesce(sum(events) / 1e6, 0),"
        " coalesce(sum(wall_seconds), 0)) FROM run WHERE run_id IN (%s)", clock, ids);
    g_string_append_printf(out, "%s%s%s: %s\n%s", style->colour ? "\033[1m" : "", scenario,
                           style->colour ? "\033[0m" : "", text ? text : "",
                           style->brief ? "" : "\n");
}

/* Explains the number that follows a mean. */
static void put_deviation(const GPtrArray *groups, const analysis_style *style, GString *out)
{
    size_t most = 0, enough = analysis_fewest_runs(ANALYSIS_LEVEL);
    for (guint i = 0; i < groups->len; i++)
        most = MAX(most, ((analysis_runs *)g_ptr_array_index(groups, i))->run_ids->len);
    if (most >= enough)
        g_string_append_printf(out, "Means over replications with %g %% confidence intervals\n",
                               100 * ANALYSIS_LEVEL);
    else if (most > 1)
        g_string_append_printf(out, "Means over replications (standard deviation; confidence "
                               "intervals need %zu)\n", enough);
    g_string_append(out, most > 1 && !style->brief ? "\n" : "");
}

static int summary_column_width(guint n_columns)
{
    return MIN(MAX_COLUMN, (WIDTH - LABEL) / (int)n_columns);
}

/* Calls `put` for as many columns at a time as fit the width. */
static void put_in_parts(const table *whole, void (*put)(table *t))
{
    for (guint i = 0; i < whole->n; i += FITTING) {
        const guint n = MIN(FITTING, whole->n - i);
        g_autofree char *ids = join_ids(whole->columns + i, n);
        table t = {.results = whole->results, .style = whole->style, .columns = whole->columns + i,
                   .n = n, .width = summary_column_width(n), .ids = ids, .legend = whole->legend,
                   .is_sample = analysis_scale_of(whole->results, ids) > 1, .out = whole->out};
        g_string_append(t.out, i ? "\n" : "");
        put(&t);
    }
}

static void add_metric_column(const table *t, const row *of, analysis_grid *grid)
{
    const analysis_metric_row *m = analysis_metric_row_find(of->metric);
    bool is_shown = of->always && (m->scales || !t->is_sample);
    for (guint i = 0; i < t->n; i++) {
        const analysis_sample values = analysis_metric(t->results, t->columns[i], m->name);
        is_shown = is_shown || (values.n > 0 && values.mean != 0);
    }
    if (!is_shown)
        return;
    g_autofree const char **cells = g_new(const char *, t->n);
    for (guint i = 0; i < t->n; i++) {
        const analysis_cell cell = analysis_cell_of(t->results, t->columns[i], m->name);
        cells[i] = summary_cell_text(t, &cell);
    }
    analysis_grid_add(grid, row_label_of(t, m), cells);
}

static void add_load_column(const table *t, const analysis_table_row *line, analysis_grid *grid)
{
    g_autofree const char **cells = g_new(const char *, t->n);
    for (guint i = 0; i < t->n; i++)
        cells[i] = summary_sample_text(t, &line->as, &line->cells[i]);
    const bool is_load = line->as.name != NULL;
    analysis_grid_add(grid, analysis_print("%s%s", is_load ? "mean load: " : "", line->label),
                      cells);
}

/* With a row for each policy, the first screen still has the main results of all of them. */
static void put_policies_as_rows(const table *t)
{
    g_autofree const char **policies = g_new(const char *, t->n);
    for (guint i = 0; i < t->n; i++)
        policies[i] = t->columns[i]->policy;
    g_autoptr(analysis_grid) grid = analysis_grid_new(policies, t->n);
    for (size_t k = 0; k < G_N_ELEMENTS(brief_rows); k++)
        add_metric_column(t, &brief_rows[k], grid);
    g_autoptr(GPtrArray) tables = analysis_extreme_loads(t->results, t->columns, t->n);
    ANALYSIS_EACH(const analysis_agent_table, agents, tables)
        ANALYSIS_EACH_IN(const analysis_table_row, line, agents->rows)
            add_load_column(t, line, grid);
    if (*warm_up_heading(t))
        g_string_append_printf(t->out, "%s\n", warm_up_heading(t));
    analysis_grid_print(grid, t->out);
}

static void put_brief_columns(table *t)
{
    put_brief_table(t);
    put_brief_agents(t);
}

/* A cell that is wider than its column would push the rest of its row under the wrong policies. */
static bool fits_columns(const table *t)
{
    if (t->n > FITTING)
        return false;
    for (size_t k = 0; k < G_N_ELEMENTS(brief_rows); k++) {
        const analysis_metric_row *m = analysis_metric_row_find(brief_rows[k].metric);
        for (guint i = 0; i < t->n; i++) {
            const analysis_cell cell = analysis_cell_of(t->results, t->columns[i], m->name);
            const char *text = analysis_cell_text(&cell, ANALYSIS_CELL_SPREAD, t->style, NULL);
            if (g_utf8_strlen(text, -1) >= summary_column_width(t->n))
                return false;
        }
    }
    return true;
}

static void put_brief_tables(table *whole)
{
    if (whole->n > 1 && !fits_columns(whole))
        put_policies_as_rows(whole);
    else
        put_in_parts(whole, put_brief_columns);
    put_main_causes(whole);
}

/* Groups the complete runs among `ids`. An interrupted run covers another period, so it must not
 * enter a mean. Nor must a replication enter twice, as it would if two names mean the same policy.
 * Returns NULL if the file is damaged. */
static GPtrArray *complete_groups(analysis_results *r, const char *ids)
{
    g_autoptr(GArray) run_ids = analysis_integers(r,
        "SELECT max(run_id) FROM json_each('[%s]') JOIN run ON run_id = value"
        " WHERE status = 'complete'"
        " GROUP BY scenario, policy, config_sha256, code_version, seed, replication"
        " ORDER BY min(key)", ids);
    return analysis_group_runs(r, (const int64_t *)(void *)run_ids->data, run_ids->len, NULL);
}

/* The summary covers only the complete runs. If no run is complete, it has no tables, and its title
 * and notes describe the interrupted runs. */
static void summarise_text(analysis_results *r, const GPtrArray *all, const analysis_style *style,
                           GString *out)
{
    g_autofree char *all_ids = join_ids((analysis_runs **)all->pdata, all->len);
    g_autoptr(GPtrArray) complete = complete_groups(r, all_ids);
    const bool has_tables = complete && complete->len > 0;
    const GPtrArray *groups = has_tables ? complete : all;
    analysis_runs **columns = (analysis_runs **)groups->pdata;
    g_autofree char *ids = join_ids(columns, groups->len);
    put_summary_title(r, style, ids, columns[0]->scenario, out);
    g_string_append(out, analysis_variant_sentences(r, ids, "", "\n"));
    put_deviation(groups, style, out);
    analysis_legend legend = {0};
    table whole = {.results = r, .style = style, .columns = columns, .n = groups->len, .ids = ids,
                   .is_sample = analysis_scale_of(r, ids) > 1, .legend = &legend, .out = out};
    if (has_tables && style->brief)
        put_brief_tables(&whole);
    else if (has_tables)
        put_in_parts(&whole, put_summary_table);
    analysis_legend_print(&legend, out);
    analysis_summary_notes(r, all_ids, style, out);
}

char *analysis_summary(const char *path, const int64_t *run_ids, size_t n,
                       const analysis_style *style, GError **error)
{
    g_autoptr(analysis_results) r = analysis_results_open(path, error);
    g_autoptr(GPtrArray) groups = r ? analysis_group_runs(r, run_ids, n, error) : NULL;
    if (!groups || groups->len == 0)
        return groups ? g_strdup("") : NULL;
    GString *out = g_string_new(NULL);
    if (style->json)
        analysis_summary_json(r, groups, out);
    else
        summarise_text(r, groups, style, out);
    return g_string_free(out, FALSE);
}
