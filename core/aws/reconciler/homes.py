# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Home directories, which may be on a storage that other instances have used."""

import functools
import os
import pwd
import re
import time

from .accounts import as_user, find_account, managed_account
from .declaration import Declaration, User
from .parts import WITH_EFS, WITH_LIVE
from .state import State
from .system import STATE, Problem, is_full, is_within, read, remove, try_run, write, write_keys

UNVERIFIED = "holds keys that may have been revoked; move back your own"


def create_home(account: pwd.struct_passwd, user: User) -> None:
    home = account.pw_dir
    for name in user.former:
        old = "/home/" + name
        if not os.path.lexists(home) and os.path.lexists(old) and os.lstat(old).st_uid == user.uid:
            os.rename(old, home)
    os.makedirs(home, exist_ok=True)
    # Root owns a new directory, a new volume and the parent of a mount point.
    if account.pw_uid and not os.lstat(home).st_uid and not os.path.islink(home):
        os.chmod(home, 0o700)
        os.lchown(home, account.pw_uid, account.pw_gid)
        as_user(account, lambda: try_run("cp", "-rnT", "/etc/skel", home))
        try_run("restorecon", "-R", home)
    if os.stat(home).st_uid != account.pw_uid:
        raise Problem(f"{home} belongs to uid {os.stat(home).st_uid}; move it or change its owner")


def remove_managed_keys(home: str, declared: set[str], earlier: set[str], origins: set[str]) -> None:
    """Earlier versions wrote keys into homes, and users may copy them there.

    The list of keys that were ever managed stays in the home, so it outlives the instance. A home from a storage or a bake without
    any list may hold a revoked key that looks like the user's own, so its other keys are set aside.
    """
    path, record = home + "/.ssh/authorized_keys", home + "/.csis-keys"
    managed = set(re.findall(r"AAAA\S+", read(record))) | earlier  # the basic script lists whole lines
    is_known = managed or os.path.exists(record) or not origins
    managed |= declared
    # Instances of earlier versions that share this home still need the declared keys in it.
    needed = declared if "efs" in origins else set()
    lines = read(path).splitlines(True)
    others = [line for line in lines if not managed.intersection(line.split())]
    if not is_known and "".join(others).strip():
        write(path + ".unverified", read(path + ".unverified") + "".join(others), 0o600)
    kept = [line for line in lines if needed.intersection(line.split()) or (is_known and line in others)]
    if kept != lines:
        write_keys(path, "".join(kept), 0o600)
    write(record, "".join(key + "\n" for key in sorted(managed)), 0o600)


def protect_ssh_files(directory: str) -> None:
    """OpenSSH rejects these if the group can write them, as it could if the user created them with the umask 002."""
    os.makedirs(directory, 0o700, exist_ok=True)
    for name in ("", "config", "authorized_keys"):
        if not os.path.lexists(directory + name):
            write(directory + name, "", 0o600)
        if os.stat(directory + name).st_mode & 0o22:
            os.chmod(directory + name, 0o600 if name else 0o700)


def restore_keys(path: str, original: str) -> None:
    others = [line + "\n" for line in (read(path) + "\n" + read(path + "2")).splitlines() if line not in original]
    if others:
        write(path + ".unverified", read(path + ".unverified") + "".join(others), 0o600)
        write(path, original, 0o600)
        remove(path + "2")


def restore_keys_of_image(state: State, declaration: Declaration) -> None:
    """The image's own users have sudo. On a kept home volume, a former administrator may have left a key for them."""
    for account in pwd.getpwall():
        path = account.pw_dir + "/.ssh/authorized_keys"
        if account.pw_name not in declaration.users and is_within(path, "/home") and os.path.exists(os.path.dirname(path)):
            state.notices[path + ".unverified"] = UNVERIFIED
            if not as_user(account, functools.partial(restore_keys, path, read("/home.before-mount" + path[5:]))):
                os.rename(os.path.dirname(path), account.pw_dir + "/.ssh.unverified-" + os.uname().nodename)


def reconcile_home(state: State, declaration: Declaration, user: User, mounted: set[str]) -> None:
    account = managed_account(state, user.name)
    if not account:
        return
    home = account.pw_dir
    above = declaration.mounts_above(home)
    if any(mount.kind == "efs" and mount.path == home for mount in above):
        return  # it is the whole group's directory
    if all(mount.path in mounted for mount in above):
        create_home(account, user)
    if state.sshd and os.path.exists(home) and os.stat(home).st_uid == account.pw_uid:
        declared = set(re.findall(r"AAAA\S+", " ".join(user.keys)))
        earlier = {key for name in [user.name, *user.former] for key in read(STATE + "accounts/" + name).split()}
        origins = {mount.kind for mount in above} | ({"bake"} if user.name in state.from_image else set())
        if not as_user(account, lambda: remove_managed_keys(home, declared, earlier, origins)):
            fix = "its disk is full, so delete files or raise its size" if is_full(home) else "make it writable"
            if WITH_LIVE and declaration.entries("limit home"):
                fix += ", and check that the home is below `limits.home`"
            raise Problem(f"cannot check the keys in {home}/.ssh; {fix}")
        state.notices[home + "/.ssh/authorized_keys.unverified"] = UNVERIFIED
        if WITH_EFS and "umask=002" in account.pw_gecos:
            as_user(account, lambda: protect_ssh_files(home + "/.ssh/"))


def link_agent_home(declaration: Declaration) -> None:
    """The agent sets HOME to this path, wherever the account has its home."""
    account, path = find_account("ssm-user"), "/home/ssm-user"
    if account and account.pw_dir != path:
        # On EFS a user can take the name, and the account would run that user's files with sudo.
        if os.path.lexists(path) and os.lstat(path).st_uid in [user.uid for user in declaration.users.values()]:
            os.rename(path, f"{path}.{time.time()}")
        if not os.path.lexists(path):
            os.symlink(account.pw_dir, path)


def prepare_mount_in_home(state: State, declaration: Declaration, path: str) -> None:
    """The directories that lead to a mount point in a home belong to its user."""
    for user in declaration.users.values():
        account = managed_account(state, user.name)
        if account and is_within(os.path.dirname(path), account.pw_dir):
            create_home(account, user)
            as_user(account, lambda: os.makedirs(path))
