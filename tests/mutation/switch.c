/* The run-time switch of a mip6sim that contains many mutants. See score.py.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "tests/mutation/switch.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

int mutant_active, mutant_probing;
volatile int mutant_probed;
char mutant_seen[MUTANT_LIMIT];

static const char *probe_file;

/* A signal handler calls this, so it does not use stdio. */
void mutant_note(void)
{
    char line[] = "00000\n";
    for (int i = 4, rest = mutant_probed; i >= 0; i--, rest /= 10)
        line[i] = (char)('0' + rest % 10);
    mutant_seen[mutant_probed] = 1;
    int out = open(probe_file, O_WRONLY | O_APPEND);
    if (out < 0 || write(out, line, sizeof line - 1) < 0)
        abort();
    close(out);
}

/* A probe that faults counts as a difference. The run is then repeated without that probe. */
static void on_fault(int number)
{
    if (mutant_probed)
        mutant_note();
    _Exit(128 + number);
}

__attribute__((constructor)) static void read_environment(void)
{
    const char *active = getenv("MUTANT");
    mutant_active = active ? (int)strtol(active, NULL, 10) : 0;
    probe_file = getenv("PROBE");
    FILE *in = probe_file ? fopen(probe_file, "r") : NULL;
    if (!in)
        return;
    for (char line[16]; fgets(line, sizeof line, in);)
        mutant_seen[strtol(line, NULL, 10) % MUTANT_LIMIT] = 1;
    fclose(in);
    mutant_probing = 1;
    signal(SIGSEGV, on_fault);
    signal(SIGFPE, on_fault);
    signal(SIGABRT, on_fault);
    signal(SIGILL, on_fault);
}
