/* Merges what the layers of a scenario state into one value for each key of each section.
 *
 * A higher layer takes precedence. Within a layer the more specific header does: a single name, a
 * list, a pattern such as `lyon*`, then `*`; and of two lists or two patterns, the one that selects
 * a part of the other's sections. Equally specific statements must agree. Of several --set options
 * for one key, the last one counts, whatever their headers are.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/scenario/layers.h"

/* `remove = yes` in a section discards what statements of lower precedence say about it. */
#define SIM_REMOVE_KEY "remove"

typedef enum sim_specificity {
    SIM_FOR_ALL, SIM_FOR_PATTERN, SIM_FOR_LIST, SIM_FOR_ONE, SIM_N_SPECIFICITIES
} sim_specificity;

/* A header with its keys, as a file or an override states them. */
typedef struct sim_statement {
    const char *word, *name;    /* "home-agent", "ha0-ha3" */
    const char *file;
    int line;                   /* 0: an override */
    int layer;
    int turn;                   /* orders --set within a layer, before specificity; 0 in files */
    bool is_exact;              /* the name is never read as a list, a range or a pattern */
    bool is_implied;            /* by a key of another section; `remove` does not discard it */
    GArray *keys;               /* sim_given */
} sim_statement;

typedef struct sim_merger {
    const sim_request *request;
    sim_layers *layers;
    GPtrArray *errors;
    GPtrArray *statements;      /* sim_statement, from the lowest layer to the highest; owned */
    GPtrArray *selections;      /* owns them */
    GHashTable *pending;        /* header -> GPtrArray of the selections that are not merged yet */
    GHashTable *told;           /* conflicts that were reported */
    size_t n_selected;
} sim_merger;

/* The sections that a statement applies to with one specificity. */
typedef struct sim_selection sim_selection;

void sim_merger_init(sim_merger *m, const sim_request *request, sim_layers *layers,
                     GPtrArray *errors);
void sim_merger_clear(sim_merger *m);

/* Append a statement without keys. `file` is borrowed. */
sim_statement *sim_merger_state(sim_merger *m, const char *header, const char *file, int line,
                                int layer);
/* Append a key to a statement. Its name and value are copied. */
void sim_merger_state_key(sim_merger *m, sim_statement *statement, const sim_given *given);

sim_selection *sim_merger_selection(sim_merger *m, const sim_statement *statement,
                                    sim_specificity specificity);
/* Add the section of this name, which is created if necessary. */
void sim_merger_select(sim_merger *m, sim_selection *selection, const char *name);
/* Give the selected sections their values. */
void sim_merger_merge(sim_merger *m);

/* Find a section, or create it. */
sim_given_group *sim_merger_section(sim_merger *m, const char *word, const char *name);
/* Replace the value of a key. The strings of `given` must live as long as the layers. */
void sim_merger_give(sim_merger *m, sim_given_group *section, const sim_given *given);
/* Take a section out of the scenario. It stays in layers->removed. */
void sim_merger_remove(sim_merger *m, sim_given_group *section);
/* Do two texts mean the same value of "word.key", as `1000 ms` and `1 s` do? */
bool sim_merger_agree(const sim_merger *m, const char *word, const char *key, const char *a,
                      const char *b);
/* Report that a pattern of the statement selects nothing. */
void sim_merger_no_match(sim_merger *m, const sim_statement *statement, const char *pattern);

/* The value of a key, unless it is empty; otherwise NULL. section: may be NULL. */
const sim_given *sim_given_of(const sim_given_group *section, const char *key);

static inline int sim_given_layer(const sim_given *given)
{
    return given->precedence / SIM_N_SPECIFICITIES;
}

static inline sim_specificity sim_given_specificity(const sim_given *given)
{
    return (sim_specificity)(given->precedence % SIM_N_SPECIFICITIES);
}

static inline sim_specificity sim_pattern_specificity(const char *pattern)
{
    return pattern[0] == '*' && pattern[1] == '\0' ? SIM_FOR_ALL : SIM_FOR_PATTERN;
}
