# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Provider reuse in whole runs. tests/providers compares the plans."""

import json
import os
import pathlib
import signal
import subprocess
import time
import unittest.mock

from project import ProjectTest

GROUPS = ["research"]


def provider_of(pid):
    for children in pathlib.Path(f"/proc/{pid}/task").glob("*/children"):
        for child in children.read_text().split():
            if pathlib.Path(f"/proc/{child}/comm").read_text().startswith("terraform-prov"):
                return int(child)
    return None


class ReuseTest(ProjectTest):
    def log(self, run, kind):
        (step,) = (step["id"] for step in run.named("plan-of-run")[0]["steps"] if step["kind"] == kind and step["root"] == "disks")
        return pathlib.Path(run.named("run-started")[0]["folder"], step + ".log").read_text()


class Sandbox(ReuseTest):
    def test_01_the_setting_turns_it_off(self):
        self.set("storages", "one", groups=GROUPS)
        self.enterContext(unittest.mock.patch.dict(os.environ, CSIS_PROVIDER_REUSE="off"))
        self.assertIn("not reused: CSIS_PROVIDER_REUSE is off", self.log(self.apply("storage"), "plan"))
        self.volume("one")

    def test_02_the_next_plan_is_empty(self):
        run = self.plan("storage")
        self.assertIn("The provider is reused", self.log(run, "plan"))
        self.assertTrue(all(gate["unchanged"] for gate in run.named("gate")))

    def test_03_a_dead_provider_is_replaced(self):
        emulator = json.loads(self.cli("sandbox", "status", "--json").stdout)["pid"]
        command = self.command("plan", "storage", "--events", "-")
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as process:
            next(line for line in process.stdout if json.loads(line)["event"] == "plan-of-run")
            os.kill(emulator, signal.SIGSTOP)  # so that the plan cannot end before the kill
            try:
                deadline = time.monotonic() + 60
                while not (provider := provider_of(process.pid)):
                    self.assertLess(time.monotonic(), deadline)
                    time.sleep(0.05)
                os.kill(provider, signal.SIGKILL)
            finally:
                os.kill(emulator, signal.SIGCONT)
            events = process.stdout.read()
        self.assertEqual(process.returncode, 0, events)
        self.assertIn("Trying again without it", events)


class Cloud(ReuseTest):
    target = "cloud"

    def test_an_apply_that_creates_does_not_reuse_the_provider(self):
        self.set("storages", "one", groups=GROUPS)
        run = self.apply("storage")
        self.assertIn("The provider is reused", self.log(run, "plan"))
        self.assertIn("not reused: this apply changes a real account", self.log(run, "apply"))
        self.set("storages", "one", tags={"purpose": "test"})
        self.assertIn("The provider is reused", self.log(self.apply("storage"), "apply"))
        self.assertIn({"Key": "purpose", "Value": "test"}, self.volume("one")["Tags"])
