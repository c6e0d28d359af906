/* Interface between the reader of scenario files and the models. Models describe their settings in
 * tables (sim_group, sim_key). sim/scenario reads a file, and fills structs according to the
 * tables; models read the structs. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Kinds of value, how they are written, and the C type at the key's offset. */
typedef enum sim_key_kind {
    SIM_KEY_BOOL,       /* on, off                          bool */
    SIM_KEY_INT,        /* 42                               int64_t */
    SIM_KEY_REAL,       /* 1.2                              double */
    SIM_KEY_TIME,       /* 100 ms, 2 s, 1 min, 1 h, 5 us    int64_t, ns */
    SIM_KEY_RATE,       /* 10 Mbit/s, 64 kbit/s, unlimited  int64_t, bit/s; 0: unlimited */
    SIM_KEY_BYTES,      /* 64 KiB, 1500 B, unlimited        int64_t; 0: unlimited */
    SIM_KEY_PACKETS,    /* 100 packets, unlimited           int64_t; 0: unlimited */
    SIM_KEY_PPS,        /* 40 Mpps, unlimited               int64_t, packets/s; 0: unlimited */
    SIM_KEY_PER_S,      /* 10 /s                            int64_t, per second * 1e6 */
    SIM_KEY_SHARE,      /* 20 %                             int64_t, millionths */
    SIM_KEY_LENGTH,     /* 500 m, 2 km                      int64_t, mm */
    SIM_KEY_SPEED,      /* 10 m/s, 50 km/h                  int64_t, mm/s */
    SIM_KEY_STRING,     /* const char *; "": not given */
    SIM_KEY_PATH,       /* resolved against the file's folder: const char *; "": not given */
    SIM_KEY_CHOICE,     /* one of choices                   int64_t, its index */
    SIM_KEY_TIMES,      /* 10 s, 20 s (a list)              sim_times */
    SIM_KEY_ADDRESS,    /* 2001:db8::/64                    sim_prefix */
    SIM_KEY_CLOCK,      /* 08:00, 08:00:30                  int64_t, ns since midnight; -1: unset */
    SIM_KEY_SCHEDULE,   /* 07:00 20 %, 09:00 100 %          sim_schedule */
    /* A time of the run: 10 s, or 08:15 if [scenario] has clock-start. TIMES is a list of these. */
    SIM_KEY_MOMENT      /*                                  int64_t, ns */
} sim_key_kind;

typedef struct sim_times {
    const int64_t *at_ns;
    size_t n;
} sim_times;

typedef struct sim_prefix {
    uint8_t address[16];
    int64_t length;         /* 128 if none was given */
} sim_prefix;

typedef struct sim_schedule_point {
    int64_t at_ns, share_ppm;
} sim_schedule_point;

typedef struct sim_schedule {
    const sim_schedule_point *points;   /* in order of time */
    size_t n;
    bool by_clock;          /* at_ns counts from midnight, not from the start of the run */
} sim_schedule;

#define SIM_NOT_SET INT64_C(-1)

/* How a value changes if a scenario is simulated at a smaller size. Rates need no mark. */
typedef enum sim_key_scaling {
    SIM_SCALING_NONE,
    SIM_SCALING_BUFFER,         /* a buffer or a queue length, which shrinks with the rates */
    SIM_SCALING_WORK,           /* a processing time, which grows as the rates shrink */
    SIM_SCALING_NODES,          /* a number of nodes, which shrinks with a sample */
    SIM_SCALING_ROOT_OF_NODES   /* a value that is divided by the root of a number of nodes */
} sim_key_scaling;

typedef struct sim_key {
    const char *name;       /* "ra-min-interval" */
    sim_key_kind kind;
    /* The default, written as in a file: "1 s"; "": a STRING, PATH, TIMES, CLOCK or SCHEDULE that
     * is not given. Special forms: "=group.key": the value of that key, which has the same kind and
     * is in a group without a name. "?1 s": stored as 1 s, but leaving the key out has a meaning of
     * its own, so printed configurations leave it out, too. "!on": the key is obsolete and has no
     * effect; a scenario that gives it gets a note. "-": not set, stored as SIM_NOT_SET, for
     * quantities of which 0 means none. */
    const char *def;
    double min, max;        /* in the stored unit; both 0: no bound; max < min: no upper bound */
    const char *help;       /* one line */
    size_t offset;
    const char *const *choices;     /* the values of a CHOICE; NULL at the end */
    /* Keys of the same group that may be given instead of this one, such as a rate for each node
     * and one for all nodes. NULL at the end. */
    const char *const *instead;
    /* Conditions under which the key has no effect, separated by "; ". A condition is one or more
     * terms joined by " & ": "key=a,b" (that key of the same group has one of these values),
     * "group.key=a", "group" (a section [group NAME] exists), "no group", "no group.key" (no such
     * section gives the key). List only conditions that are certain, because a sweep over an idle
     * key is refused. */
    const char *idle;
    sim_key_scaling scaling;
} sim_key;

/* Find a key by name; may return NULL. */
const sim_key *sim_key_find(const sim_key *keys, size_t n, const char *name);
/* Is the key not set by default? */
static inline bool sim_key_may_be_not_set(const sim_key *key)
{
    return key->def[0] == '-' && key->def[1] == '\0';
}

/* One choice for a group: a mobility model, a traffic source, a policy. */
typedef struct sim_variant {
    const char *name;       /* "random-waypoint", "hybrid:safe" */
    const char *help;
    const sim_key *keys;
    size_t n_keys;
    size_t size;            /* of its struct */
    const void *impl;       /* functions of the model */
    const char *contents;   /* hash of the file that it is from; NULL: built in */
    const char *file;       /* path of that file, or "-"; NULL: built in */
    bool unread;            /* the code was not loaded, so the keys are unknown */
} sim_variant;

typedef struct sim_group {
    const char *name;       /* "home-link" */
    const char *help;
    const sim_key *keys;    /* of the base struct */
    size_t n_keys;
    size_t size;
    /* The value of this STRING key names the variant. With two keys the name is "value:value2", or
     * only "value" if there is no such pair; "value:value2" in the first key is split into both.
     * NULL: the group has no variants. */
    const char *select, *select2;
    const sim_variant *variants;
    size_t n_variants;
    bool loads;             /* `select` may name a file that defines variants: sim_request.load */
    bool named;             /* [home-agent NAME]: any number of instances, a struct each */
    /* With `named`: the group without a name is also an instance, if the file has it or has no
     * other instance. */
    bool with_default;
} sim_group;

/* An instance of a group, with all values. */
typedef struct sim_section {
    const sim_group *group;
    const char *name;       /* "" for the group without a name */
    const void *base;       /* struct of group->size */
    const sim_variant *variant;     /* NULL: the group has no variants */
    const void *variant_data;       /* struct of variant->size */
    /* File and line that give each key: first keys of the group, then those of the variant. */
    const char **files;     /* NULL: a default */
    int *lines;             /* 0: a default, or given by the option in `files` */
    const char **texts;     /* each value as it was written; NULL: a default */
    const char **headers;   /* "policy NAME" for a key of a policy variant; otherwise NULL */
    bool *changed;          /* does the value differ from the key's default? */
    const char *file;       /* file with the group's header; NULL: none */
    int line;
    const char *top;        /* the scenario's file, which includes the others */
    size_t n_more;          /* in a group's first instance: number of further ones */
} sim_section;

/* A section [policy NAME], in a list in the order of the files. */
typedef struct sim_policy_variant {
    const char *name;
    const char **keys;          /* those of its section; ends with NULL */
    const struct sim_policy_variant *next;
} sim_policy_variant;

typedef struct sim_config {
    const char *file;       /* path of the scenario's file */
    sim_section *sections;  /* in the order of groups; a `named` group may have none */
    size_t n_sections;
    const sim_policy_variant *policy_variants;  /* the list of all that the files define */
    const sim_policy_variant *policy_variant;   /* the one that `name` of [policy] chose, or NULL */
} sim_config;

/* A group's instance without a name. May return NULL for a `named` group. */
const sim_section *sim_config_section(const sim_config *config, const char *group);
/* Instance i (from 0) of a group, NULL past the last. */
const sim_section *sim_config_instance(const sim_config *config, const char *group, size_t i);
/* Was this key given in a file or on the command line? The key must be in the tables. */
bool sim_section_given(const sim_section *section, const char *key);
/* The file or command-line option that gives this key; NULL: it has its default. */
const char *sim_section_giver(const sim_section *section, const char *key);

/* A hint to append to an error: "; leave out the quotes" if the value is in quotes, else "". */
const char *sim_quotes_hint(const char *value);
/* Report a wrong value: "FILE:LINE: [group] key: text". key NULL: the error concerns the whole
 * group. Sets *error (domain SIM_CONFIG_ERROR) and returns false. */
bool sim_config_fail(const sim_section *section, const char *key, GError **error,
                     const char *format, ...) G_GNUC_PRINTF(4, 5);

/* Codes of errors, equal to the exit codes SIM_EXIT_BAD and SIM_EXIT_CANNOT. */
#define SIM_CONFIG_ERROR sim_config_error_quark()
GQuark sim_config_error_quark(void);
enum { SIM_ERROR_BAD = 2, SIM_ERROR_CANNOT = 3 };
