# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Formats a volume only if blkid finds no signature at all (exit code 2). Reads DEV and VOL.
# A restored volume has the UUID of its original, so the one that is not in fstab yet gets a new UUID. For that, XFS
# first has to replay its log.
# shellcheck disable=SC2015

new_uuid() {
  if [ "$TYPE" = xfs ]; then
    mount -o nouuid "$DEV" "$1" && umount "$1" && xfs_admin -U generate "$DEV"
  else
    { e2fsck -fp "$DEV" || [ $? = 1 ]; } && tune2fs -U random "$DEV"
  fi && UUID=$(blkid -p -o value -s UUID "$DEV") && { udevadm trigger -w "$DEV" || :; }
}
mount_ebs() {
  local byid=/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_${VOL/-/}
  seal "$1"
  retry test -b "$byid" -o -b "$DEV" || fail "volume $VOL for $1 is not attached"
  [ ! -b "$byid" ] || DEV=$byid
  DEV=$(readlink -f "$DEV")
  blkid -p "$DEV" >/dev/null || { [ $? = 2 ] && mkfs -t xfs "$DEV"; } || fail "cannot format $VOL"
  UUID=$(blkid -p -o value -s UUID "$DEV") && [ -n "$UUID" ] || fail "$VOL holds data but no file system"
  TYPE=$(blkid -p -o value -s TYPE "$DEV")
  if ! grep -qF " ${1// /\\040} " /etc/fstab && [ "$(blkid -c /dev/null -o device -t "UUID=$UUID" | wc -l)" -gt 1 ]; then
    ! findmnt -S "$DEV" >/dev/null && new_uuid "$1" || fail "$VOL has the UUID of another volume, and it cannot be changed"
  fi
  add_mount "UUID=$UUID" "$1" "$TYPE defaults,nofail,x-systemd.growfs 0 2"
  findmnt -S "$DEV" -M "$1" >/dev/null || fail "$1 is mounted from another volume than $VOL"
  xfs_growfs "$1" >/dev/null 2>&1 || :
}
