#!/usr/bin/env bash
# Tests the manual: every relative link leads to a file and heading that exist, and every command in a block
# marked `sh` works. A block marked `output` is an excerpt of what the preceding `sh` block prints (tests/excerpt.py).
# Each page is tried in a fresh copy of the repository, its commands in order. The committed reference pages must be those
# that the program generates. With UPDATE set, as in `make docs`, excerpts, pictures and reference pages are
# rewritten instead.
#
# A picture docs/figures/NAME/FIGURE.svg is the file results/NAME-figures/FIGURE.svg that its page's commands draw.
#
# Usage: readme.sh BINARY [PAGE...]
#
# With INSTALLED set to the directory of an installed manual, its commands run in an empty directory instead, and call
# BINARY as `mip6sim`.
#
# To save time, commands make two replications at most. They make all if their output is shown, if they have --out
# (later commands may need the runs), if their page has pictures, and with THOROUGH set, as in `make check-long`.
#
# No table or picture may come from runs with a warning that the page does not explain. Commands that simulate therefore
# run without --quiet, and must print exactly the warnings with which they are marked.
#
#   # exits N                     at the end of a command: it must exit with N, not 0
#   # warns: ID...                at the end of a command: it prints these warnings, and the text names each as `ID`
#   Save it as `FILE`             in the text: the next block becomes FILE
#   Add this to `FILE`            the next block is appended to it
#
# `make TARGET`, `git clone`, `cd` and `man` are not run. The commands of docs/writing-policies.md are those of
# tests/scenario/policy-tutorial.test, which also reads what they print.
set -euo pipefail
binary=$(realpath "$1")
shift
cd "$(dirname "$0")/.."
tests=$PWD/tests
[ -z "${INSTALLED:-}" ] || { cd "$INSTALLED" && PATH=${binary%/*}:$PATH; }
top=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod a+rx "$work"
pages=("$@")
folders=(README.md docs proto)
[ -n "${INSTALLED:-}" ] || folders+=(sim models analysis scenarios tests results/README.md)
[ $# -gt 0 ] || mapfile -t pages < <(find "${folders[@]}" -name '*.md' | LC_ALL=C sort)

# ---- code fences ----------------------------------------------------------------------------

# Markdown shows a fence that shares its line with other text as inline code, and its commands are never tried.
check_fences() {
    awk 'function say(line, what) {printf "%s:%d: %s\n", FILENAME, line, what; bad = 1}
         !/```/ {next}
         !/^```[a-z]*$/ {say(FNR, "a code fence must start its line, and be followed at most by a language"); next}
         opened && $0 != "```" {say(opened, "this code fence is not closed")}
         {opened = opened && $0 == "```" ? 0 : FNR}
         END {if (opened) say(opened, "this code fence is not closed"); exit bad}' "$1"
}

# ---- links ----------------------------------------------------------------------------------

# The anchors of a page's headings, as GitHub makes them.
anchors() {
    awk '/^```/ {code = !code} !code && /^#+ / {sub(/^#+ +/, ""); print tolower($0)}' "$1" |
        sed -E 's/\[([^]]*)\]\([^)]*\)/\1/g; s/[^[:alnum:] _-]//g; s/ /-/g'
}

# Prints LINE TARGET for each relative link outside code.
links() {
    awk '/^```/ {code = !code} code || /^    / {next} {
        gsub(/`[^`]*`/, "")
        while (match($0, /\]\([^)]*\)/)) {
            print FNR, substr($0, RSTART + 2, RLENGTH - 3)
            $0 = substr($0, RSTART + RLENGTH)
        }}' "$1" | grep -vE '^[0-9]+ [a-z]+:' || true
}

check_links() {
    local page=$1 line target file bad=0
    while read -r line target; do
        file=$(dirname "$page")/${target%%#*}
        [ "${target%%#*}" != '' ] || file=$page
        if [ ! -e "$file" ]; then
            echo "$page:$line: there is no $target"
            bad=1
        elif [[ $target == *'#'* ]] && ! anchors "$file" | grep -xF -- "${target#*#}" >/dev/null; then
            echo "$page:$line: $file has no heading #${target#*#}"
            bad=1
        fi
    done < <(links "$page")
    return $bad
}

# ---- commands -------------------------------------------------------------------------------

# Prints LINE and COMMAND with a tab between, and writes the files that the text asks for. A command
# that ends in a backslash goes on in the next line. Blocks to save become commands `sed`, so that all is in order.
# The start of an `sh` block becomes the command `:block`, and an `output` block becomes `:excerpt FIRST LAST`.
commands() {
    awk '
        !block && match($0, /(Save (this|it|this one) as|[Aa]dd this to) `[^`]+`/) {
            how = substr($0, RSTART, RLENGTH)
            file = how
            gsub(/^[^`]*`|`$/, "", file)
            redirect = how ~ /^Save/ ? ">" : ">>"
        }
        !block && /^```/ {
            block = $0 == "```sh" ? "sh" : $0 == "```output" ? "output" : file != "" ? "file" : "other"
            if (block == "sh") print FNR "\t:block"
            from = FNR + 1
            next
        }
        block && /^```/ {
            if (block == "file") {
                printf "%d\tsed -n \"%d,%dp\" \"$PAGE\" %s %s\n", from, from, FNR - 1, redirect, file
                file = ""
            }
            if (block == "output") printf "%d\t:excerpt %d %d\n", from, from, FNR - 1
            block = ""
            next
        }
        block == "sh" && NF && !/^#/ {
            if (!part) start = FNR
            part = /\\$/
            sub(/\\$/, "")
            line = line $0
            if (!part) {
                print start "\t" line
                line = ""
            }
        }' "$1"
}

# A copy of what is in the repository, without results that lie about.
copy() {
    [ -z "${INSTALLED:-}" ] || { mkdir "$1"; return; }
    mkdir -p "$1/build" "$1/results"
    cp -a Makefile LICENSE README.md docs proto sim models scenarios analysis tests "$1"
    cp -a results/README.md results/baselines "$1/results"
    ln -s "$binary" "$1/build/mip6sim"
}

# tshark 4.4 runs no Lua scripts for root: where that is so, tshark is nobody's.
as_nobody=(setpriv --reuid=nobody --regid=nogroup --clear-groups env HOME=/nonexistent)
run() {
    local as=()
    if [[ $1 == 'tshark '* ]] && [ "$(id -u)" = 0 ]; then
        chmod -R a+rX .
        as=("${as_nobody[@]}")
    fi
    env -u MAKEFLAGS -u MAKELEVEL -u BUILD PAGE="$top/$page" "${as[@]}" bash -c "$1" </dev/null
}

# output_is_shown LINE: an `output` block follows this line of the page before the next `sh` block.
output_is_shown() {
    [ "$(awk -v from="$1" 'FNR > from && /^```(sh|output)$/ {print; exit}' "$top/$page")" = '```output' ]
}

# The identifiers of the warnings, as they are printed. `fluid-mode` only names the approximation that was asked for.
awk '/^\[/ {id = $0} /^severity = (warning|invalid)/ && id != "[fluid-mode]" {print id}' \
    "$tests"/../analysis/notes/*.ini >"$work/warnings"

# check_warnings LINE COMMAND: compares the warnings in its output with its mark. A command that only reads a results
# file may also repeat those that the page has marked before, which are in $explained.
check_warnings() {
    local marked repeatable='' warned id
    marked=$(sed -n 's/.*# warns: //p' <<<"$2" | xargs -rn1 | sort | xargs)
    [[ ! $2 =~ mip6sim\ [a-z]+\ [^\ ]+\.db ]] || [ -n "$marked" ] || repeatable=$explained
    warned=$({ grep -aoFf "$work/warnings" "$work/log" || true; } | tr -d '[]' | sort -u |
        awk -v skip=" $repeatable " '!index(skip, " " $0 " ")' | xargs)
    explained+=" $marked"
    if [ "$marked" != "$warned" ]; then
        echo "$page:$1: the warnings are \"$warned\", but \`# warns:\` expects \"$marked\": $2"
        grep -aFf "$work/warnings" "$work/log"
        return 1
    fi
    for id in $marked; do
        grep -qF "\`$id\`" "$top/$page" || { echo "$page:$1: the text does not explain \`$id\`"; return 1; }
    done
}

# Several pages compare policies in the demo's scenario, which takes most of their time. The first such results file is
# kept. The later ones start with its runs of their policies, but without a record of its command.
demo_file_of() { sed -nE '/--set| -s /!s/.*mip6sim compare uneven .*--out ([^ ]+).*/\1/p' <<<"$1"; }
reuse_demo_runs() {
    local file others deletions
    file=$(demo_file_of "$1")
    [ -n "$file" ] && [ ! -e "$file" ] && [ -e "$work/demo.db" ] && [ -z "${THOROUGH:-}${UPDATE:-}" ] || return 0
    cp "$work/demo.db" "$file"
    others=$(sqlite3 "$file" 'select run_id, policy from run' |
        awk -F'[|:]' -v command="$1" '!index(command, $2) {print $1}' | paste -sd,)
    deletions=$(sqlite3 "$file" "select 'delete from ' || t.name || iif(c.name = 'run_id', ' where run_id in ($others);', ';')
        from sqlite_master t, pragma_table_info(t.name) c where t.type = 'table' and c.name in ('run_id', 'request_id')")
    sqlite3 -bail "$file" "begin; $deletions commit"
}
keep_demo_runs() {
    local file
    file=$(demo_file_of "$1")
    [ -z "$file" ] || [ -e "$work/demo.db" ] || cp "$file" "$work/demo.db"
}

try_commands() {
    local line command aloud want got explained=''
    while IFS=$'\t' read -r line command; do
        case $command in
            'make '* | 'git clone'* | 'cd '* | 'man '*) continue ;;
            :block) : >"$work/printed"; continue ;;
            :excerpt*)
                # shellcheck disable=SC2086
                (cd "$top" && "$tests/excerpt.py" ${UPDATE:+--update} "$page" ${command#* } "$work/printed") || return 1
                continue ;;
        esac
        [ -n "${THOROUGH:-}$(pictures)" ] || output_is_shown "$line" ||
            command=$(sed -E '/--out/!s/(--replications| -r) ([3-9]|[0-9]{2,})/\1 2/' <<<"$command")
        want=$(sed -nE 's/.*# exits ([0-9]+)$/\1/p' <<<"$command")
        got=0
        aloud=$(sed -E '/mip6sim (run|compare|sweep|plan) /s/ (--quiet|-q)( |$)/\2/' <<<"$command")
        if [[ $aloud != "$command" && $command == *'# warns:'* ]]; then
            echo "$page:$line: --quiet hides the warning of: $command"
            failed=1
        fi
        reuse_demo_runs "$command" || return 1
        run "$aloud" >"$work/log" 2>&1 || got=$?
        if [ "$got" != "${want:-0}" ]; then
            echo "$page:$line: exit $got, expected ${want:-0}: $command"
            tail -n 20 "$work/log"
            return 1
        fi
        check_warnings "$line" "$command" || failed=1
        keep_demo_runs "$command"
        [ "$aloud" != "$command" ] || cat "$work/log" >>"$work/printed"
        tried=$((tried + 1))
    done < <(commands "$top/$page")
}

# ---- pictures -------------------------------------------------------------------------------

pictures() { links "$top/$page" | awk '$2 ~ /^figures\// {print $2}'; }

check_pictures() {
    local picture drawn bad=0
    for picture in $(pictures); do
        drawn=$(sed -E 's#figures/([^/]+)/#results/\1-figures/#' <<<"$picture")
        if [ ! -s "$drawn" ]; then
            echo "$page: no command draws $drawn, which the page shows as $picture"
            bad=1
        elif [ -n "${UPDATE:-}" ]; then
            mkdir -p "$top/docs/${picture%/*}"
            sed -E -f "$tests/picture.sed" "$drawn" >"$top/docs/$picture"
        fi
    done
    return $bad
}

check_gallery() {
    local figure bad=0
    for figure in $("$binary" help plot | sed -nE '/^Figures:/,/^$/s/^  ([a-z-]+) .*/\1/p'); do
        grep -q "](figures/.*/$figure.svg)" docs/gallery.md || { echo "docs/gallery.md does not show $figure"; bad=1; }
    done
    return $bad
}

# ---- all pages ------------------------------------------------------------------------------

check_reference() {
    local fresh bad=0
    mkdir "$work/reference"
    docs/reference/generate.py "$binary" "$work/reference" || return 1
    [ -z "${UPDATE:-}" ] || cp "$work"/reference/*.md docs/reference/
    for fresh in "$work"/reference/*.md; do
        diff -U0 "docs/reference/${fresh##*/}" "$fresh" >"$work/log" && continue
        head -n 8 "$work/log"
        echo "docs/reference/${fresh##*/} differs from the program: run \`make docs\`"
        bad=1
    done
    return $bad
}

tried=0 failed=0
if [ $# = 0 ] && [ -z "${INSTALLED:-}" ]; then
    check_reference || failed=1
    check_gallery || failed=1
fi
for page in "${pages[@]}"; do
    cd "$top"
    check_fences "$page" || failed=1
    [ "$page" != docs/writing-policies.md ] && grep -qx '```sh' "$page" || continue
    copy "$work/copy"
    cd "$work/copy"
    begin=$SECONDS before=$tried
    try_commands && check_pictures || failed=1
    echo "$page: $((tried - before)) commands, $((SECONDS - begin)) s"
    rm -rf "$work/copy"
done
cd "$top"
for page in "${pages[@]}"; do
    check_links "$page" || failed=1
done
[ "$tried" -gt 0 ] || [ $# -gt 0 ] || failed=1
[ $failed = 0 ] && echo "manual: ${#pages[@]} pages, $tried commands do what they should"
exit $failed
