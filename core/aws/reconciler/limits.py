# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Limits for each person: memory and processes through their slice, and the home through XFS."""

import re

from .accounts import managed_account
from .declaration import Declaration
from .measuring import MEASURING_UNIT
from .mountoptions import mount_options, set_fstab_option
from .mounttable import is_mounted, mounted_at
from .state import State
from .system import Problem, Waiting, read, run, try_run

# The property of a slice, the unit of its entry, and its value without a limit.
SLICE_LIMITS = {"memory": ("MemoryMax", 1 << 20, "infinity"), "processes": ("TasksMax", 1, "33%")}


def limit_of(declaration: Declaration, kind: str) -> int:
    """0 means none. Sizes are in MiB."""
    return max([int(value) for name, value in declaration.entries("limit", 2) if name == kind], default=0)


def limited_users(state: State, declaration: Declaration) -> dict[int, str]:
    return {user.uid: name for name, user in declaration.users.items() if user.uid and managed_account(state, name)}


def slices_without(users: dict[int, str], kind: str, limit: int) -> list[int]:
    name, unit, _ = SLICE_LIMITS[kind]
    shown = run("systemctl", "show", "-p", name, *[f"user-{uid}.slice" for uid in users]).split() if users else []
    return [uid for index, uid in enumerate(users) if shown[index : index + 1] != [f"{name}={limit * unit}"]]


def memory_in_use(uid: int) -> int:
    """In MiB, without what Linux can take back."""
    counters = read(f"/sys/fs/cgroup/user.slice/user-{uid}.slice/memory.stat")
    return sum(map(int, re.findall(r"(?m)^(?:anon|shmem|kernel_stack|pagetables) (\d+)", counters))) >> 20


def limit_slices(users: dict[int, str], kind: str, limit: int) -> None:
    name, unit, unlimited = SLICE_LIMITS[kind]
    above = []
    for uid in slices_without(users, kind, limit):
        if kind == "memory" and 0 < limit < memory_in_use(uid):  # Linux would end their program at once
            above.append(users[uid])
        else:
            run("systemctl", "set-property", f"user-{uid}.slice", f"{name}={limit * unit or unlimited}")
    if above:
        raise Waiting("it takes effect for " + ", ".join(above) + " when their programs use less")


def homes_without(users: dict[int, str], limit: int) -> list[int]:
    if "usrquota" not in mount_options("/home"):
        return list(users) if limit else []
    quotas = dict(re.findall(r"(?m)^#(\d+) +\d+ +\d+ +(\d+)", run("xfs_quota", "-x", "-c", "report -ubnN", "/home")))
    return [uid for uid in users if int(quotas.get(str(uid), 0)) != limit << 10]


def limit_homes(declaration: Declaration, users: dict[int, str], limit: int) -> None:
    home = next((mount for mount in declaration.mounts if mount.path == "/home" and is_mounted(mount)), None)
    if not home or mounted_at("/home")[0] != "xfs":
        if limit:
            raise Problem("only an XFS volume at /home has quotas") if home else Waiting("/home is not mounted")
        return
    set_fstab_option("/home", "usrquota", bool(limit))
    if limit and "usrquota" not in mount_options("/home"):  # XFS turns quotas on only when it is mounted
        try_run("systemctl", "stop", MEASURING_UNIT)  # it can be inside a home for hours
        run("umount", "/home", ok=(0, 32))
        run("mount", "/home", ok=(0, 32))
        if "usrquota" not in mount_options("/home"):
            raise Waiting("quotas start when nobody uses /home, or with a reboot")
    # Empty files take no blocks, so their number is limited too.
    commands = [f"-climit -u bhard={limit}m ihard={limit << 8} {uid}" for uid in homes_without(users, limit)]
    if commands:
        run("xfs_quota", "-x", *commands, "/home")


def reconcile_limit(state: State, declaration: Declaration, kind: str) -> None:
    """Without its entry, it only lifts what it has set before."""
    limit, users = limit_of(declaration, kind), limited_users(state, declaration)
    if not limit and kind not in state.limits:
        return
    state.limits = sorted({*state.limits, kind})
    state.save()
    if kind == "home":
        limit_homes(declaration, users, limit)
    else:
        limit_slices(users, kind, limit)
    if not limit:
        state.limits.remove(kind)


def limit_in_effect(state: State, declaration: Declaration, kind: str) -> str:
    limit, users = limit_of(declaration, kind), limited_users(state, declaration)
    lacking = homes_without(users, limit) if kind == "home" else slices_without(users, kind, limit)
    if lacking:
        raise Problem("it is not in effect for " + users[lacking[0]])
    return f"limit {kind} {limit}"
