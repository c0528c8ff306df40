# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# What only a running instance needs in order to mount and grow storages. It follows mounting.sh.
# shellcheck disable=SC2015

fstab_source() { DIR=${1// /\\040} awk '$2 == ENVIRON["DIR"] { print $1 }' /etc/fstab; }

# `prepare_mount DIR` refuses to hide files, and drops the entry of a volume that no longer exists.
prepare_mount() {
  local source
  source=$(fstab_source "$1")
  if mountpoint -q "$1"; then
    [ -n "$source" ] || fail "something else is mounted at $1; unmount it or choose another mount_point"
  elif [ -n "$(ls -A "$1" 2>/dev/null)" ]; then
    fail "$1 is not empty, and the mount would hide its files; move them or choose another mount_point"
  elif [[ $source = UUID=* ]] && ! blkid -c /dev/null -t "$source" >/dev/null; then
    sed -i "\|^$source |d" /etc/fstab
  fi
}

has_size() { [ $(($(cat "$1/size") >> 21)) -ge "$2" ]; }

# `grow DIR GIB` grows the file system at DIR. The disk has its new size once EBS has begun to optimize it.
grow() {
  local number type node disk device
  read -r number type < <(findmnt -rno MAJ:MIN,FSTYPE -M "$1" | tail -n 1) || fail "$1 is not mounted"
  node=$(readlink -f "/sys/dev/block/$number")
  disk=$node device=/dev/${node##*/}
  [ -e "$node/size" ] && [ ! -d "$node/dm" ] || fail "$1 is not on a plain disk or partition, so it cannot be grown"
  [ ! -e "$node/partition" ] || disk=${node%/*}
  retry has_size "$disk" "$2" || fail "the disk of $1 does not have $2 GiB yet; apply again later"
  if [ "$disk" != "$node" ]; then
    command -v growpart >/dev/null || fail "$1 is on a partition, and growpart is not installed"
    # The root volume may be full. Exit code 1 means that there was nothing to grow.
    TMPDIR=/dev/shm growpart "/dev/${disk##*/}" "$(cat "$node/partition")" || [ $? = 1 ] || fail "cannot grow the partition of $1"
  fi
  case $type in
  xfs) xfs_growfs -d "$1" ;;
  ext[34]) resize2fs "$device" ;;
  *) false ;;
  esac || fail "cannot grow the $type file system at $1"
}
