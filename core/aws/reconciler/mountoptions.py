# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The options of a mount that the declaration decides: read-only, and quotas."""

from .declaration import Declaration, Mount
from .mounttable import fstab_line, mount_entry, set_fstab_line
from .state import State
from .system import Problem, Waiting, run

# Runs a command while a read-only file system is writable for that command alone.
WITH_WRITES = 'mount -i -o remount,rw "$0" && "$@"; code=$?; mount -i -o remount,ro "$0"; exit $code'


def mount_options(path: str) -> list[str]:
    """Those of the mount point, which begin with `ro` or `rw`, and then those of its file system."""
    words = mount_entry(path)
    return f"{words[5]},{words[-1]}".split(",") if words else []


def set_fstab_option(path: str, option: str, is_on: bool) -> None:
    source, _, kind, options, *rest = fstab_line(path).split()
    if is_on != (option in options.split(",")):
        kept = [one for one in options.split(",") if one != option]
        set_fstab_line(path, source, " ".join([kind, ",".join([*kept, option] if is_on else kept), *rest]))


def read_only_storages(declaration: Declaration) -> dict[str, Mount]:
    paths = dict(declaration.entries("storage", 2))
    return {name: mount for (name,) in declaration.entries("readonly") for mount in declaration.mounts if mount.name == paths[name]}


def stays_read_only(state: State, declaration: Declaration, mount: Mount) -> bool:
    """A volume that has just been formatted is set up first."""
    volume = state.volumes[mount.source]
    return mount in read_only_storages(declaration).values() and (volume["stage"] != "formatted" or "ready" in volume)


def prepare_options(state: State, declaration: Declaration, mount: Mount) -> str:
    """Puts them in /etc/fstab before the storage is mounted, and returns all its options."""
    volume = state.volumes[mount.source]
    if stays_read_only(state, declaration, mount):
        volume["read_only"] = True
        state.save()
    if volume.get("read_only"):
        set_fstab_option(mount.path, "ro", stays_read_only(state, declaration, mount))
    if mount.path == "/home" and " xfs " in fstab_line("/home") and declaration.entries("limit home"):
        set_fstab_option("/home", "usrquota", True)
    return fstab_line(mount.path).split()[3]


def switch_read_only(state: State, declaration: Declaration, mount: Mount) -> None:
    """A mount that an administrator has made read-only stays so."""
    wanted, volume = stays_read_only(state, declaration, mount), state.volumes[mount.source]
    if not wanted and not volume.get("read_only"):
        return
    prepare_options(state, declaration, mount)
    mode = "ro" if wanted else "rw"
    if mount_options(mount.path)[0] != mode:
        flags, source = mount_entry(mount.path)[5][2:], mount_entry(mount.path)[-2]
        try:  # with a source, mount ignores /etc/fstab, whose options NFS may have negotiated down
            run("mount", "-i", "-o", f"remount,{mode}{flags}", source, mount.path)
        except Problem as error:
            raise Waiting("it becomes read-only once no program has a file open for writing") if "busy" in str(error) else error from None
    volume["read_only"] = wanted


def writable_runner(state: State, mount: Mount) -> list[str]:
    """What goes before a command that has to write to the storage."""
    return ["unshare", "-m", "sh", "-c", WITH_WRITES, mount.path] if state.volumes[mount.source].get("read_only") else []
