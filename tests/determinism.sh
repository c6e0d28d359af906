#!/usr/bin/env bash
# One fingerprint from every compiler, optimisation and processor. Usage: determinism.sh quick|full
set -euo pipefail
cd "$(dirname "$0")/.."
unset MAKEFLAGS     # each make uses all processors

mode=${1:-quick}
case $mode in
    # The build of `make unit-sanitized`. Fingerprints of the scenarios in `metrics` come with these.
    quick) builds='clang:-O1:sanitized'; scenarios=small-town seconds=50 measured=quickstart ;;
    full) builds='gcc:-O0 gcc:-O2 gcc:-O3 clang:-O0 clang:-O2 clang:-O3'; seconds=300 measured='quickstart join'
          scenarios='quickstart hotspot flash-crowd join ten-agents small-town' ;;
    *) echo "usage: $0 quick|full" >&2; exit 2 ;;
esac
# In the full matrix of builds, jobs and processors runs are this short, of scenarios in which all
# begins early; each build makes the long ones once.
short=60
# The C library chooses its functions by processor: the choice must change nothing.
plain='GLIBC_TUNABLES=glibc.cpu.hwcaps=-AVX2_Usable,-FMA_Usable,-AVX2,-FMA'
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT

fingerprints() {    # BINARY NAME SECONDS JOBS [ENVIRONMENT]
    local binary=$1 name=$2 s all=$scenarios
    [ "$3" != "$short" ] || all='quickstart ten-agents small-town as-printed'
    for s in $all; do
        rm -f "$out/x.db"
        env ${5:-} "$binary" run "scenarios/$s.ini" --policy static-dhaad --policy hybrid:tuned --quiet \
            --set "scenario.duration=$3 s" --set 'scenario.warm-up=0 s' --jobs "$4" --out "$out/x.db" >/dev/null
        sqlite3 "$out/x.db" 'select scenario, policy, fingerprint from run order by run_id'
    done > "$out/$name"
}

agree() {           # REFERENCE NAME WHAT
    diff "$out/$1" "$out/$2" && return
    echo "determinism: $3 gives other fingerprints"
    exit 1
}

# Metrics, too, to the digits that baselines keep.
metrics() {         # BINARY WHAT [ENVIRONMENT]
    env ${3:-} "$1" regress $measured -b "$out/baselines" -r 1 >"$out/regress" && return
    cat "$out/regress"
    echo "determinism: $2 gives other metrics"
    exit 1
}

# Jobs times processors, by one build.
matrix() {          # BINARY WHAT
    local jobs env
    for jobs in 1 2 4; do
        for env in '' "$plain"; do
            fingerprints "$1" other $short $jobs "$env"
            agree reference-short other "$2, $jobs jobs${env:+, without FMA and AVX2,}"
        done
    done
    echo "determinism: $2 agrees with 1, 2 and 4 jobs, with and without FMA and AVX2"
}

# The program for arm64, cross-compiled with the libraries of this Debian for arm64 and run by QEMU.
arm64() {
    local dir=build/det-arm64 root=$PWD/build/arm64 release
    tests/install.sh debootstrap gcc-aarch64-linux-gnu qemu-user-static
    if [ ! -e "$root/unpacked" ]; then
        release=$(. /etc/os-release && echo "$VERSION_CODENAME")
        rm -rf "$root"
        debootstrap --arch=arm64 --foreign --variant=minbase \
            --include=libglib2.0-dev,libgsl-dev,libsqlite3-dev,libexpat1-dev "$release" "$root" >"$out/log" 2>&1 ||
            { tail -n 20 "$out/log"; return 1; }
        find "$root/var/cache/apt/archives" -name '*.deb' -exec dpkg-deb -x {} "$root" \;
        # Links like /lib/... mean the root's folder, for the linker too.
        find "$root/usr/lib/aarch64-linux-gnu" -lname '/*' | while read -r link; do
            ln -srnf "$root$(readlink "$link")" "$link"
        done
        touch "$root/unpacked"
    fi
    PKG_CONFIG_SYSROOT_DIR="$root" \
        PKG_CONFIG_LIBDIR="$root/usr/lib/aarch64-linux-gnu/pkgconfig:$root/usr/share/pkgconfig" \
        make --no-print-directory "$dir/mip6sim" BUILD="$dir" DEBUG=-g0 \
        CC="aarch64-linux-gnu-gcc --sysroot=$root" AR=aarch64-linux-gnu-ar
    printf '#!/bin/sh\nexec qemu-aarch64-static -L %s %s "$@"\n' "$root" "$PWD/$dir/mip6sim" >"$out/run"
    chmod +x "$out/run"
    fingerprints "$out/run" arm64 $seconds 2
    agree reference arm64 'arm64'
    echo "determinism: arm64 agrees ($(wc -l < "$out/reference") runs)"
}

make --no-print-directory all
fingerprints build/mip6sim reference $seconds 1
[ $mode = quick ] || fingerprints build/mip6sim reference-short $short 1
build/mip6sim bless $measured -b "$out/baselines" -r 1 --reason reference >/dev/null
for b in $builds; do
    IFS=: read -r cc opt sanitized <<< "$b"
    if [ -n "$sanitized" ]; then
        dir=build/check-clang
        make --no-print-directory all-sanitized
    else
        dir=build/det-$cc$opt
        make --no-print-directory all CC="$cc" OPT="$opt" DEBUG=-g0 BUILD="$dir"
    fi
    fingerprints "$dir/mip6sim" "$cc$opt" $seconds 2
    agree reference "$cc$opt" "$cc $opt"
    metrics "$dir/mip6sim" "$cc $opt"
    echo "determinism: $cc $opt agrees"
    [ $mode = quick ] || matrix "$dir/mip6sim" "$cc $opt"
done
fingerprints build/mip6sim plain $seconds 4 "$plain"
agree reference plain '4 jobs without FMA and AVX2'
metrics build/mip6sim 'a processor without FMA and AVX2' "$plain"
echo 'determinism: agrees with 4 jobs, without FMA and AVX2'
[ $mode = quick ] || arm64
