# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Downloads the lists of packages, and looks up the packages that an instance declares by name."""

import functools
import re
import shutil

from .system import Problem, Waiting, run, try_run


def has_package(name: str) -> bool:
    if not shutil.which("apt-get"):
        return not run("rpm", "-q", "--whatprovides", name, ok=(0, 1)).startswith("no package")
    lines = run("dpkg-query", "-Wf", "${db:Status-Status} ${Package} ${Provides}\n").replace(",", " ").split("\n")
    return any(line.startswith("installed ") and name in line.split()[1:] for line in lines)


@functools.lru_cache(None)
def refresh_lists() -> str:
    """Returns why that failed, or nothing. It runs once in a process, which is one round of work."""
    try:
        # Both package managers would otherwise skip a repository that does not answer, and report success.
        if shutil.which("apt-get"):
            try_run("dpkg", "--force-confold", "--configure", "-a")  # after an interruption
            run("apt-get", "-qq", "-o", "APT::Update::Error-Mode=any", "update")
        else:
            run("yum", "-q", "clean", "expire-cache")
            run("yum", "-qy", "--setopt=*.skip_if_unavailable=0", "makecache")
    except (Problem, OSError) as error:
        return f"cannot download the lists of packages: {error}"
    return ""


def check_available(name: str) -> str:
    """Returns the name. Waiting does not help a misspelled one, and apt would read it as a pattern."""
    if shutil.which("apt-get"):
        if not run("apt-get", "indextargets"):
            raise Waiting("cannot download the lists of packages")
        # apt also lists a name that another package only mentions.
        entry = ("\n" + run("apt-cache", "showpkg", name)).partition(f"\nPackage: {name}\n")[2]
        providers = set(re.findall(r"\n(\S+)", entry.partition("Reverse Provides:")[2]))
        is_known = bool(re.match(r"Versions: *\n\S", entry)) or len(providers) == 1
        if providers and not is_known:
            raise Problem("several packages provide it; choose from " + ", ".join(sorted(providers)))
    else:
        is_known = bool(run("yum", "-q", "repoquery", "--whatprovides", name, error=Waiting))
    if not is_known:
        raise Problem("the distribution has no such package")
    return name
