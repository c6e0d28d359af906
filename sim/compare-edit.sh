#!/usr/bin/env bash
# `make compare-edit`: runs a scenario with a git commit and with the working tree, then compares and plots the results.
#
# Usage: SCENARIO=FILE [POLICY=NAME] [REV=HEAD] [REPLICATIONS=20] compare-edit.sh PROGRAM BUILD
set -euo pipefail
program=$1 build=$2 rev=${REV:-HEAD}
work=$build/compare-edit out=results/compare-edit
db=$out/runs.db

fail() { echo "compare-edit: $*" >&2; exit 2; }
sql() { sqlite3 -init /dev/null -batch "$db" "$1"; }

# Sets `label` to the policy's name in results, and `file` to its program, or to nothing for a built-in policy.
find_policy() {
    local check=("$program" check "$SCENARIO" ${POLICY:+--policy "$POLICY"}) config
    "${check[@]}" --quiet
    config=$("${check[@]}" 2>/dev/null)
    label=$(sed -n 's/^# .*, policy //p' <<<"$config")
    [[ $label != *$'\n'* ]] || fail "POLICY=$POLICY: expected one policy"
    file=$(sed -n '/^\[policy\]/,/^$/ {s/ \+#.*//; s/\\s#/ #/g; s|^name = /|/|p}' <<<"$config")
    [[ $file != *.so ]] ||
        fail "cannot rebuild the shared object $file; see \"Comparing two versions\" in docs/regression-testing.md"
    [ -z "$file" ] || file=$(realpath "$file")
}

# Sets `repository` to that of the policy, and `commit` to REV in it.
find_commit() {
    command -v git >/dev/null || fail 'git is not installed'
    repository=$(git -C "$(dirname "${file:-.}")" rev-parse --show-toplevel 2>/dev/null) ||
        fail "${file:-$PWD} is not in a git repository"
    commit=$(git -C "$repository" rev-parse --quiet --verify "$rev^{commit}") ||
        fail "REV=$rev: there is no such commit in $repository"
    local needed=${file:-$(realpath Makefile)}
    git -C "$repository" cat-file -e "$commit:${needed#"$repository"/}" 2>/dev/null ||
        fail "REV=$rev: that commit does not contain $needed"
}

# Sets `old_program` and `old_policy`. A policy program gets its whole commit, since it may read other files.
prepare_commit() {
    old_program=$program old_policy=${POLICY:-}
    if [ -z "$file" ] || [ "$repository" -ef "$(git rev-parse --show-toplevel 2>/dev/null)" ]; then
        old_program=$work/mip6sim
        sim/previous.sh "$rev" "$build" "$old_program"
    fi
    if [ -n "$file" ]; then
        mkdir -p "$work/policy"
        git -C "$repository" archive "$commit" | tar -x -C "$work/policy"
        old_policy=$work/policy${file#"$repository"}:${label#*:}
    fi
}

# simulate PROGRAM POLICY
simulate() {
    "$1" run "$SCENARIO" ${2:+--policy "$2"} --replications "${REPLICATIONS:-20}" --jobs "$(nproc)" --quiet --out "$db"
}

# An edit outside the hashed sources leaves the code version as it was, so the commit's hash tells the builds apart.
distinguish_builds() {
    sql "UPDATE run SET code_version = '$commit'
        WHERE run_id <= (SELECT count(*) / 2 FROM run) AND (SELECT count(DISTINCT code_version) FROM run) = 1"
}

# show COMMAND OPTION...: all runs are new, so the notes on the choice and the age of stored runs are omitted.
show() {
    { "$program" "$@" "$db" --versions "$label" --label 'version 1=before' --label 'version 2=after' 2>&1 >&3 |
        sed '/^note: showing experiments/d; /\[stored-program-runs\]$/d' >&2; } 3>&1
}

[ -n "${SCENARIO:-}" ] || fail 'name a scenario, as in `make compare-edit SCENARIO=my.ini`'
[[ ${REPLICATIONS:-20} =~ ^[1-9][0-9]*$ ]] || fail "REPLICATIONS=$REPLICATIONS: expected a positive integer"
find_policy
find_commit
rm -rf "$work" "$out"
prepare_commit
echo "before: commit $(git -C "$repository" log -1 --format='%h (%s)' "$commit")${file:+ of $repository}"
simulate "$old_program" "$old_policy"
echo 'after:  the working tree'
simulate "$program" "${POLICY:-}"

differing=$(sql 'SELECT replication FROM run GROUP BY 1 HAVING count(DISTINCT fingerprint) > 1')
remeasured=$(sql 'SELECT 1 FROM metric JOIN run USING (run_id) WHERE node_id IS NULL
    GROUP BY replication, name HAVING min(value) < max(value) LIMIT 1')
if [ -z "$differing" ]; then
    echo "All fingerprints are equal: $label behaves in $SCENARIO as it did at $rev."
    echo "If the edit is committed, set REV to the commit before it, such as REV=$rev~1."
    [ -n "$remeasured" ] || exit 0
fi
[ -n "$file" ] || distinguish_builds
echo
show compare
show plot --quiet --figure load-distribution --figure queue --figure nodes --out "$out"
echo "To add options: $program compare $db --versions $label"
echo "Figures: load-distribution.svg, queue.svg and nodes.svg in $out"
