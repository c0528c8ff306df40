# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The part of a report about people's last logins and the sizes of their homes. operations::PeopleReport reads it."""

import json
import time
from typing import Any

from .accounts import managed_account
from .declaration import Declaration
from .hold import utc
from .logins import recorded_logins
from .measuring import home_sizes
from .state import State


def describe_people(state: State, online: list[str], room: int) -> dict[str, Any]:
    """A row has a name, the minutes since the last login, the MiB of the home, the minutes since that was measured, and
    `s` if the home is on the file system `shared`. The rows that do not fit in `room` characters are left out.
    """
    declaration, logins, sizes, now = Declaration(state.text), recorded_logins(), home_sizes(), time.time()
    seen = dict(logins.get("seen", {}), **dict.fromkeys(online, now))
    shared = [mount for mount in declaration.mounts_above("/home")[-1:] if mount.kind == "efs"]
    rows: list[str] = []
    report = {"time": utc(now), "since": utc(logins["since"]) if logins else "", "rows": rows}
    report["shared"] = "".join(f"{mount.source}:{mount.via}" for mount in shared)
    room -= len(json.dumps(report))

    def minutes_since(when: float) -> str:
        return str(max(0, int(now - when) // 60)) if when else "-"

    for name, user in declaration.everyone.items():
        account, size = managed_account(state, name), sizes.get(name, {})
        last_login = max(seen.get(one, 0) for one in [name, *user.former] if one == name or one not in declaration.everyone)
        words = [name, minutes_since(last_login), str(size.get("mebibytes", "-")), minutes_since(size.get("time", 0))]
        if account and shared and declaration.mounts_above(account.pw_dir)[-1:] == shared:
            words.append("s")
        room -= len(" ".join(words)) + 3
        if room < 0:
            break
        rows.append(" ".join(words))
    return report
