/* See nohup.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/nohup.h"

#include <signal.h>

static void ignore_hangup(gpointer unused)
{
    (void)unused;
    signal(SIGHUP, SIG_IGN);
}

GSpawnChildSetupFunc analysis_nohup_setup(void)
{
    struct sigaction now;
    return sigaction(SIGHUP, NULL, &now) == 0 && now.sa_handler == SIG_IGN ? ignore_hangup : NULL;
}
