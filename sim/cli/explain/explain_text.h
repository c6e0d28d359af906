/* What `mip6sim explain` prints. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/explain/explain.h"

/* again: arguments of `mip6sim explain` that name this run, for suggested commands. */
void sim_explain_node(const analysis_node_story *story, const char *again, GString *out);
void sim_explain_agent(const analysis_agent_story *story, GString *out);
/* "crashed at 120 s, and was back at 190 s". ended_s: not finite if it was not back. g_free. */
char *sim_explain_failure(const char *kind, double clock_s, double began_s, double ended_s);
/* Which nodes and agents fared worst? json: as members of an object. Returns false with *error. */
bool sim_explain_overview(analysis_results *results, int64_t run_id, const char *again, bool json,
                          GString *out, GError **error);
/* Print how many packets were lost for which reason. */
/* other_cause: as analysis_explain_reasons returns it; may be NULL. */
void sim_explain_reasons(const int64_t reasons[ANALYSIS_N_REASONS], const char *other_cause,
                         GString *out);
void sim_explain_agents(const analysis_agent_story *story, GString *out);
/* Print what happened in the ten seconds that contain at_s. json: as members of an object. */
bool sim_explain_moment(analysis_results *results, int64_t run_id, const char *again, double at_s,
                        bool json, GString *out, GError **error);
/* Format a time for --at: "09:15:00" or "'120 s'". The text is kept until the program ends. */
const char *sim_explain_at(double clock_s, double s);
/* Append a blank line and the text, broken into lines. Does nothing if the text is NULL. */
void sim_explain_paragraph(const char *text, GString *out);
