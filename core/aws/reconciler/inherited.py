# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Takes over the accounts that the Python program created on a running instance."""

import os
import pwd

from .accounts import as_user, sudo_file
from .state import State
from .system import Problem, read, remove, run, write

LOWEST_UID = 1024  # that program accepts no lower one


def inherit_account(state: State, account: pwd.struct_passwd, had_sudo: bool) -> None:
    state.users[account.pw_name] = account.pw_uid
    state.from_image.append(account.pw_name)  # the keys in its home may have been revoked since
    if had_sudo:
        write(sudo_file(account), account.pw_name + " ALL=(ALL) NOPASSWD:ALL\n", 0o440)
    # Its private group gives way to the shared one, which must not open the home to the other members.
    with state.step("user", account.pw_name):
        if os.path.isdir(account.pw_dir) and not as_user(account, lambda: os.chmod(account.pw_dir, 0o700)):
            raise Problem(f"cannot make {account.pw_dir} private; give it to its user, with mode 700")


def inherit_accounts(state: State, group: str, declared: dict[str, str]) -> None:
    """That program kept the group's members exactly as declared, so each of them is the project's.

    `declared` has the uids by name; the administrator's is empty. The next pass revokes what is no longer declared.
    """
    if state.has_inherited:
        return
    members = run("getent", "group", group, ok=(0, 2)).strip().split(":")[-1].split(",")
    rules = "/etc/sudoers.d/60-csis-" + group
    for account in pwd.getpwall():
        name, keys = account.pw_name, account.pw_dir + "/.ssh/authorized_keys"
        is_declared = declared.get(name) in ("", str(account.pw_uid))
        was_dropped = name not in declared and name in members and account.pw_uid >= LOWEST_UID
        if is_declared or was_dropped:
            inherit_account(state, account, name in read(rules).split())
        elif name not in declared and account.pw_uid >= 1000 and os.path.isfile(keys) and os.path.getsize(keys):
            state.notices[keys] = f"lets {name} log in, who is not in the group; delete it to end that"
    state.save()
    remove(rules)
    state.has_inherited = True
