# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Fails if a library of core refers to a function that reads or changes anything outside the process.

usage: check_symbols.py IMPURE_ARCHIVE CORE_ARCHIVE...
Includes do not show this, because a precompiled header can declare the function. The first archive proves that the check can fail.
"""

import re
import subprocess
import sys
from pathlib import Path

OUTSIDE = re.compile(
    r"Q(File\w*|SaveFile|LockFile|Temporary\w+|Dir\w*|StorageInfo|Settings|StandardPaths|Process\w*|Thread\w*|\w*Timer|RandomGenerator)::"
    r"|Q(Date|Time|DateTime)::current|q(get|put|unset)env|qEnvironmentVariable"
    r"|std::(filesystem|basic_[io]?fstream|basic_filebuf|random_device|c(in|out|err)$|chrono::.*::now)"
    r"|_*(f?open(at|dir)?|creat|f?read|f?write|[fl]?stat|access|unlink|remove|rename|mkdir|rmdir|f?printf|f?puts"
    r"|popen|system|fork|exec\w+|socket|connect|getenv|time|clock_gettime|zip_open|gzopen)(64)?(_chk|_2)?$"
)
PATH_TEXT = re.compile(r"QDir::(~?QDir|cleanPath|filePath)\(")


def outside_calls(archive):
    symbols = subprocess.run(
        ["nm", "--undefined-only", "--demangle", "--just-symbols", archive], check=True, capture_output=True, text=True
    )
    return sorted({name for name in symbols.stdout.splitlines() if OUTSIDE.match(name) and not PATH_TEXT.match(name)})


impure, *archives = sys.argv[1:]
problems = [f"{Path(archive).name} calls {name}; move that to workers" for archive in archives for name in outside_calls(archive)]
if not archives or len(outside_calls(impure)) != 3:
    problems.append(f"The check is broken: of the three calls in impure.cpp, it found {outside_calls(impure)}")
sys.exit("\n".join(problems) or None)
