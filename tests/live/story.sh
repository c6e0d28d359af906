# The story of the town that `make live` and `make live-compare` measure: nodes with applications move, and
# agents hand them over. scenarios/live/town.ini tells the same to the simulator. Sourced after lib.sh.
NODES='mn0 mn1 mn2 mn3'

say() { printf '%3d s  %s\n' $((SECONDS - begin)) "$*"; }

# at SECONDS: wait until then, counted from the beginning of the applications.
at() {
    sleep "$(awk -v at="$((begun + $1 * 1000000))" -v now="${EPOCHREALTIME/./}" \
        'BEGIN {print (at > now ? (at - now) / 1e6 : 0)}')" &
    PIDS+=("$!")
    wait "$!"       # Unlike a command in the foreground, this does not delay the trap of a signal.
}

# event WHO TEXT: its silence is looked for from now on.
event() {
    say "$1: $2"
    printf '%s %s %s\n' "$EPOCHREALTIME" "$1" "$2" >>events
}

# An ssh session to mn0 that prints a line every 100 ms, noted with its time. `ip netns exec` has file systems of its own, so
# that the key need not go to the real home folder.
begin_ssh() {
    mkdir -m 700 root root/.ssh
    dropbearkey -t ed25519 -f host.key >/dev/null 2>&1
    dropbearkey -t ed25519 -f user.key 2>/dev/null | grep '^ssh-' >root/.ssh/authorized_keys
    service mn0 sshd sh -c "mount --bind '$LOG/root' /root && exec dropbear -F -E -s -r host.key -P ''"
    until_true 5 on mn0 sh -c 'ss -ltn | grep -q ":22 "'
    # shellcheck disable=SC2016
    service cn ssh bash -c 'exec dbclient -y -y -i user.key "root@$0" "$1" \
            > >(while read -r line; do echo "$EPOCHREALTIME $line"; done)' \
        "$(home_of mn0)" 'i=0; while sleep 0.1; do i=$((i + 1)); echo "line $i"; done'
    until_true 10 grep -q 'line 1' cn.ssh
}

# 2 Mbit/s of TCP to mn0, and as much UDP to each of the others. 100 pings a second to all. `probes` holds their process ids.
begin_traffic() {
    local node kind
    probes=()
    for node in $NODES; do
        service "$node" iperf iperf3 -s
        until_true 5 on "$node" sh -c 'ss -ltn | grep -q :5201'
    done
    begun=${EPOCHREALTIME/./}
    for node in $NODES; do
        kind=-u
        [ "$node" = mn0 ] && kind=
        # shellcheck disable=SC2086
        service cn "iperf-$node" iperf3 -c "$(home_of "$node")" -t 42 -l 1200 -b 2M $kind
        service cn "probe-$node" "$BIN/live/probe" "$(home_of "$node")"
        probes+=("$PID")
    done
}

# What nodes were told by agents, from their logs.
handed_over() {
    local node time text
    for node in $NODES; do
        grep -h 'told to move' "$node.mnd" | while read -r time text; do
            echo "$(date -d "$time" +%s.%N) $node $text"
        done
    done >>events
    sort -o events events
}

# dad_under HANDOVER: with `register` a new agent would find that the old one still has the address.
dad_under() { [ "$1" = register ] && echo off || echo rfc; }

# play HANDOVER: all of it, in the current folder, under that key of [policy].
play() {
    local node i=0
    begin=$SECONDS
    common <<END
[home-agents]
capacity = 10 Mbit/s
ra-min-interval = 0.3 s
[home-link]
dad = $(dad_under "$1")
[policy]
name = hybrid
profile = tuned
handover = $1
END
    town_routers
    agent ha0
    serving ha0 || return 1
    for node in $NODES; do node "$node" air0; done
    for node in $NODES; do registered "$node" && until_true 5 reaches "$node" || return 1; done
    say 'all nodes are registered at ha0; applications begin'
    begin_traffic
    begin_ssh
    at 6
    agent ha1
    agent ha2
    event town 'ha1 and ha2 join: ha0 may hand nodes over'
    for node in $NODES; do
        at $((18 + 2 * i++))
        event "$node" 'moves to the other access network'
        move "$node" eth0 air1
    done
    at 26
    event mn0 'comes home'
    move mn0 eth0 home
    at 29
    event mn0 'leaves home'
    move mn0 eth0 air1
    at 32
    event town 'ha0 is told to stop: its nodes go to the others first'
    kill "$HAD_ha0"
    at 44
    kill "${probes[@]}"
    wait "${probes[@]}"
    handed_over
}

# For each event of a node: its text, the longest time in ms without an answer to pings that were sent
# within 1.5 s, and how many of them were lost, with tabs between.
silences() {
    local at node text
    while read -r at node text; do
        [ "$node" = town ] || awk -v at="$at" -v what="$node: $text" '
            $1 < at {if ($2 != "-") last = $2; next}
            $2 == "-" {lost += $1 <= at + 1.5; next}
            {
                if (last && $2 - last > longest) longest = $2 - last
                if ($2 > last) last = $2
            }
            $1 > at + 1.5 {exit}
            END {printf "%s\t%d\t%d\n", what, longest * 1000, lost}
        ' "cn.probe-$node"
    done <events
}
