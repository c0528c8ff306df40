# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Carries out a request that Systems Manager delivers: `update`, `revoke`, `report` or `unmount`.

A request brings its own copy of the code, so it also works on an instance of an earlier version.
"""

import base64
import json
import lzma
import os
import sys
import time
import zlib
from typing import Any

from .declaration import Declaration
from .disks import grow
from .mounttable import mounted_at
from .reconcile import install_units, reconcile
from .rehome import move_homes
from .report import make_report
from .revocation import revoke_grants
from .state import State
from .system import PROGRAM, STATE, Problem, lock, prepare_process, read, try_run, write
from .unmount import unmount
from .upgrade import move_agent_account, remove_old_scripts, take_over
from .upkeepunits import install_upkeep, start_first_update


def unpack(program: str) -> str:
    return f"#!{sys.executable} -I\n" + lzma.decompress(base64.b85decode(program.replace(".", "{"))).decode()


def update_instance(request: dict[str, Any]) -> list[dict[str, Any]]:
    """Returns the problems that a pass does not know about."""
    with lock("state"):
        state = State()
        count = len(state.problems)
        # A full root volume would keep everything else from being changed.
        with state.step("mount", "/"):
            if request["grows_root"]:
                grow(state, "/", "/", mounted_at("/")[0])
        with state.step("installation"):
            program = unpack(request["program"])
            is_enabled = os.path.lexists("/etc/systemd/system/multi-user.target.wants/csis-reconcile.service")
            if read(PROGRAM) != program or not is_enabled:
                write(PROGRAM, program, 0o700)
                install_units()
            for mount in Declaration(request["mounts"]).mounts:
                state.released.pop(mount.path, None)
            state.fetches = request["fetches"]
            take_over(state, Declaration(request["launched"]))
            remove_old_scripts()
        problems = state.problems[count:]
    # The sender's clock may be ahead of the one that dates the next declaration.
    sent = (request["declaration"], min(request["time"], time.time())) if request["declaration"] else None
    state = reconcile(sent)
    if move_agent_account(Declaration(state.text)):
        state = reconcile()
    count = len(state.problems)
    with state.step("mount", "/home"):
        move_homes()
    with state.step("installation"):
        if request.get("upkeep"):
            install_upkeep(unpack(request["upkeep"]))
            start_first_update(Declaration(state.text))
    if State().problems or read(STATE + "userdata.result") == "waiting":
        try_run("systemctl", "start", "--no-block", "csis-reconcile")
    return problems + state.problems[count:]


def answer(request: dict[str, Any]) -> None:
    if time.time() > request["deadline"]:
        raise Problem("the command arrived after its deadline and did nothing; check the clock of your computer")
    mounts = Declaration(request["mounts"]).mounts
    if request["action"] == "unmount":
        with lock("state"):
            return unmount(State(), mounts[0])
    # The agent can answer before cloud-init has started the launch script.
    report: dict[str, Any] = {"starting": True}
    if State().launch or not request.get("awaits_launch"):
        if request["action"] == "revoke":
            revoke_grants(request["grants"])
        problems = update_instance(request) if request["action"] == "update" else []
        with lock("state"):
            state = State()
            state.problems[:0] = problems  # they are the causes of the others
            report = make_report(state, mounts)
    sys.stdout.buffer.write(os.fsencode("csis-report: " + json.dumps(report, ensure_ascii=False, separators=(",", ":")) + "\n"))


if __name__ == "__main__":
    prepare_process()
    try:
        answer(json.loads(os.fsdecode(zlib.decompress(base64.b64decode(sys.stdin.read())))))
    except (Problem, OSError) as error:
        sys.exit(str(error))
