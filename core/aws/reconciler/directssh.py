# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Protects an instance whose SSH port is open to the internet: no passwords, and no login before the accounts are current."""

import glob
import os
import re

from .accounts import KEYS, expiry, managed_account
from .declaration import Declaration
from .state import State
from .system import Problem, Waiting, read, run, write

SSHD_CONFIG = "/etc/ssh/sshd_config"
SSH_DROP_IN = SSHD_CONFIG + ".d/00-csis-ssh.conf"
# sshd refuses every key while it cannot read its list of revoked keys, and each boot starts without that file.
LOGINS_OPEN = "/run/csis-logins-open"
CURRENT = "/run/csis/current"  # the declaration was fetched or delivered in this boot
NO_PASSWORDS = {"AuthenticationMethods": "publickey", "PasswordAuthentication": "no", "KbdInteractiveAuthentication": "no"}
OWN_BLOCK = "(?s)# csis begin\n.*?# csis end\n"


def foreign_sshd_text() -> str:
    paths = [*sorted(glob.glob(SSHD_CONFIG + ".d/*.conf")), SSHD_CONFIG]
    return re.sub(OWN_BLOCK, "", "\n".join(map(read, paths)))


def sshd_settings(user: str) -> list[str]:
    os.makedirs("/run/sshd", exist_ok=True)
    text = run("sshd", "-T", "-C", f"user={user},host=csis,addr=192.0.2.1")
    return re.sub(r"(?m)^\S+", lambda name: name[0].lower(), text).split("\n")  # OpenSSH 10.4 prints mixed case


def overridden_setting(declaration: Declaration, wanted: dict[str, str]) -> str:
    """Only another Match block can make the result differ between users."""
    differs = re.search(r"(?im)^\s*match\b", foreign_sshd_text())
    for user in ["root", *(declaration.users if differs else [])]:
        found = sshd_settings(user)
        for name, value in wanted.items():
            if f"{name.lower()} {value}" not in found:
                return f"{name} for {user}"
    return ""


def write_sshd_block(state: State, declaration: Declaration, wanted: dict[str, str]) -> None:
    """A Match block wins over every plain setting, such as one in an image's own drop-in file."""
    block = "# csis begin\nMatch all\n" + "".join(f"{name} {value}\n" for name, value in wanted.items()) + "# csis end\n"
    config = read(SSHD_CONFIG)
    is_appended = re.search(OWN_BLOCK, config)
    if read(SSH_DROP_IN) == block and (not is_appended or block in config) and not overridden_setting(declaration, wanted):
        return
    state.sshd = False  # so that it is reloaded
    state.save()
    write(SSH_DROP_IN, block)
    if is_appended or overridden_setting(declaration, wanted):  # this sshd reads no drop-in files
        write(SSHD_CONFIG, re.sub(OWN_BLOCK, "", config).rstrip("\n") + "\n" + block, 0o600)
    check_sshd(declaration, wanted)


def check_sshd(declaration: Declaration, wanted: dict[str, str]) -> None:
    overridden = overridden_setting(declaration, wanted)
    if overridden:
        raise Problem(f"a Match block in the configuration of sshd overrides {overridden}; remove it")


def keeps_revoked_access(state: State, declaration: Declaration) -> str:
    """The name of an account that the pass could not restrict. A renamed one may still have its former name."""
    owners = {name: user for user in declaration.users.values() for name in user.former}
    owners.update(declaration.users)
    for name in state.users:
        account = managed_account(state, name)
        if set(read(KEYS + name).splitlines()) - set(owners[name].keys if name in owners else []):
            return name
        if name not in owners and account and account.pw_uid >= 1000 and expiry(name) != ["1"]:
            return name
    return ""


def open_logins(state: State, declaration: Declaration) -> None:
    if os.path.lexists(LOGINS_OPEN):
        return
    if not os.path.exists(CURRENT):
        raise Waiting("logins stay closed until the accounts can be fetched")
    name = keeps_revoked_access(state, declaration)
    if name:
        raise Waiting("logins stay closed until access is revoked for " + name)
    # A list that an administrator has configured stays in effect.
    lists = re.findall(r"(?im)^\s*revokedkeys\s+(/\S+)", foreign_sshd_text())
    os.symlink((lists + ["/dev/null"])[0], LOGINS_OPEN)


def reconcile_ssh(state: State, declaration: Declaration) -> None:
    """Passwords stay off when the entry is removed."""
    if declaration.entries("ssh"):
        with state.step("ssh"):
            open_logins(state, declaration)
        with state.step("ssh"):
            write_sshd_block(state, declaration, dict(NO_PASSWORDS, RevokedKeys=LOGINS_OPEN))
    elif LOGINS_OPEN in read(SSH_DROP_IN):
        with state.step("ssh"):
            write_sshd_block(state, declaration, NO_PASSWORDS)


def confirm_ssh(state: State, declaration: Declaration) -> str:
    """Returns the host's public key if all of it is in effect."""
    check_sshd(declaration, dict(NO_PASSWORDS, RevokedKeys=LOGINS_OPEN))
    if not state.sshd:
        raise Problem("sshd has not been reloaded")
    if not os.path.exists(LOGINS_OPEN):
        raise Waiting("logins are closed")
    paths = [line[8:] + ".pub" for line in sshd_settings("root") if line.startswith("hostkey ")]
    keys = sorted(filter(None, map(read, paths)), key=lambda key: "ed25519" not in key.split()[0])
    if not keys:
        raise Problem("sshd has no public host key")
    return " ".join(keys[0].split()[:2])
