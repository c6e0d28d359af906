/* See question.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/question.h"

#include <string.h>

/* Does a list of words have the first `length` bytes of `word` as one of them? */
static bool is_in_word_list(const char *list, const char *word, size_t length)
{
    while (*list) {
        const size_t n = strcspn(list, " ");
        if (n == length && strncmp(list, word, n) == 0)
            return true;
        list += n + (list[n] == ' ');
    }
    return false;
}

const sim_override *capacity_varied(const capacity_question *q, guint index)
{
    return &g_array_index(q->values, sim_override, index);
}

const char *capacity_value(const capacity_question *q, guint index)
{
    return capacity_varied(q, index)->value;
}

bool capacity_varies(const capacity_question *q, const char *sections, const char *keys)
{
    const sim_override *o = capacity_varied(q, 0);
    return (!sections || is_in_word_list(sections, o->section, strlen(o->section))) &&
           (!keys || is_in_word_list(keys, o->key, strlen(o->key)));
}

bool capacity_varies_agents(const capacity_question *q)
{
    return capacity_varies(q, "home-agents", "count") || capacity_varies(q, "site", "agents");
}

bool capacity_is_limit_on(const analysis_requirement *r, const char *metrics)
{
    return r->op[0] == '<' && is_in_word_list(metrics, r->metric, strlen(r->metric));
}

bool capacity_is_about(const analysis_requirement *r, const char *metrics)
{
    return is_in_word_list(metrics, r->metric, strcspn(r->metric, "@"));
}

bool capacity_is_on_failure(const analysis_requirement *r)
{
    const analysis_metric_row *row = analysis_metric_row_find(r->metric);
    return row->of_failure && !row->after_warm_up;
}

guint capacity_n_lasting(const GPtrArray *requirements)
{
    guint n = 0;
    ANALYSIS_EACH(const analysis_requirement, r, requirements)
        n += !capacity_is_on_failure(r);
    return n;
}

const analysis_requirement *capacity_limit_on(const GPtrArray *requirements, const char *metrics)
{
    const analysis_requirement *strictest = NULL;
    ANALYSIS_EACH(const analysis_requirement, r, requirements)
        if (capacity_is_limit_on(r, metrics) && (!strictest || r->value < strictest->value))
            strictest = r;
    return strictest;
}
