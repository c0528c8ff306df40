# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Commands, files and errors."""

import fcntl
import hashlib
import os
import subprocess
import sys
import time
from contextlib import suppress
from typing import IO

STATE = "/var/lib/csis/"
PROGRAM = "/usr/local/sbin/csis-reconcile"
RETRY = 75  # the exit code after which systemd starts a unit again


class Problem(Exception):
    """Something that is not as declared."""


class Waiting(Problem):
    """A problem that may go away by itself."""


def prepare_process() -> None:
    os.umask(0o22)
    os.chdir("/")
    os.environ["NEEDRESTART_SUSPEND"] = "1"  # or Ubuntu restarts services after apt, also the one that runs it
    os.environ["PATH"] = os.environ.get("PATH", "/usr/bin") + ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"


def run(*command: object, ok: tuple[int, ...] = (0,), error: type[Problem] = Problem, timed_out: str = "") -> str:
    """`timed_out` is the message if the command is `timeout`, and has ended its program."""
    environment = dict(os.environ, LC_ALL="C", DEBIAN_FRONTEND="noninteractive")
    process = subprocess.Popen(
        list(map(str, command)), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, env=environment
    )
    output, errors = map(os.fsdecode, process.communicate())
    if process.returncode not in ok:
        message = f"{command[0]} exited with code {process.returncode}: " + " ".join((errors or output).split())[-300:]
        raise error(timed_out if timed_out and process.returncode == 124 else message)
    return output


def try_run(*command: object) -> None:
    """For commands that only some systems have or need."""
    with suppress(Problem, OSError):
        run(*command)


def is_active(unit: str) -> bool:
    return run("systemctl", "is-active", unit, ok=(0, 3, 4)).strip() == "active"


def read(path: str) -> str:
    """Empty if the file does not exist. An unreadable file is an error."""
    with suppress(FileNotFoundError), open(path, "rb") as file:
        return os.fsdecode(file.read())
    return ""


def write(path: str, text: str, mode: int = 0o644) -> None:
    """Replaces a file atomically unless it has that text already."""
    if os.path.exists(path) and read(path) == text:
        return
    directory = os.path.dirname(path)
    os.makedirs(directory, exist_ok=True)
    with open(path + ".csis~", "wb") as file:
        os.chmod(file.name, mode)
        file.write(os.fsencode(text))
        file.flush()
        os.fsync(file)
    os.rename(file.name, path)
    descriptor = os.open(directory, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def write_keys(path: str, text: str, mode: int = 0o644) -> None:
    """On a full disk it reuses the file's own blocks, because a revoked key must not stay."""
    try:
        write(path, text, mode)
    except OSError:
        if not os.path.exists(path):
            raise
        with open(path, "r+b") as file:
            file.write(os.fsencode(text))
            file.truncate()


def install_program(source: str) -> bool:
    """Whether it is new. Users run it too, as `csis-hold`."""
    text = f"#!{sys.executable} -I\n{source}"
    is_new = read(PROGRAM) != text
    write(PROGRAM, text, 0o755)
    return is_new


def is_full(path: str, mebibytes: int = 8) -> bool:
    facts = os.statvfs(path)
    return facts.f_bavail * facts.f_frsize < mebibytes << 20


def wait_limit(seconds: int) -> float:
    """When to give up, by the monotonic clock."""
    return time.monotonic() + int(os.environ.get("CSIS_MOUNT_WAIT", seconds))


def remove(*paths: str) -> None:
    for path in paths:
        with suppress(FileNotFoundError):
            os.remove(path)


def lock(name: str, flags: int = 0) -> IO[str]:
    """Held until the file is closed. Other users cannot open it, so they cannot hold up their own removal."""
    os.makedirs("/run/csis", 0o700, exist_ok=True)
    file = open("/run/csis/" + name, "w")
    fcntl.flock(file, fcntl.LOCK_EX | flags)
    return file


def digest(text: str) -> str:
    return hashlib.sha256(os.fsencode(text)).hexdigest()


def resolve(path: str) -> str:
    """Like realpath(), which would hang on a file system whose server does not answer."""
    try:
        descriptor = os.open(path, os.O_PATH)
    except OSError:
        parent, name = os.path.split(os.path.abspath(path))
        return os.path.join(resolve(parent), name)
    path = os.readlink(f"/proc/self/fd/{descriptor}")
    os.close(descriptor)
    return path


def is_within(path: str, directory: str) -> bool:
    return (path + "/").startswith(directory + "/")
