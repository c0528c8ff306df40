# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Accounts, their managed keys and sudo."""

import glob
import grp
import os
import pwd
import re
import signal
import time
from collections.abc import Callable
from contextlib import suppress

from .declaration import Declaration, User
from .packages import AGENT
from .parts import WITH_EFS, WITH_LIVE
from .state import State
from .system import STATE, Problem, is_within, read, remove, run, try_run, write, write_keys

KEYS = "/etc/ssh/csis-keys/"


def find_account(key: str | int) -> pwd.struct_passwd | None:
    with suppress(KeyError):
        return pwd.getpwnam(key) if isinstance(key, str) else pwd.getpwuid(key)
    return None


def managed_account(state: State, name: str) -> pwd.struct_passwd | None:
    account = find_account(name)
    return account if account and state.users.get(name, -1) in (None, account.pw_uid) else None


def as_user(account: pwd.struct_passwd, work: Callable[[], None]) -> bool:
    """Whether the work succeeded. The user can neither redirect it with a link nor make it last."""
    child = os.fork()
    if not child:
        try:
            signal.alarm(20)
            os.setgroups([])
            os.setgid(account.pw_gid)
            os.setuid(account.pw_uid)
            work()
            os._exit(0)
        finally:
            os._exit(1)
    status = os.waitpid(child, os.WUNTRACED)[1]
    if os.WIFSTOPPED(status):
        os.kill(child, signal.SIGKILL)
    return not status


def has_processes(uid: int) -> bool:
    for path in glob.glob("/proc/[0-9]*/status"):
        with suppress(OSError):
            if re.search(f"(?s)State:\t[^Z].*\nUid:\t{uid}\t", read(path)):
                return True
    return False


def end_sessions(account: pwd.struct_passwd) -> None:
    remove("/var/lib/systemd/linger/" + account.pw_name)
    for _ in range(30):
        if not has_processes(account.pw_uid):
            return
        try_run("timeout", 5, "loginctl", "kill-user", "-s", "KILL", account.pw_name)
        as_user(account, lambda: os.kill(-1, signal.SIGKILL))
        time.sleep(0.5)
    raise Problem("cannot end the processes")


def expiry(name: str) -> list[str]:
    return [line.split(":")[7] for line in read("/etc/shadow").split("\n") if line.startswith(name + ":")]


def sudo_file(account: pwd.struct_passwd) -> str:
    return f"/etc/sudoers.d/csis-{account.pw_uid}"


def adopt_baked_accounts(state: State) -> None:
    """An administrator whose keys were baked loses access unless it is still declared."""
    for account in pwd.getpwall():
        is_foreign = "baked " + account.pw_name in state.text.split("\n")
        if is_foreign or os.path.exists(sudo_file(account)):
            state.from_image.append(account.pw_name)
            if read(account.pw_dir + ("/.ssh/authorized_keys" if is_foreign else "/.csis-keys")).strip():
                state.users[account.pw_name] = account.pw_uid


def revoke(state: State, name: str) -> None:
    remove(KEYS + name)
    account = managed_account(state, name)
    if not account:
        return
    remove(sudo_file(account))
    if account.pw_uid >= 1000:
        try:
            if expiry(name) != ["1"]:
                run("usermod", "-e", 1, name)
        finally:
            end_sessions(account)


def home_for(declaration: Declaration, user: User) -> str:
    if user.uid is None and declaration.mounts_above("/home"):
        return "/var/lib/csis-home/" + user.name
    # A home cannot be renamed while a declared mount point is in it.
    kept = [
        name
        for name in user.former
        if name not in declaration.users and any(is_within(mount.path, "/home/" + name) for mount in declaration.mounts)
    ]
    return "/home/" + (kept + [user.name])[0]


def usable_shell(user: User) -> str:
    """sshd rejects an account whose shell is missing. A shell that is meant to reject it stays."""
    return user.shell if os.access(user.shell, os.X_OK) or user.shell.endswith(("nologin", "false")) else "/bin/bash"


def rename(state: State, declaration: Declaration, user: User) -> None:
    account = user.uid and find_account(user.uid)
    if not account or account.pw_name not in user.former or not managed_account(state, account.pw_name):
        return
    if find_account(user.name):
        raise Problem("another account has that name; choose another one")
    state.users[user.name] = user.uid
    state.save()
    end_sessions(account)
    for path in glob.glob("/var/spool/cron/**/" + account.pw_name, recursive=True):
        os.rename(path, os.path.dirname(path) + "/" + user.name)
    run("usermod", "-l", user.name, "-d", home_for(declaration, user), account.pw_name)


def create(state: State, declaration: Declaration, user: User) -> None:
    account = find_account(user.name)
    holder = user.uid and find_account(user.uid)
    if holder and holder.pw_name != user.name:
        raise Problem(f"uid {user.uid} belongs to {holder.pw_name}; change that account with `usermod -u`")
    if account and user.uid not in (None, account.pw_uid):
        raise Problem(f"the account exists with uid {account.pw_uid}; choose another name")
    # At first boot, an account can only have come with the image.
    if account and not state.first_boot and not managed_account(state, user.name):
        raise Problem("the account was not created by this project; choose another name")
    if state.users.get(user.name, -1) != user.uid:
        state.users[user.name] = user.uid
        state.save()
    if not account:
        uid = ["-u", user.uid] if user.uid else []
        run("useradd", "-M", "-p", "*", "-d", home_for(declaration, user), "-g", user.group, "-s", usable_shell(user), *uid, user.name)
    elif state.first_boot and not user.uid and account.pw_dir == "/home/" + user.name != home_for(declaration, user):
        os.makedirs("/var/lib/csis-home", exist_ok=True)
        run("usermod", "-m", "-d", home_for(declaration, user), user.name)


def restrict(account: pwd.struct_passwd, user: User) -> None:
    """An account whose new name or uid was rejected gains nothing, and loses only what is no longer declared."""
    path = KEYS + account.pw_name
    write_keys(path, "".join(key + "\n" for key in user.keys if key.split()[1] in read(path).split()))
    if not user.sudo:
        remove(sudo_file(account))


def update(declaration: Declaration, user: User) -> None:
    account = pwd.getpwnam(user.name)
    if not user.sudo:
        remove(sudo_file(account))
    write_keys(KEYS + user.name, "".join(key + "\n" for key in user.keys))
    if user.sudo:
        write(sudo_file(account), user.name + " ALL=(ALL) NOPASSWD:ALL\n", 0o440)
    if expiry(user.name) != [user.expires if WITH_LIVE else ""]:
        run("usermod", "-e", user.expires if WITH_LIVE else "", user.name)
    if user.uid and (account.pw_gid, account.pw_shell) != (grp.getgrnam(user.group).gr_gid, usable_shell(user)):
        run("usermod", "-g", user.group, "-s", usable_shell(user), user.name)
    # EFS has no ACLs, so only the umask lets a group edit each other's files. pam_umask reads it from this field.
    if WITH_EFS and user.uid and any(mount.kind == "efs" for mount in declaration.mounts):
        if not account.pw_gecos:
            run("usermod", "-c", ",,,,umask=002", user.name)
        # On Red Hat's family, /etc/bashrc can reset it.
        write("/etc/profile.d/csis-umask.sh", 'case $(getent passwd "$(id -u)") in *umask=002*) umask 002 ;; esac\n')


def key_files() -> str:
    os.makedirs("/run/sshd", exist_ok=True)
    return "".join(re.findall("(?im)^authorizedkeysfile (.*)", run("sshd", "-T", "-C", "user=csis,host=csis,addr=::1")))


def configure_sshd(state: State) -> None:
    files = key_files()
    if KEYS not in files:
        state.sshd = False
        state.save()
        line = f"AuthorizedKeysFile {KEYS}%u {files}\n"
        write("/etc/ssh/sshd_config.d/00-csis.conf", line)
        if KEYS not in key_files():
            write("/etc/ssh/sshd_config", line + read("/etc/ssh/sshd_config"), 0o600)
    if not state.sshd:
        reload_sshd()
        state.sshd = True


def reload_sshd() -> None:
    run("systemctl", "--no-block", "reload-or-try-restart", "ssh" if os.path.exists("/lib/systemd/system/ssh.service") else "sshd")


def reserve_ids(key: str, lowest: int) -> None:
    """useradd takes the highest ID plus one, which is likely to be the next person's."""
    text = read("/etc/login.defs")
    pattern = f"(?m)^{key}\\s+(\\d+).*\n"
    highest = min(60000, max(1023, lowest // 1000 * 1000 - 1), *map(int, re.findall(pattern, text)))
    if f"\n{key} {highest}\n" not in text:
        write("/etc/login.defs", re.sub(pattern, "", text) + f"\n{key} {highest}\n")


def add_subordinate_ids(declaration: Declaration) -> None:
    """Rootless containers need them. They follow from the uid, so images in a kept home keep their owners."""
    for path in ("/etc/subuid", "/etc/subgid"):
        text = read(path)
        for user in declaration.users.values():
            if user.uid and f"\n{user.name}:" not in "\n" + text:
                for former in set(user.former) - set(declaration.users):
                    text = re.sub(f"(?m)^{re.escape(former)}:.*\n", "", text)
                start = (user.uid % 64000 + 1000) << 16
                while f":{start}:" in text:
                    start += 65536
                text += f"{user.name}:{start}:65536\n"
        write(path, text)


def create_agent_account() -> None:
    """The agent would create it in /home, and gives it no sudo if that is full or not mounted."""
    if not find_account("ssm-user") and "ssm-user" not in read(STATE + "userdata"):
        rule = "/etc/sudoers.d/ssm-agent-users"
        if not os.path.exists(rule):
            write(rule, "ssm-user ALL=(ALL) NOPASSWD:ALL\n", 0o440)
        os.makedirs("/var/lib/csis-home", exist_ok=True)
        run("useradd", "-mb", "/var/lib/csis-home", "ssm-user")


def lacks_filter(state: State) -> bool:
    return any(problem["kind"] == "filter" for problem in state.problems)


def reconcile_accounts(state: State, declaration: Declaration) -> None:
    users = declaration.users.values()
    if WITH_LIVE:
        for user in users:
            with state.step("user", user.name):
                rename(state, declaration, user)
    for name in set(state.users) - set(declaration.users):
        with state.step("user", name):
            account = managed_account(state, name)
            renamed = [user for user in users if account and name in user.former and user.uid == account.pw_uid]
            if account and renamed:
                restrict(account, renamed[0])
            else:
                revoke(state, name)
    for name, gid in declaration.entries("group", 2):
        with state.step("group", name):
            reserve_ids("GID_MAX", int(gid))
            reserve_ids("UID_MAX", min([user.uid or 60000 for user in users], default=60000))
            if run("getent", "group", name, ok=(0, 2)).split(":")[2:3] != [gid]:
                run("groupadd", "-g", gid, name)
    for user in users:
        if WITH_LIVE and not user.sudo and lacks_filter(state) and expiry(user.name) in ([], ["1"]):
            continue
        with state.step("user", user.name):
            create(state, declaration, user)
        with state.step("user", user.name):
            account = managed_account(state, user.name)
            if account and user.uid in (None, account.pw_uid):
                update(declaration, user)
            elif account:
                restrict(account, user)
    with state.step("accounts"):
        add_subordinate_ids(declaration)
        if declaration.entries("package " + AGENT):
            create_agent_account()
