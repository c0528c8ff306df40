# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Packet filters that keep users without sudo from acting as root on EFS, and from reading the user data."""

import os
import shutil
from contextlib import suppress

from .declaration import Declaration
from .metadataproxy import PROXY_PORT, metadata_server
from .state import State
from .system import STATE, Problem, is_active, read, remove, run, write

FILTER_RULES = STATE + "filter.nft"
NO_FILTER = "table inet csis\ndelete table inet csis\n"
NOT_ROOT = "meta skuid 1-4294967294"  # packets without an owner must not match
# Cron can start a user's program before logins open, so the rules are loaded before the network is up.
FILTER_UNIT = f"""[Unit]
DefaultDependencies=no
Wants=network-pre.target
Before=network-pre.target
After=nftables.service
Description=Packet filter of cs-image-system
RequiresMountsFor={STATE}
ConditionPathExists={FILTER_RULES}
[Service]
Type=oneshot
ExecStart=/usr/bin/env nft -f {FILTER_RULES}
[Install]
WantedBy=multi-user.target
"""


def filter_rules(declaration: Declaration) -> str:
    rejected, redirected = [], ""
    if ["nfs"] in declaration.entries("filter"):
        rejected.append(NOT_ROOT + " tcp dport 2049")
        if any(mount.kind == "efs" and mount.via[0] != "/" for mount in declaration.mounts):
            tunnel = "oifname lo tcp dport 20049-21049 "  # of the mount helper
            rejected.append(tunnel + NOT_ROOT)
            # The SSM agent runs as root, and connects a member to any local port.
            if os.path.exists("/sys/fs/cgroup/system.slice"):
                rejected.append(tunnel + 'socket cgroupv2 level 1 "system.slice"')
    if ["userdata"] in declaration.entries("filter"):
        host, port = metadata_server()
        service = f"{NOT_ROOT} ip daddr {host} tcp dport {port}"
        rejected += [service, NOT_ROOT + " ip6 daddr fd00:ec2::254 meta l4proto tcp"]
        redirected = f"chain metadata {{\ntype nat hook output priority -100\n{service} redirect to :{PROXY_PORT}\n}}\n"
    rules = "".join(rule + " reject with tcp reset\n" for rule in rejected)
    return rules and f"{NO_FILTER}table inet csis {{\n{redirected}chain output {{\ntype filter hook output priority 0\n{rules}}}\n}}\n"


def is_filter_loaded() -> bool:
    return bool(shutil.which("nft")) and "skuid" in run("nft", "list", "table", "inet", "csis", ok=(0, 1))


def load_filter(text: str) -> None:
    write(FILTER_RULES + ".new", text)
    run("nft", "-f", FILTER_RULES + ".new")
    os.rename(FILTER_RULES + ".new", FILTER_RULES)


def reconcile_filter(state: State, declaration: Declaration) -> None:
    rules, loaded = filter_rules(declaration), read(FILTER_RULES)
    if rules:
        try:
            state.require("nft")
            if "redirect" in rules and ("redirect" not in loaded or not is_active("csis-metadata")):
                run("systemctl", "enable", "--now", "--no-reload", "csis-metadata")
            if rules != loaded or not is_filter_loaded():
                load_filter(rules)
        except Problem as error:
            raise type(error)(f"{error}; until it is in place, nobody without sudo gets a new login") from None
    elif loaded:
        load_filter(NO_FILTER)
        remove(FILTER_RULES)
    if "redirect" in loaded and "redirect" not in rules:
        run("systemctl", "disable", "--now", "--no-reload", "csis-metadata")


def restore_filter() -> None:
    """Another firewall may have flushed all rules."""
    with suppress(Problem, OSError):
        if os.path.exists(FILTER_RULES) and not is_filter_loaded():
            run("nft", "-f", FILTER_RULES)


def filters_in_effect(declaration: Declaration) -> list[str]:
    rules = filter_rules(declaration)
    if rules and (rules != read(FILTER_RULES) or not is_filter_loaded()):
        raise Problem("its rules are not loaded")
    if "redirect" in rules and not is_active("csis-metadata"):
        raise Problem("csis-metadata is not running, so users get no credentials")
    return ["filter " + name for (name,) in declaration.entries("filter")]
