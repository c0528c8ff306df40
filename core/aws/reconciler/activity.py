# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Measures whether anyone or anything is working on the instance."""

import glob
import os
import re
import time
from contextlib import suppress

from .jupyter import has_active_kernel
from .system import read, run

# Averages over one sample. CPU counts cores, because one busy core is a tiny share of a large instance.
BUSY_CORES = 0.1
BUSY_DISK = 200_000  # bytes a second
BUSY_NETWORK = 10_000
BUSY_GPU = 5  # percent
PACKAGE_MANAGERS = ("apt", "apt-get", "dpkg", "dnf", "dnf-3", "yum", "rpm")


def is_person(uid: int) -> bool:
    return 1000 <= uid != 65534


def terminals() -> list[str]:
    return glob.glob("/dev/pts/[0-9]*")


def write_to(devices: list[str], text: str) -> None:
    """Unlike `wall`, this also reaches shells without a login record. A terminal that is paused is skipped."""
    for path in devices:
        with suppress(OSError), open(os.open(path, os.O_WRONLY | os.O_NONBLOCK | os.O_NOCTTY), "wb", 0) as device:
            device.write(f"\r\n{text}\r\n".encode())


class Sample:
    """The kernel's counters at one moment."""

    def __init__(self) -> None:
        self.time = time.monotonic()
        ticks = os.sysconf("SC_CLK_TCK")
        # The watch and the programs that it runs are no load.
        self.cpu = sum(map(int, read("/proc/stat").split()[1:4])) / ticks - sum(os.times()[:4])
        disks = [read(path).split() for path in glob.glob("/sys/block/[nsvx]*/stat")]  # not loop, dm or zram
        self.disk = 512 * sum(int(words[2]) + int(words[6]) for words in disks)
        cards = [line.replace(":", " ").split() for line in read("/proc/net/dev").splitlines()[2:]]
        self.network = sum(int(words[1]) + int(words[9]) for words in cards if words[0] != "lo")
        # Reading from a terminal sets its access time. Output does not, so `top` or a clock keeps nothing running.
        self.typed: set[tuple[str, float]] = set()
        for path in terminals():
            with suppress(FileNotFoundError):
                self.typed.add((path, os.stat(path).st_atime))
        self.names: set[str] = set()
        self.user_cpu: dict[tuple[str, str], float] = {}
        self.written: set[tuple[str, str]] = set()
        self.notebooks: list[tuple[int, str]] = []
        for path in glob.glob("/proc/[0-9]*"):
            with suppress(FileNotFoundError, ProcessLookupError, PermissionError, IndexError):  # it has just ended
                head, _, tail = read(path + "/stat").rpartition(")")
                self.names.add(head.partition("(")[2])
                words = tail.split()
                if is_person(os.stat(path).st_uid):
                    self.user_cpu[path, words[19]] = sum(map(int, words[11:15])) / ticks
                    # This counts only what goes to a file system, not to a terminal or a socket.
                    self.written.update((path, count) for count in re.findall(r"\nwrite_bytes: ([1-9]\d*)", read(path + "/io")))
                    if re.search("jupyter|notebook", read(path + "/cmdline")):
                        self.notebooks.append((os.stat(path).st_uid, path[6:]))


def is_gpu_busy() -> bool:
    if not glob.glob("/dev/nvidia[0-9]*"):
        return False
    loads = run("timeout", 20, "nvidia-smi", "--query-gpu=utilization.gpu", "--format=csv,noheader,nounits").split()
    return max(map(int, loads)) >= BUSY_GPU


def work_of_people(before: Sample, now: Sample) -> str:
    """One sample of this is work."""
    if now.typed - before.typed:
        return "terminal"
    if sum(used - before.user_cpu.get(key, 0) for key, used in now.user_cpu.items()) >= BUSY_CORES * (now.time - before.time):
        return "cpu"
    since = time.time() - (time.monotonic() - before.time)
    return "notebook" if any(has_active_kernel(uid, pid, since) for uid, pid in now.notebooks) else ""


def machine_load(before: Sample, now: Sample) -> str:
    """This may be a job in a container or a service, or only a timer of the system."""
    seconds = now.time - before.time
    if now.cpu - before.cpu >= BUSY_CORES * seconds:
        return "cpu"
    if now.disk - before.disk >= BUSY_DISK * seconds:
        return "disk"
    return "network" if now.network - before.network >= BUSY_NETWORK * seconds else ""


def is_being_maintained(now: Sample) -> bool:
    """Taking a lock to test it could keep `userdata` from starting, so this reads the kernel's list."""
    held = read("/proc/locks")
    for path in glob.glob("/run/csis/*"):
        with suppress(FileNotFoundError):
            facts = os.stat(path)
            if f" {os.major(facts.st_dev):02x}:{os.minor(facts.st_dev):02x}:{facts.st_ino} " in held:
                return True
    return bool(now.names.intersection(PACKAGE_MANAGERS))
