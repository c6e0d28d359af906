#!/usr/bin/env bash
# `make check`: every suite in turn, with the time each took. Stops at the first failure.
set -euo pipefail
cd "$(dirname "$0")/.."
[ -n "${IN_CONDA:-}" ] || export WERROR=1     # a newer compiler warns of more
export PRECOMPILE=1
unset MAKEFLAGS     # each make uses all processors

step() {
    local name=$1 begin=$SECONDS
    shift
    printf '== %s\n' "$name"
    if ! "$@"; then
        printf '== %s: FAILED after %d s\n' "$name" $((SECONDS - begin))
        printf '%d passed, 1 failed\n' "$passed"
        exit 1
    fi
    printf '== %s: ok, %d s\n' "$name" $((SECONDS - begin))
    passed=$((passed + 1))
}
passed=0

# beside NAME COMMAND...: starts it; `joined NAME` is its step, with all it said. Should a step between fail, nobody
# waits for it.
declare -A pids logs
beside() {
    local name=$1
    shift
    logs[$name]=$(mktemp)
    set -m      # in a process group of its own, which ends as a whole
    "$@" >"${logs[$name]}" 2>&1 &
    set +m
    pids[$name]=$!
}
joined() { step "$1" ends "$1"; }
ends() {
    local code=0
    wait "${pids[$1]}" || code=$?
    unset "pids[$1]"
    cat "${logs[$1]}"
    return $code
}
trap 'rm -f "${logs[@]}"; kill -- "${pids[@]/#/-}" 2>/dev/null || true' EXIT
# spare COMMAND...: only takes what processors have to spare, while tests wait or a program is linked.
spare() {
    renice -n 19 "$BASHPID" >/dev/null
    "$@"
}
mk() { make --no-print-directory "$@"; }

# conda-forge has neither Criterion nor tshark, and the environment one compiler.
if [ -n "${IN_CONDA:-}" ] && ! pkg-config --exists criterion; then
    step 'build' mk all
    step 'rules of the source' mk tidy
    step 'manual' tests/readme.sh build/mip6sim
    step 'scenarios' mk scenario
    step 'sequence diagrams' mk trace
    step 'theory, the quick cases' mk validate-fast
    printf '%d passed, 0 failed. Left out: tests in C, of the wire and of the daemons;\n' "$passed"
    echo 'they need Criterion and others that conda-forge does not have. On Debian `make check` runs them, too.'
    exit
fi
mk build/gen/version.h
beside 'lint of new files' spare mk lint QUICK=1
step 'build' mk all
# Tests run as the code is shipped here, and under the sanitizers in check-extended.
step 'unit tests' mk unit
step 'requirements of the RFCs' mk conformance
joined 'lint of new files'
mk build/tests/validate
beside 'rules of the source' spare mk tidy
beside 'theory, the quick cases' spare mk validate-fast
beside 'manual' tests/readme.sh build/mip6sim
# These mostly wait.
beside 'daemons on a small internet' mk live-check
step 'sequence diagrams' mk trace
step 'the wire, by the word of others' mk wire
step 'scenarios, without the slow ones' mk scenario SLOW=no
joined 'daemons on a small internet'
joined 'rules of the source'
joined 'theory, the quick cases'
joined 'manual'
printf '%d passed, 0 failed\n' "$passed"
