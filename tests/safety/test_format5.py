# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A single-file project that version 0.5.0 applied, with the emulator's journal of its account: tests/data/format5."""

import json
import pathlib
import shutil

import boto3
from project import ProjectTest
from test_format3 import keep_the_old_defaults

DATA = pathlib.Path(__file__).parent.parent / "data/format5"


class Format5(ProjectTest):
    target = "cloud"

    @classmethod
    def create(cls):
        shutil.copytree(DATA / "project", cls.root)
        (cls.root / "dot-csis").rename(cls.root / ".csis")

    def test_01_its_run_opens(self):
        review = self.cli("review").stdout
        for text in ("# Run review: Applied", "g5.xlarge → g5.2xlarge", "size: 500 → 600", "scratch"):
            self.assertIn(text, review)

    def test_02_its_states_match_the_recorded_digests(self):
        self.assertEqual(self.cli("state", "sync").stdout, "meta-state is up to date.\n")

    def test_03_nothing_is_replaced(self):
        self.assertEqual(self.running(), sorted(one["id"] for one in self.record("resources")["instances"].values()))
        run = self.plan("--no-readiness-check")
        self.assertEqual((len(run.named("plan")), run.count("replace", "destroy")), (4, 0))
        plans = [json.loads(pathlib.Path(plan["path"]).read_text()) for plan in run.named("plan")]
        changed = {one["type"] for plan in plans for one in plan["resource_changes"] if one["change"]["actions"] != ["no-op"]}
        self.assertLessEqual(changed, {"aws_ssm_parameter", "aws_instance"})  # a newer reconciler, and the root volume's tag

    def test_04_the_backends_restore_meta_state(self):
        recorded = self.record("resources")
        shutil.rmtree(self.root / "meta-state")
        self.cli("state", "sync")
        self.assertEqual(self.record("resources"), recorded)

    def test_05_its_approval_covers_the_same_first_plan(self):
        self.cli("sandbox", "stop")
        for folder in ("meta-state", "state", ".csis"):
            shutil.rmtree(self.root / folder)
        type(self).environment = None
        self.connect()
        iam = boto3.Session("sandbox", "sandbox", region_name="us-east-2").client("iam", endpoint_url=self.ec2.meta.endpoint_url)
        iam.create_role(RoleName="csis-lab-us-east-2-backups", AssumeRolePolicyDocument="{}")
        shutil.copy(DATA / "first.yaml", self.root / "csis.yaml")
        keep_the_old_defaults(self.root)
        approval = self.root / "approval.json"
        self.plan("--no-readiness-check", "--out", str(approval))
        self.assertEqual(json.loads(approval.read_text())["roots"], json.loads((DATA / "approval.json").read_text())["roots"])
