#!/usr/bin/env bash
# `make draft-study`: the draft's algorithm against static DHAAD. Runs what FOLDER's results files lack, then writes
# FOLDER/draft.md, which is also printed, and FOLDER/draft.svg.
# Usage: draft.sh BINARY FOLDER full|quick [OPTION OF COMPARE...]
# SPDX-License-Identifier: GPL-3.0-or-later
set -euo pipefail
# shellcheck source=analysis/studies/study.sh
. "$(dirname "$0")/study.sh"
more=("$@") runs=$(by_mode 20 3) runs_of_rows=$(by_mode 10 2)
begin
q < "$here/cell.sql"
q 'create table trial(trial text primary key, network text, load integer, reading text)'
record+=(-s record.histograms=on)
metrics=(--metric=loss_ratio --metric=delay_mean --metric=delay_p99 --metric=moves_per_mn_hour
    --metric=signalling_bytes_per_mn_hour)

# try READING NETWORK LOAD [SECTION.KEY=VALUE...]: one comparison with static DHAAD, which gets the same settings.
# The reading `repaired` stands for the profiles safe and tuned.
try() {
    local reading=$1 network=$2 load=$3 policies=hybrid:literal set=() trial value
    shift 3
    case $reading in
        repaired) policies=hybrid:safe,hybrid:tuned ;;
        timer-dad) ;;
        timer) set=(-s home-link.dad=off) ;;
        update-dad) set=(-s policy.wait-for-update=on) ;;
        update) set=(-s home-link.dad=off -s policy.wait-for-update=on) ;;
    esac
    for value; do set+=(-s "$value"); done
    trial=$(tr -cs 'a-zA-Z0-9\n' - <<<"$network $load $reading")
    echo "== $network, $load % load, $reading" >&2
    "$binary" compare "$scenarios/paper/verdict.ini" -o "$folder/$trial.db" -r "$runs" -p "static-dhaad,$policies" \
        "${metrics[@]}" --json "${record[@]}" -s "traffic.load=$load %" "${set[@]}" "${more[@]}" > "$work/$trial.json"
    read_cells "$trial"
    q "insert into trial values ('$trial', '$network', $load, '$reading')"
}

# vary NETWORK SECTION.KEY=VALUE...: a row of the table of networks. Large networks take most of the time, so the rows
# have fewer replications.
vary() {
    local network=$1 runs=$runs_of_rows load reading
    shift
    for load in 80 100; do
        for reading in repaired update; do try $reading "$network" $load "$@"; done
    done
}

for load in 60 70 80 90 100 110; do
    for reading in repaired timer update; do try $reading unchanged $load; done
done
try timer-dad unchanged 80
try update-dad unchanged 80
vary '2 agents' home-agents.count=2 mobile-nodes.count=40
vary '32 agents' home-agents.count=32 mobile-nodes.count=640
vary '200 nodes per agent' mobile-nodes.count=1000
vary 'agents of 10 Mbit/s' 'home-agents.capacity=10 Mbit/s'
vary 'advertisements every 0.1 to 0.3 s' 'home-agents.ra-min-interval=0.1 s'
vary 'advertisements every 10 to 30 s' 'home-agents.ra-min-interval=10 s'
vary 'route optimisation' 'mobile-nodes.route-optimise=100 %' 'correspondents.route-optimise=100 %'

{
    q < "$here/draft.sql"
    echo
    echo "Means of $runs paired replications, and of $runs_of_rows in the changed networks."
    echo '✓ and ✗: significantly better and worse than static DHAAD.'
} > "$work/draft.md"
(cd "$work" && gnuplot "$here/draft.gp")
publish draft.svg
