/* See answer.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/answer.h"

#include <math.h>
#include <string.h>

#include "sim/capacity/judge.h"
#include "sim/capacity/limit.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/values.h"

/* ---- single words ---------------------------------------------------------------------------- */

const char *capacity_verdict_text(const capacity_try *t)
{
    const bool firm = capacity_is_firm(&t->stated, t);
    return t->stated.holds ? firm ? "yes" : "probably" : firm ? "no" : "probably not";
}

const char *capacity_limit_word(const capacity_question *q, const capacity_policy *p)
{
    static const char *const words[] = {
        [CAPACITY_BITS] = "bit rate", [CAPACITY_PACKETS] = "packet rate",
        [CAPACITY_SESSIONS] = "sessions", [CAPACITY_LINK] = "link"};
    return p->stated.found ? words[capacity_deciding_resource(q, p).resource] : NULL;
}

const char *capacity_noun(const capacity_question *q)
{
    return q->has_anchors ? "anchor" : "agent";
}

const char *capacity_load_text(double load)
{
    return analysis_print("%.*f %%", load < 0.01 ? 1 : 0, 100 * load);
}

const char *capacity_year_text(guint year)
{
    return year == 0 ? "this year" : year == 1 ? "next year" : analysis_print("in year %u", year);
}

/* ---- the question --------------------------------------------------------------------------- */

char *capacity_requirements_text(const GPtrArray *requirements)
{
    GString *out = g_string_new(NULL);
    ANALYSIS_EACH(const analysis_requirement, r, requirements)
        g_string_append_printf(out, "%s%s", out->len ? " and " : "", r->text);
    return g_string_free(out, FALSE);
}

char *capacity_question_text(const capacity_question *q)
{
    GString *out = g_string_new(NULL);
    g_autofree char *requirements = capacity_requirements_text(q->requirements);
    g_string_append_printf(out, "Which %s satisfies %s", q->key, requirements);
    if (q->failures > 0)
        g_string_append_printf(out, ", with %u agent%s down", q->failures,
                               q->failures == 1 ? "" : "s");
    if (q->by_site)
        g_string_append(out, ", with any one site down");
    if (q->grows)
        g_string_append_printf(out, ", if the number of nodes changes by %g %% a year", q->growth);
    return g_string_free(g_string_append_c(out, '?'), FALSE);
}

/* ---- the satisfactory values ----------------------------------------------------------------- */

char *capacity_range_text(const capacity_question *q, const capacity_range *r)
{
    if (!r->found)
        return g_strdup("none");
    const bool low = r->first > 0, high = r->last + 1 < q->values->len;
    const char *first = capacity_value(q, r->first), *last = capacity_value(q, r->last);
    if (low && !high)
        return g_strdup_printf("%s or more", first);
    if (high && !low)
        return g_strdup_printf("up to %s", last);
    if (r->first == r->last)
        return g_strdup_printf(low ? "only %s" : "%s", first);
    /* If the fewest agents are enough, a planner needs no list of the others. */
    if (!low && capacity_varies_agents(q))
        return g_strdup(first);
    return g_strdup_printf(low ? "%s to %s" : "all from %s to %s", first, last);
}

char *capacity_short(const capacity_question *q, const capacity_policy *p)
{
    g_autofree char *values = capacity_range_text(q, &p->stated);
    return g_strconcat(capacity_is_firm_answer(p, &p->stated) ? "" : "probably ", values, NULL);
}

/* "anchors per site", "agent". */
static const char *counted_agents(const capacity_question *q, bool is_one)
{
    const char *site = capacity_varied(q, 0)->instance;
    const bool is_each = strcmp(site, "*") == 0;
    return analysis_print("%s%s%s%s", capacity_noun(q), is_one ? "" : "s",
                          is_each ? " per site" : *site ? " at " : "", is_each ? "" : site);
}

const char *capacity_named_value(const capacity_question *q, const char *value)
{
    if (capacity_varies_agents(q))
        return analysis_print("%s %s", value, counted_agents(q, strcmp(value, "1") == 0));
    return analysis_print("%s = %s", q->key, value);
}

/* The first clause of an answer states the requirements, and a later one refers to them. */
static const char *requirements_in_clause(const capacity_policy *p, bool is_first)
{
    if (!is_first || p->requirements->len == 0)
        return p->requirements->len > 1 ? "the requirements" : "the requirement";
    g_autofree char *text = capacity_requirements_text(p->requirements);
    return g_intern_string(text);
}

/* "5 or more agents are probably enough to meet loss_ratio<1 %". The first clause of an answer also
 * says whether its number includes the failed agents. */
static void put_agents_clause(const capacity_question *q, const capacity_policy *p, bool is_first,
                              GString *out)
{
    const char *counted = !is_first || q->failures == 0 ? ""
                        : q->failures == 1 ? ", including the one that fails,"
                                           : ", including those that fail,";
    const char *probably = capacity_is_firm_answer(p, &p->stated) ? "" : "probably ";
    const char *first = capacity_value(q, 0), *last = capacity_value(q, q->values->len - 1);
    g_autofree char *values = p->stated.found ? capacity_range_text(q, &p->stated)
                                              : g_strdup(first);
    const bool is_one = strcmp(values, "1") == 0;
    if (!p->stated.found && q->values->len > 1)
        g_string_append_printf(out, "%sno number of %s from %s to %s is enough", probably,
                               counted_agents(q, false), first, last);
    else
        g_string_append_printf(out, "%s %s%s %s %s%senough", values, counted_agents(q, is_one),
                               counted, is_one ? "is" : "are", probably,
                               p->stated.found ? "" : "not ");
    if (is_first && p->requirements->len > 0)
        g_string_append_printf(out, " to meet %s", requirements_in_clause(p, true));
}

/* "traffic.load up to 80 % meets loss_ratio<1 %". */
static void put_key_clause(const capacity_question *q, const capacity_policy *p, bool is_first,
                           GString *out)
{
    const capacity_range *r = &p->stated;
    const char *probably = capacity_is_firm_answer(p, r) ? "" : "probably ";
    const char *required = requirements_in_clause(p, is_first);
    const guint end = q->values->len - 1;
    const char *first = capacity_value(q, r->found ? r->first : 0);
    const char *last = capacity_value(q, r->found ? r->last : end);
    if (!r->found && end == 0) {
        g_string_append_printf(out, "%s = %s %sdoes not meet %s", q->key, first, probably,
                               required);
        return;
    }
    if (!r->found)
        g_string_append_printf(out, "%sno %s from %s to %s ", probably, q->key, first, last);
    else if (r->first > 0 && r->last == end)
        g_string_append_printf(out, "%s = %s or more ", q->key, first);
    else if (r->first == 0 && r->last < end)
        g_string_append_printf(out, "%s up to %s ", q->key, last);
    else if (r->first == r->last)
        g_string_append_printf(out, "%s%s = %s ", end > 0 ? "only " : "", q->key, first);
    else
        g_string_append_printf(out, "every %s from %s to %s ", q->key, first, last);
    g_string_append_printf(out, "%smeets %s", r->found ? probably : "", required);
}

static const capacity_policy *search_of_year(const GPtrArray *years, guint year, guint policy,
                                             bool after_crash)
{
    const capacity_answer *a = years->pdata[year];
    return after_crash ? capacity_decisive_search(a, policy) : a->policies->pdata[policy];
}

static bool have_same_values(const capacity_policy *a, const capacity_policy *b)
{
    return a->stated.found == b->stated.found &&
           (!a->stated.found ||
            (a->stated.first == b->stated.first && a->stated.last == b->stated.last));
}

/* " this year and next", " in years 2 to 4". */
static void put_span_of_years(guint first, guint last, GString *out)
{
    if (first == last)
        g_string_append_printf(out, " %s", capacity_year_text(first));
    else if (first == 0)
        g_string_append(out, last == 1 ? " this year and next"
                                       : analysis_print(" this year and the next %u", last));
    else
        g_string_append_printf(out, " in years %u %s %u", first, last == first + 1 ? "and" : "to",
                               last);
}

/* The values of all years. Years with the same values share a clause, which has `probably` if any
 * of them needs it. Only the first clause is complete. */
static void put_years_clauses(const GPtrArray *years, guint policy, bool after_crash, GString *out)
{
    const capacity_question *q = ((const capacity_answer *)years->pdata[0])->question;
    for (guint first = 0, end = 0; first < years->len; first = end) {
        const capacity_policy *shown = search_of_year(years, first, policy, after_crash);
        for (; end < years->len; end++) {
            const capacity_policy *p = search_of_year(years, end, policy, after_crash);
            if (!have_same_values(p, shown))
                break;
            shown = capacity_is_firm_answer(p, &p->stated) ? shown : p;
        }
        g_autofree char *values = capacity_short(q, shown);
        if (first > 0)
            g_string_append_printf(out, ", %s%s", end == years->len ? "and " : "", values);
        else if (capacity_varies_agents(q))
            put_agents_clause(q, shown, after_crash, out);
        else
            put_key_clause(q, shown, after_crash, out);
        if (q->grows)
            put_span_of_years(first, end - 1, out);
    }
}

static void put_values_sentence(const GPtrArray *years, guint policy, GString *out)
{
    const capacity_question *q = ((const capacity_answer *)years->pdata[0])->question;
    bool differs = false, is_enough = false;
    for (guint year = 0; year < years->len; year++) {
        const capacity_policy *outage = search_of_year(years, year, policy, false);
        differs = differs || !have_same_values(outage, search_of_year(years, year, policy, true));
        is_enough = is_enough || outage->stated.found;
    }
    g_string_append(out, differs ? "after a crash, " : "");
    put_years_clauses(years, policy, true, out);
    if (differs) {
        g_string_append(out, "; for a planned outage, ");
        put_years_clauses(years, policy, false, out);
    } else if (q->failures > 0 || q->by_site) {
        g_string_append(out, !is_enough ? ", even for a planned outage"
                             : q->crashes ? ", also after a crash" : " for a planned outage");
    }
    g_string_append_c(out, '.');
}

/* ---- the limit ------------------------------------------------------------------------------- */

static void put_deciding_resource(const capacity_question *q, const capacity_policy *p,
                                  GString *out)
{
    const capacity_use use = capacity_deciding_resource(q, p);
    const capacity_try *beyond = capacity_deciding(q, p);
    const analysis_requirement *unmet = capacity_first_unmet(p, beyond);
    if (use.resource == CAPACITY_BITS)
        g_string_append(out, "bit rate");
    else if (use.resource == CAPACITY_PACKETS)
        g_string_append(out, "packet rate (`capacity-packets`)");
    else if (use.resource == CAPACITY_SESSIONS)
        g_string_append_printf(out, "sessions (`max-bindings`), at %s",
                               capacity_load_text(use.load));
    else if (use.resource == CAPACITY_LINK)
        g_string_append_printf(out, "a link (`rate` of [%s%s%s]), at %s", use.link_section,
                               use.site ? " " : "", use.site ? use.site : "",
                               capacity_load_text(use.load));
    else if (beyond->stated.holds)
        g_string_append(out, "none");
    else
        g_string_append(out, p->sizes_buffers ? "the buffers"
                             : unmet ? analysis_print("%s, not capacity", unmet->text)
                                     : "loss or overload");
}

/* Sessions that are rejected, and packets that a link drops, put no load on the agents. So the runs
 * show one limit only, while the configuration shows whether the value exceeds another as well. */
static void put_second_resource(const capacity_answer *a, guint policy, GString *out)
{
    const capacity_question *q = a->question;
    const capacity_policy *p = capacity_decisive_search(a, policy);
    const capacity_resource first = capacity_deciding_resource(q, p).resource;
    const capacity_try *limit = capacity_limit(q, p), *deciding = capacity_deciding(q, p);
    /* No crash is tried with a value that fails a planned outage. */
    if (deciding == limit)
        deciding = capacity_deciding(q, a->policies->pdata[policy]);
    const capacity_network *at = limit->network, *beyond = deciding->network;
    if ((first == CAPACITY_SESSIONS || first == CAPACITY_LINK) && beyond->load > 1 && at->load <= 1)
        g_string_append(out, limit->is_limited_by_packets ? ", and packet rate (`capacity-packets`)"
                                                          : ", and bit rate");
    if (first && first != CAPACITY_SESSIONS && beyond->binding_load > 1 && at->binding_load <= 1)
        g_string_append(out, ", and sessions (`max-bindings`)");
}

/* The year whose answer leaves the least headroom; the last one if no year has an answer. */
static const capacity_answer *tightest_year(const GPtrArray *years, guint policy)
{
    const capacity_answer *tightest = years->pdata[years->len - 1];
    double most = -1;
    ANALYSIS_EACH(const capacity_answer, a, years) {
        const capacity_policy *p = capacity_decisive_search(a, policy);
        const guint index = capacity_limit(a->question, p)->index;
        const double load = capacity_tightest(capacity_fullest(p, index)).load;
        if (p->stated.found && load > most) {
            most = load;
            tightest = a;
        }
    }
    return tightest;
}

/* "Limit: bit rate; the busiest anchor is at 86 % with barcelona down." */
static void put_limit_sentence(const GPtrArray *years, guint policy, GString *out)
{
    const capacity_answer *a = tightest_year(years, policy);
    const capacity_question *q = a->question;
    const capacity_policy *p = capacity_decisive_search(a, policy);
    const capacity_try *t = capacity_quoted(q, p);
    const double load = capacity_mean(t, "busiest_load");
    if (p->stated.found) {
        g_string_append(out, " Limit: ");
        put_deciding_resource(q, p, out);
        put_second_resource(a, policy, out);
    }
    if (isnan(load) || t->network->in_service == 0) {
        g_string_append(out, p->stated.found ? "." : "");
        return;
    }
    g_string_append(out, p->stated.found ? "; the"
                         : q->values->len == 1 ? " The"
                         : analysis_print(" With %s, the", capacity_named_value(q, t->value)));
    g_string_append_printf(out, " busiest %s is at %s", capacity_noun(q), capacity_load_text(load));
    if (q->grows)
        g_string_append_printf(out, " %s", capacity_year_text(a->year));
    if (t->recovery)
        g_string_append_printf(out, " after the crash of %s", t->failure->name);
    else if (*t->failure->name)
        g_string_append_printf(out, p->stated.found ? " with %s down"
                                    : strchr(t->failure->name, ',') ? " when %s are down"
                                                                    : " when %s is down",
                               t->failure->name);
    g_string_append_c(out, '.');
}

char *capacity_summary(const GPtrArray *years, guint policy)
{
    const capacity_policy *p = search_of_year(years, 0, policy, true);
    GString *out = g_string_new(NULL);
    g_string_printf(out, "%s: ", p->name);
    if (p->requirements->len == 0)
        g_string_append(out, "no requirement applies to it, so the network only has to work: ");
    put_values_sentence(years, policy, out);
    put_limit_sentence(years, policy, out);
    return g_string_free(out, FALSE);
}

/* ---- headroom -------------------------------------------------------------------------------- */

/* "71 % in year 0, 93 % in year 1", or "71 %". Nothing for years without a limit or a load. */
static void put_limit_loads(const GPtrArray *years, guint policy, GString *out)
{
    const gsize start = out->len;
    ANALYSIS_EACH(const capacity_answer, a, years) {
        const double load = capacity_limit_load(a->question, capacity_decisive_search(a, policy));
        if (isnan(load))
            continue;
        g_string_append_printf(out, "%s%.0f %%", out->len > start ? ", " : "", 100 * load);
        if (a->question->grows)
            g_string_append_printf(out, " in year %u", a->year);
    }
}

char *capacity_headroom_text(const GPtrArray *years)
{
    const capacity_answer *first = years->pdata[0];
    g_autoptr(GString) loads = g_string_new(NULL), one = g_string_new(NULL);
    for (guint i = 0; i < first->policies->len; i++) {
        const capacity_policy *p = first->policies->pdata[i];
        put_limit_loads(years, i, g_string_truncate(one, 0));
        if (one->len > 0)
            g_string_append_printf(loads, "%s%s for %s", loads->len ? "; " : "", one->str, p->name);
    }
    return loads->len == 0 ? NULL : g_strdup_printf(
        "Offered load of all agents together at the limit: %s. Simulated sessions are independent; "
        "correlated bursts of real demand need headroom on top.", loads->str);
}
