/* Which keys of [policy] static DHAAD uses; config_policy.c lists them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

typedef enum model_static_use {
    MODEL_STATIC_NEVER,
    MODEL_STATIC_ALWAYS,
    MODEL_STATIC_IF_SWITCHED,   /* if an agent leaves, under haha, and with a forged switch */
    MODEL_STATIC_IF_HAHA        /* whose Hello messages carry a load report */
} model_static_use;

/* key: without its section. */
model_static_use model_static_dhaad_use(const char *key);
