# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Fetches the complete program, checks its digest and starts it."""

import gzip
import json
import os
import re
import sys
import time
from contextlib import suppress

from .fetch import fetch
from .launch import FIRST_BOOT, LAUNCH_INPUT, save_launch_input
from .packages import AGENT, has_command, install_from, start_agent
from .parts import COMPLETE_DIGEST
from .system import PROGRAM, RETRY, STATE, Problem, digest, install_program, lock, prepare_process, read, run, try_run, wait_limit, write
from .units import REPEATS, install_unit


def load(declaration: str) -> None:
    name = re.findall("(?m)^program (.*)", declaration)[0]
    program = os.fsdecode(gzip.decompress(fetch(name)[0]))
    if digest(program) != COMPLETE_DIGEST:
        raise Problem(name + (" has another digest" if program else " is not in Parameter Store"))
    with lock("state"):
        if os.path.exists(LAUNCH_INPUT):
            install_program(program)


def install_agent(declaration: str) -> None:
    """Through the agent, an apply can bring the program to an instance that cannot fetch it."""
    for source in re.findall(f"(?m)^package {AGENT} (.*)", declaration):
        with suppress(Exception), lock("packages"):
            if not has_command(AGENT):
                try_run("dpkg", "--force-confold", "--configure", "-a")  # after an interruption
                try_run("apt-get", "-qq", "update")
                install_from(source)
            start_agent()


def wait_for_program() -> None:
    end = wait_limit(300)
    for text in iter(lambda: read(LAUNCH_INPUT), ""):
        declaration = json.loads(text)[0].split(FIRST_BOOT)[0]
        try:
            return load(declaration)
        except Exception as error:
            message = f"csis-launch: FAILED: cannot fetch the reconciler: {error}\n"
        install_agent(declaration)
        if time.monotonic() > end and os.path.exists(LAUNCH_INPUT):
            write(STATE + "launch-failed", message)
            os.write(2, os.fsencode(message))
            run("systemctl", "start", "--no-block", "csis-loader")
            sys.exit(RETRY)
        time.sleep(3)


if __name__ == "__main__":
    prepare_process()
    if "launch" in sys.argv:
        save_launch_input()
        install_unit("loader", f"ConditionPathExists={LAUNCH_INPUT}\n{REPEATS}", sys.argv[0])
        run("systemctl", "enable", "csis-loader")
    elif not os.path.exists(LAUNCH_INPUT):
        sys.exit()
    wait_for_program()
    os.execl(PROGRAM, PROGRAM, "first-boot")
