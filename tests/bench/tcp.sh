#!/usr/bin/env bash
# One transfer, or endless flows that share a link, in ns-3 and here.
#     tcp.sh MIP6SIM reno 4 120 28 transfer 1000
#     tcp.sh MIP6SIM cubic 10 40 50 flows 20 pacing
# The numbers: Mbit/s, round-trip time in ms, queue in packets, and packets or flows. Without the
# last word neither side paces. Exits 3 where there is no ns-3.
#
# Differences of more than 1 % come from these properties of ns-3.37:
# - Senders do not pace by default; compare with `pacing = off`.
# - TcpNewReno grows at half speed with delayed acknowledgements; use TcpLinuxReno.
# - TcpCubic overshoots its slow-start threshold after a timeout.
# - TcpCubic lacks the Reno-friendly region (RFC 9438, 4.3) until ns-3.41. Twenty flows lose 2.5 %
#   there, 6 % with that rule added, and 7 % in mip6sim.
# - Only a timeout detects a lost retransmission, which delays some transfers by 0.2 s or more.
# - The last odd packet of a window waits for DelAckTimeout, which is set to 1 ms here.
set -euo pipefail
[ $# -ge 7 ] || { sed -n '2,6s/^# //p' "$0" >&2; exit 2; }
mip6sim=$1 algorithm=$2 rate=$3 rtt=$4 queue=$5 what=$6 n=$7 pacing=${8:+on}
here=$(dirname "$0")
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

cannot() { printf 'tcp.sh: %s\n' "$1" >&2; exit 3; }
"$here/../install.sh" g++ pkg-config libns3-dev ||
    cannot 'ns-3 (libns3-dev) cannot be installed here'
# shellcheck disable=SC2046
g++ -std=c++17 -O2 -DNDEBUG -o "$folder/ns3_tcp" "$here/ns3_tcp.cc" $(pkg-config --cflags --libs \
    ns3-core ns3-network ns3-internet ns3-point-to-point ns3-applications) ||
    cannot 'ns3_tcp.cc does not build with the ns-3 here'

calculate() { awk "BEGIN {printf \"%.9g\", $1}"; }
case $algorithm in cubic) class=TcpCubic ;; *) class=TcpLinuxReno ;; esac
link=("--cc=$class" "--rate=${rate}Mbps" "--rtt_ms=$rtt" "--queue=$queue"
    "--pacing=$([ "$pacing" ] && echo 1 || echo 0)")
scenario=(--set "traffic.congestion-control=$algorithm" --set "traffic.pacing=${pacing:-off}"
    --set "correspondents.rate=$rate Mbit/s" --set "correspondents.queue-limit=$queue packets"
    --set "correspondents.delay=$(calculate "$rtt / 4") ms"
    --set "access.delay=$(calculate "$rtt / 4") ms")

# ours SQL OPTION...: a figure of one run
ours() {
    local sql=$1
    shift
    "$mip6sim" run "$here/../validation/dumbbell.ini" --quiet --replications 1 \
        --out "$folder/ours.db" "${scenario[@]}" "$@"
    sqlite3 -separator ' ' "$folder/ours.db" "$sql"
}

# Flows start after 5 s here. A node asks for an object, which takes half a round-trip time.
case $what in
    transfer)
        theirs=$("$folder/ns3_tcp" "${link[@]}" "--packets=$n")
        ours=$(ours "select value - $rtt / 2000.0 from metric where name = 'download_time_mean'" \
            --set "traffic.size=$((n * 1040)) B" --set 'traffic.node-rate=1 Gbit/s')
        printf '%s packets: %.3f s here, %.3f s in ns-3, ratio %.3f\n' "$n" "$ours" "$theirs" \
            "$(calculate "$ours / $theirs")" ;;
    flows)
        read -r theirs their_loss <<< "$("$folder/ns3_tcp" "${link[@]}" "--flows=$n" --seconds=100)"
        read -r ours our_loss <<< "$(ours "select sum(bytes) * 8 / 1e8, 100 * sum(lost_packets) /
            sum(bytes / 1040.0 + lost_packets) from download" \
            --set 'scenario.duration=105 s' --set "mobile-nodes.count=$n")"
        printf '%s flows: %.2f Mbit/s here, %.2f in ns-3, ratio %.3f; ' "$n" "$ours" "$theirs" \
            "$(calculate "$ours / $theirs")"
        printf '%.2f and %.2f %% of packets lost\n' "$our_loss" "$their_loss" ;;
esac
