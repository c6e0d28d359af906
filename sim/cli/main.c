/* mip6sim. SPDX-License-Identifier: GPL-3.0-or-later */

#include <stdio.h>
#include <unistd.h>

#include "analysis/base/error.h"
#include "analysis/base/format.h"
#include "sim/cli/cli.h"

/* The command ends as if it were killed: stored runs are kept, and a later command removes its
 * temporary files. */
static void stop_at_query_error(GError *error)
{
    if (analysis_takes_escapes(STDERR_FILENO))
        fputs("\r\033[K", stderr);     /* clear a progress line */
    _exit(sim_cli_failure(NULL, error));
}

int main(int argc, char **argv)
{
    analysis_on_query_error(stop_at_query_error);
    return sim_cli_main(argc, argv);
}
