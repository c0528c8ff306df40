# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Times an unchanged quickstart run against its four bare `tofu plan` calls in sequence."""

import json
import os
import statistics
import subprocess
import time

from project import ProjectTest

TARGET = 0.25


class Unchanged(ProjectTest):
    @classmethod
    def create(cls):
        cls.cli("init-config", str(cls.root))
        cls.cli("apply", "--yes")

    def test_ratio(self):
        variables = os.environ | json.loads(self.cli("sandbox", "env", "--json").stdout)
        environment = {name: value for name, value in variables.items() if value is not None}
        ratios = []
        for _ in range(3):
            start = time.monotonic()
            self.assertEqual([gate["unchanged"] for gate in self.apply().named("gate")], [True] * 4)
            middle = time.monotonic()
            for folder in self.root.glob(".csis/sandbox/_private/*/*/*"):
                subprocess.run(["tofu", "plan"], cwd=folder, env=environment, stdout=subprocess.DEVNULL, check=True)
            run, bare = middle - start, time.monotonic() - middle
            ratios.append(run / bare)
            print(f"run {run:.1f} s, bare plans {bare:.1f} s")
        print(f"median ratio {statistics.median(ratios):.2f}, target {TARGET}")
        self.assertLessEqual(statistics.median(ratios), TARGET)
