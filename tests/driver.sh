# Runs the steps of check.sh and extended.sh, which source this file. A step is a function step_NAME, which ends at its
# first failing command and may use the empty folder $work. Every step runs, also after a failure.
# The caller sets `logs`, the folder for NAME.log, and `verbose` if the output of the steps is to be shown.

SKIPPED=77
skip() { echo "$*"; exit $SKIPPED; }

mkdir -p "$logs"
scratch=$(mktemp -d)
declare -A started=()
trap 'rm -rf "$scratch"; kill -- "${started[@]/#/-}" 2>/dev/null' EXIT

# run_step NAME: keeps its output in its log, and its exit code and times in files of $scratch. It is a subshell, so
# that its CPU time excludes the steps that end beside it.
run_step() (
    local name=$1 work=$scratch/$1 TIMEFORMAT='%0R %0U %0S'
    mkdir -p "$work"
    { time (set -e; "step_$name") 2>&1 | tee "$logs/$name.log"; } 2>"$scratch/$name.time"
    echo "${PIPESTATUS[0]}" >"$scratch/$name.code"
)

# start NAME [NICENESS]: runs the step beside the others, in a process group of its own, which ends as a whole.
start() {
    set -m
    { [ $# = 1 ] || renice -n "$2" "$BASHPID"; run_step "$1"; } >/dev/null </dev/null &
    set +m
    started[$1]=$!
}

# tests_in LOG CODE: prints how many tests passed, failed and were skipped. These are the sums of the closing lines of
# the step's suites. A step without such lines is one test, and so is a failure that they do not show.
tests_in() {
    sed -nE 's/^([a-z]+: )?([0-9]+) passed, ([0-9]+) failed(, ([0-9]+) skipped)?$/\2 \3 \5/p' "$1" |
        awk -v code="$2" -v skip_code=$SKIPPED '{passed += $1; failed += $2; skipped += $3}
            END {
                if (code == skip_code) skipped += !skipped
                else if (code != 0) failed += !failed
                else if (NR == 0) passed = 1
                print passed + 0, failed + 0, skipped + 0
            }'
}

all_passed=0 all_failed=0 all_skipped=0 failed_steps=() summary=()

# finish NAME: waits for the step, or runs it if it has not been started, and prints one line about it.
finish() {
    local name=$1 code outcome passed failed skipped elapsed user system
    if [ -n "$verbose" ]; then
        echo "== $name"
    elif [ -t 1 ]; then
        printf '%-14s running\r' "$name"
    fi
    if [ -n "${started[$name]:-}" ]; then
        wait "${started[$name]}"
        unset "started[$name]"
        [ -z "$verbose" ] || cat "$logs/$name.log"
    elif [ -n "$verbose" ]; then
        run_step "$name"
    else
        run_step "$name" >/dev/null
    fi
    code=$(<"$scratch/$name.code")
    read -r passed failed skipped < <(tests_in "$logs/$name.log" "$code")
    read -r elapsed user system < <(tail -n 1 "$scratch/$name.time")
    ((all_passed += passed, all_failed += failed, all_skipped += skipped))
    case $code in
        0) outcome="ok, $passed of $((passed + skipped))" ;;
        "$SKIPPED") outcome="skipped: $(tail -n 1 "$logs/$name.log")" ;;
        *) outcome="FAILED, $failed of $((passed + failed + skipped))" failed_steps+=("$name") ;;
    esac
    [ "$code" != 0 ] || [ "$skipped" = 0 ] || outcome+=" ($skipped skipped)"
    summary+=("$(printf '%-14s %-32s %4d s, %4d s of CPU' "$name" "$outcome" "$elapsed" $((user + system)))")
    echo "${summary[-1]}"
}

# conclude: shows the failures and the total of tests, and fails if a step has failed.
conclude() {
    local name
    for name in "${failed_steps[@]}"; do
        printf '\n%s FAILED. The end of %s, without passed and skipped tests:\n' "$name" "$logs/$name.log"
        grep -avE '^(ok |skipped)' "$logs/$name.log" | tail -n 40 | sed 's/^/    /'
    done
    [ -z "$verbose" ] || printf '%s\n' '' "${summary[@]}"
    printf '%d passed, %d failed, %d skipped\n' $all_passed $all_failed $all_skipped
    [ ${#failed_steps[@]} = 0 ]
}
