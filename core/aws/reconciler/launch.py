# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Takes the declaration and `userdata` from the launch script."""

import json
import os
import sys

from .accounts import adopt_baked_accounts
from .declaration import Declaration
from .parts import WITH_ACCOUNTS, WITH_LIVE
from .state import State
from .system import STATE, digest, read, remove, write
from .units import install_units
from .upkeepunits import install_upkeep

LAUNCH_INPUT = STATE + "launch-input"
FIRST_BOOT = "\n# first boot\n"


def save_launch_input() -> None:
    """It waits there until the complete program arrives, also over a reboot."""
    write(LAUNCH_INPUT, json.dumps([os.fsdecode(sys.stdin.buffer.read()), "fetch" in sys.argv, os.environ.get("GID", "")]), 0o600)


def begin_first_boot(state: State) -> None:
    if not os.path.exists(LAUNCH_INPUT):
        return
    text, fetches, gid = json.loads(read(LAUNCH_INPUT))
    if state.launch != digest(text):  # or else the launch script is run a second time
        # An image that was made from an instance has that instance's files.
        remove(STATE + "launch-applied")
        state.text, script = text.split(FIRST_BOOT, 1)
        write(STATE + "userdata", script, 0o600)
        write(STATE + "userdata.result", "waiting")
        state.launch, state.time, state.released = digest(text), 0, {}
        state.first_boot, state.fetches, state.gid = True, fetches, gid
        state.from_image = [mount.path for mount in Declaration(state.text).mounts]
        if WITH_ACCOUNTS:
            adopt_baked_accounts(state)
        state.save()
    install_units()
    if WITH_LIVE:
        install_upkeep(is_new=True)
    os.sync()
    remove(LAUNCH_INPUT)
