# For the scenario tests: each *.test is sourced by run.sh in a folder of its own, with
# MIP6SIM (the program) and TOP (the repository) set. A failing command fails the test.

# How many seeds show what holds of every one; with THOROUGH set (make check-long) more.
seeds=${THOROUGH:+20}
seeds=${seeds:-3}

# skip REASON: end the test, which is reported as skipped. If `exits` or `expect` has checked something before, it is
# reported as passed so far, and its remainder as skipped.
skip() {
    echo "$*"
    [ -z "${CHECKED:-}" ] || exit 78
    exit 77
}

# long_only: what follows is for make check-long.
long_only() { [ -n "${THOROUGH:-}" ] || skip 'only with THOROUGH=1, as in make check-long'; }

# nonempty VALUE...: a metric that is missing, or a query without a row, must not pass a comparison.
nonempty() {
    local value
    for value; do
        [ -n "$value" ] || { echo "an empty value among: ${*@Q}"; return 1; }
    done
}

# equal A B: two texts are the same, and not empty.
equal() {
    nonempty "$1" "$2" || return 1
    [ "$1" = "$2" ] || { echo "'$1' is not '$2'"; return 1; }
}

# less A B [WHAT]: both are numbers, and A is below B.
less() {
    local value
    for value in "$1" "$2"; do
        [[ $value =~ ^[-+]?([0-9]+\.?[0-9]*|\.[0-9]+)([eE][-+]?[0-9]+)?$ ]] ||
            { echo "${3:+$3: }'$value' is not a number"; return 1; }
    done
    awk -v a="$1" -v b="$2" 'BEGIN {exit !(a + 0 < b + 0)}' || { echo "${3:+$3: }$1 is not below $2"; return 1; }
}

# between X LOW HIGH [WHAT]: LOW < X < HIGH.
between() { less "$2" "$1" "${4:-}" && less "$1" "$3" "${4:-}"; }

# run SCENARIO [OPTION...]: a run from the repository's scenarios, results in out.db.
run() {
    local scenario=$1
    shift
    case $scenario in /*|./*) ;; *) scenario=$TOP/scenarios/$scenario ;; esac
    "$MIP6SIM" run "$scenario" --quiet --out out.db "$@" >stdout 2>stderr
}

# sql QUERY [DB]: its answer on standard output.
# One that was killed a moment ago may still hold its lock.
sql() { sqlite3 -cmd ".timeout 10000" "${2:-out.db}" "$1"; }

# expect WHAT QUERY: the query must answer 1.
expect() {
    local answer
    CHECKED=1
    answer=$(sql "$2")
    [ "$answer" = 1 ] || { echo "$1: got '$answer' from: $2"; return 1; }
}

# exits CODE COMMAND...: the command must end with this exit code.
exits() {
    local want=$1 got=0
    shift
    CHECKED=1
    nonempty "${1:-}" || return 1
    "$@" >stdout 2>stderr || got=$?
    [ "$got" = "$want" ] || { echo "exit $got, expected $want: $*"; cat stderr; return 1; }
}

# says TEXT: the last `exits` or `run` printed this on standard error.
says() {
    nonempty "$1" || return 1
    grep -qF -- "$1" stderr || { echo "no '$1' in:"; cat stderr; return 1; }
}

# after WORDS: what the test says it has just done, should a check fail now. Not `sound || say something`:
# behind || or && the shell goes on where a check within a function fails, and only the last one counts.
after() { AFTER="after: $*"; }
trap '[[ $? =~ ^(0|77|78)$ ]] || [ -z "${AFTER:-}" ] || echo "$AFTER"' EXIT

# sound: what holds after every run that is complete.
sound() {
    expect 'a run that is not complete' "select min(status = 'complete') from run"
    expect 'no samples' 'select count(*) > 0 from ha_sample'
    expect 'a negative figure' 'select count(*) = 0 from ha_sample where queue_packets < 0
        or queue_bytes < 0 or mn_count < 0 or tunnelled_packets < 0 or dropped_packets < 0'
    expect 'a sample outside [0, end)' 'select count(*) = 0 from ha_sample s join run r using (run_id)
        where s.t_ns < 0 or s.t_ns >= r.simulated_ns'
    expect 'packets that vanished' "select count(*) = 0 from (select run_id,
        sum(value * (name = 'sent_packets')) - sum(value * (name = 'delivered_packets'))
        - sum(value * (name = 'lost_packets')) - sum(value * (name = 'in_flight_packets')) d
        from metric where node_id is null group by run_id) where d <> 0"
    expect 'not a number' "select count(*) = 0 from metric where value is not null
        and (typeof(value) not in ('real', 'integer') or abs(value) > 1e300)"
}

# failures_sound: what holds of runs with failures, of whatever kind.
failures_sound() {
    sound
    finite
    expect 'an outage before its failure, or outside the run' "select count(*) = 0 from outage o
        join failure f using (run_id, failure) join run r using (run_id)
        where o.began_ns < f.began_ns or o.ended_ns < o.began_ns or o.ended_ns > r.simulated_ns"
    expect 'two outages of one direction at once' "select count(*) = 0 from outage a join outage b
        using (run_id, mn_id, direction) where a.rowid < b.rowid and a.began_ns < b.ended_ns
        and b.began_ns < a.ended_ns"
    expect 'over, and censored' "select count(*) = 0 from outage o join run r using (run_id)
        where censored < (ended_ns = simulated_ns) or (censored and exists (select * from outage later
        where later.run_id = o.run_id and later.mn_id = o.mn_id and later.direction = o.direction
        and later.began_ns > o.began_ns))"
    expect 'an outage that is no downtime' "select count(*) = 0 from (select run_id, failure, mn_id, direction,
        began_ns, ended_ns from outage except select run_id, failure, mn_id, direction, began_ns, ended_ns from downtime)"
    expect 'neither hit nor unhurt' "select count(*) = 0 from failure
        where nodes_unhurt < 0 or nodes_unhurt > nodes_bound or nodes_bound > nodes_hit + nodes_unhurt"
    expect 'a storm for each agent' "select count(*) = (select count(*) from failure f
        join node n using (run_id) where n.kind = 'home-agent') from storm"
    expect 'outages, miscounted' "select count(*) = 0 from run r where (select value from metric m
        where m.run_id = r.run_id and m.node_id is null and m.name = 'failure_outages') <>
        (select count(*) from outage o where o.run_id = r.run_id)"
    expect 'a load below the bound' 'select count(*) = 0 from bound where load < lower or lpt < lower * (1 - 1e-9)'
}

# shared NAME: path of a file of the shared folder, or the test is skipped.
shared() {
    local f=${MIP6_SHARED:-$TOP/../shared}/$1
    [ -e "$f" ] || { echo "skipped: no $1"; exit 77; }
    printf '%s\n' "$f"
}

# finite: no infinity, and no text of one, in any column of any table. SQLite keeps a NaN as
# NULL: only figures that may be unknown can be NULL, and never in a run that had traffic.
finite() {
    local queries answers
    queries=$(sql "select 'select count(*), ''rows of ' || m.name || ' with what is no number'' from ' || m.name ||
        ' where ' || group_concat('lower(\"' || c.name || '\") in (''nan'', ''-nan'', ''inf'', ''-inf'') or typeof(\"' ||
        c.name || '\") = ''real'' and abs(\"' || c.name || '\") > 1e300', ' or ') || ';'
        from sqlite_schema m, pragma_table_info(m.name) c
        where m.type = 'table' and m.name not like 'sqlite%' group by m.name")
    [ -n "$queries" ] || { echo 'no tables'; return 1; }
    answers=$(sql "$queries")
    ! grep -v '^0|' <<< "$answers" || return 1
    expect 'a figure of every run that is unknown' "select count(*) = 0 from metric join run using (run_id)
        where value is null and name in ('sent_packets', 'delivered_packets', 'lost_packets',
        'in_flight_packets', 'peak_queue_packets', 'peak_queue_bytes', 'moves', 'ping_pongs',
        'overloaded_seconds', 'registered_at_end', 'mn_unfilled_lists', 'double_binding_seconds')
        and not (policy like 'oracle%' and name in ('moves', 'ping_pongs'))"
    expect 'no time' "select count(*) = 0 from run where status = 'complete'
        and (wall_seconds is null or wall_seconds < 0 or simulated_ns is null)"
}

# refused CODE TEXT SCENARIO [OPTION...]: it ends with this code, says this, in one line for
# each error, and leaves no run that claims to be complete.
refused() {
    local code=$1 text=$2
    shift 2
    rm -f out.db*
    exits "$code" "$MIP6SIM" run --quiet --out out.db "$@"
    says "$text"
    [ ! -s out.db ] || expect 'a complete run of bad input' \
        "select count(*) = 0 from run where status = 'complete'"
}

# twice SCENARIO [OPTION...]: two complete runs, sound, finite, of one fingerprint.
twice() {
    rm -f out.db*
    run "$@" || { cat stderr; return 1; }
    run "$@" || { cat stderr; return 1; }
    sound
    finite
    expect 'two runs, one fingerprint' 'select count(*) = 2 and count(distinct fingerprint) = 1 from run'
}

# follow TRACE > FILE: a scenario of one minute whose nodes follow a trace.
follow() {
    printf '[scenario]\nduration = 60 s\n[home-agents]\ncount = 2\n[mobility]\nmodel = trace\n'
    printf 'file = %s\n[traffic]\nnode-rate = 20 kbit/s\npacket-size = 500 B\n' "$1"
    printf '[policy]\nname = hybrid\nprofile = tuned\n'
}

# stored_note ID [DB], no_stored_note ID [DB]: some run has recorded the note, or none has.
note_rows() { sql "select count(*) from run_note where id = '$1'" "${2:-}"; }
stored_note() {
    [ "$(note_rows "$@")" -gt 0 ] ||
        { echo "no note $1, but:"; sql 'select distinct id from run_note' "${2:-}"; return 1; }
}
no_stored_note() { is_note "$1" && equal "$(note_rows "$@")" 0; }

# shows_note ID [FILE...], shows_no_note ID [FILE...]: the note is printed in these files, or is not. By default they
# are stdout and stderr of the last `exits` or `run`.
shows_note() {
    [ $# -gt 1 ] || set -- "$1" stdout stderr
    grep -qF "[$1]" "${@:2}" || { echo "no note $1 in:"; cat "${@:2}"; return 1; }
}
shows_no_note() {
    [ $# -gt 1 ] || set -- "$1" stdout stderr
    is_note "$1" && ! grep -F "[$1]" "${@:2}"
}

# is_note ID: the catalogue has it, so that a misspelt identifier cannot pass as absent.
is_note() { grep -qxF "[$1]" "$TOP"/analysis/notes/*.ini || { echo "the catalogue has no note $1"; return 1; }; }

# registered N: so many nodes were registered at the end of each run.
registered() {
    expect "registered at the end, not $1" "select min(value) = $1 and max(value) = $1 from metric
        where name = 'registered_at_end' and node_id is null"
}

# COMMAND | matches GREP-ARGUMENT...: grep -q for a pipe. It reads all of its input; grep -q would stop at the first
# match, and the command would then fail by SIGPIPE, depending on timing.
matches() { grep "$@" >/dev/null; }

# has FILE REGEX, lacks FILE REGEX: search the text of a file, regardless of where its lines break.
# Both fail if the file is missing or the pattern is invalid.
unwrapped() { tr '\n' ' ' <"$1" | tr -s ' '; }
has() { unwrapped "$1" | matches -E -- "$2" || { echo "no /$2/ in $1:"; head -c 4000 "$1"; return 1; }; }
lacks() {
    local codes='0 0'
    unwrapped "$1" | grep -aoE -- "$2" || codes=${PIPESTATUS[*]}
    case $codes in
        '0 1') return 0 ;;
        '0 0') echo "unexpected /$2/ in $1" ;;
        *) echo "cannot search $1 for /$2/" ;;
    esac
    return 1
}
