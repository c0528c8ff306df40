# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Describes the instance as it is now, without changing it."""

import fcntl
import grp
import os
import time
from typing import Any

from .accounts import KEYS, expiry, key_files, managed_account, sudo_file, usable_shell
from .declaration import Declaration, Mount, User
from .lastday import are_last_days_watched
from .mounttable import is_mounted, mounted_at
from .state import State
from .system import STATE, Problem, digest, is_full, lock, read
from .upkeepunits import describe_upkeep

DESCRIBED = 20  # SSM returns 24,000 characters of output


def check_user(state: State, user: User) -> None:
    account = managed_account(state, user.name)
    if not account or expiry(user.name) not in ([""], [user.expires]):
        raise Problem("the account is missing or disabled")
    if expiry(user.name) != [user.expires]:
        raise Problem("the account does not have its last day")
    if read(KEYS + user.name).split("\n")[:-1] != user.keys or os.path.exists(sudo_file(account)) != user.sudo:
        raise Problem("its keys or sudo differ from the declaration")
    if user.uid and (account.pw_gid, account.pw_shell) != (grp.getgrnam(user.group).gr_gid, usable_shell(user)):
        raise Problem("its group or shell differs from the declaration")


def check_accounts(state: State, declaration: Declaration) -> str:
    """Returns the digest that aws::AccountList::digest() has for the same accounts."""
    if not declaration.entries("accounts"):
        return ""
    unwatched = [user.name for user in declaration.everyone.values() if user.until]
    with state.step("accounts"):
        if unwatched and are_last_days_watched():
            unwatched = []
    for name in {*state.users, *declaration.everyone}:
        with state.step("user", name):
            account = managed_account(state, name)
            if name in unwatched:
                raise Problem("nothing enforces its last day, because csis-idle.service is outdated or not running")
            if name in declaration.users:
                check_user(state, declaration.users[name])
            elif account and (os.path.exists(KEYS + name) or (account.pw_uid >= 1000 and expiry(name) != ["1"])):
                cause = "has ended" if name in declaration.everyone else "was removed"
                raise Problem(f"the account {cause} but can still log in")
    with state.step("sshd"):
        if declaration.users and KEYS not in key_files():
            raise Problem("it does not read " + KEYS)
    words = []
    for user in declaration.everyone.values():
        words += [user.name, str(user.uid or ""), user.group, user.shell, str(int(user.sudo))]
        words += sorted({key.split()[1] for key in user.keys})
        words += [user.until] if user.until else []
    return digest(" ".join(words))


def disk_use(state: State, key: str, path: str) -> dict[str, int]:
    facts = os.statvfs(path)
    used = facts.f_blocks - facts.f_bfree
    size = state.volumes.get(key, {}).get("size", 0)
    return {"size": size, "used": used * facts.f_frsize, "total": (used + facts.f_bavail) * facts.f_frsize}


def userdata_result() -> str:
    if read(STATE + "userdata.result") == "waiting":
        return "waiting"  # taking the lock now could keep it from starting
    try:
        with lock("userdata", fcntl.LOCK_NB):
            result = read(STATE + "userdata.result")
    except BlockingIOError:
        return "running"
    # Earlier versions recorded only success.
    return "interrupted" if result == "started" else result or ("0" if os.path.exists(STATE + "launch-applied") else "")


def make_report(state: State, mounts: list[Mount]) -> dict[str, Any]:
    declaration = Declaration(state.text)
    # Without live updates, the declaration still has the storages that were detached since the launch.
    detached = {mount.name for mount in declaration.mounts} - {mount.name for mount in mounts}
    # Version 0.5 keeps a missing shell among the problems.
    state.problems = [one for one in state.problems if one["name"] not in detached and one["kind"] != "shell"]
    count = len(state.problems)
    accounts = check_accounts(state, declaration)
    by_hand = [one for one in state.problems[count:] if one["kind"] == "user" and state.has_fixed_accounts()]
    state.problems = [one for one in state.problems if one not in by_hand]
    notices = ["user {name}: {message}".format(**one) for one in by_hand]
    notices += [f"{path} {text}" for path, text in state.notices.items() if os.path.exists(path)]
    notices += [
        f"user {user.name}: {user.shell} does not exist, so the account has bash; add the shell to `packages`"
        for user in declaration.users.values()
        if usable_shell(user) != user.shell
    ]
    if is_full("/", 128):
        notices.insert(0, "the root volume is full or almost full; delete files, or raise `root_volume_size`")
    found = {"/": disk_use(state, "/", "/")}
    for mount in mounts:
        with state.step("mount", mount.name):
            # Older meta-state has no IDs.
            if not (mounted_at(mount.path) if "-" in (mount.source, mount.via) else is_mounted(mount)):
                raise Problem("another file system is mounted there" if mounted_at(mount.path) else "it is not mounted")
            found[mount.name] = disk_use(state, mount.source, mount.path) if mount.kind == "ebs" else {}
    upkeep = describe_upkeep(state, declaration)
    # The first problem of an item is its cause.
    causes: dict[tuple[str, str], dict[str, Any]] = {}
    for problem in state.problems:
        causes.setdefault((problem["kind"], problem["name"]), problem)
    problems = list(causes.values())
    return {
        "time": time.strftime("%FT%TZ", time.gmtime()),
        "installed": bool(state.text),
        "accounts": accounts,
        "failed_users": [name for kind, name in causes if kind == "user"],
        "sshd": ("sshd", "") not in causes,
        "mounts": found,
        "problems": [one for index, one in enumerate(problems) if index < DESCRIBED or one["kind"] != "user"],
        "notices": notices[:DESCRIBED],
        "userdata": userdata_result(),
        "upkeep": upkeep,
    }
