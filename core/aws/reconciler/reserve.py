# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps room on the root volume, so that access can be revoked when users have filled it."""

import os
from contextlib import suppress

from .system import STATE, is_full, remove

RESERVE = STATE + "reserve"


def release_reserve() -> None:
    if is_full("/"):
        remove(RESERVE)


def keep_reserve() -> None:
    """While room is short, most of the reserve is left to the SSM agent, which cannot work without any."""
    with suppress(OSError), open(RESERVE, "ab") as file:
        os.posix_fallocate(file.fileno(), 0, (4 if is_full("/", 256) else 64) << 20)
