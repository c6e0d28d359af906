#!/usr/bin/env bash
# Builds the program as it was at a git commit, for `make previous` and `make compare-edit`.
#
# Usage: previous.sh REV BUILD TARGET...
#
# The commit is built in a temporary tree that starts with a copy of the objects in BUILD, so only what differs from
# the working tree is compiled. The program is copied to each TARGET, and kept in BUILD/commit until another commit is
# built. The working tree is not touched.
set -euo pipefail
rev=$1 build=$2 scripts=$(dirname "$(realpath "$0")")
shift 2
commit=$(git rev-parse --quiet --verify "$rev^{commit}" 2>/dev/null) || {
    echo "previous: git knows no commit \`$rev\` here; give mip6sim diff another build with --with" >&2
    exit 1
}
# FLAGS can define macros, and so change what the same commit does.
kept=$build/commit/$commit-$(cksum <<<"${FLAGS:-}" | cut -d' ' -f1) tree=$build/commit/tree

# The sources become older than every object, so that only their contents decide what is compiled.
extract_commit() {
    git archive "$commit" | tar -x -m -C "$tree"
    find "$tree" ! -name Makefile -exec touch -h -d 2000-01-01 {} +
}

# Objects name their headers by paths that include the build directory, which must therefore be the default one.
copy_objects() {
    [ "$build" = build ] || return 0
    for folder in build/{obj,lto,gen}; do
        [ ! -d "$folder" ] || cp -a "$folder" "$tree/build"
    done
    rm -f "$tree"/build/gen/*.h
    # The Makefile of an earlier release would not check the contents.
    (cd "$tree" && "$scripts/stale.sh" build | xargs rm -f)
}

# Link-time optimisation is slow, unless the optimised packet path of the working tree also fits the commit.
needs_own_packet_path() {
    [ -n "${DEV:-}" ] || [ ! -e "$tree/build/lto/path.o" ] ||
        ! git diff --quiet "$commit" -- Makefile proto models sim/engine ':!proto/policy'
}

if [ ! -e "$kept" ]; then
    echo "building $rev"
    rm -rf "$build/commit"
    mkdir -p "$tree/build"
    trap 'rm -rf "$tree"' EXIT
    extract_commit
    copy_objects
    dev=
    # The first release has no development build.
    if needs_own_packet_path && grep -q 'dev/' "$tree/Makefile"; then dev=1; fi
    program=build/${dev:+dev/}mip6sim
    "${MAKE:-make}" --no-print-directory -C "$tree" DEV=$dev BUILD=build "$program"
    mv "$tree/$program" "$kept"
fi
for target; do
    install -D "$kept" "$target"
done
