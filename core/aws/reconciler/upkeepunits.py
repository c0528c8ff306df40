# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Installs the program of upkeep.py with its systemd units, and describes what it does."""

import json
import os
from typing import Any

from .declaration import Declaration
from .hold import IDLE, held_until, utc
from .packages import is_installed
from .state import State
from .system import read, run, write
from .updates import last_update, needs_reboot

UPKEEP = "/usr/local/bin/csis-hold"
UNITS = {
    "csis-idle.service": f"[Service]\nExecStart={UPKEEP} --watch\nRestart=always\nRestartSec=60\n[Install]\nWantedBy=multi-user.target\n",
    # The SSM agent updates itself with the same package manager, so a failure is retried.
    "csis-updates.service": "[Unit]\nWants=network-online.target\nAfter=network-online.target\nStartLimitIntervalSec=6h\n"
    f"StartLimitBurst=3\n[Service]\nExecStart={UPKEEP} --update\nRestart=on-failure\nRestartSec=10min\nKillMode=process\n",
    # An instance that is usually stopped would miss a fixed time of day.
    "csis-updates.timer": "[Timer]\nOnActiveSec=2min\nOnUnitInactiveSec=1d\n[Install]\nWantedBy=timers.target\n",
}
UNIT_OF_ENTRY = {"idle": "csis-idle.service", "updates": "csis-updates.timer"}


def is_unit_running(unit: str) -> bool:
    return os.path.exists(UPKEEP) and run("systemctl", "is-active", unit, ok=(0, 3, 4)).strip() == "active"


def install_upkeep(program: str) -> None:
    """Both units stay enabled and follow the declaration, so a change also reaches an instance that was stopped."""
    is_new = read(UPKEEP) != program
    write(UPKEEP, program, 0o755)
    write("/etc/profile.d/csis-idle.sh", f"case $- in *i*) cat {IDLE}notice 2>/dev/null || : ;; esac\n")
    for name, text in UNITS.items():
        write("/etc/systemd/system/" + name, text)
    if is_new or not all(map(is_unit_running, UNIT_OF_ENTRY.values())):
        run("systemctl", "enable", *UNIT_OF_ENTRY.values())
        run("systemctl", "restart", *UNIT_OF_ENTRY.values())


def start_first_update(declaration: Declaration) -> None:
    if declaration.entries("updates") and "time" not in last_update():
        run("systemctl", "start", "--no-block", "csis-updates.service")


def describe_upkeep(state: State, declaration: Declaration) -> dict[str, Any]:
    """`entries` are the lines of the declaration that are in effect."""
    entries = []
    for name, source in declaration.entries("package", 2):
        with state.step("package", name):
            if source == "-" and is_installed(name, source):
                entries.append(f"package {name} -")
    report: dict[str, Any] = {"entries": entries}
    for kind, unit in UNIT_OF_ENTRY.items():
        with state.step(kind):
            if declaration.entries(kind) and is_unit_running(unit):
                entries.append(f"{kind} {declaration.entries(kind)[0][0]}")
                if kind == "idle":
                    report[kind] = dict(json.loads(read(IDLE + "status") or "{}"), hold=utc(held_until()) if held_until() else "")
                else:
                    report[kind] = dict(last_update(), reboot=needs_reboot())
    return report
