# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# The second argument holds further mount options. Reads EFS_ID and EFS_AP.

mount_efs() {
  seal "$1"
  command -v mount.efs >/dev/null || fail "$1 needs amazon-efs-utils in the image"
  add_mount "$EFS_ID:/" "$1" "efs _netdev,tls,accesspoint=$EFS_AP,nosuid,nodev,nofail${2:+,$2} 0 0"
}
