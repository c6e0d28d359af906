#!/usr/bin/env bash
# Prints the commit that `mip6sim diff` suggests if the previous build is missing or shows no difference. Each suggestion
# that is followed leads one change of the simulation code further back. Fails at the start of the history.
#
# Usage: earlier-commit.sh PREVIOUS-BUILD SOURCE-PATTERN...
set -euo pipefail
previous=$1 tried=
shift

# sim/previous.sh keeps its last build under the name of the commit. A development build lies one directory deeper.
for kept in "$(dirname "$previous")"/{,../}commit/*-*; do
    if cmp -s "$kept" "$previous"; then tried=$(basename "${kept%-*}"); fi
done

if [ -z "$tried" ] && ! git diff --quiet HEAD -- "$@"; then
    echo HEAD
else
    git rev-parse --verify --short "$(git rev-list -1 --first-parent "${tried:-HEAD}" -- "$@")^"
fi
