/* Hashes of the sources on which results depend, as 64 hexadecimal digits.
 *
 * They change with every edit of those sources. They are variables rather than macros, so that
 * `make dev` then compiles one small file again, and not each file that uses them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

/* Of the protocol library, the models, the engine and the scenario parser. */
extern const char sim_code_version[];
/* The files of that hash, as patterns relative to the checkout, separated by blanks. */
extern const char sim_code_sources[];
/* Of the protocol library alone. */
extern const char sim_protocol_sha256[];
