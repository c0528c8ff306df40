# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Ends the login of a user whose last day is over."""

import os
import time
from contextlib import suppress

from .accounts import KEYS, expiry, managed_account
from .declaration import Declaration
from .revocation import revoke_grants
from .state import State
from .system import PROGRAM, is_active, read

SECONDS_BETWEEN_ATTEMPTS = 600  # a pass in every minute would look like work to idle stop


def are_last_days_watched() -> bool:
    """An earlier version of the installed program ignores the entry `until`."""
    return "def end_due_logins(" in read(PROGRAM) and is_active("csis-idle")


def has_access_left(state: State, name: str) -> bool:
    has_failed = any(one["kind"] == "user" and one["name"] == name for one in state.problems)
    return has_failed or os.path.exists(KEYS + name) or (managed_account(state, name) is not None and expiry(name) != ["1"])


def end_due_logins(not_before: float) -> float:
    """The pass first fetches the declaration, which may have a later day. Returns `not_before` for the next call."""
    with suppress(Exception):
        state = State()
        declaration = Declaration(state.text)
        ended = set(declaration.everyone) - set(declaration.users)
        if not any(has_access_left(state, name) for name in ended):
            return 0
        if time.monotonic() >= not_before:
            not_before = time.monotonic() + SECONDS_BETWEEN_ATTEMPTS
            revoke_grants([])
    return not_before
