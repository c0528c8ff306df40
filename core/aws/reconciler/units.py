# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The systemd units of the reconciler."""

from .parts import WITH_LIVE
from .system import PROGRAM, run, write

REPEATS = "[Service]\nRestartForceExitStatus=75 SIGALRM\nRestartSec=30\nKillMode=process"


def install_unit(name: str, settings: str, program: str = PROGRAM) -> None:
    write(
        f"/etc/systemd/system/csis-{name}.service",
        f"[Unit]\nWants=network-online.target\nAfter=network-online.target\n{settings}\nExecStart={program} {name}\n"
        "StandardOutput=journal+console\n[Install]\nWantedBy=multi-user.target\n",
    )


def enable(*units: str) -> None:
    """A reload of systemd can take the GPU from running containers, so it happens only after a unit has changed."""
    is_current = WITH_LIVE and "yes" not in run("systemctl", "show", "-p", "NeedDaemonReload", *units)
    run("systemctl", "enable", *(["--no-reload"] if is_current else []), *units)


def install_units() -> None:
    """The first unit runs before anyone can log in. The second does the rest, and repeats until nothing fails."""
    install_unit("logins", "Before=systemd-user-sessions.service ssh.service sshd.service\n[Service]\nType=oneshot\nTimeoutStartSec=180")
    install_unit("reconcile", "After=csis-logins.service\n" + REPEATS)
    enable("csis-logins", "csis-reconcile")
