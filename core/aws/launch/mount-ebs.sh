# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Formats a volume only if blkid finds no signature at all (exit code 2). Reads DEV, BYID and VOL.
# shellcheck disable=SC2015

mount_ebs() {
  seal "$1"
  retry test -b "$BYID" -o -b "$DEV" || fail "volume $VOL for $1 is not attached"
  [ ! -b "$BYID" ] || DEV=$BYID
  blkid -p "$DEV" >/dev/null || { [ $? = 2 ] && mkfs -t xfs "$DEV"; } || fail "cannot format $VOL"
  UUID=$(blkid -p -o value -s UUID "$DEV") && [ -n "$UUID" ] || fail "$VOL holds data but no file system"
  add_mount "UUID=$UUID" "$1" "$(blkid -p -o value -s TYPE "$DEV") defaults,nofail,x-systemd.growfs 0 2"
  xfs_growfs "$1" >/dev/null 2>&1 || :
}
