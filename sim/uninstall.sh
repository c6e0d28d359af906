#!/usr/bin/env bash
# Removes the files that standard input names, one per line and relative to FOLDER, and then those of their folders
# that have become empty, up to FOLDER itself. A name that ends with a slash is such a folder.
# Usage: uninstall.sh FOLDER. SPDX-License-Identifier: GPL-3.0-or-later
set -euo pipefail
folder=${1:?the folder to uninstall from has no name}
mapfile -t files
[ -d "$folder" ] || exit 0

remove_if_empty() { [ -L "$1" ] || [ ! -d "$1" ] || rmdir --ignore-fail-on-non-empty -- "$1"; }

for file in "${files[@]}"; do
    [[ $file == */ ]] || rm -f -- "$folder/$file"
    while [[ $file == */* ]]; do
        file=${file%/*}
        remove_if_empty "$folder/$file"
    done
done
remove_if_empty "$folder"
