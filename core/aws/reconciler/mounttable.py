# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What is mounted, and /etc/fstab."""

import os
import re

from .declaration import Mount
from .disks import find_disk, partitions
from .system import read, resolve, try_run, write


def unescape(field: str) -> str:
    return re.sub(r"\\(\d{3})", lambda match: chr(int(match[1], 8)), field)


def mount_entry(path: str) -> list[str]:
    """The fields of the mount that a path really leads to. Empty unless the path is its mount point."""
    try:
        descriptor = os.open(path, os.O_PATH)
    except FileNotFoundError:
        return []
    number = re.findall(r"mnt_id:\s*(\d+)", read(f"/proc/self/fdinfo/{descriptor}"))
    os.close(descriptor)
    for line in read("/proc/self/mountinfo").split("\n"):
        words = line.split(" ")
        if words[:1] == number and unescape(words[4]) == path:
            return words
    return []


def mounted_at(path: str) -> list[str]:
    """Its type and source."""
    return mount_entry(path)[-3:-1]


def is_line_for(line: str, path: str) -> bool:
    words = line.split()
    return len(words) > 3 and words[0][0] != "#" and resolve(unescape(words[1])) == path


def fstab_line(path: str) -> str:
    return next((line for line in read("/etc/fstab").split("\n") if is_line_for(line, path)), "")


def set_fstab_line(path: str, source: str = "", rest: str = "") -> None:
    """Without a source, it removes the line."""
    lines = [line for line in read("/etc/fstab").splitlines() if not is_line_for(line, path)]
    if source:
        escaped = re.sub(r"[ \t\\]", lambda match: "\\" + format(ord(match[0]), "03o"), path)
        lines.append(f"{source} {escaped} {rest}")
    write("/etc/fstab", "".join(line + "\n" for line in lines))
    try_run("systemctl", "daemon-reload")  # or an older systemd unmounts the next volume at this path


def has_efs_line(mount: Mount) -> bool:
    words = set(re.split(r"[\s,]", fstab_line(mount.path)))
    return {mount.source + ":/", "accesspoint=" + mount.via} <= words or f"{mount.source}.{mount.flag}:{mount.via}" in words


def is_mounted(mount: Mount) -> bool:
    found = mounted_at(mount.path)
    if not found:
        return False
    if mount.kind == "efs":  # the kernel sees only the local end of its TLS tunnel
        return has_efs_line(mount)
    disk = find_disk(mount)
    return bool(disk) and os.path.realpath(found[1]) in [disk, *partitions(disk)]
