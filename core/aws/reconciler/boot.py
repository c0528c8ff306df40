# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The commands of the installed program. Without one, it makes a pass and waits for the slow work."""

import os
import sys
import time
from collections.abc import Callable

from .hold import hold_command
from .idle import watch_idle
from .launch import begin_first_boot, save_launch_input
from .measuring import measure_homes
from .metadataproxy import serve_metadata
from .parts import WITH_LIVE
from .reconcile import converge, describe, reconcile, refresh
from .request import REQUEST, serve_request
from .state import State, locked_state
from .system import RETRY, STATE, prepare_process, read, wait_limit
from .updates import are_updates_due
from .userdata import run_userdata
from .work import ask_for_work, do_work, is_userdata_due, missing_packages, start_work, wait_for_work


def guard_logins() -> None:
    """Someone who was removed while the instance was off must not get in."""
    end = time.monotonic() + 30
    with locked_state() as state:
        state.problems = []
        while WITH_LIVE and not refresh(state) and state.problems and time.monotonic() < end:
            state.problems = []
            time.sleep(2)
        converge(state, with_mounts=False)


def settle(end: float) -> int:
    """Repeats until `end` while a problem may go away by itself."""
    while True:
        state = reconcile()
        if missing_packages(state) or is_userdata_due(state):
            wait_for_work()
            state = State()
        if time.monotonic() > end or not any(problem["waiting"] for problem in state.problems):
            break
        time.sleep(3)
    if not state.problems:
        return 0
    os.write(2, os.fsencode(describe(state)))
    start_work()
    return RETRY


def first_boot() -> int:
    with locked_state() as state:
        begin_first_boot(state)
    code = settle(wait_limit(300))
    result = read(STATE + "userdata.result")
    return code or (int(result) if result.isdigit() else 1)


def main(command: str = "", *arguments: str) -> int | None:
    if command == "launch":
        save_launch_input()
        return first_boot()
    commands: dict[str, Callable[[], int | None]] = {"logins": guard_logins, "reconcile": do_work, "userdata": run_userdata}
    if WITH_LIVE:
        commands["first-boot"] = first_boot
        commands["watch"] = watch_idle
        commands["measure"] = measure_homes
        commands["metadata"] = serve_metadata
        commands["hold"] = lambda: hold_command(list(arguments))
        commands["updates"] = lambda: ask_for_work() if are_updates_due() else None
    return commands[command]() if command in commands else settle(0)


if __name__ == "__main__":
    prepare_process()
    sys.exit(serve_request() if WITH_LIVE and REQUEST else main(*sys.argv[1:]))
