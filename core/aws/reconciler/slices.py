# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Moves people's programs out of the system's services, whose protection they would share and in which they have no limits."""

import os
import re
import time
from contextlib import suppress

from .activity import is_person
from .system import read, try_run

STARTERS = ("amazon-ssm-agent", "snap.amazon-ssm-agent.amazon-ssm-agent", "ssh", "sshd", "cron", "crond", "atd")
# It starts no program, because the person may be at their limit of processes.
JOIN_SCOPE = """IFS=: read -r _ _ own </proc/self/cgroup
for pid; do echo "$pid" >"/sys/fs/cgroup$own/cgroup.procs"; echo 0 >"/proc/$pid/oom_score_adj"; done"""


def strays_in(service: str) -> dict[int, list[str]]:
    """The processes of each person, also those that run under sudo."""
    facts = {}
    for pid in read(f"/sys/fs/cgroup/system.slice/{service}.service/cgroup.procs").split():
        with suppress(OSError, IndexError):  # it has just ended
            facts[pid] = re.findall(r"(?s)\nPPid:\t(\d+)\n.*?\nUid:\t(\d+)", read(f"/proc/{pid}/status"))[0]
    strays: dict[int, list[str]] = {}
    for pid in facts:
        ancestor = pid
        for _ in facts:  # reused IDs could form a cycle
            if ancestor not in facts or is_person(int(facts[ancestor][1])):
                break
            ancestor = facts[ancestor][0]
        if ancestor in facts:
            strays.setdefault(int(facts[ancestor][1]), []).append(pid)
    return strays


def move_strays_for(seconds: float) -> None:
    """Logind has moved most sessions already, but not the SSM agent's shell or cron's jobs."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        for service in STARTERS:
            with suppress(OSError):
                for uid, pids in strays_in(service).items():
                    scope = [f"--unit=csis-session-{os.urandom(6).hex()}", f"--slice=user-{uid}.slice"]
                    try_run("systemd-run", "-q", "--scope", *scope, "sh", "-c", JOIN_SCOPE, "sh", *pids)
        time.sleep(min(1, seconds))
