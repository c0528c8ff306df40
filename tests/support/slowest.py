# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Lists the ten slowest tests of some CTest runs.

usage: slowest.py JUNIT_FILE...
A file that does not exist is a pass that did not run.
"""

import sys
import xml.etree.ElementTree as ET
from pathlib import Path


def main(files: list[Path]) -> None:
    cases = [case for file in files if file.exists() for case in ET.parse(file).iter("testcase")]
    times = sorted(((float(case.get("time", "0")), case.get("name", "")) for case in cases), reverse=True)
    if times:
        print("\nThe slowest tests, which ran beside others:")
    for seconds, name in times[:10]:
        print(f"{seconds:6.0f} s  {name}")


if __name__ == "__main__":
    main([Path(name) for name in sys.argv[1:]])
