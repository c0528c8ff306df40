# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What the reconciler remembers between its passes."""

import grp
import json
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from .declaration import Declaration
from .parts import WITH_LIVE
from .reserve import keep_reserve, release_reserve
from .system import STATE, Waiting, lock, read, write


class State:
    """The contents of state.json. Change it only in locked_state()."""

    def __init__(self) -> None:
        self.text = ""  # the newest declaration
        self.time = 0.0  # when it was published
        self.launch = ""  # identifies the launch script; empty if that was of an earlier version
        self.first_boot = False  # until the accounts and mounts have been complete once
        self.from_image: list[str] = []  # the baked administrators, and the mount points of the launch
        self.has_inherited = False  # the accounts of the Python program
        self.fetches = False
        self.gid = ""  # of a group that is managed elsewhere
        self.sshd = False  # it was told to read the managed keys
        self.users: dict[str, int | None] = {}  # every account that is or was managed
        self.volumes: dict[str, dict[str, Any]] = {}
        self.mounts: list[str] = []  # the paths whose fstab lines are managed
        self.released: dict[str, float] = {}  # when a path was unmounted for a detach
        self.problems: list[dict[str, Any]] = []
        self.failures: dict[str, dict[str, Any]] = {}  # the problem of each package whose last installation failed
        self.stopped: dict[str, list[str]] = {}  # the services that wait for a mount, by its path
        self.attempt = 0.0  # identifies the apply that last asked for the packages
        self.docker: list[str] = []  # the users whom this program has added to the group docker
        self.limits: list[str] = []  # the kinds that this program has set
        self.notices: dict[str, str] = {}  # by the path that each is about
        vars(self).update(json.loads(read(STATE + "state.json") or "{}"))

    def save(self) -> None:
        write(STATE + "state.json", json.dumps(vars(self), ensure_ascii=False), 0o600)

    def has_fixed_accounts(self) -> bool:
        """Without live updates, access is revoked by hand, and a reboot must not restore it."""
        return not (self.fetches or self.time or self.first_boot)

    def gid_of(self, group: str, declared: str) -> int:
        return int(declared.strip("-") or self.gid or grp.getgrnam(group).gr_gid)

    def offer(self, text: str, time: float) -> None:
        if time >= self.time:
            Declaration(text)
            self.text, self.time = text, time

    def require(self, command: str) -> None:
        if not shutil.which(command):
            raise Waiting(command + (" is being installed" if any("working" in one for one in self.problems) else " is not installed"))

    @contextmanager
    def step(self, kind: str, name: str = "") -> Iterator[None]:
        """Whatever goes wrong in a step is reported, and the other steps go on."""
        try:
            yield
        except Exception as error:
            self.problems.append({"kind": kind, "name": name, "message": str(error), "waiting": isinstance(error, Waiting)})


@contextmanager
def locked_state() -> Iterator[State]:
    """Saves it at the end. If that fails, the caller still has the problems to report."""
    with lock("state"):
        if WITH_LIVE:
            release_reserve()
        state = State()
        yield state
        with state.step("mount", "/"):
            state.save()
        if WITH_LIVE:
            keep_reserve()
