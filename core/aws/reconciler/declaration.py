# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads a declaration, which has one entry on each line."""

import datetime

from .parts import WITH_LIVE
from .system import is_within, resolve


class User:
    """A declared account. The system chooses the uid of the emergency administrator."""

    def __init__(self, name: str, uid: str, group: str, sudo: str, shell: str) -> None:
        self.name, self.group, self.shell = name, group, shell
        self.uid = None if uid == "-" else int(uid)
        self.sudo = sudo == "sudo"
        self.keys: list[str] = []
        self.former: list[str] = []
        if WITH_LIVE:
            self.until = ""  # the last day, which ends in UTC
            self.expires = ""  # the day after it, as /etc/shadow counts days


class Mount:
    """A declared storage. `via` is the device name of a volume, or the access point or directory of a file system."""

    def __init__(self, kind: str, source: str, via: str, mode: str, flag: str, name: str) -> None:
        self.kind, self.source, self.via, self.mode, self.flag, self.name = kind, source, via, mode, flag, name
        self.path = resolve(name)


class Declaration:
    """What an instance should have. Unknown entries are ignored, so that later versions can add some."""

    def __init__(self, text: str) -> None:
        self.lines = text.split("\n")
        self.users = {words[0]: User(*words) for words in self.entries("user", 5)}
        for name, key in self.entries("key", 2):
            self.users[name].keys.append(key)
        for name, former in self.entries("former", 2):
            self.users[name].former.append(former)
        if WITH_LIVE:
            # Someone whose last day is over is not among `users`, and so is treated like a removed user.
            self.everyone = dict(self.users)
            for name, day in self.entries("until", 2):
                if name in self.users:
                    expires = (datetime.date(*map(int, day.split("-"))) - datetime.date(1969, 12, 31)).days
                    self.users[name].until, self.users[name].expires = day, str(expires)
                    if datetime.datetime.now(datetime.timezone.utc).date().isoformat() > day:  # noqa: UP017, for Python 3.6
                        del self.users[name]
        # A parent comes before the mounts inside it.
        self.mounts = sorted((Mount(*words) for words in self.entries("mount", 6)), key=lambda mount: mount.path)

    def entries(self, kind: str, count: int = 1) -> list[list[str]]:
        return [line.split(" ", count)[1:] for line in self.lines if line.startswith(kind + " ")]

    def mounts_above(self, path: str) -> list[Mount]:
        return [mount for mount in self.mounts if is_within(path, mount.path)]
