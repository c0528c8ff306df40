#!/bin/sh
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Written by `cs-image-system ssh-config`, which replaces this file.
set -eu
PATH=$PATH:/usr/local/bin:/opt/homebrew/bin

# Calls a function with the host name, project, Name tag, region and AWS profile of each instance.
for_each_host() {
    # HOSTS
    return
}

fail() {
    printf '%s\n' "$*" >&2
    exit 1
}

usage() {
    echo "usage: instances.sh status [NAME] | start NAME | stop NAME [--yes] | connect NAME [SSH ARGUMENT...]" >&2
    exit 2
}

add_host() { hosts="$hosts $1"; }

select_host() { if [ "$1" = "$host" ]; then project=$2 name=$3 region=$4 profile=$5; fi; }

call_aws() { aws "$@" "--region=$region" ${profile:+"--profile=$profile"} --output text </dev/null; }

# find_instance HOST: sets id and state.
find_instance() {
    host=$1 region=''
    for_each_host select_host
    [ -n "$region" ] || fail "There is no instance '$host'. Choose from:$hosts"
    found=$(call_aws ec2 describe-instances --filters "Name=tag:csis_config,Values=$project" "Name=tag:Name,Values=$name" \
        Name=instance-state-name,Values=pending,running,stopping,stopped \
        --query 'Reservations[].Instances[].[InstanceId,State.Name]') || fail "$host: cannot look up the instance; check your AWS sign-in"
    # shellcheck disable=SC2086 # splits it into IDs and states
    set -- $found
    [ $# -ge 2 ] || fail "$host: no instance has its tags; check the AWS profile"
    [ $# -eq 2 ] || fail "$host: several instances have its tags: $*"
    id=$1 state=$2
}

show_status() {
    status=0
    for one; do
        (find_instance "$one" && printf '%-24s %-9s %s\n' "$host" "$state" "$id") || status=1
    done
    return "$status"
}

start_instance() {
    [ "$state" != running ] || return 0
    echo "Starting $host." >&2
    [ "$state" != stopping ] || call_aws ec2 wait instance-stopped --instance-ids "$id"
    [ "$state" = pending ] || call_aws ec2 start-instances --instance-ids "$id" >/dev/null ||
        fail "$host did not start. If AWS has no capacity, try again later, or ask your administrator for another type or zone."
    call_aws ec2 wait instance-running --instance-ids "$id"
}

stop_instance() {
    [ "$state" != stopped ] || return 0
    if [ "$1" != --yes ]; then
        printf "Stop %s? This ends everyone's sessions and jobs on it, and erases its instance store, such as /opt/dlami/nvme. [y/N] " "$host" >&2
        read -r answer || answer=''
        case $answer in y | Y | yes) ;; *) fail "Nothing was stopped." ;; esac
    fi
    [ "$state" != pending ] || call_aws ec2 wait instance-running --instance-ids "$id"
    call_aws ec2 stop-instances --instance-ids "$id" >/dev/null
    call_aws ec2 wait instance-stopped --instance-ids "$id"
}

# EC2 reports an instance as running before its SSM agent has connected.
wait_for_agent() {
    tries=0
    while :; do
        agent=$(call_aws ssm get-connection-status --target "$id" --query Status)
        case $agent in [Cc]onnected) return ;; esac
        [ "$tries" -gt 0 ] || echo "Waiting for $host to accept connections." >&2
        [ "$tries" -lt 100 ] || fail "$host is running, but its SSM agent has not connected. Ask your administrator."
        tries=$((tries + 1))
        sleep 3
    done
}

hosts=''
for_each_host add_host
case ${1:-}:$#:${3:-} in status:[12]: | start:2: | stop:2: | stop:3:--yes) ;; connect:1:) usage ;; connect:*) ;; *) usage ;; esac
command -v aws >/dev/null || fail "The AWS CLI is not on PATH. Install version 2."
action=$1
shift
case $action in
status)
    # shellcheck disable=SC2086 # host names have no spaces
    [ $# -gt 0 ] || set -- $hosts
    show_status "$@"
    ;;
start)
    find_instance "$1"
    start_instance
    echo "$host is running."
    ;;
stop)
    find_instance "$1"
    stop_instance "${2:-}"
    echo "$host is stopped."
    ;;
connect)
    command -v session-manager-plugin >/dev/null || fail "session-manager-plugin is not on PATH. Install AWS's Session Manager plugin."
    find_instance "$1"
    start_instance
    wait_for_agent
    # -F replaces your own configuration. The kit's comes first, because the first value of a setting counts.
    both=$(mktemp)
    trap 'rm -f "$both"' EXIT
    { cat "$(dirname -- "$0")/ssh_config" && printf 'Match all\nInclude ~/.ssh/config\n'; } >"$both"
    ssh -F "$both" "$@"
    ;;
esac
