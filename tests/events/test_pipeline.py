# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Project runs, `bootstrap` and stateless runs share one pipeline. Real OpenTofu, against the emulator."""

import json
import os
import pathlib
import pty
import re
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "boot"))
from support import EMULATOR, INSTANCES, PROGRAM, STORAGES, TOFU, ProjectTest, main


class PipelineTest(ProjectTest):
    def setUp(self):
        super().setUp()
        (self.home / "bin/tofu").unlink()

    def events(self, *arguments, code=0, answers=""):
        return [json.loads(line) for line in self.cli(*arguments, "--events", "-", code=code, answers=answers).stdout.splitlines()]

    def answered(self, arguments, meanwhile, code):
        """Calls `meanwhile` while the question is open, then approves. Returns the last event."""
        command = [PROGRAM, *arguments, "--events", "-"]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL}
        with subprocess.Popen(command, cwd=self.project, env=self.env, text=True, **pipes) as process:
            ask = next(event for event in map(json.loads, process.stdout) if event["event"] == "ask")
            meanwhile()
            process.stdin.write(json.dumps({"id": ask["id"], "digest": ask["digest"], "answer": "yes"}) + "\n")
            process.stdin.close()
            events = [json.loads(line) for line in process.stdout]
        self.assertEqual(process.returncode, code, events[-1])
        return events[-1]

    def assert_applied(self, events, kind, address):
        self.assertEqual(events[0]["kind"], kind)
        names = [event["event"] for event in events]
        order = ["run-started", "plan", "gate", "ask", "answer", "resource-progress", "run-finished"]
        self.assertEqual([name for name in dict.fromkeys(names) if name in order], order)
        states = [event["state"] for event in events if event["event"] == "resource-progress" and event["address"] == address]
        self.assertEqual([states[0], states[-1]], ["running", "done"])
        kept = pathlib.Path(events[0]["folder"], "events.jsonl").read_text()
        self.assertEqual([json.loads(line) for line in kept.splitlines()], events)


class Bootstrap(PipelineTest):
    def buckets(self):
        return [bucket["Name"] for bucket in self.aws("s3").list_buckets()["Buckets"]]

    def test_story(self):
        self.start_emulator()
        self.cli("init-config", "../lab", "--profile", "quickstart")
        self.project = self.home / "lab"
        bootstrap = ["bootstrap", "--no-endpoints"]
        plan = self.project / "_bootstrap/aws/tfplan"

        finished = self.answered(bootstrap, lambda: plan.write_bytes(plan.read_bytes() + b"x"), 1)
        self.assertIn("plan changed after it passed the gate", finished["reason"])
        finished = self.answered(bootstrap, lambda: self.edit("cfg/aws.yml", "\n", "\n# edited\n"), 1)
        self.assertIn("configuration changed", finished["reason"])
        self.assertTrue(self.events(*bootstrap, answers="no\n", code=1)[-1]["cancelled"])
        self.assertEqual(self.buckets(), [])

        events = self.events(*bootstrap, answers="Y")
        (bucket,) = self.buckets()
        address = f'module.bootstrap.aws_s3_bucket.state["{bucket}"]'
        self.assert_applied(events, "bootstrap", address)
        review = self.cli("review").stdout
        self.assertIn("Run review: Applied", review)
        self.assertIn("addl\\_security\\_groups", review)

        # What holds no data is created again; the state bucket needs a decision.
        iam = self.aws("iam")
        (profile,) = iam.list_instance_profiles()["InstanceProfiles"]
        iam.remove_role_from_instance_profile(InstanceProfileName=profile["InstanceProfileName"], RoleName=profile["Roles"][0]["RoleName"])
        iam.delete_instance_profile(InstanceProfileName=profile["InstanceProfileName"])
        self.aws("s3").delete_bucket(Bucket=bucket)
        (gate,) = (event for event in self.events(*bootstrap, "--yes", code=3) if event["event"] == "gate")
        (block,) = gate["blocks"]
        self.assertEqual((block["rule"], block["address"]), ("lost-state", address))
        self.assertEqual(self.buckets(), [])
        self.assertIn("[y/N]", self.cli(*bootstrap, *block["remedies"][0]["arguments"], answers="y\n").stderr)
        self.assertEqual(self.buckets(), [bucket])
        self.assertEqual(len(iam.list_instance_profiles()["InstanceProfiles"]), 1)


class Stateless(PipelineTest):
    def declare(self, size):
        self.write(
            "main.tf",
            'provider "aws" {\n  region = "us-east-2"\n  profile = "quickstart"\n}\nvariable "token" { sensitive = true }\n'
            f'resource "aws_ebs_volume" "a" {{\n  availability_zone = "us-east-2a"\n  size = {size}\n}}\n'
            'resource "aws_ssm_parameter" "b" {\n  name = "b"\n  type = "SecureString"\n  value = var.token\n}\n',
        )

    def sizes(self):
        return [volume["Size"] for volume in self.aws("ec2").describe_volumes()["Volumes"]]

    def test_story(self):
        self.start_emulator()
        self.project = self.home / "root"
        self.declare(1)
        options = ["--estate", f"pipeline-{os.getpid()}", "--var", "token=hunter2hunter2", "--allow-unrecorded"]
        apply = ["stateless", "apply", *options]
        self.assertTrue(self.events(*apply, answers="y\n", code=3)[-1]["cancelled"])
        self.assertIn("configuration changed", self.answered(apply, lambda: self.declare(2), 1)["reason"])
        self.cli(*apply, "--yes", "--dry-run")
        self.assertEqual(self.sizes(), [])

        self.assert_applied(self.events(*apply, answers="yes\n"), "stateless", "aws_ebs_volume.a")
        self.assertEqual(self.sizes(), [2])
        review = self.cli("review").stdout
        self.assertIn("Run review: Applied", review)
        self.assertIn("+ size = 2", review)
        self.assertCountEqual([path.name for path in self.project.iterdir()], [".terraform.lock.hcl", "main.tf"])
        kept = [path for path in (self.home / ".local/state").rglob("*") if path.is_file()]
        self.assertGreaterEqual(len(kept), 5)
        self.assertEqual([path for path in kept if b"hunter2" in path.read_bytes()], [])

        # A job without a usable home directory still runs.
        self.env["XDG_STATE_HOME"] = str(self.project / "main.tf")
        self.assertIn("No changes", self.cli("stateless", "plan", *options).stdout)


class Terminal(PipelineTest):
    def test_each_item_is_reported(self):
        self.write(INSTANCES, "instances: []\n")
        self.write(STORAGES, "storages:\n  - {name: one, groups: [research]}\n  - {name: two, groups: [research]}\n")
        self.addCleanup(self.cli, "sandbox", "stop")
        terminal, device = pty.openpty()
        command = [PROGRAM, "apply", "storage", "--yes", "--target", "sandbox"]
        process = self.start(command, cwd=self.project, env=self.env | {"TERM": "xterm"}, stdout=device, stderr=device)
        os.close(device)
        shown = b""
        with open(terminal, "rb", buffering=0) as screen:
            try:
                while chunk := screen.read(4096):
                    shown += chunk
            except OSError:  # the program closed the terminal
                pass
        self.assertEqual(process.wait(), 0, shown)
        self.assertRegex(shown.decode(), r"(?s)Storage one: Create.*Estimated cost.*Applying… Storage.*sandbox stop")
        self.assertCountEqual(re.findall(r"Storage (\w+): created", shown.decode()), ["one", "two"])
        self.assertNotIn(b"module.", shown)
        self.use_pipes()

    def use_pipes(self):
        self.env["CSIS_TARGET"] = "sandbox"
        self.cli("plan", "--detailed-exitcode")
        self.edit(STORAGES, "name: one,", "name: one, size: 30,")
        planned = self.cli("plan", "storage", "--json", "--detailed-exitcode", code=2)
        self.assertRegex(planned.stderr, r"(?s)Storage one: Grow.*Estimated cost.*cs-image-system apply storage\n")
        self.assertNotRegex(planned.stderr, r"\x1b|\r|module\.")
        verbose = self.cli("plan", "storage", "--verbose")
        self.assertRegex(verbose.stderr, r"(?s)will be updated.*Storage one: Grow.*module.storage_one")
        self.assertEqual((verbose.stdout, "\x1b" in verbose.stderr), ("", False))
        for done, is_applied in ((planned, False), (self.cli("apply", "--json", answers="yes\n"), True)):
            document = json.loads(done.stdout)
            self.assertEqual([(one["name"], one["action"], one["applied"]) for one in document["changes"]], [("one", "update", is_applied)])
            self.assertEqual((document["ok"], document["gate"]["passed"], document["cost"]["monthly"]), (True, True, 0.8))
        self.assertRegex(document["resources"][0]["id"], "^vol-")
        self.edit(STORAGES, "name: one,", "name: one, encrypted: false,")
        blocked = self.cli("plan", "--json", "--detailed-exitcode", code=1)
        self.assertIs(json.loads(blocked.stdout)["gate"]["passed"], False)
        self.assertRegex(
            blocked.stderr, r"(?s)\nReason: DESTROY NOT WHITELISTED.*\nNext: [^\n]*storage one would be re-created empty[^\n]*\n\Z"
        )


main(emulator=EMULATOR, tofu=TOFU, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
