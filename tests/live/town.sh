# A small internet in network namespaces, sourced by the tests and by `make live`.
#
#                          +--- air0 (2001:db8:a0::/64) --- mobile nodes, here or there
#   cn --- router ---------+--- air1 (2001:db8:a1::/64) --- mobile nodes
#   2001:db8:c::2  |
#                  +--- home link (2001:db8:0:1::/64) --- ha0, ha1, ha2
#
# Each host is a namespace "$TOWN-NAME"; all links end in bridges of "$TOWN-wires". Nothing outside
# these namespaces is touched, and town_end removes them.
#
# TOWN: prefix of the names. BIN: folder of mip6had and mip6mnd. LOG: folder for what hosts say.

TOWN=${TOWN:-mip6-$$}
PIDS=()
HOME_PREFIX=2001:db8:0:1

# on HOST COMMAND...: run it there.
on() {
    local host=$1
    shift
    ip netns exec "$TOWN-$host" "$@"
}

# service HOST NAME COMMAND...: run it there in the background, its output in $LOG/HOST.NAME. PID is
# its process id. It runs as a daemon does: in a session of its own, and whatever signals this shell ignores.
service() {
    local host=$1 name=$2
    shift 2
    ip netns exec "$TOWN-$host" env --default-signal setsid "$@" >>"$LOG/$host.$name" 2>&1 &
    PID=$!
    PIDS+=("$PID")
}

# can_have_towns: prints why not.
can_have_towns() {
    [ "$(id -u)" = 0 ] || { echo 'needs root'; return 1; }
    (exec 3<>/dev/net/tun) 2>/dev/null || { echo 'no TUN interfaces here (/dev/net/tun)'; return 1; }
    ip netns add "$TOWN-try" 2>/dev/null || { echo 'no network namespaces here'; return 1; }
    local code=0
    on try ip link add v0 type veth peer name v1 2>/dev/null || { echo 'no veth here'; code=1; }
    ip netns del "$TOWN-try"
    return $code
}

# host NAME: a namespace. Duplicate address detection would only delay what is unique here.
host() {
    ip netns add "$TOWN-$1"
    on "$1" sysctl -qw net.ipv6.conf.all.accept_dad=0 net.ipv6.conf.default.accept_dad=0 \
        net.ipv6.conf.default.dad_transmits=0
    on "$1" ip link set lo up
}

# plug HOST INTERFACE BRIDGE: a cable. The end at the bridge is called HOST.INTERFACE.
plug() {
    ip link add "$1.$2" netns "$TOWN-wires" type veth peer name "$2" netns "$TOWN-$1"
    on wires ip link set "$1.$2" master "$3" up
    on "$1" ip link set "$2" up
}

# move HOST INTERFACE BRIDGE: pull the cable out, and plug it in there.
move() {
    on wires ip link set "$1.$2" down
    on wires ip link set "$1.$2" master "$3"
    on wires ip link set "$1.$2" up
}

# until_true SECONDS COMMAND...: wait for a state. PATIENCE multiplies the time allowed.
until_true() {
    local end=$((SECONDS + $1 * ${PATIENCE:-1}))
    shift
    until "$@" >/dev/null 2>&1; do
        [ $SECONDS -lt $end ] || { echo "still not true: $*"; return 1; }
        sleep 0.05
    done
}

# The links with their router, which does not announce itself before `advertise`.
town_links() {
    host wires
    on wires sysctl -qw net.ipv6.conf.default.disable_ipv6=1
    local bridge
    for bridge in home air0 air1 world; do
        on wires ip link add "$bridge" type bridge mcast_snooping 0
        on wires ip link set "$bridge" up
    done
    host router
    for bridge in home air0 air1 world; do plug router $bridge $bridge; done
    on router sysctl -qw net.ipv6.conf.all.forwarding=1
    on router ip addr add $HOME_PREFIX::1/64 dev home
    on router ip addr add 2001:db8:a0::1/64 dev air0
    on router ip addr add 2001:db8:a1::1/64 dev air1
    on router ip addr add 2001:db8:c::1/64 dev world
    host cn
    plug cn eth0 world
    on cn ip addr add 2001:db8:c::2/64 dev eth0
    on cn ip route add default via 2001:db8:c::1
}

advertise() {
    radvd_conf >"$LOG/radvd.conf"
    service router radvd radvd -n -C "$LOG/radvd.conf" -p "$LOG/radvd.pid" -m stderr
}

town_routers() {
    town_links
    advertise
}

# The home link's prefix is announced by the router and the agents alike.
radvd_conf() {
    local link prefix
    for link in "home $HOME_PREFIX::/64" 'air0 2001:db8:a0::/64' 'air1 2001:db8:a1::/64'; do
        read -r link prefix <<<"$link"
        echo "interface $link { AdvSendAdvert on; MinRtrAdvInterval 3; MaxRtrAdvInterval 4;"
        echo "  prefix $prefix { AdvOnLink on; AdvAutonomous on; }; };"
    done
}

services_have_ended() { ! kill -0 "${PIDS[@]}"; }

town_end() {
    local pid name
    # The second signal ends an agent that waits for its nodes, the third wakes up what a test has suspended.
    for pid in "${PIDS[@]}"; do kill "$pid" 2>/dev/null && kill -INT "$pid" && kill -CONT "$pid" || true; done 2>/dev/null
    until_true 5 services_have_ended >/dev/null || true
    for name in $(ip netns list | awk -v t="$TOWN-" 'index($1, t) == 1 {print $1}'); do
        # These are services that hang, and what services have started, such as an ssh session.
        for pid in $(ip netns pids "$name"); do kill -KILL "$pid" 2>/dev/null || true; done
        ip netns del "$name"
    done
    PIDS=()
}

# at_end COMMAND: runs it when the script ends or is stopped. Further signals are ignored meanwhile, also by the programs
# that it starts, because `timeout` and `make` each pass a signal on. A stopped script then dies of its signal.
at_end() {
    local signal signals='HUP INT QUIT PIPE TERM'
    trap "trap '' $signals; $1" EXIT
    for signal in $signals; do
        trap "trap '' $signals; $1; trap - EXIT $signal; kill -$signal $BASHPID; exit 1" "$signal"
    done
}
