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
import urllib.request
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROVIDER = 'provider "aws" {\n  region = "us-east-2"\n}\n'
SEED = {"region": "us-east-2", "account_id": "123456789012", "images": [{"name": "base", "id": "ami-0aaa0001"}]}


class RootTest(unittest.TestCase):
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
        seed = self.folder / "seed.json"
        seed.write_text(json.dumps(SEED))
        launch = [self.python, "-B", SOURCE / "packaging/sandbox/launcher.py", "--seed", seed, "--parent-pid", str(os.getpid())]
        launch += ["--data", self.folder / "emulator"]
        emulator = self.enterContext(subprocess.Popen(launch, stdout=subprocess.PIPE, env=self.environment))
        self.addCleanup(emulator.terminate)
        self.endpoint = json.loads(emulator.stdout.readline())["endpoint"]
        self.environment |= {
            "CSIS_TARGET": self.target,
            "AWS_ENDPOINT_URL": self.endpoint,
            "AWS_ENDPOINT_URL_S3_CONTROL": "http://s3-control.sandbox.invalid",
            "HTTP_PROXY": self.endpoint,
            "NO_PROXY": "127.0.0.1",
            "no_proxy": "127.0.0.1",
            "AWS_ACCESS_KEY_ID": "sandbox",
            "AWS_SECRET_ACCESS_KEY": "sandbox",
            "AWS_DEFAULT_REGION": "us-east-2",
            "AWS_CONFIG_FILE": str(self.folder / "no-config"),
            "AWS_SHARED_CREDENTIALS_FILE": str(self.folder / "no-credentials"),
        }

    def aws(self, expression):
        """Evaluates an expression that uses boto3's `client`, independently of the program under test."""
        code = f"import json\nfrom boto3 import client\nprint(json.dumps({expression}, default=str))"
        return json.loads(self.execute(self.python, "-c", code).stdout)

    def request_count(self):
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(self.endpoint + "/_csis/status") as response:
            return json.load(response)["requests"]

    def tofu_init(self):
        self.execute("tofu", "init", "-plugin-dir=" + os.environ["CSIS_PROVIDER_MIRROR"])


def main():
    result = unittest.main(exit=False, verbosity=2).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
