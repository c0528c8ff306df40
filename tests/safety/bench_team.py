# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Times `status` and an unchanged apply of the README's project, with S3 state and a budget.

CSIS_BENCH_BASELINE can name the program of another commit, whose apply is then timed in turn.
"""

import os
import statistics
import subprocess
import time
import unittest

import yaml
from lab import Lab
from project import PROGRAM
from test_shared_histories import team_project


class Team(unittest.TestCase):
    def deployed_by(self, program):
        """A function that times a command of that program in an account of its own."""
        lab = Lab()
        self.addCleanup(lab.doCleanups)
        lab.setUp()
        lab.write("csis.yaml", yaml.safe_dump(team_project()))

        def timed(line):
            start = time.monotonic()
            subprocess.run([program, *line.split()], cwd=lab.project, env=lab.env, capture_output=True, check=True)
            seconds = time.monotonic() - start
            lab.commit()
            return seconds

        for line in ("bootstrap --yes", "apply --yes", "apply --yes"):
            timed(line)
        return timed

    def test_ratios(self):
        own = self.deployed_by(PROGRAM)
        cases = {"apply": (own, "apply --yes"), "status": (own, "status")}
        if baseline := os.environ.get("CSIS_BENCH_BASELINE"):
            cases["baseline"] = (self.deployed_by(baseline), "apply --yes")
        rounds = [{name: timed(line) for name, (timed, line) in cases.items()} for _ in range(5)]
        median = {name: statistics.median(one[name] for one in rounds) for name in cases}
        print(", ".join(f"{name} {seconds:.1f} s" for name, seconds in median.items()))
        print(f"status to apply {median['status'] / median['apply']:.2f}, goal 0.5, limit 1")
        if baseline:
            print(f"apply to baseline {median['apply'] / median['baseline']:.2f}, goal 1.1")
        self.assertLessEqual(median["status"], median["apply"])
