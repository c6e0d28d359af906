#!/usr/bin/env bash
# clang-tidy, flake8 and mypy on the files added since they came into use; older ones are as they are.
# Usage: lint.sh COMPILER-FLAG...
# QUICK=1 leaves out the static analyzer, which takes most of the time, and the C files that are as they were ten
# commits ago. `make check-extended` checks them all.
set -uo pipefail
cd "$(dirname "$0")/.." || exit 3
since=019cc5a

if ! git rev-parse -q --verify HEAD >/dev/null 2>&1; then
    echo 'lint: skipped, there is no git history here'
    exit 0
fi
if ! git rev-parse -q --verify "$since^{commit}" >/dev/null; then
    [ -z "${QUICK:-}" ] || { echo "lint: skipped, this clone lacks commit $since"; exit 0; }
    echo "lint: this clone lacks commit $since; \`git fetch --unshallow\` gets it"
    exit 1
fi

# The present names of the files of that commit. Renames are followed from commit to commit, because a file that was
# both moved and much changed no longer resembles its original.
older=$({ git ls-tree -r --name-only "$since"
    git log --reverse --topo-order -M --diff-filter=R --name-status --format= "$since..HEAD"
    git diff -M --diff-filter=R --name-status HEAD
} | awk -F'\t' 'NF == 1 {old[$1]} NF == 3 && $2 in old {delete old[$2]; old[$3]} END {for (f in old) print f}' | sort)

# added PATHSPEC...: the files that are new since that commit, including those not yet known to git.
added() {
    { git diff --diff-filter=A --name-only "$since" -- "$@"; git ls-files --others --exclude-standard -- "$@"; } |
        sort | comm -23 - <(echo "$older")
}
selected() {
    if [ -n "${QUICK:-}" ] && git rev-parse -q --verify HEAD~10 >/dev/null; then
        comm -12 <(added "$@") <(git diff --name-only HEAD~10 -- "$@" | sort)
    else
        added "$@"
    fi
}

# Headers are checked where they are included.
headers=$(added '*.h' | paste -sd'|')
# clang_tidy FLAG...: checks the files named on standard input. Each process takes several, because it takes as long to
# start as to read one.
clang_tidy() {
    xargs -r -P"$(nproc)" -n6 bash -c 'clang-tidy --quiet ${QUICK:+--checks=-clang-analyzer-*} \
        --header-filter="(^|/)($0)\$" "${@:2}" -- $1' "$headers" "$*" 2>&1 | sed '/warnings\? generated\.$/d'
}

failed=()
added '*.py' | xargs -r flake8 --max-line-length=100 || failed+=(flake8)
# Tests need no annotations, and libraries need not be installed.
added '*.py' ':!tests' | xargs -r mypy --disallow-untyped-defs --ignore-missing-imports --no-error-summary \
    --cache-dir=/dev/null || failed+=(mypy)
selected '*.c' ':!sim/live/bpf' ':!tests/unit' | clang_tidy "$@" || failed+=(clang-tidy)
selected 'tests/unit/*.c' | clang_tidy "$@" -include tests/unit/short_asserts.h || failed+=('clang-tidy (unit tests)')
selected 'sim/live/bpf/*.c' | clang_tidy -target bpf -I. -idirafter "/usr/include/$(gcc -print-multiarch)" ||
    failed+=('clang-tidy (BPF)')
[ ${#failed[@]} = 0 ] || { echo "lint: see the reports above, of ${failed[*]}"; exit 1; }
echo "lint: $(selected '*.c' | wc -l) C files and $(added '*.py' | wc -l) Python files, ok"
