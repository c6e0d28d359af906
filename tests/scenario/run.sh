#!/usr/bin/env bash
# Run the scenario tests. Usage: run.sh BINARY [NAME-PREFIX]; `skip` of lib.sh explains the exit codes 77 and 78.
# SLOW=no runs just the tests that core.txt lists, and SLOW=only just the others.
set -uo pipefail
TOP=$(cd "$(dirname "$0")/../.." && pwd)
export TOP MIP6SIM
unset MAKEFLAGS     # of the make that runs this
MIP6SIM=$(realpath "$1")
compgen -G "$TOP/tests/scenario/${2:-}*.test" >/dev/null || { echo "there is no test ${2:-}: see tests/scenario"; exit 2; }
part=${SLOW:-all}
[[ $part =~ ^(all|only|no)$ ]] || { echo "SLOW=$part: expected only or no"; exit 2; }
unset SLOW          # for tests that call this script
core=()
[ "$part" = all ] || mapfile -t core < <(grep '^[^#]' "$TOP/tests/scenario/core.txt")
for name in "${core[@]}"; do
    [ -e "$TOP/tests/scenario/$name.test" ] ||
        { echo "tests/scenario/core.txt: there is no test $name"; exit 2; }
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export XDG_DATA_HOME=$work/data   # where mip6sim remembers policies

# Close what the caller has open, since a test may limit the number of descriptors.
close_others() {
    local fd
    for fd in /proc/self/fd/*; do
        fd=${fd##*/}
        [ "$fd" -le 2 ] || exec {fd}>&-
    done
}

one() {
    local test=$1 work=$2 name code=0 begin=$SECONDS
    name=$(basename "$test" .test)
    mkdir -p "$work/$name"
    (cd "$work/$name" && close_others && exec bash -euo pipefail -c '. "$0"; . "$1"' \
        "$TOP/tests/scenario/lib.sh" "$test") >"$work/$name.log" 2>&1 || code=$?
    case $code in
        0 | 78) printf 'ok      %-20s %3d s\n' "$name" $((SECONDS - begin)) ;;
        77) echo "skipped $name: $(tail -n 1 "$work/$name.log")" ;;
        *) echo "FAILED  $name"; sed 's/^/        /' "$work/$name.log" | tail -n 25 ;;
    esac
    [ $code != 78 ] || echo "skipped the remainder of $name: $(tail -n 1 "$work/$name.log")"
}
export -f one close_others

# Filters the paths of tests on standard input according to SLOW.
in_part() {
    local only=()
    case $part in
        all) cat; return ;;
        only) only=(--invert-match) ;;
    esac
    grep "${only[@]}" -Ff <(printf '/%s.test\n' "${core[@]}")
}
# The longest first, since nobody should wait for one at the end: sweep-killed, then the largest. More jobs than
# processors: some tests wait.
ls -S "$TOP"/tests/scenario/"${2:-}"*.test | in_part |
    awk '/sweep-killed/ {print; next} {rest = rest $0 "\n"} END {printf "%s", rest}' |
    xargs -P 4 -I{} bash -c 'one "$1" "$2"' _ {} "$work" | tee "$work/summary"
failed=$(grep -c '^FAILED' "$work/summary")
printf '%d passed, %d failed, %d skipped\n' "$(grep -c '^ok' "$work/summary")" "$failed" \
    "$(grep -c '^skipped' "$work/summary")"
[ "$failed" -eq 0 ] && grep -q '^ok' "$work/summary"
