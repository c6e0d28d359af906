#!/bin/sh
# Run each fuzzer of a folder (or the one called fuzz_NAME) for some seconds. What it has found before
# is its corpus; an input that fails is kept beside it, and the others follow.
# With `seeded` for SECONDS, each tries a fixed number of inputs, from the samples alone and with a fixed seed.
# Usage: tests/fuzz/run.sh FOLDER SECONDS [NAME]
set -eu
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
    results) echo 30 ;;
    measurements) echo 300 ;;
    replay | scenario) echo 2000 ;;
    peer | sweep) echo 5000 ;;
    trace) echo 10000 ;;
    baseline) echo 50000 ;;
    *) echo 200000 ;;
    esac
}

failed=
for source in tests/fuzz/fuzz_${name:-*}.c; do
    fuzzer=$(basename "$source" .c)
    echo "$fuzzer"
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
        "$corpus" $(samples "${fuzzer#fuzz_}") < /dev/null || failed="$failed $fuzzer"
done
[ -z "$failed" ] || { echo "failed:$failed"; exit 1; }
