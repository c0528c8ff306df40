# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Installs the declared packages, and the programs that a stock image lacks."""

import os
import shutil
import tempfile
import urllib.request

from .packagenames import check_available, has_package, refresh_lists
from .parts import WITH_LIVE
from .system import Problem, Waiting, run, try_run

AGENT = "amazon-ssm-agent"


def has_command(name: str) -> bool:
    return bool(shutil.which(name)) or os.path.exists("/snap/" + name)


def own_source(source: str) -> str:
    """Of APT|DNF, the part for this system. It is empty if the system needs nothing."""
    return source.split("|")[0 if shutil.which("apt-get") else -1]


def is_installed(name: str, source: str) -> bool:
    """The name is that of a command or, if the source is `-`, of a package."""
    if WITH_LIVE and not own_source(source):
        return True
    return has_package(name) if source == "-" else has_command(name)


def start_agent() -> None:
    try_run("systemctl", "enable", "--now", "--no-block", AGENT)  # a snap has another name, and starts by itself


def install_from(source: str) -> None:
    """`source` is the name of a package, or the URL of a package or of the AWS CLI's archive."""
    if WITH_LIVE:
        source = own_source(source)
    with tempfile.TemporaryDirectory(dir="/root") as directory:
        if "://" in source:
            machine = os.uname().machine
            url = source.format(machine=machine, arch="amd64" if machine == "x86_64" else "arm64")
            source = directory + "/" + os.path.basename(url)
            with urllib.request.urlopen(url, timeout=30) as response, open(source, "wb") as file:
                shutil.copyfileobj(response, file)
        if source.endswith(".zip"):
            run("unzip", "-q", source, "-d", directory)
            run(directory + "/aws/install", "-u", "-b", "/usr/bin")
        elif shutil.which("apt-get"):
            run("apt-get", "-qq", "--no-remove", "install", source, error=Waiting)
        else:
            run("yum", "-qy", "install", source, error=Waiting)


def install(name: str, source: str) -> None:
    if not is_installed(name, source):
        failure = refresh_lists()
        try:
            install_from(check_available(name) if source == "-" else source)
        except Problem as error:
            raise Waiting(failure) if failure else error from None
    if not is_installed(name, source):
        raise Waiting(f"{source} does not provide it")
    if name == AGENT:
        start_agent()
