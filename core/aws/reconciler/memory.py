# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps the ways into an instance working when a program exhausts its memory, and notes when that has happened."""

import json
import re
from contextlib import suppress
from typing import Any

from .hold import utc
from .system import STATE, Problem, read, run, write

LAST_KILL = STATE + "memory.json"
# A shell of the agent runs in its unit, which systemd would otherwise stop together with the program.
GOES_ON = "OOMPolicy=continue\n"
# A unit keeps what it uses, up to MemoryMin. What it does not use is free for everyone.
PROTECTIONS = {
    "system.slice": "[Slice]\nMemoryMin=160M\n",
    "init.scope": "[Scope]\nMemoryMin=16M\n",
    "systemd-journald.service systemd-logind.service dbus.service dbus-broker.service": "[Service]\nMemoryMin=16M\n",
    "ssh.service sshd.service": "[Service]\nMemoryMin=24M\n" + GOES_ON,
    "csis-idle.service csis-reconcile.service": "[Service]\nMemoryMin=32M\n" + GOES_ON,
    "amazon-ssm-agent.service snap.amazon-ssm-agent.amazon-ssm-agent.service": "[Service]\nMemoryMin=96M\nOOMScoreAdjust=-200\n" + GOES_ON,
    "csis-session-.scope": "[Scope]\n" + GOES_ON,
    "user-.slice": "[Slice]\nCPUWeight=100\n",  # people share the CPU equally, however many programs each has
}
PROTECTION_FILE = "/etc/systemd/system/{}.d/50-csis-memory.conf"


def are_services_protected() -> bool:
    return all(read(PROTECTION_FILE.format(unit)) == settings for units, settings in PROTECTIONS.items() for unit in units.split())


def protect_services() -> None:
    """Without swap, the kernel would drop their code from memory again and again before it ends a program."""
    is_new = not are_services_protected()
    for units, settings in PROTECTIONS.items():
        for unit in units.split():
            write(PROTECTION_FILE.format(unit), settings)
    if is_new or "yes" in run("systemctl", "show", "-p", "NeedDaemonReload", "system.slice"):
        run("systemctl", "daemon-reload")


def kill_count() -> int:
    return int("0" + "".join(re.findall(r"oom_kill (\d+)", read("/proc/vmstat"))))


def last_kill() -> dict[str, Any]:
    """The limit of a container or of a unit has another message, and does not count."""
    log = ""
    with suppress(Problem, OSError):
        log = run("timeout", 10, "journalctl", "-kq", "-p3..3", "-n200", "-oshort-unix") if kill_count() else ""
    kills = re.findall(r"(?m)^(\d+)\S* \S+ kernel: Out of memory: Kill\w* process \d+ \((.*?)\) ", log)
    if not kills:
        return dict(json.loads(read(LAST_KILL) or "{}"))
    total = int(read("/proc/meminfo").split()[1])
    return {"time": utc(int(kills[-1][0])), "program": kills[-1][1], "mebibytes": total >> 10}


def remember_kills(known: int) -> int:
    """The kernel's messages may not survive a stop. Returns the count for the next call."""
    count = kill_count()
    with suppress(OSError, ValueError):
        if count != known:
            write(LAST_KILL, json.dumps(last_kill()))
    return count
