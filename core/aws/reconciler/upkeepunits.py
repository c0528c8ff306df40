# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Installs the systemd units of idle stop and updates, and describes what they do."""

import json
import os
from contextlib import suppress
from typing import Any

from .declaration import Declaration
from .directssh import confirm_ssh
from .hold import IDLE, held_until, utc
from .memory import last_kill, protect_services
from .packages import is_installed
from .state import State
from .system import PROGRAM, Problem, is_active, read, run, write
from .units import enable
from .updates import last_update, needs_reboot

HOLD = "/usr/local/bin/csis-hold"
UNITS = {
    "csis-idle.service": f"[Service]\nExecStart={PROGRAM} watch\nRestart=always\nRestartSec=60\n[Install]\nWantedBy=multi-user.target\n",
    "csis-updates.service": f"[Service]\nExecStart={PROGRAM} updates\nKillMode=process\n",
    "csis-updates.timer": "[Timer]\nOnActiveSec=1h\nOnUnitActiveSec=1h\n[Install]\nWantedBy=timers.target\n",
}
UNIT_OF_ENTRY = {"idle": "csis-idle.service", "updates": "csis-updates.timer"}


def is_unit_running(unit: str) -> bool:
    return os.path.exists(HOLD) and is_active(unit)


def install_upkeep(is_new: bool) -> None:
    """Both units stay enabled and follow the declaration, so a change also reaches an instance that was stopped."""
    write(HOLD, f'#!/bin/sh\nexec {PROGRAM} hold "$@"\n', 0o755)
    write("/etc/profile.d/csis-idle.sh", f"case $- in *i*) cat {IDLE}notice 2>/dev/null || : ;; esac\n")
    for name, text in UNITS.items():
        write("/etc/systemd/system/" + name, text)
    protect_services()
    if is_new or not all(map(is_unit_running, UNIT_OF_ENTRY.values())):
        enable(*UNIT_OF_ENTRY.values())
        run("systemctl", "restart", *UNIT_OF_ENTRY.values())


def describe_upkeep(state: State, declaration: Declaration) -> dict[str, Any]:
    """`entries` are the lines of the declaration that are in effect."""
    entries = []
    for name, source in declaration.entries("package", 2):
        with state.step("package", name):
            if source == "-" and is_installed(name, source):
                entries.append(f"package {name} -")
    with state.step("docker"):
        # Until its last user has left the group, it counts as being in effect.
        if state.docker or (declaration.entries("docker") and is_active("docker")):
            entries.append("docker 1")
    report: dict[str, Any] = {"entries": entries}
    with suppress(OSError, ValueError):
        kill = last_kill()
        if kill:
            report["memory"] = kill
    with state.step("ssh"):
        if declaration.entries("ssh"):
            report["host_key"] = confirm_ssh(state, declaration)
            entries.append("ssh keys")
    for kind, unit in UNIT_OF_ENTRY.items():
        with state.step(kind):
            if declaration.entries(kind) and is_unit_running(unit):
                entries.append(f"{kind} {declaration.entries(kind)[0][0]}")
                if kind == "idle":
                    report[kind] = dict(json.loads(read(IDLE + "status") or "{}"), hold=utc(held_until()) if held_until() else "")
                    if report[kind].get("error"):
                        raise Problem("a check fails: " + report[kind]["error"])
                else:
                    report[kind] = dict(last_update(), reboot=needs_reboot())
    return report
