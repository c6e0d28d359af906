/* See code_version.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/common/code_version.h"

#include "version.h"

const char sim_code_version[] = SIM_CODE_VERSION;
const char sim_code_sources[] = SIM_CODE_SOURCES;
const char sim_protocol_sha256[] = SIM_PROTOCOL_SHA256;
