# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Mounts the declared storages."""

import glob
import os
import re
import struct
from contextlib import suppress

from .declaration import Declaration, Mount
from .disks import find_file_system, grow, make_uuid_unique, probe
from .homes import prepare_mount_in_home, restore_keys_of_image
from .mountoptions import prepare_options, switch_read_only, writable_runner
from .mounttable import fstab_line, has_efs_line, is_mounted, mounted_at, set_fstab_line
from .nfs import mount_helper, run_on_efs, set_up_nfs
from .parts import WITH_ACCOUNTS, WITH_EBS, WITH_EFS, WITH_LIVE
from .state import State
from .system import Problem, Waiting, is_within, read, run, try_run

ASIDE = ".before-mount"
SYSTEM = r"/((etc|s?bin|boot|lib\d*|usr/(s?bin|lib\w*|local/sbin)|var/lib/(amazon|cloud|csis|dpkg|rpm))(/.*)?|opt|tmp|usr(/\w+)?|var(/lib|/log|/tmp)?|)"


def seal(path: str) -> None:
    """While a storage is absent, writes fail instead of going to the root volume."""
    os.makedirs(path, exist_ok=True)
    if not mounted_at(path) and not os.listdir(path):
        try_run("chattr", "+i", path)


def services_in(path: str) -> list[str]:
    """Those that have a file open there. They would go on writing to the directory after it has moved."""
    found = set()
    for link in glob.glob("/proc/*/fd/*") + glob.glob("/proc/*/cwd"):
        with suppress(OSError):
            if is_within(os.readlink(link), path):
                groups = read("/proc/" + link.split("/")[2] + "/cgroup")
                found.update(re.findall(r"system.slice.*/((?!ssh|cloud-|csis-|.*ssm-agent)[^/\n]+\.service)", groups))
    return sorted(found)


def clear_mount_point(state: State, mount: Mount) -> None:
    path = mount.path
    if os.listdir(path):
        if not state.first_boot or path not in state.from_image or re.fullmatch(SYSTEM, path):
            raise Problem("it is not empty, and the mount would hide its files; move them or choose another mount_point")
        if path != "/home":
            state.notices[path + ASIDE] = "holds the files that the image had at that mount point"
        services = state.stopped.setdefault(path, services_in(path))
        state.save()
        if services:
            run("systemctl", "stop", *services)
        run("mv", "-T", path, path + ASIDE)
        seal(path)


def attach(state: State, declaration: Declaration, mount: Mount) -> None:
    path = mount.path
    # Users can write there.
    parents = ["/home", *(other.path for other in declaration.mounts)]
    if any(is_within(os.path.dirname(mount.name), parent) for parent in parents) and path != os.path.normpath(mount.name):
        raise Problem("it is behind a symbolic link; remove the link")
    found = mounted_at(path)
    if found:
        # Our own line shows that this is an earlier storage, or a volume that was detached while it was mounted.
        if not re.search("accesspoint=|noresvport,nosuid|nofail,x-systemd.growfs", fstab_line(path)):
            raise Problem("something else is mounted there; unmount it or choose another mount_point")
        run("umount", path)
    if WITH_ACCOUNTS:
        prepare_mount_in_home(state, declaration, path)
    seal(path)
    if WITH_EFS and mount.kind == "efs":
        state.require(mount_helper(mount))
        clear_mount_point(state, mount)
        if mount.via[0] == "/":
            set_up_nfs(state, declaration, mount)
        elif not has_efs_line(mount):
            iam = ",iam" if mount.flag == "iam" else ""
            set_fstab_line(path, mount.source + ":/", f"efs _netdev,tls,accesspoint={mount.via},nosuid,nodev,nofail{iam} 0 0")
    elif WITH_EBS:
        device, facts = find_file_system(state, mount)
        clear_mount_point(state, mount)
        if facts["UUID"] not in fstab_line(path):
            make_uuid_unique(device, facts, path)
        options = ensure_volume_line(path, facts)
    if WITH_LIVE:
        options = prepare_options(state, declaration, mount)
    try:
        if WITH_EFS and mount.kind == "efs":
            run_on_efs("mount", path)
        elif WITH_EBS:
            run("mount", "-o", options, device, path)
    except Problem:
        if not is_mounted(mount):  # systemd may have been faster
            raise


def ensure_volume_line(path: str, facts: dict[str, str]) -> str:
    """Returns the mount options. x-systemd.growfs also makes services wait for the mount at boot."""
    if facts["UUID"] not in fstab_line(path):
        set_fstab_line(path, "UUID=" + facts["UUID"], facts["TYPE"] + " defaults,nofail,x-systemd.growfs 0 2")
    return fstab_line(path).split()[3]


def copy_image_files(path: str) -> None:
    """Copies what the storage lacks. An entry appears under its name only when it is complete."""
    copy = path + "/.csis-" + os.uname().nodename
    for name in set(os.listdir(path + ASIDE)) - set(os.listdir(path)):
        run("rm", "-rf", copy)
        run("cp", "-aT", f"{path}{ASIDE}/{name}", copy)
        run("mv", "-T", copy, f"{path}/{name}", error=Waiting)  # another instance may be faster


def share(path: str) -> None:
    """A default ACL overrides the umask, so the group can edit what each member creates."""
    name, others = "system.posix_acl_default", os.stat(path).st_mode & 7
    with suppress(OSError):
        os.getxattr(path, name)
        return
    os.setxattr(path, name, struct.pack("<I" + "HHi" * 3, 2, 1, 7, -1, 4, 7, -1, 32, others, -1))


def set_up(state: State, declaration: Declaration, mount: Mount) -> None:
    """Runs once for each storage, so that it does not undo what an administrator changes later."""
    path, volume = mount.path, state.volumes[mount.source]
    is_new = volume["stage"] == "formatted"
    if state.first_boot and os.path.exists(path + ASIDE) and (is_new or path == "/home"):
        copy_image_files(path)
        if is_new:
            run("chown", "--reference", path + ASIDE, path)
            run("chmod", "--reference", path + ASIDE, path)
    if is_new:
        try_run("restorecon", "-R", path)
    if WITH_ACCOUNTS and state.first_boot and path == "/home" and declaration.entries("accounts"):
        restore_keys_of_image(state, declaration)
    if WITH_EFS and mount.kind == "efs":
        # An access point gives its mode only to a directory that it creates.
        if mount.mode == "2770" and os.stat(path).st_mode & 0o777 == 0o775:
            run("chmod", "o=", path)
        if path == "/home":
            run("chmod", "o+x", path)  # for administrators outside the group
            try_run("setsebool", "-P", "use_nfs_home_dirs", 1)
        return
    for group, gid in declaration.entries("owner", 2):
        directory = f"{path}/{group}"
        if os.path.islink(directory) or (path == "/home" and group in declaration.users):
            continue
        if volume.get("mounted") or not os.path.exists(directory):
            os.makedirs(directory, exist_ok=True)
            os.chown(directory, -1, state.gid_of(group, gid))
            os.chmod(directory, int(mount.mode, 8))
        share(directory)


def reconcile_mount(state: State, declaration: Declaration, mount: Mount) -> None:
    volume = state.volumes.setdefault(mount.source, {"stage": ""})
    if mount.path not in state.mounts:
        state.mounts.append(mount.path)
    if not is_mounted(mount):
        if state.released.get(mount.path, -1) >= state.time:
            return
        for parent in declaration.mounts_above(os.path.dirname(mount.path)):
            if not is_mounted(parent):
                raise Problem(f"{parent.name} is not mounted")
        volume["mounted"] = True  # by this program, not by an earlier version
        state.save()
        attach(state, declaration, mount)
        if not is_mounted(mount):  # with nofail, mount can succeed without doing anything
            raise Waiting("it is not mounted")
    if volume["stage"] != "formatted":
        volume["stage"] = "used"
    if WITH_EBS and mount.kind == "ebs":
        ensure_volume_line(mount.path, probe(mounted_at(mount.path)[1]))
    if WITH_LIVE:
        switch_read_only(state, declaration, mount)
    if volume.get("ready") != mount.path and not (WITH_LIVE and volume.get("read_only")):
        set_up(state, declaration, mount)
        volume["ready"] = mount.path
        if WITH_LIVE:
            switch_read_only(state, declaration, mount)
    # The group can write to /home, so only the sticky bit keeps its members from renaming each other's homes.
    if WITH_EFS and mount.kind == "efs" and mount.path == "/home" and not volume.get("sticky"):
        run("chmod", "+t", "/home")
        volume["sticky"] = True
    if state.stopped.get(mount.path):
        run("systemctl", "start", "--no-block", *state.stopped.pop(mount.path))
    if WITH_EBS and mount.kind == "ebs":
        grow(state, mount.source, mount.path, mounted_at(mount.path)[0], *(writable_runner(state, mount) if WITH_LIVE else []))


def reconcile_mounts(state: State, declaration: Declaration) -> None:
    for path in sorted(set(state.mounts) - {mount.path for mount in declaration.mounts}, reverse=True):
        with state.step("mount", path):
            if mounted_at(path):
                run("umount", path)
            set_fstab_line(path)
            if is_within(path, "/home"):
                try_run("chattr", "-i", path)
            state.mounts.remove(path)
    for mount in declaration.mounts:
        with state.step("mount", mount.name):
            reconcile_mount(state, declaration, mount)
