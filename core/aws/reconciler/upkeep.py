# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The program for idle stop and security updates. It does not fit in the launch script, so a live update installs it."""

import sys

from .hold import hold_command
from .idle import watch_idle
from .system import prepare_process
from .updates import update_system

if __name__ == "__main__":
    prepare_process()
    if sys.argv[1:] == ["--watch"]:
        watch_idle()
    elif sys.argv[1:] == ["--update"]:
        sys.exit(update_system())
    else:
        hold_command(sys.argv[1:])
