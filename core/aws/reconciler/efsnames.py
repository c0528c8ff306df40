# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds EFS in a VPC whose own DNS servers do not know its names."""

import os
import shutil
import socket
from contextlib import suppress

from .declaration import Declaration
from .fetch import metadata
from .nfs import mount_helper
from .state import State
from .system import read, write


def ask_amazon(host: str) -> str:
    """Amazon's resolver answers in every VPC, with the one address of the zone's mount target."""
    name = b"".join(bytes([len(label)]) + label for label in host.encode().split(b".")) + b"\0"
    question = os.urandom(2) + b"\1\0\0\1" + bytes(6) + name + b"\0\1\0\1"
    with socket.socket(type=socket.SOCK_DGRAM) as resolver:
        resolver.settimeout(3)
        resolver.connect((os.environ.get("CSIS_VPC_RESOLVER", "169.254.169.253"), 53))
        resolver.send(question)
        reply = resolver.recv(512)
    record = reply[len(question) :].replace(name, b"\xc0\x0c", 1)
    if reply[:2] != question[:2] or record[:6] != b"\xc0\x0c\0\1\0\1":
        raise OSError("no address")
    return socket.inet_ntoa(record[12:16])


def pin_efs_names(state: State, declaration: Declaration) -> None:
    """After a failed mount, /etc/hosts gets the address for the next attempt. The mount's problem says enough."""
    failed = {problem["name"] for problem in state.problems if problem["waiting"]}
    for mount in declaration.mounts:
        if mount.kind != "efs" or mount.name not in failed or not shutil.which(mount_helper(mount)):
            continue
        with suppress(OSError):
            host = f"{mount.source}.efs." + metadata("placement/region") + "." + metadata("services/domain")
            end = f" {host} # csis"
            others = [line for line in read("/etc/hosts").splitlines() if not line.endswith(end)]
            write("/etc/hosts", "\n".join([*others, ask_amazon(host) + end, ""]))
