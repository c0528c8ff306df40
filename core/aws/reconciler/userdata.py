# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the end of the launch script, with the instance's `userdata`, at most once."""

import fcntl
import glob
import os
import subprocess
import time
from contextlib import suppress

from .state import State
from .system import STATE, lock, read, write


def wait_for_rpm() -> None:
    """SSM scans a new instance for patches, and dnf fails instead of waiting for that lock."""
    for path in glob.glob("/var/lib/rpm/.rpm.lock"):
        with open(path, "a") as file:
            fcntl.lockf(file, fcntl.LOCK_EX)


def run_userdata() -> None:
    with suppress(BlockingIOError), lock("userdata", fcntl.LOCK_NB):
        if read(STATE + "userdata.result") != "waiting":
            return
        wait_for_rpm()
        write(STATE + "userdata.result", "started")
        environment = dict(os.environ, HOME="/root", USER="root", GID=State().gid)
        code = subprocess.call(["bash", "-euo", "pipefail", STATE + "userdata"], stdin=subprocess.DEVNULL, env=environment)
        if code:
            write(STATE + "launch-failed", f"csis-launch: FAILED: userdata exited with code {code}\n")
        else:
            write(STATE + "launch-applied", time.strftime("%FT%TZ\n", time.gmtime()))
        write(STATE + "userdata.result", str(code))
