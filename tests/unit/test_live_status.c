/* sim/live/status: a client that asks a daemon which does not answer.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <glib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "sim/live/status.h"

/* Ask, and do not wait for the answer. False: too many do so already. */
static bool ask_in_vain(const char *name)
{
    struct sockaddr_un at = {.sun_family = AF_UNIX};
    g_autofree char *path = live_run_file(name);
    g_strlcpy(at.sun_path, path, sizeof at.sun_path);
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
    bool asked = connect(fd, (struct sockaddr *)&at, sizeof at) == 0;
    close(fd);
    return asked;
}

/* Monitoring asks a suspended daemon again and again: the client must not wait for ever. */
Test(live_status, a_suspended_daemon_that_was_asked_often, .timeout = 20)
{
    /* The socket of a user other than root goes here, and that user may have no home directory. */
    g_autofree char *runtime = g_dir_make_tmp("mip6-status-XXXXXX", NULL);
    g_autofree char *sockets = g_build_filename(runtime, "mip6", NULL);
    g_setenv("XDG_RUNTIME_DIR", runtime, TRUE);
    g_autofree char *name = g_strdup_printf("test-status-%d", (int)getpid());
    live_status *s = live_status_new(name, NULL, NULL, NULL);
    cr_assert_not_null(s);
    while (ask_in_vain(name))
        continue;
    cr_assert_eq(live_status_ask(name, LIVE_TEXT), 3);
    live_status_free(s);
    rmdir(sockets);
    rmdir(runtime);
}
