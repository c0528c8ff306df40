# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Moves the homes of a running instance from its root volume to a new home volume. The originals are kept."""

import fcntl
import glob
import os
import pwd
import time
from contextlib import suppress

from .accounts import has_processes
from .activity import is_person
from .declaration import Declaration, Mount
from .disks import find_disk
from .mounts import ASIDE
from .mounttable import mounted_at
from .reconcile import reconcile
from .state import State
from .system import Problem, Waiting, is_within, lock, read, remove, run, try_run, write
from .unmount import mount_entries

STAGING = "/run/csis-homes/"
NO_LOGINS = "The homes are being moved to their own volume. Try again in a few minutes.\n"


def home_to_move(state: State) -> Mount | None:
    """Only a volume that this instance formatted, and that nobody has used since, may take the homes."""
    for mount in Declaration(state.text).mounts:
        volume = state.volumes.get(mount.source, {})
        is_unused = mount.flag == "new" and volume.get("stage") == "formatted" and "ready" not in volume
        if mount.path == "/home" and is_unused and not mounted_at("/home") and os.listdir("/home"):
            return mount
    return None


def users_of_homes() -> set[str]:
    names = {one.pw_name for one in pwd.getpwall() if is_person(one.pw_uid) and has_processes(one.pw_uid)}
    for process in glob.glob("/proc/[0-9]*"):
        with suppress(OSError):
            # The fourth field is the source of a bind mount, which is how a container has a home.
            paths = [line.split(" ")[3] for line in read(process + "/mountinfo").splitlines()]
            paths += map(os.readlink, [process + "/cwd", *glob.glob(process + "/fd/*")])
            if not is_person(os.stat(process).st_uid) and any(path.startswith("/home/") for path in paths):
                names.add(read(process + "/comm").strip())
    return names


def check_homes_unused() -> None:
    names = users_of_homes()
    if names:
        listed = ", ".join(sorted(names))
        raise Problem(f"the homes can move to their volume only while unused; end the programs of {listed}, or reboot")


def copy_homes(mount: Mount) -> None:
    copy = STAGING + "copy"
    marker = copy + "/.csis-copying"
    check_homes_unused()
    if os.path.lexists("/home" + ASIDE):
        raise Problem(f"the homes cannot be kept as /home{ASIDE}, because that exists; rename it")
    for _, path in sorted(mount_entries("/proc/self"), key=lambda entry: entry[1], reverse=True):
        if is_within(path, "/home"):
            run("umount", path)
    os.makedirs(copy, exist_ok=True)
    try_run("umount", copy)  # after an interruption
    run("mount", find_disk(mount), copy)
    try:
        if os.listdir(copy) and not os.path.exists(marker):
            raise Problem("the volume has files, so the homes were not copied to it")
        write(marker, "")
        run("rm", "-rf", *[f"{copy}/{name}" for name in os.listdir(copy) if f"{copy}/{name}" != marker])
        write(STAGING + "started", str(time.time()))
        run("cp", "-aT", "/home", copy)
        os.sync()
        check_homes_unused()
        if run("find", "/home", "-cnewer", STAGING + "started", "-print", "-quit"):
            raise Problem("a home changed while it was copied")
        with lock("state"):
            state = State()
            state.notices["/home" + ASIDE] = "holds the homes as they were before they moved; delete it when you have checked them"
            state.save()
            run("mv", "-T", "/home", "/home" + ASIDE)
            remove(marker)
    finally:
        run("umount", copy)


def allow_logins() -> None:
    if read("/run/nologin") == NO_LOGINS:
        remove("/run/nologin")


def copy_in_background(mount: Mount) -> None:
    """Systems Manager ends a command after five minutes, and a copy can take longer. The child inherits the lock."""
    if os.fork():
        return
    try:
        os.setsid()
        for descriptor in range(3):
            os.dup2(os.open(os.devnull, os.O_RDWR), descriptor)
        write("/run/nologin", NO_LOGINS)
        copy_homes(mount)
        reconcile()
    except Exception as error:
        write(STAGING + "error", str(error))
    finally:
        allow_logins()
        os._exit(0)


def is_copying() -> bool:
    try:
        with lock("homes", fcntl.LOCK_NB):
            return False
    except BlockingIOError:
        return True


def move_homes() -> bool:
    """Whether there was anything to move."""
    with suppress(BlockingIOError), lock("homes", fcntl.LOCK_NB):
        allow_logins()  # after an interruption
        mount = home_to_move(State())
        if not mount:
            return False
        remove(STAGING + "error")
        copy_in_background(mount)
    end = time.monotonic() + 200
    while is_copying():
        if time.monotonic() > end:
            raise Waiting("the homes are still being copied to their volume")
        time.sleep(0.5)
    if read(STAGING + "error"):
        raise Problem(read(STAGING + "error"))
    return True
