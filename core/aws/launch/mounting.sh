# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# `seal DIR` makes the empty mount point immutable, so that nothing is written to the root volume while the mount is absent.

retry() {
  local end=$((SECONDS + ${CSIS_MOUNT_WAIT:-300}))
  until "$@"; do [ $SECONDS -lt $end ] || return 1; sleep 3; done
}
seal() { mountpoint -q "$1" || chattr +i "$1" 2>/dev/null || :; }
add_mount() {
  local dir=${2// /\\040}
  grep -qF " $dir " /etc/fstab || echo "$1 $dir $3" >>/etc/fstab
  mountpoint -q "$2" || retry mount "$2" || fail "cannot mount $2"
}
