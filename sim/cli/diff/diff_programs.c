/* Runs the programs of both sides at the same time. SPDX-License-Identifier: GPL-3.0-or-later */

#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "analysis/base/nohup.h"
#include "sim/cli/diff/diff_private.h"
#include "sim/common/progress.h"
#include "sim/common/stale.h"

/* Returns -1 if the program cannot start. input: file for its standard input, or NULL. errors:
 * file for its messages, or for the reason. */
static pid_t start_program(char **argv, const char *input, const char *errors)
{
    g_autoptr(GError) error = NULL;
    pid_t pid = -1;
    int from = open(input ? input : "/dev/null", O_RDONLY | O_CLOEXEC);
    int to = open(errors, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (!g_spawn_async_with_fds(NULL, argv, NULL, G_SPAWN_SEARCH_PATH | G_SPAWN_DO_NOT_REAP_CHILD |
                                G_SPAWN_STDOUT_TO_DEV_NULL, analysis_nohup_setup(), NULL, &pid,
                                from, -1, to, &error))
        g_file_set_contents(errors, error->message, -1, NULL);
    close(from);
    close(to);
    return error ? -1 : pid;
}

static char *first_line(const char *path)
{
    char *text = NULL;
    if (!g_file_get_contents(path, &text, NULL, NULL) || !*text) {
        g_free(text);
        return g_strdup("it ended without an error message");
    }
    text[strcspn(text, "\n")] = '\0';
    return text;
}

void sim_diff_run_both(const char *folder, char **const argv[2], const char *input, int codes[2],
                       char *words[2])
{
    sim_stale_warn();
    enum { EVERY_US = 5000 };
    pid_t pids[2];
    g_autofree char *a = g_build_filename(folder, "a-errors", NULL);
    g_autofree char *b = g_build_filename(folder, "b-errors", NULL);
    const char *const errors[2] = {a, b};
    sim_signals_catch();
    for (int side = 0; side < 2; side++) {
        codes[side] = -1;
        pids[side] = start_program(argv[side], input, errors[side]);
    }
    while (pids[0] > 0 || pids[1] > 0) {
        for (int side = 0; side < 2; side++) {
            int status;
            if (pids[side] > 0 && sim_signals_came())
                kill(pids[side], SIGTERM);
            if (pids[side] <= 0 || waitpid(pids[side], &status, WNOHANG) == 0)
                continue;
            pids[side] = 0;
            codes[side] = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
        }
        g_usleep(EVERY_US);
    }
    for (int side = 0; side < 2; side++)
        words[side] = first_line(errors[side]);
}
