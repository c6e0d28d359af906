/* Finds the reason for a loss. It is often an earlier event: a lost registration, a rejection, an
 * attack.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/explain/explain_evidence.h"

/* `story` must have been filled by analysis_read_services and analysis_read_changes. */
analysis_reason analysis_explain_loss(analysis_evidence *e, const analysis_node_story *story,
                                      const analysis_loss_row *row);
