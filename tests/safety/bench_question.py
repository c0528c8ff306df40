# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Times an apply up to its question, against the bare `tofu plan` calls of its root modules in sequence."""

import json
import os
import statistics
import subprocess
import time

import yaml
from project import ProjectTest
from test_histories import readme_project


class OneEdit(ProjectTest):
    """From the start of an apply to its question, with 20 instances and 40 volumes."""

    goal, limit = 0.25, 0.75

    @classmethod
    def create(cls):
        project = readme_project()
        project["storages"] = [{"name": f"data{number}", "size": 10} for number in range(20)]
        project["instances"] = [{"name": f"web{number}", "image": "linux", "storages": [f"data{number}"]} for number in range(20)]
        cls.root.mkdir()
        (cls.root / "csis.yaml").write_text(yaml.safe_dump(project))
        cls.cli("apply", "--yes")
        project["instances"][0]["packages"] = ["git"]
        (cls.root / "csis.yaml").write_text(yaml.safe_dump(project))

    def timed_run(self):
        start = time.monotonic()
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL}
        with subprocess.Popen(self.command("apply", "--events", "-"), **pipes) as run:
            for event in map(json.loads, run.stdout):
                seconds = time.monotonic() - start
                if event["event"] in ("target", "plan-of-run", "step-finished"):
                    print(f"  {seconds:.2f} s: {event.get('step', event['event'])}")
                if event["event"] == "ask":
                    break
            self.assertEqual(event["event"], "ask")
            run.communicate(b"no\n")
        return seconds

    def test_ratio(self):
        variables = os.environ | json.loads(self.cli("sandbox", "env", "--json").stdout)
        environment = {name: value for name, value in variables.items() if value is not None}
        ratios = []
        for _ in range(3):
            run = self.timed_run()
            middle = time.monotonic()
            for folder in self.root.glob(".csis/sandbox/_private/*/*/*"):
                subprocess.run(["tofu", "plan"], cwd=folder, env=environment, stdout=subprocess.DEVNULL, check=True)
            bare = time.monotonic() - middle
            ratios.append(run / bare)
            print(f"run {run:.1f} s, bare plans {bare:.1f} s")
        print(f"median ratio {statistics.median(ratios):.2f}, goal {self.goal}, limit {self.limit}")
        self.assertLessEqual(statistics.median(ratios), self.limit)
