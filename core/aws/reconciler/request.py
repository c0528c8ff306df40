# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Carries out a request that Systems Manager delivers: `update`, `secure`, `revoke`, `report` or `unmount`.

A request brings its own copy of the code, so it also works on an instance of an earlier version.
"""

import json
import os
import sys
import time
from typing import Any

from .declaration import Declaration
from .disks import grow
from .inherited import inherit_accounts
from .launch import LAUNCH_INPUT, begin_first_boot
from .logins import logged_in_users
from .mounttable import mounted_at
from .presence import describe_people
from .reconcile import converge, reconcile, refresh
from .rehome import move_homes
from .report import make_report
from .revocation import revoke_grants
from .state import State, locked_state
from .system import Problem, digest, install_program, lock, read
from .units import install_units
from .unmount import unmount
from .updates import are_updates_due
from .upgrade import move_agent_account, remove_old_scripts, take_over
from .upkeepunits import install_upkeep
from .work import ask_for_work, is_userdata_due, start_work

OUTPUT_LIMIT = 23500  # SSM returns 24,000 characters
REQUEST: dict[str, Any] = globals().get("REQUEST", {})  # the command sets it before it runs the program


def install_reconciler(state: State) -> None:
    is_new = install_program(REQUEST["program"])
    if is_new or not os.path.lexists("/etc/systemd/system/multi-user.target.wants/csis-reconcile.service"):
        install_units()
    begin_first_boot(state)
    state.fetches = REQUEST["fetches"]
    take_over(state, Declaration(REQUEST["launched"]))
    remove_old_scripts()
    install_upkeep(is_new)


def update_instance() -> State:
    with locked_state() as first:
        first.problems = []
        # A full root volume would keep everything else from being changed.
        with first.step("mount", "/"):
            if REQUEST["grows_root"]:
                grow(first, "/", "/", mounted_at("/")[0])
        with first.step("accounts"):
            if "inherits" in REQUEST:
                inherit_accounts(first, *REQUEST["inherits"])
        with first.step("installation"):
            install_reconciler(first)
        for mount in Declaration(REQUEST["mounts"]).mounts:
            first.released.pop(mount.path, None)
        # An apply repeats its request while it waits. Only a new one tries a failed package again at once.
        if first.attempt != REQUEST["attempt"]:
            first.attempt, first.failures = REQUEST["attempt"], {}
    # The sender's clock may be ahead of the one that dates the next declaration.
    sent = (REQUEST["declaration"], min(REQUEST["time"], time.time())) if REQUEST["declaration"] else None
    state = reconcile(sent)
    with first.step("user", "ssm-user"):
        if move_agent_account(Declaration(state.text)):
            state = reconcile()
    with first.step("mount", "/home"):
        if move_homes():
            state = State()
    is_installing = any(one["kind"] == "package" and one["waiting"] for one in state.problems)
    if is_installing or is_userdata_due(state) or (are_updates_due() and not state.first_boot):
        ask_for_work()
    elif state.problems:
        start_work()
    state.problems[:0] = first.problems  # they are the causes of the others
    return state


def secure_instance() -> State:
    """Comes before the apply that opens the SSH port and publishes the entry `ssh`."""
    with locked_state() as state:
        state.problems = []
        install_reconciler(state)
        if not refresh(state):
            causes = "".join(": " + one["message"] for one in state.problems)
            raise Problem("it cannot fetch its accounts, so nobody could log in after a boot" + causes)
        if not Declaration(state.text).entries("ssh"):
            state.offer(state.text + "\nssh keys", state.time + 0.001)  # newer than what the next boot would fetch
        converge(state, with_mounts=False)
    for problem in state.problems:
        if problem["kind"] in ("ssh", "sshd"):
            raise Problem(problem["message"])
    return state


def has_launch_begun() -> bool:
    """The agent can answer before cloud-init has started the launch script, or before the loader has the program."""
    waiting = read(LAUNCH_INPUT)
    if waiting and digest(json.loads(waiting)[0]) != State().launch:
        return bool(REQUEST["action"] == "update")
    return bool(State().launch) or not REQUEST.get("awaits_launch")


def answer() -> None:
    if time.time() > REQUEST["deadline"]:
        raise Problem("the command arrived after its deadline and did nothing; check the clock of your computer")
    action, mounts = REQUEST["action"], Declaration(REQUEST["mounts"]).mounts
    if action == "unmount":
        with locked_state() as state:
            return unmount(state, mounts[0])
    report: dict[str, Any] = {"starting": True}
    if has_launch_begun():
        # What a pass found is reported from memory, because a full disk may not have taken it.
        changes = {"update": update_instance, "secure": secure_instance}
        found = revoke_grants(REQUEST["grants"]) if action == "revoke" else changes[action]() if action in changes else None
        with lock("state"):
            report = make_report(found or State(), mounts)
        if action == "report":
            report["logins"] = logged_in_users()
            report["people"] = describe_people(State(), report["logins"], OUTPUT_LIMIT - len(json.dumps(report)))
    sys.stdout.buffer.write(os.fsencode("csis-report: " + json.dumps(report, ensure_ascii=False, separators=(",", ":")) + "\n"))


def serve_request() -> int:
    try:
        answer()
    except (Problem, OSError) as error:
        sys.exit(str(error))
    return 0
