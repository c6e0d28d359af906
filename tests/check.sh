#!/usr/bin/env bash
# `make check`: the tests of the simulator, which need no root. The output of each suite is kept in
# BUILD/check/SUITE.log, and V=1 shows it. Usage: check.sh BINARY
set -uo pipefail
cd "$(dirname "$0")/.." || exit 3
unset MAKEFLAGS T     # each make uses all processors, and runs its whole suite
program=$1
logs=${BUILD:-build}/check verbose=${V:-}
. tests/driver.sh

mk() { make --no-print-directory "$@"; }

without_criterion=
[ -z "${IN_CONDA:-}" ] || pkg-config --exists criterion || without_criterion=1
needs_criterion() { [ -z "$without_criterion" ] || skip 'conda-forge has no Criterion'; }

step_unit() {
    needs_criterion
    mk unit
}

step_conformance() {
    needs_criterion
    mk conformance
}

step_scenarios() { mk scenario SLOW=no; }

step_diagrams() { mk trace; }

step_theory() {
    mk validate-fast | sed -E 's/^([0-9]+) cases: .* Validation passed\.$/&\n\1 passed, 0 failed/'
}

step_regress() { "$program" regress --quick; }

step_readme() { tests/readme.sh "$program" README.md; }

echo 'building the tests'
mk check-programs WITHOUT_CRITERION=$without_criterion || { echo '0 passed, 1 failed, 0 skipped'; exit 1; }
# These run beside the others, and use the processors while unit and scenario tests wait.
beside=(diagrams theory regress readme)
for name in "${beside[@]}"; do
    start "$name"
done
for name in unit conformance scenarios "${beside[@]}"; do
    finish "$name"
done
conclude
