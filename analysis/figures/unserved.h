/* Lanes for the loss of service over time: the packets lost in each second, and the nodes that are
 * known to lack a working agent. The samples of agents do not show this: a node without service may
 * still have a binding, and its traffic may be missing from every load.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/figures/plot_draw.h"

typedef struct analysis_unserved analysis_unserved;

/* Reads the lanes between two times, for all runs shown. */
analysis_unserved *analysis_unserved_read(analysis_plot *plot, double from_s, double to_s);
void analysis_unserved_free(analysis_unserved *unserved);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(analysis_unserved, analysis_unserved_free)

/* Does the run of this group have a lane? */
bool analysis_unserved_any(const analysis_unserved *unserved, guint group);
/* If it does, draws its lanes below the last panel. This changes the range and the tics of the y
 * axis. The last group gets the labels of the time axis. */
void analysis_unserved_draw(analysis_plot *plot, const analysis_unserved *unserved, guint group);

/* Returns a query of run ?1 for the periods (node, began, ended; in ms) in which the lane counts a
 * node as rejected. An agent may still have a binding for the node. g_free. */
char *analysis_rejected_periods_sql(analysis_results *results, int64_t run_id);
/* Returns true if those periods may be too long. That is so if the run has downloads but no node
 * history: a period then ends with the node's outage, which lasts until the download retransmits,
 * even if the node has returned to its previous agent earlier. */
bool analysis_waits_include_backoff(analysis_results *results, int64_t run_id);
/* Adds a note if the lanes may count nodes that a draining agent's node count includes too. */
void analysis_unserved_tell_overlap(analysis_plot *plot, const analysis_unserved *unserved);

/* Removes the nodes that gave up their agent from the node counts of a run. agents: its
 * analysis_agent_samples. Returns false if the run has such nodes, but does not tell whose they
 * were. */
bool analysis_remove_abandoned(analysis_results *results, int64_t run_id, GPtrArray *agents);
