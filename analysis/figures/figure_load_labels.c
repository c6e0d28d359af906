/* The labels below the bars of the load distribution. See figure_load.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/format.h"
#include "analysis/figures/figure_load.h"

enum { LONGEST_UPRIGHT = 150 };     /* longer rotated labels are shortened; in pixels */

/* A label below the bars from x = `first` to `last`. */
typedef struct pool_label {
    const char *text;
    double first, last;
} pool_label;

static const char *pool_text(const load_figure *f, const analysis_pool *pool)
{
    if (f->by_name)
        return pool->name;
    const char *capacity = f->capacities && f->bit_rates && pool->capacity_bps > 0
        ? analysis_print("%g", pool->capacity_bps / 1e6) : pool->capacity_text;
    if (f->sites && !f->capacities)
        return pool->site ? pool->site : "";
    const char *agents = pool->size > 1 ? analysis_print("%u × %s", pool->size, capacity)
                                        : capacity;
    return f->upright && pool->site ? analysis_print("%s, %s", pool->site, agents) : agents;
}

bool analysis_load_has_site_row(const load_figure *f)
{
    return f->sites && f->capacities && !f->by_name && !f->upright;
}

/* A pool_label for each pool, or for each site. */
static GArray *labels_of_pools(const load_figure *f, const load_panel *panel, bool sites)
{
    GArray *labels = g_array_new(FALSE, FALSE, sizeof(pool_label));
    double x = 1;
    ANALYSIS_EACH(const analysis_pool, pool, panel->pools) {
        pool_label new = {!sites ? pool_text(f, pool) : pool->site ? pool->site : "", x,
                          x + pool->size - 1};
        pool_label *last = labels->len > 0 ? &g_array_index(labels, pool_label, labels->len - 1)
                                           : NULL;
        if (sites && last && last->text == new.text &&
            (last->first < panel->split) == (x < panel->split))
            last->last = new.last;
        else
            g_array_append_val(labels, new);
        x += pool->size + (f->by_name ? 0 : POOL_GAP);
    }
    return labels;
}

/* The middle of a label, in pixels from the left of its panel. */
static double label_middle(const load_figure *f, const load_panel *panel, const pool_label *label)
{
    return (label->first + label->last) / 2 * f->width / panel->span;
}

/* The width of the longest label if any overlap, otherwise 0. */
static double crowded_width(const analysis_plot *p, const load_figure *f, const load_panel *panel,
                            bool sites)
{
    g_autoptr(GArray) labels = labels_of_pools(f, panel, sites);
    double end = -LOAD_GAP / 2.0, longest = 0;
    bool crowded = false;
    ANALYSIS_EACH_IN(const pool_label, label, labels) {
        const double width = analysis_plot_text_width(p, label->text, ANALYSIS_SMALL_FONT);
        const double middle = label_middle(f, panel, label);
        crowded = crowded || middle - width / 2 < end + 3;
        end = middle + width / 2;
        longest = fmax(longest, width);
    }
    return crowded || end > f->width + LOAD_GAP / 2.0 || f->upright ? longest : 0;
}

int analysis_load_upright_length(const analysis_plot *p, const load_figure *f)
{
    double longest = 0;
    for (guint g = 0; g < f->n; g++) {
        longest = fmax(longest, crowded_width(p, f, &f->panels[g], false));
        if (analysis_load_has_site_row(f))
            longest = fmax(longest, crowded_width(p, f, &f->panels[g], true));
    }
    return (int)fmin(longest, LONGEST_UPRIGHT);
}

void analysis_load_put_labels(analysis_plot *p, const load_figure *f, const load_panel *panel,
                              bool sites, int y)
{
    g_autoptr(GArray) labels = labels_of_pools(f, panel, sites);
    const double line = LINE * analysis_plot_font_scale(p, ANALYSIS_SMALL_FONT);
    double before = -LINE;
    ANALYSIS_EACH_IN(const pool_label, label, labels) {
        if (f->upright && label_middle(f, panel, label) < before + line) {
            analysis_plot_note(p, "Some bars have no label, for lack of room");
            continue;
        }
        before = label_middle(f, panel, label);
        g_autofree char *text = analysis_plot_quote(
            f->upright ? analysis_plot_shorten(p, label->text, ANALYSIS_SMALL_FONT, f->upright)
                       : label->text);
        analysis_plot_add(p, "set label %s noenhanced at first %g, screen 1 - %d. / H %s "
                          "font SMALL", text, (label->first + label->last) / 2, y,
                          f->upright ? "right rotate" : "center");
        if (sites)
            analysis_plot_add(p, "set arrow from first %g, screen 1 - %d. / H to first %g, screen "
                              "1 - %d. / H nohead lw 0.8 lc rgb '#777777'", label->first - 0.5,
                              y - 8, label->last + 0.5, y - 8);
    }
}
