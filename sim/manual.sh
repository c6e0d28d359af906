#!/usr/bin/env bash
# Copies the manual into FOLDER, for `make install`: its pages, pictures and examples, and the balancing policies to
# learn from; or only some PAGES. A link to anything else becomes plain text, since that is only in the repository.
# In code blocks, commands call the installed program, which finds the scenarios by name from any folder, and name the
# installed files under PREFIX (default: /usr). Sentences stay as they are, since they may speak of a checkout.
# Usage: manual.sh FOLDER [PAGE...], or manual.sh --list for the names of all files.
# SPDX-License-Identifier: GPL-3.0-or-later
set -euo pipefail
top=$(realpath "$(dirname "$0")/..")

all_files() (
    cd "$top"
    find docs -type f ! -name generate.py
    printf '%s\n' README.md proto/PROTOCOL.md proto/CONFORMANCE.md proto/policy/*.[ch] sim/conda/g*.yml
)
[ "$1" != --list ] || { all_files; exit; }

to=$(realpath -m "$1")
shift
files=("$@")
cd "$top"
umask 022
printf -v PREFIX %q "${PREFIX:-/usr}"
export PREFIX
[ $# -gt 0 ] || mapfile -t files < <(all_files)
for file in "${files[@]}"; do
    install -D -m 644 "$file" "$to/$file"
done
cd "$to"
for file in "${files[@]}"; do
    [[ $file == *.md ]] || continue
    (cd "$(dirname "$file")" && exec perl -0777 -i -pe '
        s{(?<!!)\[((?:[^][]|\[[^][]*\])*)\]\(([^()\s]+)\)}{
            my ($all, $text, $target) = ($&, $1, $2);
            my $path = $target =~ s/#.*//r;
            $path eq "" || $target =~ /^\w+:/ || -f $path || -f "$path/README.md" ? $all : $text}ge;
        sub installed {
            local $_ = shift;
            return $_ if /^\s*make /m;      # This block is for a checkout.
            s{build/(mip6sim \w+ )scenarios/([\w-]+)\.ini}{$1$2}g;
            s{ --program build/mip6sim}{}g;
            s{build/mip6sim(\.1)?}{mip6sim}g;
            s{proto/policy/(mip6\w+\.py)}{$ENV{PREFIX}/share/mip6sim/$1}g;
            s{-Iproto (?=-o)}{-I$ENV{PREFIX}/include/mip6 }g;
            s{ -X lua_script:analysis/wireshark/\S+}{}g;      # Wireshark loads the installed one.
            return $_;
        }
        s{^```.*?^```$|(?:^    [^\n]*\n)+}{installed($&)}gmse' \
        "$(basename "$file")")
done
