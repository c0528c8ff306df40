#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# usage: tests/packaging/clean-systems.sh [PACKAGES]
# Builds the packages from a clone of the last commit, or takes them from the directory PACKAGES. An ordinary user then tries them in
# minimal Debian systems, which see neither the checkout nor the libraries of the display servers. Needs root.
set -euo pipefail
# shellcheck source=../../packaging/lib/setup.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/../../packaging/lib/setup.sh"
csis_is_root || csis_die "creating the clean systems needs root"
csis_need_host_packages
csis_ensure_toolchain test "$PWD"
[ -n "${CSIS_PROVIDER_MIRROR:-}" ] || csis_die "the clean systems need a provider mirror: install micromamba, or set CSIS_PROVIDER_MIRROR"
work=$(mktemp -d)
display=''
trap '[ -z "$display" ] || kill "$display"; wait; csis_remove_folder "$work"' EXIT
user=(setpriv --reuid 1000 --regid 1000 --clear-groups)

# make_system NAME SUITE PACKAGES
make_system() {
    csis_say "creating $1"
    mmdebstrap --quiet --variant=minbase "--include=$3" --dpkgopt=force-unsafe-io "$2" "$work/$1" "$(csis_debian_mirror)"
    chroot "$work/$1" useradd --create-home --uid 1000 newcomer
}

# enter NAME COMMAND...: with its own processes, and of the host only the network settings and $work/given.
enter() {
    local file network=()
    for file in /etc/{resolv.conf,hosts,pip.conf,ssl/certs/ca-certificates.crt}; do network+=(--ro-bind-try "$file" "$file"); done
    exec bwrap --bind "$work/$1" / --dev /dev --perms 1777 --tmpfs /dev/shm --proc /proc --unshare-pid --die-with-parent "${network[@]}" \
        --ro-bind "$work/given" /srv --ro-bind "$CSIS_PROVIDER_MIRROR" /mnt --bind "$work/sockets" /tmp/.X11-unix --chdir /home/newcomer \
        env -i HOME=/home/newcomer PATH=/usr/bin:/usr/sbin LANG=C.UTF-8 AWS_EC2_METADATA_DISABLED=true \
        ${PIP_INDEX_URL:+"PIP_INDEX_URL=$PIP_INDEX_URL"} "${@:2}"
}

packages=${1:-$work/clone/build/packages}
if [ $# = 0 ]; then
    git clone --quiet "file://$CSIS_TOP" "$work/clone"
    env -C "$work/clone" packaging/build-packages
fi
install -d -m755 "$work/given" "$work/given/v$CSIS_OPENTOFU_VERSION"
install -d -m1777 "$work/sockets"
install -m644 "$packages"/{*.deb,csis-studio-*.tar.gz} "$CSIS_TOP/tests/packaging/first-use.sh" "$work/given"
# The download of OpenTofu is simulated: this mirror of its releases has the version that the tests use.
tar -C "$(dirname -- "$(realpath -- "$(command -v tofu)")")" -c tofu |
    gzip -1 >"$work/given/v$CSIS_OPENTOFU_VERSION/tofu_${CSIS_OPENTOFU_VERSION}_linux_$(dpkg --print-architecture).tar.gz"

make_system displays trixie xvfb,x11-utils,weston &
make_system debian12 bookworm ca-certificates
wait $!
make_system debian13 trixie ca-certificates
# Both servers listen only in the shared directory. The list of X11 windows is copied there for the other systems.
enter displays "${user[@]}" bash -c 'Xvfb :731 -nolisten tcp -nolisten local -noreset -ac -screen 0 1280x800x24 &
    XDG_RUNTIME_DIR=/tmp/.X11-unix weston --backend=headless --renderer=pixman --socket=wayland &
    while sleep 1; do xwininfo -display :731 -root -tree >/tmp/.X11-unix/windows; done' >"$work/displays.log" 2>&1 &
display=$!

for system in debian12 debian13; do
    csis_say "the bundle in $system"
    (enter "$system" "${user[@]}" bash /srv/first-use.sh bundle)
done
csis_say "the Debian packages in debian13"
(enter debian13 sh -ec 'rm -rf /home/newcomer/* /home/newcomer/.[a-z]*; apt-get update; apt-get install --yes /srv/*.deb') \
    >"$work/apt.log" 2>&1 || csis_die "apt failed: $(tail "$work/apt.log")"
(enter debian13 "${user[@]}" bash /srv/first-use.sh packages)
