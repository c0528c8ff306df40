# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The slow work: packages, `userdata` and updates, in that order. Only csis-reconcile.service does it."""

import os
import subprocess
import time
from contextlib import suppress

from .declaration import Declaration
from .packages import install
from .parts import WITH_ACCOUNTS, WITH_LIVE
from .reconcile import describe, reconcile
from .state import State, locked_state
from .system import PROGRAM, RETRY, STATE, lock, read, remove, try_run, wait_limit, write
from .updates import follow_latest_release, update_if_due

WANTED = "/run/csis/wanted"  # until the unit begins its next round


def start_work() -> None:
    try_run("systemctl", "start", "--no-block", "csis-reconcile")


def ask_for_work() -> None:
    write(WANTED, "")
    start_work()


def missing_packages(state: State) -> list[str]:
    return [problem["name"] for problem in state.problems if problem["kind"] == "package"]


def is_userdata_due(state: State) -> bool:
    return not state.first_boot and read(STATE + "userdata.result") == "waiting"


def wait_for_work() -> None:
    """Waits for the packages and `userdata`, but not for updates."""
    write(WANTED, "")
    for tick in range(3000):
        if not os.path.exists(WANTED):
            return lock("setup").close()
        if not tick % 50:  # the unit may just have been ending
            start_work()
        time.sleep(0.1)


def install_packages(state: State) -> None:
    missing, state.problems = missing_packages(state), []
    for name, source in Declaration(state.text).entries("package", 2):
        with state.step("package", name):
            if name in missing:
                install(name, source)
    with locked_state() as current:
        current.failures = {problem["name"]: problem for problem in state.problems}


def set_up_instance() -> State:
    state = reconcile()
    with suppress(OSError):
        if os.path.isdir("/etc/apt"):  # the system's own timers use it too
            write("/etc/apt/apt.conf.d/50csis", "DPkg::Lock::Timeout 600;\n")
        if WITH_LIVE:
            follow_latest_release(state)
    if WITH_ACCOUNTS and missing_packages(state):
        install_packages(state)
        state = reconcile()
    if is_userdata_due(state):
        # A script that never ends, such as a server, goes on by itself and does not hold up the rest forever.
        with suppress(subprocess.TimeoutExpired):
            subprocess.Popen([PROGRAM, "userdata"]).wait(4 * 3600)
        state = reconcile()  # it may have replaced the configuration of sshd
    return state


def do_work() -> int:
    with lock("packages"):
        with lock("setup"):
            remove(WANTED)
            state = set_up_instance()
        os.write(2, os.fsencode(describe(state)))
        if WITH_LIVE and not state.first_boot:
            update_if_due()
    # Constant retries of a package would look like work to idle stop.
    end = wait_limit(900 if {problem["kind"] for problem in state.problems} <= {"package"} else 10)
    while state.problems and time.monotonic() < end and not os.path.exists(WANTED):
        time.sleep(1)
    if os.path.exists(WANTED):
        os.execl(PROGRAM, PROGRAM, "reconcile")  # a request may have replaced the program
    return RETRY if state.problems else 0
