# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Measures the homes in the background, one after the other."""

import json
import os
import subprocess
import time
from contextlib import suppress

from .accounts import managed_account
from .declaration import Declaration
from .logins import recorded_logins
from .mounttable import is_mounted
from .state import State
from .system import STATE, Problem, is_active, read, run, try_run, write

HOME_SIZES = STATE + "homes.json"
MEASURING_UNIT = "csis-homes.service"
HOUR = 3600
VANISHED = (b"No such file or directory", b"Stale file handle")


def home_sizes() -> dict[str, dict[str, int]]:
    """For each user, the time of the last `attempt`, and the `time` and the `mebibytes` of the last success."""
    with suppress(ValueError):
        return dict(json.loads(read(HOME_SIZES) or "{}"))
    return {}


def due_homes(state: State) -> list[str]:
    """EFS bills for reading, so the home of someone who has not been here is measured only once a month."""
    sizes, seen, now = home_sizes(), recorded_logins().get("seen", {}), time.time()
    due = []
    for name in Declaration(state.text).everyone:
        attempt, measured = (sizes.get(name, {}).get(key, 0) for key in ("attempt", "time"))
        age = 6 * HOUR if seen.get(name, 0) > measured else 30 * 24 * HOUR
        pause = 6 * HOUR if attempt > measured else 0  # it failed, or was interrupted
        if name in state.users and now - measured > age and now - attempt > pause:
            due.append((attempt, name))
    return [name for _, name in sorted(due)]


def size_of_home(state: State, declaration: Declaration, name: str) -> int | None:
    account = managed_account(state, name)
    if not account or not all(map(is_mounted, declaration.mounts_above(account.pw_dir))):
        return None
    if not os.path.isdir(account.pw_dir) or os.lstat(account.pw_dir).st_uid != account.pw_uid:
        return None
    command = ["env", "LC_ALL=C", "du", "-sxm", account.pw_dir + "/."]
    result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, check=False)  # noqa: UP022, for Python 3.6
    if result.returncode < 0:  # its storage is being unmounted
        raise SystemExit
    is_complete = result.stdout and all(line.endswith(VANISHED) for line in result.stderr.splitlines())
    return int(result.stdout.split()[0]) if is_complete else None


def measure_homes() -> None:
    """The attempt is recorded first, so that a home which takes too long does not hold up the others."""
    state, sizes = State(), home_sizes()
    declaration = Declaration(state.text)
    for name in due_homes(state):
        now = int(time.time())
        sizes.setdefault(name, {})["attempt"] = now
        write(HOME_SIZES, json.dumps(sizes), 0o600)
        with suppress(OSError, Problem):
            mebibytes = size_of_home(state, declaration, name)
            if mebibytes is not None:
                sizes[name].update(time=now, mebibytes=mebibytes)
    write(HOME_SIZES, json.dumps(sizes), 0o600)


def steer_measuring(is_measuring: bool, may_measure: bool) -> bool:
    """Starts or stops the unit. Returns whether it can cause load until the next call."""
    if not may_measure:
        if is_measuring:
            try_run("systemctl", "stop", MEASURING_UNIT)
        return False
    with suppress(Exception):
        if is_measuring and is_active(MEASURING_UNIT):
            return True
        if due_homes(State()):
            run("systemctl", "start", "--no-block", MEASURING_UNIT)
            return True
    return False
