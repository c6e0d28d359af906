/* What the mutated sources need of switch.c. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

enum { MUTANT_LIMIT = 100000 };         /* mutants are numbered from 1 */

extern int mutant_active;               /* the mutant that is in effect; 0: none */
extern int mutant_probing;
extern volatile int mutant_probed;      /* the mutant that is being evaluated; 0: none */
extern char mutant_seen[MUTANT_LIMIT];  /* the mutants whose values have differed */

/* Record that the value of mutant_probed differs from that of the original. */
void mutant_note(void);

/* The barriers keep the evaluation of `differs`, which may fault, between the assignments. */
#define MUTANT_PROBE(number, differs) \
    (__builtin_expect(mutant_probing && !mutant_seen[number], 0) ? ({ \
        mutant_probing = 0; \
        mutant_probed = number; \
        __asm__ volatile("" ::: "memory"); \
        if (differs) \
            mutant_note(); \
        __asm__ volatile("" ::: "memory"); \
        mutant_probed = 0; \
        mutant_probing = 1; \
    }) : (void)0)
