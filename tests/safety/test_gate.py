# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The gate on plans that real OpenTofu makes."""

import json
import os
import pathlib
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from scenario import Scenario

ROOT = """
variable "word" { default = "one" }
resource "terraform_data" "first" { input = var.word }
module "second" { source = "../module" }
"""
ENCRYPTION = """
key_provider "pbkdf2" "key" { passphrase = "a passphrase for this test" }
method "aes_gcm" "sealed" { keys = key_provider.pbkdf2.key }
plan { method = method.aes_gcm.sealed }
"""


class Gate(Scenario):
    def setUp(self):
        top = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root, self.environment = top / "root", dict(os.environ)
        files = {
            "root/main.tf": ROOT,
            "root/extra.auto.tfvars": "",
            "root/boot.sh.tftpl": "",
            "root/guards.json": '{"version": 1}',
            "module/main.tf": 'resource "terraform_data" "inner" {}',
            "cfg/_config.yml": "id: test\nconfig:\n  apply_storage: true\n",
        }
        for name, text in files.items():
            (top / name).parent.mkdir(exist_ok=True)
            (top / name).write_text(text)
        self.call("tofu", "init")

    def call(self, *command, code=0):
        done = subprocess.run(command, cwd=self.root, env=self.environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr if code else done.stdout

    def gate(self, plan="--planfile=tfplan", code=0):
        return self.call(os.environ["CSIS_PROGRAM"], "gate-plan", plan, "--guards", "guards.json", code=code)

    def test_a_partial_plan_is_blocked(self):
        for flag in ("-target", "-exclude"):
            self.call("tofu", "plan", "-out=tfplan", f"{flag}=terraform_data.first")
            self.assertIn("not complete", self.gate(code=3))

    def test_an_encrypted_plan_is_checked_against_the_backend(self):
        self.environment["TF_ENCRYPTION"] = ENCRYPTION
        self.call("tofu", "apply", "-auto-approve")
        self.call("tofu", "plan", "-out=tfplan", "-var=word=two")
        state = json.loads(self.call("tofu", "state", "pull"))
        for serial, code, text in ((state["serial"], 0, "passes"), (state["serial"] + 1, 3, "STATE LOST")):
            (self.root / "guards.json").write_text(json.dumps({"version": 1, "lineage": state["lineage"], "serial": serial}))
            self.assertIn(text, self.gate(code=code))

    def test_files_that_are_not_plans_are_named(self):
        (self.root / "log.json").write_text(self.call("tofu", "plan", "-out=tfplan", "-json"))
        (self.root / "wide.json").write_text(self.call("tofu", "show", "-json", "tfplan"), encoding="utf-16")
        self.assertIn("log of `plan -json`", self.gate("log.json", code=2))
        self.assertIn("passes", self.gate("wide.json", code=0))

    def test_newer_actions_are_evaluated(self):
        for mode, actions, code, text in (("ephemeral", ["open"], 0, "passes"), ("managed", ["forget", "create"], 3, "rule forget")):
            change = {"address": "a.b", "type": "a", "mode": mode, "change": {"actions": actions, "before": {}, "after": {}}}
            (self.root / "plan.json").write_text(json.dumps({"format_version": "1.2", "resource_changes": [change]}))
            self.assertIn(text, self.gate("plan.json", code=code))

    def test_every_input_makes_a_plan_stale(self):
        check = (os.environ["CSIS_PROGRAM"], "apply-check", "--lifecycle", "storage")
        for name in ("extra.auto.tfvars", "boot.sh.tftpl", "../module/main.tf"):
            self.call("tofu", "plan", "-out=tfplan")
            self.gate()
            self.call(*check)
            (self.root / name).unlink()
            self.assertIn("STALE PLANFILE", self.call(*check, code=3))
            (self.root / name).write_text("\n")
            self.assertIn("STALE PLANFILE", self.gate(code=3))
