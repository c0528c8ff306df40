# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Looks up the packages that an instance declares by name. Launch scripts without any leave this module out."""

import shutil

from .system import Problem, Waiting, run, try_run


def has_package(name: str) -> bool:
    if not shutil.which("apt-get"):
        return not run("rpm", "-q", "--whatprovides", name, ok=(0, 1)).startswith("no package")
    lines = run("dpkg-query", "-Wf", "${db:Status-Status} ${Package} ${Provides}\n").replace(",", " ").split("\n")
    return any(line.startswith("installed ") and name in line.split()[1:] for line in lines)


def check_available(name: str) -> str:
    """Returns the name. Waiting does not help a misspelled one, and apt would read it as a pattern."""
    if shutil.which("apt-get"):
        try_run("apt-get", "-qq", "update")
        if not run("apt-get", "indextargets"):
            raise Waiting("cannot download the lists of packages; does the instance have internet access?")
        is_known = "Package: " + name in run("apt-cache", "showpkg", name).split("\n")
    else:
        is_known = bool(run("yum", "-q", "repoquery", "--whatprovides", name, error=Waiting))
    if not is_known:
        raise Problem("the distribution has no such package")
    return name
