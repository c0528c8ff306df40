# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Installs the program on standard input as csis-accounts. Its unit runs before anyone can log in.

install_accounts() {
  install -D -m 700 /dev/stdin /usr/local/sbin/csis-accounts.new
  mv /usr/local/sbin/csis-accounts{.new,}
  printf '%s\n' '[Unit]' {Wants,After}=network-online.target 'Before=systemd-user-sessions.service ssh.service sshd.service' '[Service]' Type=oneshot \
    TimeoutStartSec=180 'ExecStart=/usr/local/sbin/csis-accounts boot' '[Install]' WantedBy=multi-user.target >/etc/systemd/system/csis-accounts.service
  systemctl enable --no-reload csis-accounts || fail 'cannot enable csis-accounts.service'
}
