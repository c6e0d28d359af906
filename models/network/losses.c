/* See losses.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/network/losses.h"

#include <assert.h>
#include <string.h>

#include "mip6_wire.h"
#include "models/config/config.h"
#include "sim/engine/list.h"
#include "sim/engine/nearest.h"

typedef struct rule {
    const model_loss_config *config;
    sim_id from, to;            /* MODEL_NOBODY: any */
    GArray *ranges;             /* of sim_list_range; empty: lose all packets */
    GHashTable *seen;           /* packet identity -> 2: lose the packet, 1: keep it */
    uint64_t n;                 /* packets matched so far */
} rule;

struct model_losses {
    sim_engine *engine;
    model_losses_owner *owner;
    const void *user;
    GArray *rules;
};

/* ---- from the settings ------------------------------------------------------------------ */

static bool read_ranges(const sim_section *at, rule *r, GError **error)
{
    g_autofree char *wrong = sim_list_numbers(r->config->nth, "", r->ranges);
    for (guint i = 0; !wrong && i < r->ranges->len; i++)
        if (g_array_index(r->ranges, sim_list_range, i).first == 0)
            wrong = g_strdup("0");
    return !wrong || sim_config_fail(at, "nth", error, "`%s` is neither a number from 1 up nor a "
                                     "range such as 2-4 or 3-", wrong);
}

static bool find_loss_end(sim_engine *engine, const sim_section *at, const char *key,
                          const char *name, sim_id *id, GError **error)
{
    *id = MODEL_NOBODY;
    if (*name == '\0')
        return true;
    for (size_t i = 0; i < sim_engine_n_entities(engine); i++)
        if (strcmp(sim_engine_name(engine, (sim_id)i), name) == 0)
            *id = (sim_id)i;
    if (*id != MODEL_NOBODY)
        return true;
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (size_t i = 0; i < sim_engine_n_entities(engine); i++)
        g_ptr_array_add(names, g_strdup(sim_engine_name(engine, (sim_id)i)));
    return sim_config_fail(at, key, error, "there is no node `%s`%s", name,
                           sim_name_hint(name, names));
}

static bool read_rule(sim_engine *engine, const sim_section *at, rule *r, GError **error)
{
    const model_loss_config *c = r->config;
    if (c->stop_ns != 0 && c->stop_ns <= c->start_ns)
        return sim_config_fail(at, "stop", error, "not after start");
    return find_loss_end(engine, at, "from", c->from, &r->from, error) &&
           find_loss_end(engine, at, "to", c->to, &r->to, error) && read_ranges(at, r, error);
}

static void clear_rule(gpointer p)
{
    rule *r = p;
    g_array_free(r->ranges, TRUE);
    g_hash_table_destroy(r->seen);
}

static bool read_rules(model_losses *losses, const sim_config *config, GError **error)
{
    const sim_section *at;
    for (size_t i = 0; (at = sim_config_instance(config, "loss", i)); i++) {
        rule r = {.config = at->base, .ranges = g_array_new(FALSE, FALSE, sizeof(sim_list_range)),
                  .seen = g_hash_table_new(NULL, NULL)};
        bool good = read_rule(losses->engine, at, &r, error);
        g_array_append_val(losses->rules, r);
        if (!good)
            return false;
    }
    return true;
}

model_losses *model_losses_new(const sim_config *config, sim_engine *engine,
                               model_losses_owner *owner, const void *user, GError **error)
{
    if (!sim_config_instance(config, "loss", 0))
        return NULL;
    model_losses *losses = g_new0(model_losses, 1);
    *losses = (model_losses){engine, owner, user, g_array_new(FALSE, FALSE, sizeof(rule))};
    g_array_set_clear_func(losses->rules, clear_rule);
    if (read_rules(losses, config, error))
        return losses;
    model_losses_free(losses);
    return NULL;
}

void model_losses_free(model_losses *losses)
{
    if (!losses)
        return;
    g_array_free(losses->rules, TRUE);
    g_free(losses);
}

/* ---- packets ------------------------------------------------------------------------------ */

static bool fits_ends(const model_losses *losses, const rule *r, const sim_packet *packet,
                      sim_id from, sim_id to)
{
    mip6_header h;
    mip6_drop cause;
    const uint8_t *bytes = packet->bytes + packet->head;
    bool known = mip6_decode_header(bytes, packet->len, packet->virtual_bytes, &h, &cause) == 0;
    if (r->from != MODEL_NOBODY && r->from != from &&
        !(known && losses->owner(losses->user, mip6_header_source(&h)) == r->from))
        return false;
    return r->to == MODEL_NOBODY || r->to == to ||
           (known && losses->owner(losses->user, mip6_header_destination(&h)) == r->to);
}

static bool rule_fits(const model_losses *losses, const rule *r, const sim_packet *packet,
                      sim_id from, sim_id to)
{
    const model_loss_config *c = r->config;
    int64_t at_ns = packet->queued_ns;      /* when the packet leaves the link's queue */
    if (c->message != MIP6_MSG_NONE && c->message != packet->message)
        return false;
    if (at_ns < c->start_ns || (c->stop_ns != 0 && at_ns >= c->stop_ns))
        return false;
    return fits_ends(losses, r, packet, from, to);
}

static bool rule_chooses(const rule *r, uint64_t n)
{
    for (guint i = 0; i < r->ranges->len; i++) {
        const sim_list_range *one = &g_array_index(r->ranges, sim_list_range, i);
        if (n >= one->first && n <= one->last)
            return true;
    }
    return r->ranges->len == 0;
}

/* Later links, and copies with the packet's identity, follow the first decision. */
static bool rule_count(rule *r, const sim_packet *packet)
{
    static_assert(sizeof(gpointer) >= sizeof packet->identity, "an identity is kept in a pointer");
    gpointer key = (gpointer)(uintptr_t)packet->identity;
    guint lose = GPOINTER_TO_UINT(g_hash_table_lookup(r->seen, key));
    if (lose == 0) {
        lose = rule_chooses(r, ++r->n) ? 2 : 1;
        g_hash_table_insert(r->seen, key, GUINT_TO_POINTER(lose));
    }
    return lose == 2;
}

bool model_losses_take(model_losses *losses, const sim_packet *packet, sim_id from, sim_id to)
{
    bool lose = false;
    for (guint i = 0; i < losses->rules->len; i++) {
        rule *r = &g_array_index(losses->rules, rule, i);
        if (rule_fits(losses, r, packet, from, to))
            lose = rule_count(r, packet) || lose;
    }
    return lose;
}
