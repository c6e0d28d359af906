/* Finds the reason for a loss. It is often an earlier event: a lost registration, a rejection, an
 * attack.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/explain/explain_evidence.h"

/* Call analysis_read_services before. If analysis_gap_at returns ANALYSIS_REASON_CHANGE or
 * ANALYSIS_REASON_LEFT, the answer also needs analysis_read_changes. */
analysis_reason analysis_explain_loss(analysis_evidence *e, const analysis_node_story *story,
                                      const analysis_loss_row *row);
/* The reason for a gap between two services, or after the last one; ANALYSIS_REASON_OTHER if there
 * is none at this second. */
analysis_reason analysis_gap_at(const analysis_node_story *story, double second);
