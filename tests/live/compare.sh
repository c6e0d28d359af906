#!/usr/bin/env bash
# `make live-compare`: the town of `make live` under three ways to hand nodes over, measured here, and
# predicted by the simulator from scenarios/live/town.ini, with ten seeds. Prints one table of medians.
# Usage: compare.sh FOLDER_OF_DAEMONS
set -uo pipefail
# The work of others on this machine is no part of the measurement.
[ -n "${AHEAD:-}" ] || ! chrt --rr 1 true 2>/dev/null || AHEAD=1 exec chrt --rr 1 "$0" "$@"
TOP=$(cd "$(dirname "$0")/../.." && pwd)
BIN=$(realpath "$1")
SCENARIO=$TOP/scenarios/live/town.ini
TOWN=mip6-town-$$
work=$(mktemp -d)
LOG=$work
cd "$work" || exit 3
. "$TOP/tests/live/lib.sh"
. "$TOP/tests/live/story.sh"
at_end 'town_end; rm -rf "$work"'
reason=$(can_have_towns) || { echo "make live-compare: $reason"; exit 3; }

# delays SECONDS UNTIL: of the pings answered that were sent in so many seconds before, in ms.
delays() { awk -v s="$1" -v to="$2" '$1 >= to - s && $1 < to && $2 != "-" {print ($2 - $1) * 1000}' cn.probe-*; }

# collect SIDE HANDOVER: what the current folder's events and pings come to, one value a line: SIDE,
# row of the table, value.
collect() {
    local side=$1 way=$2 join first
    join=$(awk '/ha1 and ha2 join/ {print $1}' events)
    first=$(awk '/other access network/ {print $1; exit}' events)
    delays 3 "$join" | sed "s/^/$side	one agent	/"
    delays 5 "$first" | sed "s/^/$side	three agents	/"
    # Orders that are repeated are ignored. Later ones may meet a node that has just changed its link.
    awk -v first="$first" '!/told to move/ || ($1 < first && !told[$2]++)' events >clear && mv clear events
    printf '%s\tmoves\t%s\n' "$side" "$(grep -c 'told to move' events)"
    silences | awk -F '\t' -v OFS='\t' -v side="$side" -v way="$way" '
        {sub(/^mn[0-9]+: /, "", $1); sub(/^told to move.*/, way, $1)}
        way == "register" && /leaves home/ {next}       # without duplicate address detection
        {print side, $1 ", silent", $2; print side, $1 ", lost", $3}'
}

# predict HANDOVER SEED: the same files as a live town has. Two agents join 1.3 s after their start.
predict() {
    "$BIN/live/predict" "$SCENARIO" policy.handover="$1" home-link.dad="$(dad_under "$1")" \
        scenario.seed="$2" || return
    awk '/^join/ {print $3 - 1.3, "town ha1 and ha2 join"; exit}' "$SCENARIO" >>events
    awk '/^# mn/ {$1 = ""; text = $0} /setdest/ {print $3 text}' "$(dirname "$SCENARIO")/moves.tcl" >>events
    sort -n -o events events
}

for way in yield deregister register; do
    echo "measured with handover = $way:"
    LOG=$work/$way
    mkdir "$LOG" && cd "$LOG" || exit 3
    play $way || exit 1
    town_end
    collect measured $way >>"$work/values"
    for seed in {1..10}; do
        mkdir "$work/$way-$seed" && cd "$work/$way-$seed" || exit 3
        predict $way "$seed" || exit 1
        collect predicted $way >>"$work/values"
    done
done

sort -t '	' -k1,2 -k3,3n "$work/values" | awk -F '\t' '
    {value[$1, $2, ++n[$1, $2]] = $3}
    function at(side, row, share) {return value[side, row, int((n[side, row] - 1) * share) + 1]}
    # The median, and the range where it is wider than two pings.
    function silence(side, row,    low, high) {
        low = at(side, row ", silent", 0)
        high = at(side, row ", silent", 1)
        return at(side, row ", silent", 0.5) (high - low > 20 ? " (" low " to " high ")" : "") " ms, " \
            at(side, row ", lost", 0.5) " lost"
    }
    function line(text, predicted, measured) {printf "| %s | %s | %s |\n", text, predicted, measured}
    function silences(text, row) {line(text, silence("predicted", row), silence("measured", row))}
    function delay(text, row, share) {
        line(text, sprintf("%.1f ms", at("predicted", row, share)), sprintf("%.1f ms", at("measured", row, share)))
    }
    END {
        print "\n| | predicted | measured |\n|---|---|---|"
        delay("ping, one agent at 92 % load: median", "one agent", 0.5)
        delay("ping, one agent at 92 % load: 99th percentile", "one agent", 0.99)
        delay("ping, three agents share the load: median", "three agents", 0.5)
        delay("ping, three agents share the load: 99th percentile", "three agents", 0.99)
        line("reassignments when two agents join", at("predicted", "moves", 0.5),
            at("measured", "moves", 0.5))
        silences("reassignment, `handover = yield`", "yield")
        silences("reassignment, `handover = deregister`", "deregister")
        silences("reassignment, `handover = register`", "register")
        silences("handover to the other access network", "moves to the other access network")
        silences("returning home", "comes home")
        silences("leaving home", "leaves home")
    }'
