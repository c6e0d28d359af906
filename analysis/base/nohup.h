/* Extends nohup(1) to child processes. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

/* GLib restores the default action of SIGHUP in the processes that it starts. If this process
 * ignores the signal, returns a setup function that makes a child ignore it too; otherwise NULL. */
GSpawnChildSetupFunc analysis_nohup_setup(void);
