/* Tests the short forms of notes. SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>

#include "analysis/base/hazard_kinds.h"
#include "analysis/base/short_notes.h"

static GPtrArray *sample_notes(void)
{
    static const char *const texts[] = {
        "under a, b, an agent declared a working peer down, which starts a takeover. Set it",
        "something new happened. Raise the limit",
        "full queues dropped registration messages after a failure. Set it"};
    GPtrArray *notes = g_ptr_array_new();
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++)
        g_ptr_array_add(notes, (gpointer)texts[i]);
    return notes;
}

Test(analysis_short_notes, findings_keep_their_scopes_and_unknown_notes_stay_whole)
{
    g_autoptr(GPtrArray) notes = sample_notes();
    g_autoptr(GPtrArray) shorter = analysis_short_notes(notes);
    cr_assert_eq(shorter->len, 2);
    cr_assert_str_eq(shorter->pdata[0],
                     "full queues dropped many registration messages, which can prolong "
                     "outages. Under "
                     "a, b, an agent declared a working peer down. Try "
                     "home-agents.signalling-priority = on");
    cr_assert_str_eq(shorter->pdata[1], notes->pdata[1]);
}

Test(analysis_short_notes, captions_have_no_remedies)
{
    g_autoptr(GPtrArray) notes = sample_notes();
    g_autofree char *text = analysis_short_findings(notes);
    cr_assert(g_str_has_suffix(text, "a working peer down. Something new happened."), "%s", text);
}

Test(analysis_short_notes, the_more_specific_kind_counts)
{
    cr_assert(analysis_hazard_is("the start may bias the results: the measurement begins early",
                                 "late-start"));
    cr_assert(analysis_hazard_is("under a, the start may bias the results: queues", "start"));
    cr_assert_not(analysis_hazard_is("under a, nothing happened", "start"));
}
