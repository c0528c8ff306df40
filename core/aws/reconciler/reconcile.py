# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""One pass over the declaration."""

import signal

from .accounts import configure_sshd, reconcile_accounts
from .declaration import Declaration
from .fetch import fetch
from .homes import reconcile_home
from .mounts import reconcile_mounts
from .mounttable import is_mounted
from .packages import AGENT, install, is_installed
from .state import State
from .system import PROGRAM, STATE, Waiting, lock, remove, run, try_run, write


def install_units() -> None:
    """The first unit runs before anyone can log in. The second does the rest, and repeats until nothing fails."""
    for name, text in (
        ("logins", "Before=systemd-user-sessions.service ssh.service sshd.service\n[Service]\nType=oneshot\nTimeoutStartSec=180"),
        ("reconcile", "After=csis-logins.service\n[Service]\nRestartForceExitStatus=75 SIGALRM\nRestartSec=30\nKillMode=process"),
    ):
        write(
            f"/etc/systemd/system/csis-{name}.service",
            f"[Unit]\nWants=network-online.target\nAfter=network-online.target\n{text}\nExecStart={PROGRAM} {name}\n"
            "StandardOutput=journal+console\n[Install]\nWantedBy=multi-user.target\n",
        )
    run("systemctl", "enable", "csis-logins", "csis-reconcile")


def refresh(state: State) -> bool:
    """Whether Parameter Store has a declaration."""
    with state.step("fetch"):
        text, published = fetch() if state.fetches else ("", 0)
        if text:
            state.offer(text, published)
            return True
    return False


def converge(state: State, with_mounts: bool = True) -> None:
    declaration = Declaration(state.text)
    with state.step("declaration"):
        state.save()
        if declaration.entries("partial"):
            raise Waiting("the accounts have not been fetched yet")
    # A section that is absent is not managed. It does not mean "remove everything".
    if declaration.entries("accounts") and not state.has_fixed_accounts():
        reconcile_accounts(state, declaration)
    if declaration.users:
        with state.step("sshd"):
            configure_sshd(state)
    if with_mounts and declaration.entries("mounts"):
        reconcile_mounts(state, declaration)
    mounted = set()
    for mount in declaration.mounts:
        with state.step("mount", mount.name):
            if is_mounted(mount):
                mounted.add(mount.path)
    # A renamed user leaves their old home before someone else with that name needs it.
    for user in sorted(declaration.users.values(), key=lambda user: not user.former):
        with state.step("user", user.name):
            signal.alarm(60)  # a home that hangs must not keep the lock
            reconcile_home(state, declaration, user, mounted)
    signal.alarm(0)


def describe(state: State) -> str:
    return "".join("csis-launch: FAILED: {kind} {name}: {message}\n".format(**problem) for problem in state.problems)


def finish(state: State) -> State:
    if state.first_boot:
        state.first_boot = any(problem["kind"] != "fetch" and problem["name"] != AGENT for problem in state.problems)
        if state.first_boot:
            write(STATE + "launch-failed", describe(state))
        else:
            remove(STATE + "launch-failed")
    state.save()
    return state


def reconcile(sent: tuple[str, float] | None = None) -> State:
    """`sent` is a declaration that came with a request. It counts only if none can be fetched."""
    with lock("state"):
        state = State()
        state.problems = []
        if not refresh(state) and sent:
            state.offer(*sent)
        outside = state.problems[:]
        packages = dict((command, source) for command, source in Declaration(state.text).entries("package", 2))
        if AGENT in packages and state.first_boot:
            try_run("systemctl", "enable", "--now", "--no-block", AGENT)
        converge(state)
        missing = [command for command in packages if not is_installed(command, packages[command])]
        if not missing:
            return finish(state)
        state.save()
    # Packages can take minutes. They come last, and do not hold up another pass that revokes access.
    state.problems = outside
    for command in missing:
        with state.step("package", command), lock("packages"):
            if not is_installed(command, packages[command]):
                install(command, packages[command])
            if command == AGENT:
                run("systemctl", "enable", "--now", "--no-block", AGENT)
    with lock("state"):
        state = State()
        state.problems = outside
        converge(state)
        return finish(state)
