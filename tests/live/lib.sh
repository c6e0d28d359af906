# For the tests: daemons in a town, and questions to them.
. "$TOP/tests/live/town.sh"
at_end town_end

# skip REASON: end a test that has checked nothing. skip_rest REASON: end one that has passed so far.
skip() { echo "$*"; exit 77; }
skip_rest() { echo "$*"; exit 78; }

# What all daemons of a test have in common: a scenario, to which each adds its [live].
common() { cat >common.ini; }
common <<<'[home-agents]
capacity = unlimited'

# KEYS: a file with keys for the nodes, where a test has one.
authenticated() { [ -n "${KEYS:-}" ] || echo --unauthenticated; }

# live HOST ADDRESS: the configuration of a daemon.
live() {
    printf 'include = common.ini\n[live]\ninterface = eth0\naddress = %s\n' "$2" >"$1.ini"
    [ -z "${KEYS:-}" ] || echo "keys = $KEYS" >>"$1.ini"
}

# agent NAME: mip6had on the home link. HAD_NAME holds its process id.
agent() {
    host "$1"
    plug "$1" eth0 home
    live "$1" "$HOME_PREFIX::a${1#ha}"
    start_agent "$1"
}
start_agent() {
    service "$1" had "$BIN/mip6had" $(authenticated) -v "$1.ini"
    printf -v "HAD_$1" %s "$PID"
}

# node NAME BRIDGE: mip6mnd, which begins on that link. mn0 has the home address ...::100.
node() {
    host "$1"
    plug "$1" eth0 "$2"
    live "$1" "$(home_of "$1")"
    start_node "$1"
}
start_node() {
    service "$1" mnd "$BIN/mip6mnd" $(authenticated) -v "$1.ini"
    printf -v "MND_$1" %s "$PID"
}
home_of() { echo "$HOME_PREFIX::10${1#mn}"; }

# status HOST TEXT: the daemon there says this of itself.
status() {
    local daemon=mip6had
    case $1 in mn*) daemon=mip6mnd ;; esac
    on "$1" "$BIN/$daemon" --status >"$1.status" && grep -qE -- "$2" "$1.status"
}
serving() { until_true 10 status "$1" 'state +serving'; }
registered() { until_true 15 status "$1" 'state +registered'; }

# reaches NODE: a ping from the correspondent to its home address comes back.
reaches() { on cn ping -c 1 -W 1 "$(home_of "$1")"; }

# received_all FILE: of the pings that it tells of none was lost. The last one may have been on its way.
received_all() {
    awk '/icmp_seq/ {
            split($0, part, /icmp_seq=| ttl/)
            n++
            if (part[2] + 0 > last) last = part[2] + 0
        }
        END {print n " of " last; exit n == 0 || n != last}' "$1"
}

# ends PID: it ends in good order.
ends() {
    kill "$1"
    wait "$1"
}
