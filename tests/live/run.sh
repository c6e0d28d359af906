#!/usr/bin/env bash
# mip6had and mip6mnd on a small internet of network namespaces (town.sh). Each NAME.test is sourced in
# a folder of its own; a failing command fails it. Usage: run.sh FOLDER_OF_DAEMONS [NAME-PREFIX]
set -uo pipefail
TOP=$(cd "$(dirname "$0")/../.." && pwd)
BIN=$(realpath "$1")
MIP6SIM=$BIN/${DEV:+dev/}mip6sim
export TOP BIN MIP6SIM
compgen -G "$TOP/tests/live/${2:-}*.test" >/dev/null || { echo "there is no test ${2:-}: see tests/live"; exit 2; }
# The daemons run in real time, so the load of this machine must not decide a test. The tests get a high priority, and
# unless THOROUGH is set, they wait longer for each state, and one that fails is run again with no other beside it.
renice -n -10 $$ >/dev/null 2>&1
[ -n "${THOROUGH:-}" ] || export PATIENCE=${PATIENCE:-4}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

reason=$(TOWN=mip6-$$ bash -c '. "$TOP/tests/live/town.sh"; at_end town_end; can_have_towns') ||
    { echo "skipped: no towns: $reason"; exit 0; }

one() {
    local test=$1 work=$2 name code=0 begin=$SECONDS
    name=$(basename "$test" .test)
    mkdir -p "$work/$name"
    (cd "$work/$name" && TOWN=mip6-$$-$name LOG=$PWD exec bash -euo pipefail -c \
        '. "$0/tests/live/lib.sh"; . "$1"' "$TOP" "$test") >"$work/$name.log" 2>&1 || code=$?
    case $code in
        0 | 78) echo "ok      $name, $((SECONDS - begin)) s" ;;&
        77) echo "skipped $name: $(tail -n 1 "$work/$name.log")" ;;&
        78) echo "skipped the remainder of $name: $(tail -n 1 "$work/$name.log")" ;;&
        0 | 77 | 78) return ;;
    esac
    echo "$FAILURE $name"
    tail -n 40 "$work/$name.log" | sed 's/^/        /'
    tail -n 15 "$work/$name"/*.had "$work/$name"/*.mnd 2>/dev/null | sed 's/^/        /'
}
export -f one
export FAILURE='again  '
[ -z "${THOROUGH:-}" ] || FAILURE='FAILED '
ls "$TOP"/tests/live/"${2:-}"*.test | xargs -P 6 -I{} bash -c 'one "$1" "$2"' _ {} "$work" |
    tee "$work/summary"
FAILURE='FAILED '
for name in $(awk '/^again/ {print $2}' "$work/summary"); do
    one "$TOP/tests/live/$name.test" "$work/again" | tee -a "$work/summary"
done
again=$(grep -c '^again' "$work/summary")
[ "$again" = 0 ] || echo "warning: $again tests failed at first, and were repeated on their own"
failed=$(grep -c '^FAILED' "$work/summary")
printf '%d passed, %d failed, %d skipped\n' "$(grep -c '^ok' "$work/summary")" "$failed" \
    "$(grep -c '^skipped' "$work/summary")"
[ "$failed" -eq 0 ] && grep -q '^ok' "$work/summary"
