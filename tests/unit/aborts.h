/* For unit tests that must end in abort(), as in `Test(suite, name, EXPECT_ABORT)`.
 * SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef TEST_ABORTS_H
#define TEST_ABORTS_H

#include <criterion/redirect.h>
#include <signal.h>

/* The message of the expected abort is hidden, because it would look like a failure. */
#define EXPECT_ABORT .signal = SIGABRT, .init = cr_redirect_stderr

#endif
