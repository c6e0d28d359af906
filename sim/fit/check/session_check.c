/* See session_check.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/session_check.h"

#include <math.h>

#include "analysis/base/each.h"
#include "analysis/base/format.h"

static sim_measured_session *sessions_in(const GArray *part)
{
    return (sim_measured_session *)(void *)part->data;
}

/* ---- repeated rows -------------------------------------------------------------------------- */

/* The rows of one session follow each other, with the longest first. */
static int by_session_identity(const void *a, const void *b)
{
    const sim_measured_session *x = a, *y = b;
    return x->id != y->id ? (x->id < y->id ? -1 : 1)
         : x->start_s != y->start_s ? (x->start_s < y->start_s ? -1 : 1)
         : x->packed_duration != y->packed_duration ? y->packed_duration - x->packed_duration
         : y->packed_bytes - x->packed_bytes;
}

/* A log of interim updates gives the start as the time of the record minus the duration, which
 * varies with the delay of the record. Sessions that follow each other in time are different. */
static bool have_same_start(const sim_measured_session *earlier, const sim_measured_session *later)
{
    enum { MOST_DELAY_S = 30 };
    const uint32_t delay_s = later->start_s - earlier->start_s;
    return later->id == earlier->id &&
           (delay_s == 0 || (later->id != 0 && delay_s <= MOST_DELAY_S &&
                             (float)delay_s < sim_session_duration(earlier) / 2));
}

/* Describes the pairs of rows with the same start, different durations and no session id. */
typedef struct snapshot_signs {
    int64_t pairs;
    int64_t growing;            /* The longer row has at least the bytes of the shorter one. */
    int64_t periodic;           /* The durations differ by as much as in the pair before. */
    float step_s;
} snapshot_signs;

static void add_snapshot_signs(snapshot_signs *signs, const sim_measured_session *a,
                               const sim_measured_session *b)
{
    const float step_s = fabsf(sim_session_duration(a) - sim_session_duration(b));
    signs->pairs++;
    signs->growing += a->packed_duration > b->packed_duration
        ? a->packed_bytes >= b->packed_bytes : b->packed_bytes >= a->packed_bytes;
    signs->periodic += step_s >= 10 && fabsf(step_s - signs->step_s) <= 2;
    signs->step_s = step_s;
}

/* Rows with the same user and start may be parallel flows, or snapshots of one session. A longer
 * flow often has fewer bytes, whereas a later snapshot never does, and comes at fixed steps. */
static void find_snapshot_signs(const sim_measured_sessions *sessions, snapshot_signs *named,
                                snapshot_signs *anonymous)
{
    for (int i = 0; i < SIM_SESSION_PARTS; i++) {
        const sim_measured_session *s = sessions_in(sessions->parts[i]);
        for (guint k = 1; k < sessions->parts[i]->len; k++)
            if (!s[k].has_session_id && s[k].start_s - s[k - 1].start_s <= 2 &&
                s[k].id == s[k - 1].id && s[k].packed_duration != s[k - 1].packed_duration &&
                (s[k].id != 0 || s[k].start_s == s[k - 1].start_s))
                add_snapshot_signs(s[k].id != 0 ? named : anonymous, &s[k - 1], &s[k]);
    }
}

/* Without a session id, equal rows are copies only if they name a user. */
static bool is_session_copy(const sim_measured_session *kept, const sim_measured_session *row,
                            bool has_snapshots)
{
    const bool is_equal = row->start_s == kept->start_s &&
                          row->packed_bytes == kept->packed_bytes &&
                          row->packed_duration == kept->packed_duration;
    return row->id != 0 && row->has_session_id == kept->has_session_id &&
           have_same_start(kept, row) && (row->has_session_id || has_snapshots || is_equal);
}

static int64_t drop_copies_in(GArray *part, bool has_snapshots)
{
    sim_measured_session *s = sessions_in(part);
    guint n = 0;
    for (guint k = 0; k < part->len; k++)
        if (n == 0 || !is_session_copy(&s[n - 1], &s[k], has_snapshots))
            s[n++] = s[k];
        else if (s[k].packed_duration > s[n - 1].packed_duration)
            s[n - 1] = s[k];
    const int64_t dropped = part->len - n;
    g_array_set_size(part, n);
    return dropped;
}

int64_t sim_sessions_drop_copies(sim_measured_sessions *sessions, sim_fit_texts *texts)
{
    int64_t rows = 0, dropped = 0;
    for (int i = 0; i < SIM_SESSION_PARTS; i++) {
        g_array_sort(sessions->parts[i], by_session_identity);
        rows += sessions->parts[i]->len;
    }
    snapshot_signs named = {0}, anonymous = {0};
    find_snapshot_signs(sessions, &named, &anonymous);
    /* A few pairs among many rows are flows that began in the same second. */
    const bool is_common = 10 * named.pairs >= rows;
    const bool has_snapshots = named.pairs > 0 && 50 * named.growing >= 49 * named.pairs &&
                               (is_common || 2 * named.periodic > named.pairs);
    for (int i = 0; i < SIM_SESSION_PARTS; i++)
        dropped += drop_copies_in(sessions->parts[i], has_snapshots);
    if (has_snapshots && named.pairs < 20)
        sim_fit_warn(texts, "%" G_GINT64_FORMAT " of %" G_GINT64_FORMAT " rows have the user and "
                     "start of a longer one, and were left out as its earlier snapshots. If they "
                     "are other sessions, add --column id=TITLE for a column that tells them apart",
                     named.pairs, rows);
    const snapshot_signs *unsure = named.pairs > 0 && !has_snapshots ? &named : &anonymous;
    if (unsure->pairs >= 5 && 2 * unsure->periodic > unsure->pairs &&
        2 * unsure->growing > unsure->pairs)
        sim_fit_warn(texts, "many rows have the same start, and durations %s apart, like repeated "
                     "snapshots of one session. All were counted, which would multiply the demand "
                     "by the number of snapshots: name the column that identifies a session, with "
                     "--column id=TITLE", sim_fit_time_text(unsure->step_s));
    return dropped;
}

/* ---- counters at 2^32 ----------------------------------------------------------------------- */

/* Real sessions with both counters just above 2^32 are no more frequent than those just below. */
static bool piles_up_at_limit(const sim_measured_sessions *sessions)
{
    return sessions->at_limit[SIM_AT_LIMIT_BOTH] >= 3 + 4 * sessions->both_below_limit;
}

static int64_t drop_sessions_at_limit(sim_measured_sessions *sessions, bool both, bool one)
{
    int64_t dropped = 0;
    for (int i = 0; i < SIM_SESSION_PARTS; i++) {
        sim_measured_session *s = sessions_in(sessions->parts[i]);
        guint n = 0;
        for (guint k = 0; k < sessions->parts[i]->len; k++)
            if (!(both && s[k].at_limit == SIM_AT_LIMIT_BOTH) &&
                !(one && s[k].at_limit == SIM_AT_LIMIT_ONE))
                s[n++] = s[k];
        dropped += sessions->parts[i]->len - n;
        g_array_set_size(sessions->parts[i], n);
    }
    return dropped;
}

static int64_t count_kept_sessions(const sim_measured_sessions *sessions, bool only_false)
{
    int64_t n = 0;
    SIM_EACH_SESSION(session, sessions)
        n += !only_false || session->at_limit == SIM_AT_LIMIT_BOTH;
    return n;
}

/* Upload and download do not both reach 4 GiB at once, so such counters are false. If most rows
 * look like that, nothing would be left, and they only get a warning. */
int64_t sim_sessions_drop_false(sim_measured_sessions *sessions, sim_outliers outliers,
                                sim_fit_texts *texts)
{
    const int64_t half = count_kept_sessions(sessions, false) / 2;
    const bool both = piles_up_at_limit(sessions) && count_kept_sessions(sessions, true) <= half;
    const bool one = outliers == SIM_OUTLIERS_DROP && sessions->at_limit[SIM_AT_LIMIT_ONE] < half;
    if (outliers == SIM_OUTLIERS_KEEP || (!both && !one))
        return 0;
    const sim_hour_choice any = {0};
    sim_session_hour with;
    const bool warns = outliers == SIM_OUTLIERS_AUTO &&
                       sim_measured_sessions_hour(sessions, &any, &with);
    const int64_t dropped = drop_sessions_at_limit(sessions, both, one);
    if (warns)
        sim_fit_warn(texts, "the counters of %s sessions pile up at 2^32 bytes in both directions "
                     "(first in line %" G_GINT64_FORMAT "). They were left out as false, so their "
                     "real traffic is missing. With --outliers keep, the busiest hour has %s",
                     analysis_format_count((double)dropped),
                     sessions->first_line_at_limit[SIM_AT_LIMIT_BOTH],
                     sim_fit_rate_text(with.rates.all_bps));
    return dropped;
}

static void check_counter_limits(const sim_measured_sessions *sessions,
                                 const sim_session_hour *hour, sim_outliers outliers,
                                 sim_fit_texts *texts)
{
    const int64_t *eighths = sessions->counters_by_eighth;
    const sim_at_limit kind = sessions->at_limit[SIM_AT_LIMIT_ONE] > 0 ? SIM_AT_LIMIT_ONE
                                                                       : SIM_AT_LIMIT_BOTH;
    const bool has_pile = kind == SIM_AT_LIMIT_ONE || piles_up_at_limit(sessions);
    if (outliers == SIM_OUTLIERS_AUTO && has_pile &&
        hour->at_limit_bps > 0.01 * hour->rates.all_bps)
        sim_fit_warn(texts, "counters stand at 2^32 bytes (first in line %" G_GINT64_FORMAT "), so "
                     "they have overflowed or are false. Their sessions carry %.0f %% of the busy "
                     "hour: export the gigawords, or add --outliers drop or --outliers keep",
                     sessions->first_line_at_limit[kind],
                     100 * hour->at_limit_bps / hour->rates.all_bps);
    /* If many true volumes were just below 2^32, some would also be above it. */
    if (eighths[8] == 0 && eighths[7] >= 3 && eighths[6] >= 3)
        sim_fit_warn(texts, "%s counters come close to 2^32 bytes (4 GiB), and none exceeds it, so "
                     "32-bit counters have probably wrapped. Each wrap hides 4.3 GB, and sessions "
                     "of over 1 GB carry %.0f %% of the busy hour: export the gigawords or 64-bit "
                     "counters, or add a throughput series with a second --from",
                     analysis_format_count((double)(eighths[6] + eighths[7])),
                     100 * hour->large_bps / hour->rates.all_bps);
}

/* ---- gaps ----------------------------------------------------------------------------------- */

/* An hour without a new session, next to hours with many, is an outage of the accounting. */
static void check_session_gap(const sim_measured_sessions *sessions, const sim_session_hour *hour,
                              const sim_file_clock *clock, sim_fit_texts *texts)
{
    enum { QUARTERS = 20, BUSY = 8 };
    const double from_s = hour->period.start_s - BUSY * SIM_QUARTER_S;
    int64_t starts[QUARTERS] = {0};
    SIM_EACH_SESSION(session, sessions) {
        const double quarter = (session->start_s - from_s) / SIM_QUARTER_S;
        if (quarter >= 0 && quarter < QUARTERS)
            starts[(int)quarter]++;
    }
    const sim_period span = sim_measured_sessions_span(sessions);
    for (int i = 0; i + 4 <= QUARTERS; i++) {
        const sim_period gap = {from_s + i * SIM_QUARTER_S, SIM_HOUR_S};
        const int64_t beside = MAX(i > 0 ? starts[i - 1] : 0, i + 4 < QUARTERS ? starts[i + 4] : 0);
        const int64_t further = MAX(i > 1 ? starts[i - 2] : 0,
                                    i + 5 < QUARTERS ? starts[i + 5] : 0);
        if (starts[i] + starts[i + 1] + starts[i + 2] + starts[i + 3] > 0 ||
            MIN(beside, further) < 20 || gap.start_s < span.start_s ||
            gap.start_s > span.start_s + span.length_s)
            continue;
        g_autofree char *text = sim_period_text(gap, clock);
        sim_fit_warn(texts, "no session begins in %s, close to the busy hour. Such a gap may hide "
                     "a busier one: fill it, or confirm the busy hour with --hour", text);
        return;
    }
}

void sim_sessions_check_hour(const sim_measured_sessions *sessions, const sim_session_hour *hour,
                             const sim_fit_request *request, const sim_file_clock *clock,
                             sim_fit_texts *texts)
{
    check_counter_limits(sessions, hour, request->outliers, texts);
    if (request->hour.kind == SIM_HOUR_ANY && hour->period.length_s == SIM_HOUR_S)
        check_session_gap(sessions, hour, clock, texts);
}
