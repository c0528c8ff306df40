# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the mount commands of EFS, also where the distribution has no helper for it."""

from .declaration import Declaration, Mount
from .mounttable import set_fstab_line
from .state import State
from .system import Waiting, run

NFS_OPTIONS = "_netdev,nfsvers=4.1,rsize=1048576,wsize=1048576,hard,timeo=600,retrans=2,noresvport,nosuid,nodev,nofail"


def mount_helper(mount: Mount) -> str:
    return "mount.nfs4" if mount.via[0] == "/" else "mount.efs"


def run_on_efs(*command: object) -> None:
    run(
        "timeout",
        60,
        *command,
        error=Waiting,
        timed_out="the file system did not answer in 60 seconds; its security group must allow port 2049",
    )


def set_up_nfs(state: State, declaration: Declaration, mount: Mount) -> None:
    """Creates the group's directory as its access point would. No other process sees the whole file system."""
    host = f"{mount.source}.{mount.flag}"
    script = 'mount -t nfs4 -o nfsvers=4.1 "$0:/" "$1"; [ -e "$1$2" ] || install -d -m "$3" -g "$4" "$1$2"'
    gid = state.gid_of(*declaration.entries("owner", 2)[0])
    run_on_efs("unshare", "-m", "sh", "-ec", script, host, mount.path, mount.via, mount.mode, gid)
    set_fstab_line(mount.path, f"{host}:{mount.via}", f"nfs4 {NFS_OPTIONS} 0 0")
