# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# `fail MESSAGE` reports an error, exits, and leaves a unit that repeats the script until it gets past its mounts.
# It is never called after the instance's own `userdata` has started, so those lines run once.

fail() {
  mkdir -p /var/lib/csis
  echo "csis-launch: FAILED: $1" | tee /var/lib/csis/launch-failed >&2
  if [ "$0" != /var/lib/csis/launch ]; then
    install -m 700 "$0" /var/lib/csis/launch
    printf '%s\n' '[Unit]' ConditionPathExists=/var/lib/csis/launch-failed '[Service]' 'ExecStart=/bin/bash /var/lib/csis/launch' \
      RestartForceExitStatus=75 RestartSec=30 KillMode=process '[Install]' WantedBy=multi-user.target >/etc/systemd/system/csis-launch.service
    systemctl enable --now --no-block csis-launch
  fi
  exit 75
}
