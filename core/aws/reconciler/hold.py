# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`csis-hold`, with which any user keeps the instance running.

A hold is a file whose modification time is its end. Root never opens one, so its contents and its type cannot matter.
"""

import glob
import json
import os
import re
import sys
import tempfile
import time
from contextlib import suppress

from .system import read, remove

IDLE = "/run/csis-idle/"
LONGEST_HOLD = 7 * 86400


def holds() -> list[tuple[float, int, str]]:
    """The end, the owner and the file of each hold, the latest last."""
    found = []
    for path in glob.glob(IDLE + "holds/*"):
        with suppress(FileNotFoundError):
            facts = os.lstat(path)
            found.append((min(facts.st_mtime, facts.st_ctime + LONGEST_HOLD), facts.st_uid, path))
    return sorted(found)


def held_until() -> float:
    return max([end for end, _, _ in holds() if end > time.time()], default=0)


def utc(seconds: float) -> str:
    return time.strftime("%FT%TZ", time.gmtime(seconds))


def hold_command(arguments: list[str]) -> None:
    match = re.fullmatch(r"(\d{1,6})([mhd])|off|", " ".join(arguments))
    seconds = int(match[1]) * {"m": 60, "h": 3600, "d": 86400}[match[2]] if match and match[1] else 0
    if not match or seconds > LONGEST_HOLD:
        sys.exit("usage: csis-hold [DURATION | off]\nKeeps this instance running for DURATION, such as 90m, 8h or 2d. The limit is 7d.")
    minutes = json.loads(read(IDLE + "status") or "{}").get("minutes")
    if not os.path.isdir(IDLE + "holds"):
        sys.exit("csis-hold: idle stop is not running on this instance")
    own = [path for _, uid, path in holds() if uid == os.getuid()] if arguments else []
    if seconds:
        descriptor, path = tempfile.mkstemp(dir=IDLE + "holds")
        os.close(descriptor)
        os.utime(path, (0, time.time() + seconds))
    remove(*own)
    print(f"This instance stops after {minutes} idle minutes." if minutes else "This instance does not stop when it is idle.")
    print(f"A hold keeps it running until {utc(held_until())}." if held_until() else "There is no hold.")
