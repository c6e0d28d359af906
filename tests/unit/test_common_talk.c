/* Programs that neither read nor answer are given up after their patience.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "scratch.h"
#include "sim/policy_loader/talk.h"

TestSuite(common_talk, .init = scratch_enter, .fini = scratch_leave);

static void ask_in_vain(const char *script, size_t question_bytes, const char *message)
{
    GError *error = NULL;
    g_autofree char *question = g_strnfill(question_bytes, 'x');
    cr_assert(g_file_set_contents_full("program", script, -1, 0, 0755, NULL));
    sim_talk *talk = sim_talk_start("./program", 5, &error);
    cr_assert(talk, "%s", error ? error->message : "");
    cr_assert_null(sim_talk_ask(talk, question, &error));
    cr_assert(strstr(error->message, message), "%s", error->message);
    g_error_free(error);
    cr_assert(sim_talk_end(talk, true, NULL));
}

Test(common_talk, the_program_closes_its_output_and_goes_on)
{
    ask_in_vain("#!/bin/sh\nexec >&-\nexec sleep 30\n", 10, "has closed its standard output");
}

Test(common_talk, the_program_does_not_read_a_long_question)
{
    ask_in_vain("#!/bin/sh\nexec sleep 30\n", 100000, "no answer for 5 s");
}

/* `way` starts a command that waits for ever. Its output is at its end when it has ended. */
static void stop_program(const char *way)
{
    g_autofree char *script = g_strdup_printf(
        "#!/bin/sh\nexec 3<>nothing\n%s 'echo begun; read x <&3' >output &\n"
        "read x\necho x\nwait\n", way);
    char begun[6];
    cr_assert(g_file_set_contents_full("program", script, -1, 0, 0755, NULL));
    mkfifo("nothing", 0600);
    mkfifo("output", 0600);
    struct pollfd output = {.fd = open("output", O_RDONLY | O_NONBLOCK), .events = POLLIN};
    sim_talk *talk = sim_talk_start("./program", 5, NULL);
    cr_assert(sim_talk_ask(talk, "question\n", NULL));
    cr_assert_eq(poll(&output, 1, 20000), 1);
    cr_assert_eq(read(output.fd, begun, sizeof begun), 6);
    cr_assert(sim_talk_end(talk, true, NULL));
    cr_assert_eq(poll(&output, 1, 20000), 1, "%s: the command lives on", way);
    close(output.fd);
}

static _Noreturn void start_children(void)
{
    for (int n = 0; n < 50 && fork() != 0; n++)
        continue;
    alarm(30);          /* end the children if the test fails */
    for (;;)
        pause();
}

/* All children hold the pipe open, so reading ends when the last child has ended. */
Test(common_talk, children_that_a_process_is_starting_end_with_it)
{
    for (int i = 0; i < 300; i++) {
        int ends[2];
        cr_assert_eq(pipe(ends), 0);
        pid_t parent = fork();
        if (parent == 0)
            start_children();
        close(ends[1]);
        g_usleep((gulong)(500 + i * 37 % 2000));
        sim_kill_family(parent);
        struct pollfd end = {.fd = ends[0], .events = POLLIN};
        cr_assert_eq(poll(&end, 1, 20000), 1, "a child lives on, round %d", i);
        close(ends[0]);
    }
}

Test(common_talk, commands_of_the_program_end_with_it)
{
    stop_program("eval");
    stop_program("sh -c");
    stop_program("setsid sh -c");
    stop_program("sh -c 'sh -c \"$0\"; true'");
}
