#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# usage: make-root.sh DIR [MIRROR]   (as root)
# Builds the small Debian 13 that throwaway.py runs launch scripts in.
set -euo pipefail
mkdir -p "${1:?usage: make-root.sh DIR [MIRROR]}"
mmdebstrap --variant=essential --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --include=python3,openssh-server,systemd-standalone-sysusers,sudo,mount,xfsprogs,e2fsprogs,psmisc,fdisk \
    --include=apt,unattended-upgrades,dnf,rpm,createrepo-c,systemd-standalone-tmpfiles \
    trixie "$1/root" "${@:2}"
cd -- "$1/root"
# The package managers keep Debian's Python, whichever one the reconciler gets.
python=$(readlink usr/bin/python3)
for program in usr/bin/dnf usr/bin/unattended-upgrade; do
    sed -i --follow-symlinks "1s|.*|#!/usr/bin/$python|" "$program"
done
# The reconciler takes these as signs of the distribution, so a test moves back those that it wants.
mkdir opt/managers
mv usr/bin/apt-get usr/bin/unattended-upgrade opt/managers
