# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A private emulator and a root module for tests that run `cs-image-system stateless` with OpenTofu."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from emulator import empty_emulator

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from scenario import Scenario

SOURCE = Path(__file__).resolve().parents[2]
PROVIDER = 'provider "aws" {\n  region = "us-east-2"\n}\n'


class RootTest(Scenario):
    maxDiff = None

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.folder / "root"
        self.root.mkdir()
        self.estate = f"test-{os.getpid()}"
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(("AWS_", "TF_VAR_"))}
        self.environment["AWS_EC2_METADATA_DISABLED"] = "true"

    def write(self, text, name="main.tf"):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def execute(self, *command, code=0):
        done = subprocess.run(command, cwd=self.root, env=self.environment, input="", capture_output=True, text=True, check=False)
        lines = [line for line in (done.stdout + done.stderr).splitlines() if "elapsed]" not in line]
        self.assertEqual(done.returncode, code, "\n".join(lines))
        return done

    def command(self, *arguments):
        return [os.environ["CSIS_PROGRAM"], "stateless", *arguments, "--estate", self.estate]

    def stateless(self, *arguments, code=0):
        return self.execute(*self.command(*arguments), code=code)

    def report(self, *arguments, code=0):
        return json.loads(self.stateless(*arguments, "--json", code=code).stdout)

    def changes(self, *arguments, code=0):
        return {one["address"]: one["action"] for one in self.report(*arguments, code=code)["changes"]}

    def assert_converged(self, *arguments):
        done = self.stateless("plan", "--detailed-exitcode", *arguments)
        self.assertTrue(done.stdout.startswith("No changes"), done.stdout + done.stderr)


class EstateTest(RootTest):
    # Both targets reach the emulator. With "sandbox", applies reuse the provider, which saves seconds each.
    target = "cloud"

    def setUp(self):
        super().setUp()
        self.python = os.environ.get("CSIS_SANDBOX_PYTHON")
        if not (self.python and os.environ.get("CSIS_PROVIDER_MIRROR") and shutil.which("tofu")):
            self.skipTest("needs tofu, CSIS_SANDBOX_PYTHON and CSIS_PROVIDER_MIRROR")
        self.emulator = self.enterContext(empty_emulator(self.python, self.environment))
        self.environment |= self.emulator.variables | {"CSIS_TARGET": self.target}

    def aws(self, expression):
        """Evaluates an expression that uses boto3's `client`, independently of the program under test."""
        return self.emulator.evaluate(expression, self.root)

    def request_count(self):
        return self.emulator.control("GET", "status")["requests"]

    def tofu_init(self):
        self.execute("tofu", "init", "-plugin-dir=" + os.environ["CSIS_PROVIDER_MIRROR"])


def main():
    result = unittest.main(exit=False, verbosity=2).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
