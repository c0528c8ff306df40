# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Fails a simulated AWS at every kind of request. The cases are in troubles.py.

It can be resumed: a case that has passed is skipped until all have, and then the next run starts over. The logs and that record
are in the folder `sweep` of the build. CSIS_SWEEP_CASES is a regular expression that selects cases.
"""

import concurrent.futures
import json
import os
import pathlib
import re
import subprocess
import sys
import unittest

import troubles

FOLDER = pathlib.Path(os.environ["CSIS_BUILD_DIR"]) / "sweep"
CASES_PER_CORE = 4  # most of their time is the provider's fixed delays


def run_apart(name, clean):
    """Returns the case's result, or its log if it failed."""
    log = FOLDER / (re.sub(r"\W", "-", name) + ".log")
    with log.open("w") as errors:
        command = [sys.executable, "-B", troubles.__file__, name]
        done = subprocess.run(command, input=json.dumps(clean), stdout=subprocess.PIPE, stderr=errors, text=True, check=False)
    return log if done.returncode else json.loads(done.stdout)


class Sweep(unittest.TestCase):
    def test_every_case(self):
        FOLDER.mkdir(exist_ok=True)
        clean = run_apart("clean", None)
        self.assertIsInstance(clean, dict, "the clean run failed")
        record, cases = FOLDER / "passed.txt", troubles.cases_of(clean)
        earlier = set(record.read_text().splitlines()) if record.exists() else set()
        selected = [name for name in cases if name not in earlier and re.search(os.environ.get("CSIS_SWEEP_CASES", ""), name)]
        print(f"\n{len(clean['kinds'])} kinds of write request, {len(cases)} cases; {len(cases) - len(selected)} are skipped", flush=True)
        failed = {}
        with concurrent.futures.ThreadPoolExecutor(CASES_PER_CORE * os.process_cpu_count()) as pool:
            names = {pool.submit(run_apart, name, clean): name for name in selected}
            for future in concurrent.futures.as_completed(names):
                name, log = names[future], future.result()
                print(f"{'FAILED' if log else 'passed'}: {name}", flush=True)
                if log:
                    failed[name] = str(log)
                    continue
                with record.open("a") as file:
                    print(name, file=file)
        self.maxDiff = None
        self.assertEqual(failed, {})
        if earlier.union(selected).issuperset(cases):
            record.unlink()


class Sample(unittest.TestCase):
    """The cases that CI runs."""

    def test_three_cases(self):
        FOLDER.mkdir(exist_ok=True)
        clean = run_apart("clean", None)
        self.assertIsInstance(clean, dict, "the clean run failed")
        cases = ["refuse ec2:RunInstances", "interrupt elasticfilesystem:CreateMountTarget", "lose move"]
        self.assertLessEqual(set(cases), set(troubles.cases_of(clean)))
        with concurrent.futures.ThreadPoolExecutor() as pool:
            logs = [log for log in pool.map(run_apart, cases, [clean] * len(cases)) if log]
        self.assertFalse(logs, "\n".join(log.read_text()[-8000:] for log in logs))
