/* See attacks.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/attacks.h"

#include "analysis/base/format.h"

#define THREAT_KEY(name) \
    "(SELECT value FROM run_param WHERE run_id = ?1 AND key = section || '." name "')"

/* An attack whose `until` was not given lasts to the end of the run. */
sqlite3_stmt *analysis_query_attacks(analysis_results *r, int64_t run_id, double from_s,
                                     double to_s)
{
    sqlite3_stmt *s = analysis_query(r, run_id,
        "SELECT * FROM (SELECT section, kind,"
        "  iif(kind = 'false-load', " THREAT_KEY("from") ", NULL), " THREAT_KEY("admits") ","
        "  ifnull(quantity(" THREAT_KEY("at") "), 0) AS from_s,"
        "  ifnull(nullif(quantity(" THREAT_KEY("until") "), 0), 9e999) AS to_s,"
        "  nullif(" THREAT_KEY("target") ", 'nobody'), nullif(" THREAT_KEY("name-of") ", '')"
        "  FROM (SELECT substr(key, 1, length(key) - length('.kind')) AS section, value AS kind"
        "   FROM run_param WHERE run_id = ?1 AND key GLOB 'threat *.kind'))"
        " WHERE to_s > ?2 AND from_s < min(?3, (SELECT simulated_ns / 1e9 FROM run"
        "  WHERE run_id = ?1)) ORDER BY from_s, section");
    sqlite3_bind_double(s, 2, from_s);
    sqlite3_bind_double(s, 3, to_s);
    return s;
}

bool analysis_attack_is_honest(sqlite3_stmt *attack)
{
    return analysis_column(attack, ANALYSIS_ATTACK_LIAR) &&
           g_strcmp0(analysis_column(attack, ANALYSIS_ATTACK_ADMITS), "100 %") == 0;
}

/* The keys that name an agent, and their meaning, depend on the kind of attack. */
static const char *attack_target_words(sqlite3_stmt *attack)
{
    const char *kind = analysis_column(attack, ANALYSIS_ATTACK_KIND);
    const char *liar = analysis_column(attack, ANALYSIS_ATTACK_LIAR);
    const char *target = analysis_column(attack, ANALYSIS_ATTACK_TARGET);
    const char *name_of = analysis_column(attack, ANALYSIS_ATTACK_NAME_OF);
    if (liar)
        return analysis_print("%s reporting %s of its true load", liar,
                              analysis_column(attack, ANALYSIS_ATTACK_ADMITS));
    if (g_str_equal(kind, "phantom-agent"))
        return analysis_print("posing as %s", name_of ? name_of : "an additional agent");
    if (g_str_equal(kind, "forged-switch"))
        return analysis_print("directing nodes to %s", target ? target : "an unused address");
    const char *whose = g_str_equal(kind, "forged-binding") ? "the nodes of " : "";
    return analysis_print("aimed at %s%s", whose, target ? target : "all agents");
}

const char *analysis_attack_name(sqlite3_stmt *attack)
{
    return analysis_print("%s attack (%s)", analysis_column(attack, ANALYSIS_ATTACK_KIND),
                          attack_target_words(attack));
}
