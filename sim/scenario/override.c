/* See override.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/override.h"

#include <stdarg.h>
#include <string.h>

#include "sim/scenario/lines.h"
#include "sim/scenario/scenario.h"

GArray *sim_overrides_new(void)
{
    return g_array_new(FALSE, FALSE, sizeof(sim_override));
}

void sim_overrides_add(GArray *list, const char *option, const char *section, const char *instance,
                       const char *key, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *value = g_strdup_vprintf(format, args);
    va_end(args);
    const sim_override override = {
        .section = g_intern_string(section), .instance = g_intern_string(instance),
        .key = g_intern_string(key), .value = g_intern_string(value), .last_wins = true,
        .option = g_intern_string(option)};
    g_array_append_val(list, override);
}

void sim_overrides_extend(GArray *list, const GArray *more)
{
    if (more)
        g_array_append_vals(list, more->data, more->len);
}

const sim_override *sim_overrides_find(const GArray *list, const char *section,
                                       const char *instance, const char *key)
{
    for (guint i = list->len; i-- > 0;) {
        const sim_override *o = &g_array_index(list, sim_override, i);
        if (strcmp(o->section, section) == 0 && strcmp(o->instance, instance) == 0 &&
            strcmp(o->key, key) == 0)
            return o;
    }
    return NULL;
}

/* Interns the first `length` bytes of a text, without white space at both ends. */
static const char *intern_stripped(const char *text, size_t length)
{
    g_autofree char *part = g_strndup(text, length);
    return g_intern_string(g_strstrip(part));
}

/* The key follows the last dot, because names may have dots, as in "home-agent ha.east.capacity".
 * Only the keys of [sweep] have dots themselves: "sweep.home-agents.count". */
bool sim_override_set_path(sim_override *o, const char *path)
{
    while (g_ascii_isspace(*path))
        path++;
    const bool is_axis = g_str_has_prefix(path, SIM_SWEEP_GROUP ".");
    const char *dot = is_axis ? strchr(path, '.') : strrchr(path, '.');
    if (!dot)
        return false;
    size_t header = (size_t)(dot - path);
    /* Files, messages and hints write a section in brackets, so it may be copied with them. */
    if (*path == '[' && dot[-1] == ']') {
        path++;
        header -= 2;
    }
    const size_t word = MIN(strcspn(path, " \t"), header);
    o->section = intern_stripped(path, word);
    o->instance = intern_stripped(path + word, header - word);
    o->key = intern_stripped(dot + 1, strlen(dot + 1));
    o->is_selector = true;
    return *o->section != '\0' && *o->key != '\0';
}

static bool parse_set_option(const char *text, sim_override *o)
{
    const char *equals = strchr(text, '=');
    if (!equals || !g_utf8_validate(text, -1, NULL))
        return false;
    g_autofree char *path = g_strndup(text, (size_t)(equals - text));
    o->value = intern_stripped(equals + 1, strlen(equals + 1));
    return sim_override_set_path(o, path);
}

bool sim_overrides_parse(GArray *list, const char *const *sets, GPtrArray *errors)
{
    const guint errors_before = errors->len;
    for (; sets && *sets; sets++) {
        sim_override o = {.option = "--set", .last_wins = true};
        if (parse_set_option(*sets, &o)) {
            g_array_append_val(list, o);
            continue;
        }
        g_autofree char *shown = g_utf8_make_valid(*sets, -1);
        sim_lines_error(errors, SIM_ERROR_BAD, o.option, 0,
                        "`%s` is not of the form `section.key=value`, such as traffic.load=80%% "
                        "(see `mip6sim list keys`)", shown);
    }
    return errors->len == errors_before;
}

char *sim_override_text(const sim_override *o)
{
    return g_strdup_printf("%s%s%s.%s=%s", o->section, *o->instance ? " " : "", o->instance, o->key,
                           o->value);
}
