# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Lets many people log in at once from one address, as all tunnels of Session Manager and a class behind a router do."""

import re
import shutil

from .accounts import reload_sshd
from .directssh import SSHD_CONFIG, foreign_sshd_text, sshd_settings
from .system import read, write

CROWD_SETTINGS = {"MaxStartups": "200:30:400", "PerSourcePenalties": "no"}


def missing_crowd_settings() -> str:
    """An administrator's own value stays, and OpenSSH before 9.8 rejects PerSourcePenalties."""
    text = foreign_sshd_text()
    unset = [name for name in CROWD_SETTINGS if not re.search(f"(?im)^\\s*{name}\\b", text)]
    known = [line.split(" ")[0] for line in sshd_settings("root")] if unset and shutil.which("sshd") else []
    return "".join(f"{name} {CROWD_SETTINGS[name]}\n" for name in unset if name.lower() in known)


def admit_crowds() -> None:
    lines = missing_crowd_settings()
    if lines:
        has_drop_ins = re.search(r"(?im)^\s*include\s+\S*sshd_config\.d/", read(SSHD_CONFIG))
        path = SSHD_CONFIG + ".d/00-csis-crowds.conf" if has_drop_ins else SSHD_CONFIG
        write(path, lines + read(path), 0o600)
        reload_sshd()
