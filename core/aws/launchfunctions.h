// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLatin1StringView>

// Shell functions of the launch script. They are terse because EC2 limits user data to 16 KB.
namespace csis::aws::shell {

/// `fail MESSAGE` reports an error, exits, and leaves a unit that repeats the script until it gets past its
/// mounts. It is never called after the instance's own `userdata` has started, so those lines run once.
inline constexpr QLatin1StringView fail(R"sh(fail() {
  mkdir -p /var/lib/csis
  echo "csis-launch: FAILED: $1" | tee /var/lib/csis/launch-failed >&2
  if [ "$0" != /var/lib/csis/launch ]; then
    install -m 700 "$0" /var/lib/csis/launch
    printf '%s\n' '[Unit]' ConditionPathExists=/var/lib/csis/launch-failed '[Service]' 'ExecStart=/bin/bash /var/lib/csis/launch' \
      RestartForceExitStatus=75 RestartSec=30 KillMode=process '[Install]' WantedBy=multi-user.target >/etc/systemd/system/csis-launch.service
    systemctl enable --now --no-block csis-launch
  fi
  exit 75
})sh");

/// `seal DIR` makes the empty mount point immutable, so that nothing is written to the root volume while the
/// mount is absent.
inline constexpr QLatin1StringView mounting(R"sh(retry() {
  local end=$((SECONDS + ${CSIS_MOUNT_WAIT:-300}))
  until "$@"; do [ $SECONDS -lt $end ] || return 1; sleep 3; done
}
seal() { mountpoint -q "$1" || chattr +i "$1" 2>/dev/null || :; }
add_mount() {
  local dir=${2// /\\040}
  grep -qF " $dir " /etc/fstab || echo "$1 $dir $3" >>/etc/fstab
  mountpoint -q "$2" || retry mount "$2" || fail "cannot mount $2"
})sh");

/// Formats a volume only if blkid finds no signature at all (exit code 2). Reads DEV, BYID and VOL.
inline constexpr QLatin1StringView mountEbs(R"sh(mount_ebs() {
  seal "$1"
  retry test -b "$BYID" -o -b "$DEV" || fail "volume $VOL for $1 is not attached"
  [ ! -b "$BYID" ] || DEV=$BYID
  blkid -p "$DEV" >/dev/null || { [ $? = 2 ] && mkfs -t xfs "$DEV"; } || fail "cannot format $VOL"
  UUID=$(blkid -p -o value -s UUID "$DEV") && [ -n "$UUID" ] || fail "$VOL holds data but no file system"
  add_mount "UUID=$UUID" "$1" "$(blkid -p -o value -s TYPE "$DEV") defaults,nofail,x-systemd.growfs 0 2"
  xfs_growfs "$1" >/dev/null 2>&1 || :
})sh");

/// The second argument holds further mount options. Reads EFS_ID and EFS_AP.
inline constexpr QLatin1StringView mountEfs(R"sh(mount_efs() {
  seal "$1"
  command -v mount.efs >/dev/null || fail "$1 needs amazon-efs-utils in the image"
  add_mount "$EFS_ID:/" "$1" "efs _netdev,tls,accesspoint=$EFS_AP,nosuid,nodev,nofail${2:+,$2} 0 0"
})sh");

} // namespace csis::aws::shell
