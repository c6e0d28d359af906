/* libFuzzer: any file of measurements is fitted to a positive, finite demand, or refused with a
 * reason. The last byte of the input chooses the options.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "sim/fit/column_table.h"
#include "sim/fit/scenario_text.h"
#include "tests/fuzz/fuzz_file.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static sim_fit_request request_of_choice(uint8_t choice)
{
    static const sim_named_column columns[] = {{.role = SIM_ROLE_DIRECTION, .title = "*a*"},
                                               {.role = SIM_ROLE_COUNTER, .title = "*b*"}};
    sim_fit_request request = {
        .date_order = 'd', .repeats = choice & 1 ? SIM_REPEATS_ADD : SIM_REPEATS_AUTO,
        .series = choice & 16 ? SIM_SERIES_SITES : SIM_SERIES_BY_TITLE,
        .columns = &columns[choice >> 7], .n_columns = choice >> 6 & 1};
    if (choice & 2)
        request.units[SIM_DIMENSION_VOLUME] = (sim_stated_unit){1, "B"};
    if (choice & 4)
        request.units[SIM_DIMENSION_RATE] = (sim_stated_unit){1e6, "Mbit/s"};
    if (choice & 8)
        request.units[SIM_DIMENSION_TIME] = (sim_stated_unit){1, "s"};
    return request;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    fuzz_file file = fuzz_file_new(data, size);
    const char *const files[] = {file.path, NULL};
    sim_fit_request request = request_of_choice(size > 0 ? data[size - 1] : 0);
    request.files = files;
    g_autoptr(GError) error = NULL;
    g_autoptr(sim_fit_result) fit = sim_fit(&request, &error);
    close(file.fd);
    assert((fit == NULL) == (error != NULL));
    if (fit == NULL)
        return 0;
    assert(isfinite(fit->demand->bps) && fit->demand->bps > 0);
    g_autofree char *table = sim_column_table(fit->texts);
    g_autofree char *scenario = sim_fitted_scenario(fit, &request, "x.ini",
                                                    (sim_fit_approximations){0});
    assert(g_utf8_validate(table, -1, NULL) && g_utf8_validate(scenario, -1, NULL));
    return 0;
}
