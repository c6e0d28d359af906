/* See calls.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/regress/calls.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/common/say.h"
#include "sim/regress/calls_private.h"

typedef struct call_test {
    const char *name;
    void (*episode)(sim_episode *e);
    unsigned episodes;          /* for each policy */
} call_test;

static const call_test call_tests[] = {
    {"agent-calls", sim_calls_to_agent, 20},
    {"node-calls", sim_calls_to_node, 8},
    {"policy-calls", sim_calls_to_policy, 150},
};

const char *sim_calls_name_at(size_t i)
{
    return i < G_N_ELEMENTS(call_tests) ? call_tests[i].name : NULL;
}

static const call_test *call_test_named(const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(call_tests); i++)
        if (strcmp(call_tests[i].name, name) == 0)
            return &call_tests[i];
    return NULL;
}

bool sim_calls_has(const char *name)
{
    return call_test_named(name) != NULL;
}

bool sim_calls_suit(const char *label)
{
    return sim_episode_policy(label) != NULL;
}

static sim_hash128 fingerprint_of_calls(const call_test *test, const char *label)
{
    sim_hash128 fingerprint = {0};
    const sim_draws draws = sim_draws_for(sim_draws_for((sim_draws){1}, test->name), label);
    for (unsigned i = 0; i < test->episodes; i++) {
        sim_episode e;
        sim_episode_begin(&e, label, sim_draws_at(draws, i), &fingerprint);
        test->episode(&e);
        sim_episode_end(&e);
    }
    return fingerprint;
}

static void write_fingerprints(const sim_regress_item *item, int out)
{
    ANALYSIS_EACH(const sim_regress_case, c, item->cases) {
        const sim_hash128 fingerprint = fingerprint_of_calls(call_test_named(item->name), c->label);
        if (write(out, &fingerprint, sizeof fingerprint) != sizeof fingerprint)
            return;
    }
}

/* Returns the case whose fingerprint has not arrived, or NULL. */
static const sim_regress_case *read_fingerprints(const sim_regress_item *item, int in)
{
    ANALYSIS_EACH(const sim_regress_case, c, item->cases) {
        sim_hash128 fingerprint;
        if (read(in, &fingerprint, sizeof fingerprint) != sizeof fingerprint)
            return c;
        g_autofree char *text = g_strdup_printf("%016" PRIx64 "%016" PRIx64, fingerprint.hi,
                                                fingerprint.lo);
        analysis_baseline_add_fingerprint(item->now, c->label, text);
    }
    return NULL;
}

/* A test has a process of its own, so that a crash of the library is reported with its policy. */
static int run_call_test(const sim_regress_item *item)
{
    int ends[2], status = 0;
    pid_t child = pipe(ends) == 0 ? fork() : -1;
    if (child < 0)
        return sim_cli_fail(SIM_EXIT_CANNOT, "%s: cannot start: %s", item->name, g_strerror(errno));
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);       /* a faulty library may loop forever */
        close(ends[0]);
        write_fingerprints(item, ends[1]);
        _exit(0);
    }
    close(ends[1]);
    const sim_regress_case *failed = read_fingerprints(item, ends[0]);
    close(ends[0]);
    waitpid(child, &status, 0);
    if (!failed)
        return SIM_EXIT_DONE;
    return sim_cli_fail(SIM_EXIT_CANNOT, "%s: the protocol library has crashed under %s%s%s",
                        item->name, failed->label, WIFSIGNALED(status) ? ": " : "",
                        WIFSIGNALED(status) ? g_strsignal(WTERMSIG(status)) : "");
}

int sim_calls_run(const GPtrArray *items, size_t *runs)
{
    ANALYSIS_EACH(const sim_regress_item, item, items) {
        if (item->file || item->cases->len == 0)
            continue;
        int code = run_call_test(item);
        if (code != SIM_EXIT_DONE)
            return code;
        *runs += item->cases->len;
    }
    return SIM_EXIT_DONE;
}
