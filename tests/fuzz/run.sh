#!/usr/bin/env bash
# Run each fuzzer of a folder (or the one called fuzz_NAME) for some seconds. What it has found before
# is its corpus; an input that fails is kept beside it, and the others follow. Each processor runs one fuzzer.
# With `seeded` for SECONDS, each tries a fixed number of inputs, from the samples alone and with a fixed seed.
# Usage: tests/fuzz/run.sh FOLDER SECONDS [NAME]
set -euo pipefail
folder=$1 seconds=$2 name=${3:-}

# Where samples of a fuzzer's inputs are.
samples() {
    case $1 in
    scenario) echo scenarios scenarios/paper scenarios/claims ;;
    trace) echo tests/data tests/fuzz/seeds/trace ;;
    sweep | baseline | replay | measurements) echo "tests/fuzz/seeds/$1" ;;
    policy | results) ;;
    *) echo tests/fuzz/corpus ;;
    esac
}

# The number of inputs of a seeded run, which takes a few seconds.
inputs() {
    case $1 in
    results) echo 15 ;;
    measurements) echo 300 ;;
    replay | scenario | sweep) echo 2000 ;;
    peer) echo 5000 ;;
    trace) echo 10000 ;;
    baseline) echo 50000 ;;
    *) echo 200000 ;;
    esac
}

# one SOURCE: runs the fuzzer of this file, and then prints all that it said.
one() {
    local fuzzer corpus limits code=0
    fuzzer=$(basename "$1" .c)
    if [ "$seconds" = seeded ]; then
        corpus=$folder/$fuzzer.seeded
        # Mutations must not use the operands of comparisons, since addresses differ between runs.
        # The timeout only ends an endless loop.
        limits="-seed=1 -runs=$(inputs "${fuzzer#fuzz_}") -use_cmp=0 -reload=0 -timeout=300"
        rm -rf "$corpus"
    else
        corpus=$folder/$fuzzer.corpus
        limits="-max_total_time=$seconds -timeout=10"
    fi
    mkdir -p "$corpus"
    # No memory is allocated without end, and nothing is read from the terminal.
    "$folder/$fuzzer" $limits -max_len=1400 -rss_limit_mb=2000 \
        -verbosity=0 -print_funcs=0 -print_final_stats=1 -artifact_prefix="$folder/$fuzzer." \
        "$corpus" $(samples "${fuzzer#fuzz_}") < /dev/null > "$folder/$fuzzer.log" 2>&1 || code=1
    echo "$fuzzer, $SECONDS s" | cat - "$folder/$fuzzer.log"
    [ $code = 0 ] || echo "$fuzzer" >> "$failed"
}

failed=$(mktemp)
trap 'rm -f "$failed"' EXIT
export -f one samples inputs
export folder seconds failed
printf '%s\n' tests/fuzz/fuzz_${name:-*}.c | xargs -P"$(nproc)" -n1 bash -c 'one "$1"' -
[ ! -s "$failed" ] || { echo "failed: $(paste -sd' ' "$failed")"; exit 1; }
