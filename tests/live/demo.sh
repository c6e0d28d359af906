#!/usr/bin/env bash
# `make live`: a town in network namespaces. Three home agents, two access networks, four mobile nodes
# with real applications. Prints how long each node was silent when it moved, and when an agent handed
# it over. Usage: demo.sh FOLDER_OF_DAEMONS
set -uo pipefail
# The work of others on this machine is no part of the measurement.
[ -n "${AHEAD:-}" ] || ! chrt --rr 1 true 2>/dev/null || AHEAD=1 exec chrt --rr 1 "$0" "$@"
TOP=$(cd "$(dirname "$0")/../.." && pwd)
BIN=$(realpath "$1")
TOWN=mip6-town-$$
LOG=$(mktemp -d)
cd "$LOG" || exit 3
. "$TOP/tests/live/lib.sh"
. "$TOP/tests/live/story.sh"
at_end 'town_end; rm -rf "$LOG"'
reason=$(can_have_towns) || { echo "make live: $reason"; exit 3; }

echo 'Testbed: 3 home agents, 2 access networks, 4 mobile nodes, 1 correspondent'
play yield || exit 1

printf '\n%-60s %8s %6s\n' 'outage per event (pings every 10 ms)' longest lost
silences | awk -F '\t' '{printf "%-60s %5d ms %6d\n", $1, $2, $3}'
echo
printf 'TCP to mn0:   %s\n' "$(awk '/receiver/ {print $5, $6 " received in " $3 " s"}' cn.iperf-mn0)"
printf 'ssh to mn0:   %s\n' "$(awk '/line/ {
        if (n++ && $1 - last > longest) longest = $1 - last
        last = $1
    }
    END {printf "%d lines in one session, one every 0.1 s; the longest pause was %.1f s", n, longest}' cn.ssh)"
for node in mn1 mn2 mn3; do
    printf 'UDP to %s:   %s datagrams lost\n' "$node" "$(awk '/receiver/ {print $(NF - 2), $(NF - 1)}' "cn.iperf-$node")"
done
for agent in ha0 ha1 ha2; do
    on $agent "$BIN/mip6had" --status 2>/dev/null | awk -v agent=$agent '
        NF > 1 && !/^ / {value[$1] = $2}
        END {
            if ("state" in value)
                printf "%s is %s: %d nodes, load %.0f %%\n", agent, value["state"], value["nodes"], value["load-percent"]
            else
                printf "%s has shut down\n", agent
        }'
done
