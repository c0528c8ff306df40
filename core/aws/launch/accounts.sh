# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Keys are written as the user, because a home directory on a mount may already exist and contain links.

add_group() { [ "$(getent group "$1" | cut -d: -f3)" = "$2" ] || groupadd -g "$2" "$1" || fail "cannot create group $2"; }
add_user() {
  id "$1" >/dev/null 2>&1 || useradd -m -K HOME_MODE=0700 -p '*' ${2:+-u "$2"} -g "$3" -s "$4" "$1" || fail "cannot create user $1"
  [ -z "$2" ] || [ "$(id -u "$1")" = "$2" ] || fail "user $1 exists with another uid"
}
add_keys() {
  runuser -u "$1" -- sh -c 'umask 077; cd && mkdir -p .ssh && cd .ssh && touch authorized_keys && sort -u -o authorized_keys authorized_keys -' || fail "cannot write the keys of $1"
}
add_sudo() { echo "$1 ALL=(ALL) NOPASSWD:ALL" | install -D -m 440 /dev/stdin "/etc/sudoers.d/csis-$(id -u "$1")"; }
