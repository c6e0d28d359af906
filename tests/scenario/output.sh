# For the tests that read what the commands print and draw. They source this file after lib.sh.

# A network that takes a few milliseconds to simulate. Tests change it with --set.
cat >small.ini <<'END'
[scenario]
duration = 60 s
warm-up = 15 s
[home-agents]
count = 3
capacity = 200 kbit/s
queue-limit = 20 packets
[mobile-nodes]
count = 12
[mobility]
model = static
[traffic]
model = poisson
load = 40 %
packet-size = 500 B
END

needs_gnuplot() { command -v gnuplot >/dev/null || skip 'gnuplot is not installed'; }

# ---- simulating: each of these replaces out.db, and leaves what it prints in `stdout`

afresh() { rm -f out.db; exits 0 "$MIP6SIM" "$@" -j 1 -o out.db; }
simulate() { afresh run small.ini "$@"; }
sweep() { afresh sweep small.ini "$@"; }

# add_runs OPTION...: appends runs to out.db.
add_runs() { exits 0 "$MIP6SIM" run small.ini -j 1 -o out.db "$@"; }

# causes ID OPTION..., avoids ID OPTION...: a run with these options has the note, or has not.
causes() { simulate --details "${@:2}"; shows_note "$1"; }
avoids() { simulate --details "${@:2}"; shows_no_note "$1"; }

# ---- the results in out.db

# total NAME: the sum of a metric of agents, in a file of one run.
total() { sql "select sum(value) from metric where name = '$1'"; }

# metric NAME: its value in the last run, or `none`.
metric() {
    sql "select ifnull(value, 'none') from metric where name = '$1' and node_id is null
        order by run_id desc limit 1"
}

# set_metric NAME EXPRESSION: replaces its values. The expression may use the columns of table
# `run`, and `baseline`, which is true under static-dhaad.
set_metric() {
    sql "update metric set value = $2
        from (select run_id as id, policy, replication, policy = 'static-dhaad' as baseline
            from run)
        where run_id = id and name = '$1' and node_id is null"
}

# node_named QUERY: the name of the node in the first run whose identifier the query returns first.
node_named() { sql "select name from node where run_id = 1 and node_id = ($1)"; }

# near A B TOLERANCE: two numbers differ by less than the tolerance.
near() {
    nonempty "$1" "$2" || return 1
    between "$1" "$(sql "select $2 - $3" :memory:)" "$(sql "select $2 + $3" :memory:)"
}

# ---- printed tables and JSON

# printed LABEL: the first number in the row of `stdout` that begins with this label.
printed() { sed -nE "s/^ *$1  +[^0-9]*([0-9.]+).*/\\1/p" stdout | sed -n 1p; }

# json PATH [FILE]: a member of the JSON in `stdout`, or 0 if it is absent.
json() { sql "select ifnull(readfile('${2:-stdout}') ->> '\$.$1', 0)" :memory:; }

compare() { exits 0 "$MIP6SIM" compare out.db "$@"; }
explain() { exits 0 "$MIP6SIM" explain out.db "$@"; }

# compared METRIC PATH [OPTION...]: a member of that metric in the JSON of `compare`.
compared() {
    "$MIP6SIM" compare out.db -m "$1" --json "${@:3}" >compared.json 2>stderr
    sql "select value ->> '\$.$2' from json_each(readfile('compared.json'), '\$.metrics')
        where value ->> 'metric' = '$1'" :memory:
}

# verdict METRIC [OPTION...]: that of the second policy, or `withheld`.
verdict() {
    if [ -n "$(compared "$1" 'against_baseline[0].not_counted' "${@:2}")" ]; then
        echo withheld
    else
        compared "$1" 'against_baseline[0].verdict' "${@:2}"
    fi
}

# on_terminal COMMAND...: runs it on a terminal of 80 columns, and leaves the output in `stdout`.
on_terminal() {
    exits 0 python3 -c 'import pty, sys; sys.exit(pty.spawn(sys.argv[1:]) != 0)' \
        env NO_COLOR=1 TERM=dumb "$@" </dev/null
    sed -i 's/\r$//' stdout
}

# ---- figures and pages

# draw FIGURE [OPTION...]: writes f.svg, with f.dat, f.gp and f.caption.txt.
draw() { rm -f f.svg f.dat f.gp; exits 0 "$MIP6SIM" plot out.db -o f.svg -f "$@"; }

# block NAME: the rows of the blocks of f.dat that have this name.
block() {
    awk -v name="$1" '/^# [0-9]+: / {own = substr($0, index($0, ": ") + 2) == name}
        own && /^[0-9]/' f.dat
}

# column N: that column of all blocks of f.dat.
column() { awk -v n="$1" '/^[0-9]/ {print $n}' f.dat; }

# report [OPTION...]: writes page.html, and the text of its Methods paragraph to `methods`.
report() {
    exits 0 "$MIP6SIM" report out.db -o page.html "$@"
    sed -n '/id="methods"/,/<\/blockquote>/{s/<\/\?code>//g;p}' page.html >methods
}

# watch [OPTION...]: writes page.html, and the data that it holds to data.json.
watch() {
    exits 0 "$MIP6SIM" watch out.db -o page.html "$@"
    sed -n 's/.*id="data">\(.*\)<\/script>/\1/p' page.html | base64 -d | gzip -d >data.json
}
