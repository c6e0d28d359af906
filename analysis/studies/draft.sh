#!/usr/bin/env bash
# `make draft-study`: the draft's algorithm against static DHAAD. Runs what FOLDER's results files lack, then writes
# FOLDER/draft.md, which is also printed, and FOLDER/draft.svg.
# Usage: draft.sh BINARY FOLDER full|quick [OPTION OF RUN AND COMPARE...]
# SPDX-License-Identifier: GPL-3.0-or-later
set -euo pipefail
# shellcheck source=analysis/studies/study.sh
. "$(dirname "$0")/study.sh"
more=("$@") runs=$(by_mode 20 3) runs_of_rows=$(by_mode 10 2)
begin
q < "$here/cell.sql"
q 'create table trial(trial text primary key, network text, load integer, form text)'
record+=(-s record.histograms=on)
metrics=(--metric=loss_ratio --metric=delay_mean --metric=delay_p99 --metric=moves_per_mn_hour
    --metric=signalling_bytes_per_mn_hour)

# simulate COMMAND LOAD [OPTION...]
simulate() {
    "$binary" "$1" "$scenarios/paper/verdict.ini" -r "$runs" "${record[@]}" -s "traffic.load=$2 %" \
        "${@:3}" "${more[@]}"
}

# start_trial FORM NETWORK LOAD: enters a comparison in the table `trial`, and sets $trial to its name.
start_trial() {
    trial=$(tr -cs 'a-zA-Z0-9\n' - <<<"$2 $3 $1")
    echo "== $2, $3 % load, $1" >&2
    q "insert into trial values ('$trial', '$2', $3, '$1')"
}

# try FORM NETWORK LOAD [OPTION...]: one comparison with static DHAAD, which gets the same settings.
try() {
    local policies=hybrid:literal set=()
    case $1 in
        timer-dad) ;;
        timer) set=(-s home-link.dad=off) ;;
        update-dad) set=(-s policy.wait-for-update=on) ;;
        update) set=(-s home-link.dad=off -s policy.wait-for-update=on) ;;
        repaired) policies=hybrid:safe,hybrid:tuned ;;
        repaired-update) policies=hybrid:safe set=(-s policy.wait-for-update=on) ;;
        alternatives) policies=assign:round-robin,fair ;;
        fair) policies=fair ;;
        fair-counts) policies=fair set=(-s 'policy.balance-counts-below=30 %') ;;
    esac
    start_trial "$@"
    simulate compare "$3" -o "$folder/$trial.db" -p "static-dhaad,$policies" "${metrics[@]}" --json \
        "${set[@]}" "${@:4}" > "$work/$trial.json"
    read_cells "$trial"
}

# try_network NETWORK LOAD [OPTION...]: the columns of the table of networks, at one load.
try_network() {
    local form
    for form in repaired repaired-update update; do try $form "$@"; done
}

# vary NETWORK OPTION...: a row of that table. Large networks take most of the time, so the rows have
# fewer replications.
vary() {
    local runs=$runs_of_rows load
    for load in 80 100; do try_network "$1" $load "${@:2}"; done
}

# try_count_branch NETWORK LOAD [OPTION...]: tests hybrid:safe against itself without the count branch.
# Their results file is temporary, because the runs of an earlier build would be further versions.
try_count_branch() {
    local runs=$runs_of_rows
    try fair "$@"
    try fair-counts "$@"
    start_trial count-branch "$@"
    local safe=("${@:2}" -q -p hybrid:safe -o "$work/$trial.db")
    simulate run "${safe[@]}" -s policy.count-gap=65535
    simulate run "${safe[@]}"
    "$binary" compare "$work/$trial.db" --versions hybrid:safe -m loss_ratio --json > "$work/$trial.json"
    read_cells "$trial"
}

for load in 60 70 80 90 100 110; do
    try_network unchanged $load
    try timer unchanged $load
    try alternatives unchanged $load
done
try timer-dad unchanged 80
try update-dad unchanged 80

# Optimised traffic bypasses the agents, so the nodes get a quarter more to keep the agents' load.
for load in 80 100; do
    try_network 'route optimisation by 20 % of the nodes' $load -s "traffic.load=$((load * 5 / 4)) %" \
        -s 'mobile-nodes.route-optimise=20 %' -s 'correspondents.route-optimise=100 %'
done
vary '2 agents' -s home-agents.count=2 -s mobile-nodes.count=40
vary '32 agents' -s home-agents.count=32 -s mobile-nodes.count=640
vary '200 nodes per agent' -s mobile-nodes.count=1000
vary 'agents of 10 Mbit/s' -s 'home-agents.capacity=10 Mbit/s'
vary 'advertisements every 0.1 to 0.3 s' -s 'home-agents.ra-min-interval=0.1 s'
vary 'advertisements every 10 to 30 s' -s 'home-agents.ra-min-interval=10 s'

# Agents join an idle network after all nodes have registered. The first minute of traffic is measured.
surge=(-s 'traffic.start=180 s' -s 'scenario.duration=240 s')
try_count_branch "unchanged, first $runs_of_rows replications" 80
try_count_branch 'surge, 2 agents joined late' 80 "${surge[@]}" -s 'home-agent ha3-ha4.join=20 s'
try_count_branch 'surge, 4 agents joined late' 80 "${surge[@]}" -s 'home-agent ha1-ha4.join=20 s'
try_count_branch 'sessions of 90 s' 50 -s 'mobile-nodes.session-length=90 s'
try_count_branch 'one agent of 4 Mbit/s' 80 -s 'home-agent ha0.capacity=4 Mbit/s'

{
    q < "$here/draft.sql"
    echo
    echo "Means of $runs paired replications; of $runs_of_rows in the networks after route optimisation, and"
    echo 'in the last table. ✓ and ✗: significantly better and worse than static DHAAD, or in the last'
    echo 'table than the queue branch alone.'
} > "$work/draft.md"
(cd "$work" && gnuplot "$here/draft.gp")
publish draft.svg
