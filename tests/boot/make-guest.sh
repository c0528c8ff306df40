#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# usage: make-guest.sh DIR   (as root)
# Builds the Debian 13 guest for guest.py: DIR/root.img, DIR/vmlinuz and DIR/initrd.
# xfsprogs, sudo and a few more are not installed. They are in an apt repository inside the guest, so the launch script
# has to install them and needs no network. cloud-init reads the user data from a seed directory, and an NFS export
# of the guest itself simulates EFS.
set -euo pipefail
out=$(realpath -m "${1:?usage: make-guest.sh DIR}")
mkdir -p "$out"
root=$(mktemp -d "$out/root.XXXXXX")
trap 'rm -rf --one-file-system "$root"' EXIT
chmod 755 "$root"

# shellcheck disable=SC2016 # mmdebstrap passes the guest's directory to each hook as $1
mmdebstrap --variant=apt \
    --include=linux-image-cloud-amd64,tiny-initramfs,systemd-sysv,udev,dbus,openssh-server,python3,e2fsprogs,curl,cloud-guest-utils,fdisk,cloud-init,nfs-kernel-server \
    --include=jupyter-server,python3-ipykernel,busybox-static,iptables \
    --customize-hook='APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get clean' \
    --customize-hook='APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get -y --download-only install xfsprogs psmisc sudo tree unattended-upgrades docker.io docker-cli nftables cron libpam-systemd libnfs-utils' \
    --customize-hook='mkdir "$1/srv/apt" && mv "$1"/var/cache/apt/archives/*.deb "$1/srv/apt"' \
    trixie "$root" "${@:2}"
(cd "$root/srv/apt" && dpkg-scanpackages . >Packages)
rm -f "$root"/etc/apt/sources.list.d/*
echo 'deb [trusted=yes] file:/srv/apt ./' >"$root/etc/apt/sources.list"
echo '/dev/root / ext4 defaults 0 0' >"$root/etc/fstab"
echo guest >"$root/etc/hostname"
echo '127.0.0.1 localhost' >"$root/etc/hosts"
: >"$root/etc/resolv.conf"
printf '[Match]\nType=ether\n[Network]\nAddress=10.0.2.15/24\nLinkLocalAddressing=no\n' >"$root/etc/systemd/network/guest.network"

# The kernel names an NVMe disk after its model, which QEMU cannot set. These rules add the name that EBS volumes have,
# also to virtio disks, which QEMU can resize while they are in use.
cat >"$root/etc/udev/rules.d/70-ebs.rules" <<'RULE'
KERNEL=="nvme*n1", ENV{ID_SERIAL_SHORT}=="vol*", SYMLINK+="disk/by-id/nvme-Amazon_Elastic_Block_Store_$env{ID_SERIAL_SHORT}"
KERNEL=="vd?", ATTR{serial}=="vol*", SYMLINK+="disk/by-id/nvme-Amazon_Elastic_Block_Store_$attr{serial}"
RULE
mkdir -p "$root/var/lib/cloud/seed/nocloud" "$root/etc/nfs.conf.d"
echo 'instance-id: guest' >"$root/var/lib/cloud/seed/nocloud/meta-data"
cat >"$root/etc/cloud/cloud.cfg.d/99-guest.cfg" <<'CONFIG'
datasource_list: [NoCloud]
network: {config: disabled}
preserve_hostname: true
cloud_init_modules: []
cloud_config_modules: []
cloud_final_modules: [scripts_user, final_message]
final_message: cloud-init has finished
CONFIG
install -d -m 2770 -g 5002 "$root/srv/efs/fsap-1"
echo '/srv/efs 127.0.0.1(rw,insecure,fsid=0,no_root_squash,no_subtree_check)' >"$root/etc/exports"
printf '[nfsd]\nvers3=n\ngrace-time=10\nlease-time=10\n' >"$root/etc/nfs.conf.d/guest.conf"
cat >"$root/usr/sbin/mount.efs" <<'HELPER'
#!/bin/sh
systemctl start nfs-server
exec mount -t nfs4 -o nfsvers=4.1,nosuid,nodev "127.0.0.1:/$(echo "$*" | grep -o 'fsap-[0-9a-f]*')" "$2"
HELPER
chmod +x "$root/usr/sbin/mount.efs"
chroot "$root" systemctl enable systemd-networkd.service
chroot "$root" systemctl disable nfs-server nfs-client.target nfs-blkmap rpcbind.service rpcbind.socket
chroot "$root" systemctl mask serial-getty@ttyS0.service getty.target systemd-networkd-wait-online.service e2scrub_reap.service apt-daily.timer apt-daily-upgrade.timer
cp "$root"/boot/vmlinuz-* "$out/vmlinuz"
cp "$root"/boot/initrd.img-* "$out/initrd"
chroot "$root" dpkg --purge --force-depends tiny-initramfs # or each package installation rebuilds the initrd
sed -i '/Depends:.*linux-initramfs-tool/d' "$root/var/lib/dpkg/status"
mke2fs -q -F -t ext4 -U 0c515000-0000-4000-8000-000000000001 -d "$root" "$out/root.img" 2000M
