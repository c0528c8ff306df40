# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the CLI on a terminal, as a person would."""

import contextlib
import fcntl
import os
import pty
import re
import subprocess
import termios

from support import PROGRAM

COLUMNS = 120


def rows_of(screen):
    """A long line wraps."""
    return sum(max(1, -(-len(line) // COLUMNS)) for line in screen.splitlines())


def take_terminal():
    """Makes the process the terminal's foreground job, as a shell does."""
    os.setsid()
    fcntl.ioctl(0, termios.TIOCSCTTY, 0)


def on_terminal(test, *arguments, answers=(), code=0):
    """Types each answer when its question appears. Returns what stays on the screen."""
    command = [PROGRAM, *arguments]
    ours, theirs = pty.openpty()
    termios.tcsetwinsize(theirs, (50, COLUMNS))
    streams = dict.fromkeys(["stdin", "stdout", "stderr"], theirs)
    shown, answers = b"", list(answers)
    with subprocess.Popen(command, cwd=test.project, env=test.env | {"TERM": "xterm"}, preexec_fn=take_terminal, **streams) as process:
        os.close(theirs)
        with contextlib.suppress(OSError):
            while chunk := os.read(ours, 4096):
                shown += chunk
                if re.search(rb"(\[y/N\]|\]: |Type [^\r\n]*[:.])(\s|\x1b\[K)*\Z", shown):
                    os.write(ours, (answers.pop(0) if answers else "\x04").encode() + b"\n")
                    shown += b"\x1b[0m"
    os.close(ours)
    screen = "\n".join(line.rpartition("\r")[2] for line in re.sub(r"\x1b\[\d*[mK]", "", shown.decode()).split("\r\n"))
    test.assertEqual((process.returncode, answers), (code, []), screen)
    return screen
