/* Lines that all scenarios of `mip6sim new` have. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

/* remark: becomes a comment; may be NULL. */
void sim_put_key(GString *out, const char *key, const char *value, const char *remark);
/* The section [policy], for NAME or NAME:PROFILE. */
void sim_put_policy(GString *out, const char *policy);
