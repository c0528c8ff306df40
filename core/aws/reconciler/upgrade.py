# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Takes over an instance from the basic launch script, or from an earlier version."""

import glob
import os
import pwd
import re

from .accounts import end_sessions, find_account, sudo_file
from .declaration import Declaration
from .state import State
from .system import STATE, read, remove, run, try_run, write

END_OF_MOUNTS = "rm -f /var/lib/csis/launch-failed\n"


def adopt_accounts(state: State, launched: Declaration) -> None:
    """accounts/ has a file for each account that those versions managed, with the keys that they wrote into its home."""
    for user in launched.users.values():
        account = find_account(user.name)
        if account and user.uid in (None, account.pw_uid):
            path = STATE + "accounts/" + user.name
            keys = set(read(path).split()) | {key.split()[1] for key in user.keys}
            write(path, "".join(key + "\n" for key in sorted(keys)))
    for path in glob.glob(STATE + "accounts/*"):
        account = find_account(os.path.basename(path))
        if account and 0 < account.pw_uid < 1000:
            remove(sudo_file(account))  # a system account that happened to have a declared name
        elif account:
            state.users.setdefault(account.pw_name, account.pw_uid)


def adopt_first_boot(state: State) -> None:
    """An unfinished launch script has an old list of mounts. Only what follows them is still to be run."""
    script = read(STATE + "launch")
    if END_OF_MOUNTS in script and os.path.exists(STATE + "launch-failed"):
        try_run("systemctl", "stop", "csis-launch")
        write(STATE + "userdata", script.split(END_OF_MOUNTS, 1)[1], 0o600)
        write(STATE + "userdata.result", "waiting")
        state.first_boot = True
        state.gid = "".join(re.findall(r'(?m)^GID="(\d+)"', script)[:1])


def take_over(state: State, launched: Declaration) -> None:
    if not state.launch:
        adopt_accounts(state, launched)
        adopt_first_boot(state)
    if "the image had" in state.notices.get("/home.before-mount", ""):  # as version 0.4 noted
        del state.notices["/home.before-mount"]
    state.save()


def remove_old_scripts() -> None:
    for unit in ("csis-launch", "csis-accounts"):
        remove(f"/etc/systemd/system/multi-user.target.wants/{unit}.service", f"/etc/systemd/system/{unit}.service")
    remove(STATE + "launch", "/usr/local/sbin/csis-accounts")


def move_agent_account(declaration: Declaration) -> bool:
    """Before IDs were reserved, the SSM agent gave its own account the next person's uid."""
    account = find_account("ssm-user")
    if not account or all(user.uid != account.pw_uid for user in declaration.users.values()):
        return False
    end_sessions(account)
    run("usermod", "-u", min(set(range(1000, 1024)) - {one.pw_uid for one in pwd.getpwall()}), "ssm-user")
    return True


def cancel_old_mount(path: str) -> None:
    """Keeps the retry unit of those versions from waiting for a detached storage."""
    script = read(STATE + "launch")
    section = rf"(?ms)^# mount storage \S+ \(\w+\) at {re.escape(path)}\n.*?(?=^# mount storage |^add_group\(|^install_accounts\(|^{END_OF_MOUNTS})"
    if re.search(section, script) and os.path.exists(STATE + "launch-failed"):
        write(STATE + "launch", re.sub(section, "", script, count=1), 0o700)
        try_run("systemctl", "try-restart", "csis-launch")
