/* Measured throughput over time. To bound the memory, samples are checked in blocks, and only a
 * summary of each quarter of an hour is kept. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/request.h"

enum { SIM_DAY_QUARTERS = 96 };
/* With fewer samples than this, a series says too little about its usual values. */
enum { SIM_ENOUGH_SAMPLES = 12 };

typedef struct sim_sample {
    double time_s;
    double value;               /* in bit/s, in bytes, or as written if the unit is unknown */
    uint32_t line;
    float interval_s;           /* the time for which the sample stands */
} sim_sample;

/* A sample that is far above the rest of its series. It is kept out of the quarters, so that the
 * busy hour can be computed with and without it. */
typedef struct sim_spike {
    sim_sample sample;
    double level_bps;           /* the highest of the ordinary samples */
    int file;
    bool is_dropped;
} sim_spike;

typedef enum sim_spikes { SIM_SPIKES_KEPT, SIM_SPIKES_ALL, SIM_SPIKES_NONE } sim_spikes;

/* Where the unit of a series comes from. */
typedef enum sim_unit_origin {
    SIM_UNIT_FROM_NOWHERE,
    SIM_UNIT_FROM_USER,
    SIM_UNIT_FROM_FILE
} sim_unit_origin;

/* Whatever the checks could not decide about a series. series_report.c has a warning for each. */
typedef enum sim_doubt {
    SIM_DOUBT_NO_UNIT,
    SIM_DOUBT_VOLUME_BESIDE_RATES,
    SIM_DOUBT_TITLE_OF_NO_TRAFFIC,
    SIM_DOUBT_TINY,
    SIM_DOUBT_NEGATIVE,
    SIM_DOUBT_EXACT_SUM,
    SIM_DOUBT_TOTAL_BELOW_PARTS,
    SIM_DOUBT_TOTAL_ABOVE_PARTS,
    SIM_DOUBT_UNLIKE_OTHERS,
    SIM_DOUBT_BESIDE_PLAIN,
    SIM_DOUBT_BESIDE_PACKETS,
    SIM_DOUBT_SEVERAL_QUANTITIES,
    SIM_DOUBT_ALIKE,
    SIM_DOUBT_ESTIMATE,
    SIM_DOUBT_UNTITLED,
    SIM_DOUBT_MIRRORED,
    SIM_DOUBT_LOOPBACK,
    SIM_DOUBT_STATISTIC,
    SIM_DOUBT_TOTAL_WITHOUT_PARTS,
    SIM_DOUBT_EMPTY_LABEL,
    SIM_DOUBT_SUM,
    SIM_DOUBT_CONSTANT,
    SIM_DOUBT_ONE_DIRECTION,
    SIM_DOUBT_PER_SAMPLE,
    SIM_DOUBT_MEAN_VOLUME,
    SIM_DOUBT_UNIT_IN_NAME,
    SIM_DOUBT_STATED_RATE_UNUSED,
    SIM_DOUBT_UNIT_OF_SESSIONS,
    SIM_DOUBT_SHORT_COUNTER,
    SIM_DOUBT_COUNTER_REBOUNDS,
    SIM_DOUBT_ONLY_RISES,
    SIM_DOUBT_WRAPPED,
    SIM_DOUBT_IRREGULAR,
    SIM_DOUBT_PATCHY,
    SIM_DOUBT_COPIED_ROWS,
    SIM_DOUBT_UNORDERED,
    SIM_DOUBTS
} sim_doubt;

typedef struct sim_throughput {
    char *title;                /* in the form of Prometheus labels, such as site="madrid" Value */
    char *name;                 /* the same without the keys of labels, as the user sees it */
    const char *column;         /* the title of its column, interned */
    guint number;               /* among all series, from 1 */
    sim_role role;              /* that the user has assigned */
    bool has_labels;
    bool is_selected;           /* Its column is one of the rates. */

    /* How its cells are read (series_rows.c). */
    bool has_values;            /* A cell had a value that shows `dimension` and `origin`. */
    bool has_text;              /* A cell did not begin with a number. */
    bool is_skipped;            /* Its values are not even read. */
    bool may_be_other_quantity; /* Its title says so, although it has a unit of traffic. */
    bool has_cell_units;
    bool is_stated_volume;      /* The user has said that the values are volumes, with --unit. */
    double plain_size;          /* the unit of a number without one; 0 if unknown */
    sim_dimension plain_dimension, dimension;
    sim_unit_origin plain_origin, origin;
    const char *unit_text;      /* kept until the program ends */
    int64_t unreadable;         /* cells */
    int file;                   /* the first file with samples of this series */
    double first_s, last_s;     /* in that file */
    GArray *pending;            /* sim_sample, not checked yet; may be NULL */

    /* What its samples show (sample_check.c). */
    GHashTable *days;           /* day since 1970 -> the summaries of its quarters */
    GArray *spikes;             /* sim_spike; may be NULL */
    int64_t samples, rises, falls;
    int64_t resets;             /* falls to below half */
    double earliest_s, latest_s, step_s;
    double intervals_s;         /* the sum of the times for which its samples stand */
    double start_evidence;      /* positive if its volumes bear the start of their intervals */
    double lowest_bps, highest_bps, level_bps;  /* of all samples but spikes; level: their mean */
    double rebound_bps;         /* the lowest rate at which a fallen counter resumed; or 0 */
    bool is_negative, is_counter, is_irregular;
    bool is_binned;             /* Its events are so dense that they are summed by the second. */
    double bin_s, bin_bytes;    /* the last of these bins, which the next block may continue */
    bool exceeds_32_bits;       /* A volume was above 2^32 bytes. */
    double conflict_bps;        /* the highest sum of different values for one time */
    uint32_t conflict_line;

    /* What is made of it (series_check.c, totals.c, sites.c). */
    const char *left_out;       /* the reason, as the table shows it; NULL if the series counts */
    char *gateway;              /* its title without unit and direction */
    char *words;                /* those of `gateway`, as sim_title_key gives them */
    unsigned directions;        /* as sim_title_directions gives them; 0 if it is no direction */
    uint64_t doubts;            /* a bit for each sim_doubt */
    const char *counts_as;      /* its role, as the table shows it */
    double mean_bps;            /* in the busy hour; NAN without a sample */
} sim_throughput;

typedef struct sim_throughputs {
    GPtrArray *all;             /* sim_throughput */
    GPtrArray *counted;         /* those that make up the demand, once they are checked; borrowed */
    GHashTable *by_title;
    sim_series_kind kind;
    double first_s, last_s;     /* of the counted series */
    double step_s;              /* of the series with the most samples; 0 if unknown */
    int file;                   /* the number of the file that is being read, from 1 */
    bool has_several_files;
    guint days;                 /* of all series together */
    int64_t repeated;           /* samples whose time occurred before in their series */
} sim_throughputs;

/* A series in some quarters of an hour. */
typedef struct sim_period_rate {
    double mean_bps;            /* NAN without a sample; gaps do not count as zero */
    double highest_bps;
    double covered_s;           /* the time for which its samples stand */
    uint8_t quarters;           /* the number of quarters with samples */
} sim_period_rate;

sim_throughputs *sim_throughputs_new(void);
void sim_throughputs_free(sim_throughputs *all);
/* Adds a series without samples. */
sim_throughput *sim_throughputs_add(sim_throughputs *all, const char *title, const char *name);

/* Adds a checked sample, in bit/s, to the summary of its quarter. */
void sim_series_add_sample(sim_throughputs *all, sim_throughput *series, const sim_sample *sample);
void sim_series_add_spike(sim_throughputs *all, sim_throughput *series, const sim_spike *spike);
/* Exchanges the checked samples of two series. Those of `other` are multiplied by the factor. */
void sim_series_take_samples(sim_throughput *series, sim_throughput *other, double factor);
bool sim_series_has_day(const sim_throughput *series, int64_t day);
/* first: the first quarter, counted from 1970. */
sim_period_rate sim_series_rate(const sim_throughput *series, int64_t first, int64_t n,
                                sim_spikes spikes);

/* Has the user said that the series is traffic, and thereby settled the doubts about its role? */
bool sim_series_is_confirmed(const sim_throughput *series);
/* Has the user confirmed the series, or selected it as one of the rates? */
bool sim_series_is_chosen(const sim_throughput *series);
bool sim_series_is_constant(const sim_throughput *series);
/* Leaves a series out of the demand, unless the user has chosen it. Returns whether it did. */
bool sim_series_leave_out(sim_throughput *series, const char *reason);

static inline sim_sample *sim_series_pending(const sim_throughput *series)
{
    return (sim_sample *)(void *)series->pending->data;
}

static inline void sim_series_doubt(sim_throughput *series, sim_doubt doubt)
{
    series->doubts |= UINT64_C(1) << doubt;
}

static inline void sim_series_settle(sim_throughput *series, sim_doubt doubt)
{
    series->doubts &= ~(UINT64_C(1) << doubt);
}

static inline bool sim_series_has_doubt(const sim_throughput *series, sim_doubt doubt)
{
    return series->doubts >> doubt & 1;
}
