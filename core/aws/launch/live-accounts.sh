# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# The program /usr/local/sbin/csis-accounts. It is terse because it is part of the user data, which EC2 limits to 16 KB.
#   adopt   takes over the accounts of the list on standard input (AccountList::entries), as a launch script made them
#   apply   makes the accounts match that list, and revokes our other accounts
#   fetch   prints the list from Parameter Store; exit code 3 means that the project has none for this instance
#   sync    fetches and applies
#   boot    syncs for up to 30 seconds while logins wait, and then keeps trying in the background
# $own has a file for each account that is ours, with every key that we ever wrote for it. Keys that a user added stay.
# Files in a home directory are written as the user, because they can be links.
# shellcheck disable=SC2015,SC2016,SC2094

set -uo pipefail
PATH=$PATH:/usr/sbin:/sbin own=/var/lib/csis/accounts status=0
problem() { echo "csis-accounts: $*" >&2; status=1; }
entries() { awk -v p="$* " 'index($0, p) == 1 { print substr($0, length(p) + 1) }' <<<"$list"; }
claim() { touch "$own/$1" && { entries key "$1" | awk '{ print $2 }' | grep -vxFf "$own/$1" || :; } | cat >>"$own/$1"; }
revoke() {
  local uid
  uid=$(id -u "$1" 2>/dev/null) || return 0
  [ "$uid" != 0 ] || { write_keys "$1"; return; }
  rm -f "/etc/sudoers.d/csis-$uid" "/var/lib/systemd/linger/$1"
  [ "$(getent shadow "$1" | cut -d: -f8)" = 1 ] || usermod -e 1 "$1" || problem "cannot disable $1"
  for _ in {1..15}; do
    grep -qsP "^Uid:\t$uid\t" /proc/[0-9]*/status || return 0
    timeout 5 loginctl kill-user -s KILL "$1" 2>/dev/null
    setpriv --reuid "$uid" sh -c 'kill -s KILL -- -1' 2>/dev/null
    sleep 1
  done
  return 1
}
write_keys() {
  OLD=$(echo csis-no-key; cat "$own/$1") NEW=$(entries key "$1") timeout 60 runuser -u "$1" -- sh -c 'umask 077
  f=authorized_keys; cd && mkdir -p .ssh && cd .ssh && touch $f || exit 1
  kept=$(grep -avF -e "$OLD" $f); [ $? -lt 2 ] && t=$(mktemp -p .) && printf "%s\n" ${kept:+"$kept"} "$NEW" >"$t" && mv -f "$t" $f'
}
set_up() {
  [ -e "$own/$1" ] || ! id "$1" >/dev/null 2>&1 || { problem "the account $1 was not created by this project"; return; }
  local owner
  owner=$(getent passwd "${2:-$1}" | cut -d: -f1)
  [ "${owner:-$1}" = "$1" ] || { problem "uid $2 belongs to $owner; give $1 another one"; return; }
  claim "$1" || { problem "cannot record $1"; return; }
  id "$1" >/dev/null 2>&1 || useradd -m -K HOME_MODE=0700 -p '*' ${2:+-u "$2"} -g "$3" -s "$5" "$1" || { problem "cannot create user $1"; return; }
  [ -z "$2" ] || [ "$(id -u "$1")" = "$2" ] || problem "user $1 exists with another uid"
  local sudoers=/etc/sudoers.d/csis-$(($(id -u "$1")))
  if [ "$4" = sudo ]; then echo "$1 ALL=(ALL) NOPASSWD:ALL" | install -D -m 440 /dev/stdin "$sudoers"; else rm -f "$sudoers"; fi || problem "cannot set sudo for $1"
  write_keys "$1" && usermod -e '' ${2:+-g "$3" -s "$5"} "$1" >/dev/null || problem "cannot update $1"
}
apply() {
  local file name id group sudo shell
  for file in "$own"/*; do
    name=${file##*/}
    [ -n "$(entries user "$name")" ] || revoke "$name" || problem "cannot end the processes of $name"
  done
  while read -r name id; do
    [ "$(getent group "$name" | cut -d: -f3)" = "$id" ] || groupadd -g "$id" "$name" || problem "cannot create group $name"
  done < <(entries group)
  while read -r name id group sudo shell; do set_up "$name" "${id#-}" "$group" "$sudo" "$shell" </dev/null; done < <(entries user)
  return $status
}
metadata() { curl -fsS -m 5 --noproxy '*' "$imds/latest/$1" "${@:2}"; }
about() { metadata "meta-data/$1" -H "X-aws-ec2-metadata-token: $token"; }
member() { sed -n "s/.*\"$1\" *: *\"\([^\"]*\)\".*/\1/p" | tr -d \\134; }
fetch() {
  local imds=${AWS_EC2_METADATA_SERVICE_ENDPOINT:-http://169.254.169.254} token region profile keys reply count=1 sum part text='' i
  token=$(metadata api/token -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 300') && region=$(about placement/region) &&
    profile=$(about iam/info | member InstanceProfileArn) && keys=$(about "iam/security-credentials/$(about iam/security-credentials/)") || return 1
  for ((i = 0; i < count; i++)); do
    reply=$(printf 'user "%s:%s"\nheader "X-Amz-Security-Token: %s"\n' "$(member AccessKeyId <<<"$keys")" "$(member SecretAccessKey <<<"$keys")" "$(member Token <<<"$keys")" |
      curl -K - -sS -m 10 --aws-sigv4 "aws:amz:$region:ssm" -H 'Content-Type: application/x-amz-json-1.1' -H 'X-Amz-Target: AmazonSSM.GetParameter' \
        -d "{\"Name\":\"/csis/${profile##*/}/accounts/$(about instance-id)/$i\"}" "${AWS_ENDPOINT_URL_SSM:-https://ssm.$region.$(about services/domain)}/")
    read -r count sum part < <(member Value <<<"$reply")
    [ -n "$part" ] || { problem "cannot read the account list: $reply"; [[ $i$reply = 0*ParameterNotFound* ]] && return 3; return 1; }
    text+=$part
  done
  [ "$(printf %s "$text" | sha256sum)" = "$sum  -" ] && base64 -d <<<"$text"
}
case $1 in
fetch) fetch; exit ;;
boot)
  until "$0" sync; do
    [ $SECONDS -lt 30 ] || exec systemd-run --no-block -p Restart=on-failure -p RestartSec=60 "$0" sync
    sleep 2
  done
  exit ;;
esac
mkdir -p "$own" && exec 9<"$own" && flock -w 200 9 || exit
if [ "$1" = sync ]; then list=$(fetch) || exit $(($? != 3)); else list=$(cat); fi
[ "$(entries accounts)" = 1 ] || { problem "the account list cannot be read"; exit 1; }
if [ "$1" = adopt ]; then entries user | while read -r name _; do claim "$name" || exit; done; else apply 9<&- && touch "$own.applied"; fi
