# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds out who is logged in, and remembers when each user last was."""

import glob
import json
import pwd
import re
import time
from contextlib import suppress
from typing import Any

from .activity import is_person
from .system import STATE, Problem, read, run, write

LAST_LOGINS = STATE + "logins.json"
# The kernel keeps 15 characters of a name.
SESSION_STARTERS = ("sshd", "sshd-session", "ssm-session-wor", "login")


def logged_in_users() -> list[str]:
    """Unlike `who`, this also finds a session without a terminal, such as an editor's or a forwarded port."""
    processes = {}
    for path in glob.glob("/proc/[0-9]*/status"):
        with suppress(OSError, KeyError):  # it has just ended
            facts = {key: value.strip() for key, _, value in (line.partition(":") for line in read(path).splitlines())}
            processes[facts["Pid"]] = (facts["Name"], facts["PPid"], int(facts["Uid"].split()[0]))
    starters = {pid for pid, (name, _, _) in processes.items() if name in SESSION_STARTERS}
    names = []
    for uid in {uid for _, parent, uid in processes.values() if parent in starters and is_person(uid)}:
        try:
            names.append(pwd.getpwuid(uid).pw_name)
        except KeyError:
            names.append(str(uid))
    return sorted(names)


def recorded_logins() -> dict[str, Any]:
    """`seen` has the time for each user, `since` the start of the record, and `read` how far it covers the journal."""
    with suppress(ValueError):
        return dict(json.loads(read(LAST_LOGINS) or "{}"))
    return {}


def accepted_logins(since: float) -> list[tuple[str, str]]:
    """The time and the user of each SSH login. Only root's messages count, because anyone can write to the journal."""
    log = ""
    with suppress(Problem, OSError):
        query = ["-qr", "-oshort-unix", f"--since=@{int(since)}", "-t", "sshd", "-t", "sshd-session", "_UID=0"]
        log = run("timeout", 10, "journalctl", *query, ok=(0, 124))
    return re.findall(r"(?m)^(\d+)\S* \S+ sshd[\w-]*\[\d+\]: Accepted \S+ for (\S+) from ", log)


def remember_logins(last_call: float) -> float:
    """The journal has the sessions that began and ended between two calls. Returns `last_call` for the next one."""
    now = time.time()
    if 0 <= now - last_call < 50:
        return last_call
    with suppress(OSError):
        record = recorded_logins()
        seen = dict(record.get("seen", {}))
        for when, name in accepted_logins((last_call or record.get("read", now - 30 * 86400)) - 60):
            seen[name] = max(seen.get(name, 0), int(when))
        seen.update(dict.fromkeys(logged_in_users(), int(now)))
        if seen != record.get("seen"):
            write(LAST_LOGINS, json.dumps({"since": record.get("since", int(now)), "read": int(now), "seen": seen}), 0o600)
        return now
    return last_call
