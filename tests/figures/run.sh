#!/usr/bin/env bash
# Are the figures that the manual publishes still what the program measures? Each line of `list` names a page, words
# in it, the comparison that gives the figure, and the range that the words mean. Runs of one comparison are made
# once. Usage: run.sh BINARY [TEXT]: only lines that contain the text.
set -uo pipefail
TOP=$(cd "$(dirname "$0")/../.." && pwd)
mip6sim=$(realpath "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$TOP" || exit 3

# mean OPTIONS METRIC POLICY
mean() {
    local file
    file=$work/$(md5sum <<<"$1" | cut -c1-16)
    if [ ! -e "$file.json" ]; then
        eval "set -- $1 '$2' '$3'"
        "$mip6sim" compare "${@:1:$#-2}" --out "$file.db" --json >"$file.json" 2>"$file.log" </dev/null ||
            cat "$file.log" >&2
        set -- '' "${@: -2}"
    fi
    sqlite3 :memory: "select json_extract(p.value, '$.mean')
        from json_each(readfile('$file.json'), '$.metrics') m, json_each(m.value, '$.policies') p
        where json_extract(m.value, '$.metric') = '$2' and json_extract(m.value, '$.class') is null
            and json_extract(p.value, '$.policy') = '$3'"
}

moved=0 lines=0
while IFS=$'\t' read -r page words options metric policy low high; do
    lines=$((lines + 1))
    # The manual breaks its lines anywhere.
    tr -s ' \n' ' ' <"$page" | grep -F -- "$words" >/dev/null ||
        { echo "MOVED   $page does not say: $words"; moved=$((moved + 1)); }
    value=$(mean "$options" "$metric" "$policy")
    if awk -v v="$value" -v low="$low" -v high="$high" 'BEGIN {exit !(v != "" && v >= low && v <= high)}'; then
        printf 'ok      %s: %s\n' "$page" "$words"
    else
        printf 'MOVED   %s: %s\n        %s under %s is %s, expected %s to %s: mip6sim compare %s\n' \
            "$page" "$words" "$metric" "$policy" "${value:-missing}" "$low" "$high" "$options"
        moved=$((moved + 1))
    fi
done < <(grep -v '^#' "$(dirname "$0")/list" | grep -F -- "${2:-}" | sed -E 's/ +\| +/\t/g; s/\\\|/|/g')
echo "$lines figures, $moved moved"
[ "$lines" -gt 0 ] && [ "$moved" = 0 ]
