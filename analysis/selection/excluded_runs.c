/* See excluded_runs.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/selection/excluded_runs.h"

/* "runs 1-4, 7": the runs left out for this reason. *n: their number. */
static char *runs_of_reason(const GPtrArray *runs, const char *why, guint *n)
{
    g_autoptr(GString) list = g_string_new(NULL);
    *n = 0;
    for (guint i = 0; i < runs->len; i++) {
        guint first = i;
        while (i < runs->len && ((candidate *)runs->pdata[i])->why == why)
            i++;
        if (i == first)
            continue;
        const candidate *from = runs->pdata[first], *to = runs->pdata[i - 1];
        g_string_append_printf(list, "%s%" G_GINT64_FORMAT, list->len ? ", " : "", from->id);
        if (i - first > 1)
            g_string_append_printf(list, "-%" G_GINT64_FORMAT, to->id);
        *n += i - first;
    }
    return g_strdup_printf("run%s %s", *n == 1 ? "" : "s", list->str);
}

/* Returns the values that the key of `like` has in the setups that are left out for the reason
 * `why`, or NULL if one of these setups does not have that difference. */
static GPtrArray *values_of_difference(const GPtrArray *setups, const char *why,
                                       const difference *like)
{
    g_autoptr(GPtrArray) values = g_ptr_array_new();
    ANALYSIS_EACH(const setup, s, setups) {
        const difference *d = s->why == why ? find_difference(s, like) : NULL;
        if (s->why == why && !d)
            return NULL;
        if (d && d->value && !g_ptr_array_find(values, d->value, NULL))
            g_ptr_array_add(values, (gpointer)d->value);
    }
    return g_steal_pointer(&values);
}

/* "scenario.duration is `30 s` or `1 min`, not `1 h`", or "without [failure f]". */
static void put_key_difference(const difference *d, const GPtrArray *values, GString *out)
{
    enum { MOST = 3 };
    if (*d->subject == '[') {
        g_string_append_printf(out, "%s %s", d->value ? "with" : "without", d->subject);
        return;
    }
    g_string_append(out, d->subject);
    for (guint i = 0; i < MIN(values->len, MOST); i++)
        g_string_append_printf(out, "%s`%s`", i > 0 ? " or " : " is ", (char *)values->pdata[i]);
    g_string_append(out, values->len > MOST ? " or others" : "");
    if (!d->value)
        g_string_append(out, " is not set");
    else if (d->chosen)
        g_string_append_printf(out, ", not `%s`", d->chosen);
    else
        g_string_append(out, ", which the other runs do not set");
}

/* Name the first differences that all runs with this reason have, and say if there are more. */
static void put_reason(const GPtrArray *setups, const candidate *last, GString *out)
{
    enum { MOST = 3 };
    guint named = 0;
    if (last->why != last->of->why) {
        g_string_append(out, last->why);
        return;
    }
    ANALYSIS_EACH_IN(const difference, d, last->of->differences) {
        g_autoptr(GPtrArray) values =
            named < MOST ? values_of_difference(setups, last->why, d) : NULL;
        if (!values)
            continue;
        g_string_append(out, named++ > 0 ? "; " : "");
        put_key_difference(d, values, out);
    }
    bool has_more = false;
    ANALYSIS_EACH(const setup, s, setups)
        has_more = has_more || (s->why == last->why && s->differences->len > named);
    g_string_append(out, named == 0 ? last->why : has_more ? "; among other differences" : "");
}

char *analysis_left_out_text(const GPtrArray *setups, const GPtrArray *runs)
{
    enum { MOST = 4 };
    g_autoptr(GPtrArray) reasons = g_ptr_array_new();
    GString *out = g_string_new(NULL);
    guint rest = 0, n;
    for (guint i = runs->len; i-- > 0;) {        /* newest first */
        const candidate *x = runs->pdata[i];
        if (!x->why || !*x->why || g_ptr_array_find(reasons, x->why, NULL))
            continue;
        g_ptr_array_add(reasons, (gpointer)x->why);
        g_autofree char *list = runs_of_reason(runs, x->why, &n);
        if (reasons->len > MOST) {
            rest += n;
            continue;
        }
        g_string_append_printf(out, "%s%s (", out->len ? "; " : "", list);
        put_reason(setups, x, out);
        g_string_append_c(out, ')');
    }
    if (rest > 0)
        g_string_append_printf(out, "; and %u more", rest);
    return g_string_free(out, out->len == 0);
}
