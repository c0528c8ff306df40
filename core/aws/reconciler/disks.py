# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds, formats and grows EBS volumes."""

import glob
import os
import re
import shutil
import zlib

from .declaration import Mount
from .state import State
from .system import Problem, Waiting, read, run, try_run

BLOCK = "/sys/class/block/"


def find_disk(mount: Mount) -> str:
    """Empty if the volume is not attached."""
    serial = mount.source.replace("-", "")
    for node in glob.glob(BLOCK + "nvme*n1"):
        if read(node + "/device/serial").strip() == serial:
            return "/dev/" + os.path.basename(node)
    link = "/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_" + serial
    if os.path.exists(link):
        return os.path.realpath(link)
    # Xen shows no volume IDs. Elsewhere, this name is a link that may lead to any volume.
    return mount.via if os.path.exists(mount.via) and not os.path.islink(mount.via) else ""


def partitions(disk: str) -> list[str]:
    return ["/dev/" + path.split("/")[-2] for path in glob.glob(BLOCK + os.path.basename(disk) + "/*/partition")]


def probe(device: str) -> dict[str, str]:
    """The noise of a new encrypted volume can pass for an Atari partition table, which has no signature."""
    return dict(re.findall(r"(?m)^(\w*(?:TYPE|UUID|USAGE))=(?!atari)(.*)", run("blkid", "-p", "-o", "export", device, ok=(0, 2))))


def looks_unused(disk: str) -> bool:
    """A new volume reads as zeros or, if it is encrypted, as noise. A damaged file system reads as neither."""
    kinds = set()
    with open(disk, "rb") as file:
        size = file.seek(0, os.SEEK_END)
        for part in range(16):
            file.seek(size // 16 * part)
            data = file.read(1 << 18)
            kinds.add(data.count(0) == len(data))
            if data.strip(b"\0") and len(zlib.compress(data, 1)) < len(data):
                return False
    return len(kinds) == 1


def format_if_new(state: State, mount: Mount, disk: str) -> None:
    """The stage of a volume leads from "" through "formatting" to "formatted", or to "used". It never goes back."""
    volume = state.volumes[mount.source]
    with open(disk, "rb") as file:
        head = file.read(512)
    is_unfinished = not probe(disk) or (head[:4] == b"XFSB" and head[126])  # mkfs.xfs clears that flag last
    if not volume["stage"]:
        if is_unfinished and not (mount.flag == "new" and looks_unused(disk)):
            return
        if is_unfinished:
            state.require("mkfs.xfs")
        volume["stage"] = "formatting" if is_unfinished else "used"
        state.save()
    if volume["stage"] == "formatting" and mount.flag == "new":
        if is_unfinished:
            run("mkfs.xfs", "-f", disk)
        volume["stage"] = "formatted"
        state.save()


def find_file_system(state: State, mount: Mount) -> tuple[str, dict[str, str]]:
    disk = find_disk(mount)
    if not disk:
        raise Waiting(f"volume {mount.source} is not attached")
    format_if_new(state, mount, disk)
    found = [(device, probe(device)) for device in ("PTTYPE" in probe(disk) and partitions(disk)) or [disk]]
    # A root volume also has a small partition for the firmware.
    usable = [one for one in found if one[1].get("USAGE") == "filesystem" and (one[1]["TYPE"] != "vfat" or len(found) == 1)]
    if len(usable) == 1:
        return usable[0]
    if probe(disk):
        kinds = ", ".join(facts.get("TYPE", "a partition") for _, facts in found)
        raise Problem(f"volume {mount.source} holds {kinds}; only a single file system can be mounted")
    raise Problem(
        f"volume {mount.source} has no readable file system and may hold data, so it was not formatted; "
        f"take a snapshot and run `xfs_repair {disk}`, or `mkfs.xfs {disk}` if it is empty"
    )


def make_uuid_unique(device: str, facts: dict[str, str], path: str) -> None:
    """A restored volume has the UUID of its original."""
    if len(run("blkid", "-c", "/dev/null", "-o", "device", "-t", "UUID=" + facts["UUID"], ok=(0, 2)).split()) < 2:
        return
    if facts["TYPE"] == "xfs":
        run("unshare", "-m", "mount", "-o", "nouuid", device, path)  # replays the log
        run("xfs_admin", "-U", "generate", device)
    else:
        run("e2fsck", "-fp", device, ok=(0, 1))
        run("tune2fs", "-U", "random", device)
    facts.update(probe(device))
    try_run("udevadm", "trigger", "-w", device)


def grow(state: State, key: str, path: str, kind: str, *runner: str) -> None:
    """Grows a file system to fill its disk, and remembers that size in GiB. It is -1 if that must be done by hand."""
    number = os.stat(path).st_dev
    node = os.path.realpath(f"/sys/dev/block/{os.major(number)}:{os.minor(number)}")
    partition = read(node + "/partition").strip()
    disk = os.path.dirname(node) if partition else node
    volume = state.volumes.setdefault(key, {})
    if kind not in ("xfs", "ext3", "ext4") or os.path.exists(node + "/dm") or (partition and not shutil.which("growpart")):
        volume["size"] = -1
        return
    size = int(read(disk + "/size")) >> 21
    if volume.get("size") != size:
        if partition:  # the root volume may be full, and code 1 means that there is nothing to grow
            run("env", "TMPDIR=/dev/shm", "growpart", "/dev/" + os.path.basename(disk), partition, ok=(0, 1))
        run(*runner, *(["xfs_growfs", "-d", path] if kind == "xfs" else ["resize2fs", "/dev/" + os.path.basename(node)]))
        volume["size"] = size
