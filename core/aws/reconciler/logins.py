# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds out who is logged in."""

import glob
import pwd
from contextlib import suppress

from .activity import is_person
from .system import read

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
