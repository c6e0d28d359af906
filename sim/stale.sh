#!/usr/bin/env bash
# Prints the files in BUILD that were not made from the present contents of their sources. It writes nothing.
#
# Usage: stale.sh BUILD
#
# The Makefile empties FILE.inputs before it makes FILE, and afterwards fills it with a line of `cksum` for each source.
export LC_ALL=C
build=$1
places=("$build"/{obj,lto,steps,bpf,gen,headers,wire,live,fuzz,bench} "$build"/{,dev/}mip6sim.1.inputs)
search() { grep -rs --include='*.inputs' "$@" "${places[@]}"; }

with_other_sources() {
    search -h '' | awk '$3 && !seen[$3]++ {print $3}' | xargs -r cksum 2>/dev/null | search -lvxFf -
}

# An empty FILE.inputs is that of an unfinished recipe. The Makefiles of releases up to 1.4.0 neither write nor renew it.
without_record() {
    find "${places[@]}" \( -name '*.[oh]' -o -name '*.inputs' \) -printf '%p %s %T@\n' 2>/dev/null |
        awk '/\.inputs 0 / {print $1}
            !/\/lto\/path\.o |\/headers\/[a-z]+\.h / {time[$1] = $3}
            END {for (file in time) if (file !~ /\.inputs$/ && time[file] > time[file ".inputs"]) print file}'
}

{ with_other_sources; without_record; } | sed 's/\.inputs$//'
