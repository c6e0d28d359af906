# For the tests of policy variants.
. "$TOP/tests/scenario/output.sh"
needs_gnuplot
mip6sim() { "$MIP6SIM" "$@"; }

# ends CODE ARGUMENT...: like `exits`, with both outputs in the file `out`, which `shows` and `omits` search.
ends() {
    after "${*:2}"
    exits "$1" mip6sim "${@:2}"
    cat stderr stdout >out
}
shows() { has "${2:-out}" "$1"; }
omits() { lacks "${2:-out}" "$1"; }
query() { sql "$2" "$1" | xargs; }
prints() { query "$1" "SELECT fingerprint, config_sha256 FROM run WHERE policy GLOB '${2:-*}' ORDER BY replication"; }
all_runs() { query "$1" 'SELECT policy, fingerprint FROM run ORDER BY 1, 2'; }
scenario() { printf '%s\n' 'include = net.ini' "${@:2}" >"$1"; }

# is_like SCENARIO POLICY LABEL OPTION...: the policy has this label, and the runs of net.ini with these options.
is_like() {
    rm -f a.db b.db
    ends 0 run "$1" -p "$2" -o a.db
    ends 0 run net.ini "${@:4}" -o b.db
    equal "$(prints a.db "$3")" "$(prints b.db)"
}

# reproduces DB: the commands of its report give the same labels and fingerprints.
reproduces() {
    ends 0 report "$1" -o report.html
    rm -f again.db
    python3 -B "$TOP/tests/scenario/unpack_report.py" report.html | grep -e --out >commands
    . ./commands >out 2>&1
    equal "$(all_runs again.db)" "$(all_runs "$1")"
}

cat >net.ini <<'INI'
[scenario]
duration = 40 s
warm-up = 15 s
replications = 2
[home-agents]
count = 3
capacity = 200 kbit/s
[home-agent ha2]
join = 12 s
[mobile-nodes]
count = 20
[traffic]
model = poisson
load = 15 %
INI
