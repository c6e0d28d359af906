#!/usr/bin/env bash
# Build the Debian packages in minimal systems, check them with lintian, install them in such systems
# where nothing else is, and use them there as root and as a user. Needs root.
# Usage: packages.sh [RELEASE...]
set -euo pipefail

top=$(git rev-parse --show-toplevel)
[ $# -gt 0 ] || set -- bookworm trixie
. "$top/tests/debian-root.sh"
work=$(mktemp -d /var/tmp/mip6sim-packages.XXXXXX)
trap 'cleanup; rm -rf "$work"' EXIT
install_inside() {
    inside DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends "$@" >/dev/null
}

# What a user does: the main job, and a policy of one's own, outside of any checkout.
cat > "$work/use.sh" <<'SH'
set -eu
cd "$(mktemp -d)"
mip6sim --version | sed -n 1p
mip6sim run /usr/share/mip6sim/scenarios/hotspot.ini --policy static-dhaad --policy hybrid:tuned --out demo.db
zcat -f /usr/share/doc/libmip6-dev/writing-policies.md* |
    awk '$0 == "```c" {on = 1; next} /^```/ && on {exit} on' > heaviest.c
gcc -std=c11 -O2 -Wall -Wextra -Werror -shared -fPIC $(pkg-config --cflags mip6) -o heaviest.so heaviest.c
mip6sim compare /usr/share/mip6sim/scenarios/quickstart.ini -p static-dhaad,./heaviest.so:tuned -r 2 --out own.db
man mip6sim 2>/dev/null | grep 'simulate Mobile IPv6 home agents' >/dev/null || [ ! -e /usr/bin/man ]
SH

# The daemons, on a small internet in network namespaces; systemd is there to read the units.
cat > "$work/use-daemons.sh" <<'SH'
set -eu
systemd-analyze verify --man=no mip6had.service mip6mnd.service
[ "$(systemctl is-enabled mip6had.service || true)" = disabled ]
/tmp/tests/live/run.sh /usr/sbin register | tee /tmp/daemons.log
grep -q '^1 passed, 0 failed' /tmp/daemons.log
SH

for release in "$@"; do
    make_root "$release"
    inside apt-get -qq update
    install_inside make git lintian
    git clone -q "$top" "$root/root/mip6sim"
    echo "packages: $release, make deb"
    inside sh -c 'cd ~/mip6sim && make deb && lintian --fail-on error,warning --allow-root build/deb/*.changes'
    rm -rf "$work/debs" && mkdir "$work/debs"
    cp "$root/root/mip6sim/build/deb/"{mip6sim,libmip6-dev,mip6-daemons}_*.deb "$work/debs/"
    cleanup

    make_root "$release"
    cp "$work"/debs/*.deb "$work"/use*.sh "$root/tmp/"
    # Nothing that is installed there may start: it would be on this machine.
    printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
    chmod +x "$root/usr/sbin/policy-rc.d"
    mkdir "$root/tmp/tests"
    cp -r "$top/tests/live" "$root/tmp/tests/"
    inside apt-get -qq update
    echo "packages: $release, installed"
    inside sh -c 'DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends \
        /tmp/*.deb gcc libc6-dev pkg-config >/dev/null && useradd -m somebody'
    inside sh /tmp/use.sh
    inside su somebody -c 'sh /tmp/use.sh'
    install_inside systemd radvd iproute2 iputils-ping iperf3 procps
    # `ip netns exec` wants a root that is a mount. Here it is one, and all mounts end with the command.
    unshare --mount sh -c 'mount --rbind "$1" "$1" && exec chroot "$1" env -i PATH="$PATH" sh /tmp/use-daemons.sh' \
        sh "$root"
    inside sh -c 'apt-get -qq purge -y mip6sim libmip6-dev mip6-daemons >/dev/null && [ -z "$(find / -xdev -name "*mip6*" \
        -not -path "/tmp/*" -not -path "/proc/*")" ]'
    cleanup
done
echo "packages: they work on $*"
