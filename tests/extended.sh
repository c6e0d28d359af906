#!/usr/bin/env bash
# `make check-extended`: all suites of CI that `make check` leaves out. The output of each step is also kept in
# build/extended/STEP.log. Usage: extended.sh [STEP...]
set -uo pipefail
cd "$(dirname "$0")/.." || exit 3
# Each step names its own build, and each make uses all processors.
unset MAKEFLAGS MAKELEVEL T QUICK BUILD
DEV=${DEV:-}
steps=(tidy wire scenarios daemons manual sanitizers determinism releases reference approximations sizes regress broken
    fuzz metrics deb conda lint)
logs=build/extended verbose=1
. tests/driver.sh

# ---- the steps: each is a function, which ends at its first failing command -----------------------

# CI also runs `make check` with this setting, so its objects are reused.
as_checked() { make --no-print-directory WERROR=1 "$@"; }
program=build/${DEV:+dev/}mip6sim

needs_history() { git rev-parse -q --verify HEAD >/dev/null || skip 'there is no git history here'; }

step_tidy() {
    needs_history
    as_checked tidy
}

step_lint() {
    needs_history
    as_checked lint
}

step_wire() { as_checked wire; }

step_daemons() {
    as_checked live-check | tee "$work/outcome"
    ! grep '^skipped: no towns' "$work/outcome" >"$work/why" || skip "$(cut -d' ' -f2- "$work/why")"
}

step_manual() {
    as_checked all
    tests/readme.sh "$program"
}

step_scenarios() { as_checked scenario SLOW=only; }

step_sanitizers() {
    as_checked scenario-sanitized T=quick
    as_checked unit-sanitized LEAKS=1
}

step_determinism() { as_checked determinism-quick; }

step_releases() { as_checked scenario T=long/release; }

step_reference() {
    local test failed=0
    for test in reference fluid-check plan-questions plan-sample fitted operators sql-steps; do
        DRAWS=4 as_checked scenario T=long/$test || failed=1
    done
    return $failed
}

# The main features of operators, with few replications; `make approximations` runs all cells.
step_approximations() {
    as_checked all
    tests/validation/approximations.py "$program" --quick --most 12
}

step_sizes() { as_checked sizes QUICK=1; }

step_regress() { as_checked regress; }

step_broken() { as_checked broken; }

step_fuzz() { as_checked fuzz-seeded; }

# Debian 12 ships promtool with the Prometheus server, which installing the package would start. It is unpacked instead.
step_metrics() {
    if ! command -v promtool >/dev/null; then
        command -v apt-get >/dev/null || skip 'promtool is missing, and this is not Debian'
        download() { (cd "$work" && { apt-get -qq download promtool 2>/dev/null || apt-get -qq download prometheus; }); }
        download || { apt-get -qq update && download; }
        dpkg-deb --extract "$work"/prom*.deb "$work/root"
        PATH=$PATH:$work/root/usr/bin
    fi
    # The test only waits for the daemons to come up, and may do so for ten minutes.
    PATIENCE=40 as_checked live-check T=metrics | tee "$work/outcome"
    ! grep '^skipped' "$work/outcome" >"$work/why" || skip "$(cat "$work/why")"
}

# main_job PREFIX: an installed program compares two policies, plots the results, and gives the fingerprints of the
# program built here. It finds its scenario by name.
main_job() {
    local installed=$1/bin/mip6sim own=$PWD/$program
    local job=(-p static-dhaad -p hybrid:tuned --replications 2 --set 'scenario.duration=200 s')
    local fingerprints='select fingerprint from run order by policy, replication'
    as_checked all
    "$own" run scenarios/hotspot.ini "${job[@]}" --quiet --out "$work/own.db"
    cd "$work"
    env -i PATH=/usr/bin:/bin "$installed" compare hotspot "${job[@]}" --out installed.db | tee comparison
    grep -q 'hybrid:tuned' comparison
    env -i PATH=/usr/bin:/bin "$installed" plot installed.db --figure queue --out figures
    grep -q '<svg' figures/queue.svg
    sqlite3 installed.db "$fingerprints" >fingerprints
    [ "$(wc -l <fingerprints)" = 4 ]
    sqlite3 own.db "$fingerprints" | diff - fingerprints
}

# To save time, the packages that are tested here optimise only the code on a packet's path. Fortified functions need
# optimisation, so the other code does without them.
UNOPTIMISED='-O0 -g0 -U_FORTIFY_SOURCE'

# The packages are unpacked rather than installed, which leaves this system as it is; tests/packages.sh installs them.
step_deb() {
    command -v dpkg-deb >/dev/null || skip 'this is not Debian'
    env -u DEV make --no-print-directory deb REST_OPT="$UNOPTIMISED" DEBUG=-g0
    local package
    for package in mip6sim libmip6-dev mip6-daemons; do
        dpkg-deb --extract build/deb/"$package"_*.deb "$work/root"
    done
    "$work/root/usr/sbin/mip6had" --version
    "$work/root/usr/sbin/mip6mnd" --version
    main_job "$work/root/usr"
}

step_conda() {
    local client
    client=$(make -s conda-client)
    make --no-print-directory conda-tools || skip 'rattler-build is missing, and no conda client could install it'
    env -u DEV make --no-print-directory conda REST_OPT="$UNOPTIMISED"
    [ -n "$client" ] || skip 'the packages pass their tests, but there is no conda client to install them'
    "$client" create --quiet --yes --prefix "$work/environment" --override-channels \
        --channel "file://$PWD/build/conda" --channel conda-forge mip6sim-base
    main_job "$work/environment"
}

# ---- running them ---------------------------------------------------------------------------------

for name; do
    [[ " ${steps[*]} " == *" $name "* ]] || { echo "there is no step $name; the steps are: ${steps[*]}" >&2; exit 2; }
done
[ $# -gt 0 ] || set -- "${steps[@]}"

# Three steps run beside the others: the daemon tests mostly wait, and the manual and the lint use a processor that would
# be idle. Their programs are built first, because two makes must not write the same file.
[[ " $* " != *' lint '* ]] || { as_checked -s build/gen/version.h && start lint 19; }
[[ " $* " != *' manual '* ]] || { as_checked -s all && start manual; }
[[ " $* " != *' daemons '* ]] || { as_checked -s live-programs && start daemons; }
for name; do
    finish "$name"
done
conclude
