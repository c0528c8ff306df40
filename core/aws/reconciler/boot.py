# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The commands of the installed program: `launch`, `logins`, and by default one whole pass."""

import os
import sys
import time

from .accounts import adopt_baked_accounts
from .declaration import Declaration
from .reconcile import converge, describe, install_units, reconcile, refresh
from .state import State
from .system import STATE, digest, lock, prepare_process, remove, try_run, write
from .userdata import run_userdata

RETRY = 75


def prepare_launch(fetches: bool) -> None:
    text = os.fsdecode(sys.stdin.buffer.read())
    with lock("state"):
        state = State()
        if state.launch != digest(text):  # or else the launch script is run a second time
            # An image that was made from an instance has that instance's files.
            remove(STATE + "launch-applied")
            state.text, script = text.split("\n# first boot\n", 1)
            write(STATE + "userdata", script, 0o600)
            write(STATE + "userdata.result", "waiting")
            state.launch, state.time, state.released = digest(text), 0, {}
            state.first_boot, state.fetches, state.gid = True, fetches, os.environ.get("GID", "")
            state.from_image = [mount.path for mount in Declaration(state.text).mounts]
            adopt_baked_accounts(state)
            state.save()
    install_units()
    os.sync()


def guard_logins() -> None:
    """Someone who was removed while the instance was off must not get in."""
    end = time.monotonic() + 30
    with lock("state"):
        while True:
            state = State()
            state.problems = []
            if refresh(state) or not state.problems or time.monotonic() > end:
                break
            time.sleep(2)
        converge(state, with_mounts=False)
        state.save()


def main(arguments: list[str]) -> int:
    if "logins" in arguments:
        guard_logins()
        return 0
    end = time.monotonic()
    if "launch" in arguments:
        prepare_launch("fetch" in arguments)
        end += int(os.environ.get("CSIS_MOUNT_WAIT", 300))
    state = reconcile()
    while time.monotonic() < end and any(problem["waiting"] for problem in state.problems):
        time.sleep(3)
        state = reconcile()
    os.write(2, os.fsencode(describe(state)))
    if state.problems and "launch" in arguments:
        try_run("systemctl", "start", "--no-block", "csis-reconcile")
    if "reconcile" in arguments and {problem["kind"] for problem in state.problems} == {"package"}:
        time.sleep(int(os.environ.get("CSIS_MOUNT_WAIT", 900)))  # constant retries would look like work to idle stop
    code = None if state.first_boot else run_userdata(state.gid)
    if code is not None:
        state = reconcile()  # it may have replaced the configuration of sshd
    return RETRY if state.problems else code or 0


if __name__ == "__main__":
    prepare_process()
    sys.exit(main(sys.argv[1:]))
