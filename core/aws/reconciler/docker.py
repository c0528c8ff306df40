# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs Docker, and lets the instance's users use it. That is as good as root."""

import grp

from .accounts import end_sessions, managed_account
from .declaration import Declaration
from .mounttable import is_mounted
from .packages import has_command
from .state import State
from .system import Waiting, is_active, read, run, write

AFTER_MOUNTS = "/etc/systemd/system/docker.service.d/csis.conf"


def reconcile_docker_group(state: State, declaration: Declaration) -> None:
    """Members whom an administrator has added are left alone."""
    wanted = {name for name in declaration.users if declaration.entries("docker") and managed_account(state, name)}
    if not wanted and not state.docker:
        return
    run("groupadd", "-rf", "docker")
    members = set(grp.getgrnam("docker").gr_mem)
    renamed = {user.name for user in declaration.users.values() if set(user.former) & set(state.docker)}
    leaving = (set(state.docker) | renamed) - wanted
    if wanted - set(state.docker):
        state.docker = sorted(wanted | leaving)
        state.save()
    if members != members - leaving | wanted:
        run("gpasswd", "-M", ",".join(sorted(members - leaving | wanted)), "docker")
    for name in leaving.intersection(declaration.users):
        account = managed_account(state, name)
        if account and not declaration.users[name].sudo:
            end_sessions(account)  # a process keeps the groups that it started with
    state.docker = sorted(wanted)


def reconcile_docker(declaration: Declaration) -> None:
    if not declaration.entries("docker") or not has_command("dockerd"):
        return
    mounts = run("systemd-escape", "-p", "--suffix=mount", "/", *[mount.path for mount in declaration.mounts])
    text = "[Unit]\nAfter=" + mounts
    if read(AFTER_MOUNTS) != text:
        write(AFTER_MOUNTS, text)
        run("systemctl", "enable", "docker", error=Waiting)
    if not is_active("docker"):
        if all(map(is_mounted, declaration.mounts)):
            run("systemctl", "enable", "--now", "--no-block", "docker", error=Waiting)
        raise Waiting("it is not running yet; see `journalctl -u docker`")
