/* Prints the notes and the last line below the tables of a summary. See summary.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/summary/summary.h"

#include "analysis/notes/collect.h"
#include "analysis/notes/print.h"

/* Names the breakdowns that the short form omits, as a continuation of its last sentence. */
static const char *breakdown_words(analysis_results *r, const char *ids)
{
    const bool classes = analysis_any(r, "SELECT 1 FROM run_param WHERE run_id IN (%s)"
                                         " AND key GLOB 'nodes *'", ids);
    const bool sites = analysis_any(r, "SELECT 1 FROM run_param WHERE run_id IN (%s)"
                                       " AND key GLOB 'site *'", ids);
    if (classes)
        return sites ? ", also by class and site" : ", also by class";
    return sites ? ", also by site" : "";
}

void analysis_summary_notes(analysis_results *r, const char *ids, const analysis_style *style,
                            GString *out)
{
    if (!g_str_has_suffix(out->str, "\n\n"))
        g_string_append_c(out, '\n');
    g_autoptr(GPtrArray) notes = analysis_notes_collect(r, ids);
    analysis_notes_print(notes, style->details, out);
    if (style->brief)
        analysis_format_wrap(out, analysis_print("Results: %s, run_id %s. --details prints more%s.",
                                                 r->path, ids, breakdown_words(r, ids)));
    else
        g_string_append_printf(out, "Results: %s, run_id %s\n", r->path, ids);
}
