#!/usr/bin/env bash
# `make benchmark-policy`: one policy through the situations of course-list.sh, beside static DHAAD
# and fair. Runs what FOLDER's results files lack, then writes FOLDER/course.md, also printed.
# Usage: course.sh BINARY FOLDER full|quick POLICY [OPTION OF COMPARE...]
# SEED=N is the seed of the situations that are new each time; LIST=FILE has other situations.
# SPDX-License-Identifier: GPL-3.0-or-later
set -euo pipefail
# shellcheck source=analysis/studies/study.sh
. "$(dirname "$0")/study.sh"
policy=${1:-}
[ -n "$policy" ] ||
    fail 'name a policy: make benchmark-policy POLICY=fair, or POLICY=./mine.so:tuned' 2
shift
more=("$@")
# With fewer pairs nothing would be sure after Holm's correction over all situations.
pairs=$(by_mode 14 12)
case $policy in
static-dhaad|static-dhaad:*) fail 'static-dhaad is the baseline policy: name another one' 2 ;;
*,*) fail "expected one policy, without a comma in its path: $policy" 2 ;;
fair|fair:*) others=(static-dhaad) who='["static-dhaad", "policy"]' ;;
*) others=(static-dhaad fair:tuned) who='["static-dhaad", "fair", "policy"]' ;;
esac
check() { "$binary" check "$scenarios/quickstart.ini" --policy "$1" > /dev/null; }
check "$policy" || exit
# Without a profile it would be another one in each scenario.
case $policy in *:*) ;; *) if check "$policy:tuned" 2>/dev/null; then policy+=:tuned; fi ;; esac
begin
q < "$here/course.sql"

# A course that was stopped goes on with its seed.
seed=${SEED:-$(cat "$folder/seed" 2>/dev/null || shuf -i 1-999999999 -n 1)}
echo "$seed" > "$folder/seed"

# ---- runs ---------------------------------------------------------------------------------------

record+=(-s record.histograms=off -s 'record.sample=600 s')

# compare BASELINE POLICY...: the situation at hand; what is said of the last policy is kept.
compare() {
    local metrics
    mapfile -t metrics < <(q "select '--metric=' || metric from tested where $loop order by rank")
    "$binary" compare "${situation[@]}" "${record[@]}" "${metrics[@]}" -r "$pairs" --json \
        -p "$(IFS=,; echo "$*")" "${more[@]}" > "$work/json"
    q "insert into test
       select (select max(id) from situation), '${1%:*}', metric,
              iif(value ->> '\$.against_baseline[#-1].not_counted' is not null, 0,
                  -(value ->> '\$.against_baseline[#-1].difference')),
              value ->> '\$.against_baseline[#-1].p'
       from json_each(readfile('json'), '\$.metrics')
       join tested on $loop and metric = value ->> 'metric'"
}

# Of a comparison with static DHAAD. The best possible is known for senders that do not react.
keep_figures() {
    q "insert into figure
       select (select max(id) from situation), '$who' ->> p.key, m.value ->> 'metric',
              p.value ->> 'mean'
       from json_each(readfile('json'), '\$.metrics') m, json_each(m.value, '\$.policies') p"
    [ "$loop" = open ] || return 0
    q "insert into way
       select (select max(id) from situation), '$who' ->> (key + 1), value ->> 'percent',
              value ->> 'why_not'
       from json_each(readfile('json'), '\$.percent_of_the_way')
       union all select max(id), 'possible', readfile('json') ->> 'percent_possible', null
       from situation"
}

# take NEW NAME SCENARIO [GROUP.KEY=VALUE...]: NEW is 0 or 1.
take() {
    local new=$1 name=${2%\*} loop=open setting
    [ "$mode" = full ] || [ "$name" != "$2" ] || return 0
    echo "== $name" >&2
    q "insert into situation(name, new) values ('${name//\'/\'\'}', $new)"
    case " ${*:3}" in *[\ =]downloads*) loop=downloads ;; esac
    situation=("$scenarios/$3.ini" -o "$folder/${name//\//-}.db")
    [ "$new" = 0 ] || situation+=(--seed "$seed")
    shift 3
    for setting in "$@"; do situation+=(-s "$setting"); done
    compare "${others[@]}" "$policy"
    keep_figures
    [ "${#others[@]}" = 1 ] || compare fair:tuned "$policy"
}
known() { take 0 "$@"; }
new() { take 1 "$@"; }
trace=${MIP6_SHARED:-$here/../../../shared}/data/bologna-acosta.fcd.xml.gz
# shellcheck source=analysis/studies/course-list.sh
. "${LIST:-$here/course-list.sh}"

# ---- table --------------------------------------------------------------------------------------

{
    q -cmd ".param set :policy '$policy'" < "$here/course-says.sql"
    printf '\nSeed of the test cases marked °: %s; SEED=%s reproduces them.\n' "$seed" "$seed"
} > "$work/course.md"
rm "$folder/seed"
publish
