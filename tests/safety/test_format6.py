# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A project with `state: s3` that version 0.6.0 applied, with the emulator's journal of its account: tests/data/format6."""

import json
import pathlib
import shutil

import boto3
from project import ProjectTest
from test_format3 import keep_the_old_defaults

DATA = pathlib.Path(__file__).parent.parent / "data/format6"
ROLE = "csis-lab-us-east-2"


class Format6(ProjectTest):
    target = "cloud"

    @classmethod
    def create(cls):
        shutil.copytree(DATA / "project", cls.root)
        (cls.root / "dot-csis").rename(cls.root / ".csis")

    def test_01_its_run_opens(self):
        review = self.cli("review").stdout
        for text in ("# Run review: Applied", "g5.xlarge → g5.2xlarge", "size: 500 → 600", "scratch", "s3://lab-archive"):
            self.assertIn(text, review)

    def test_02_its_states_match_the_recorded_digests(self):
        self.assertEqual(self.cli("state", "sync").stdout, "meta-state is up to date.\n")
        pending = json.loads(self.cli("status", "--json").stdout)["changes"]["items"]
        self.assertEqual({setting["key"] for item in pending for setting in item["settings"]}, {"updates"})  # now the default

    def test_03_nothing_is_replaced(self):
        self.assertEqual(self.running(), sorted(one["id"] for one in self.record("resources")["instances"].values()))
        run = self.plan()
        self.assertEqual((len(run.named("plan")), run.count("replace", "destroy")), (5, 0))  # the account's is first
        plans = [json.loads(pathlib.Path(plan["path"]).read_text()) for plan in run.named("plan")[1:]]
        changed = {one["type"] for plan in plans for one in plan["resource_changes"] if one["change"]["actions"] != ["no-op"]}
        self.assertLessEqual(changed, {"aws_ssm_parameter"})  # a newer reconciler
        self.assertRegex(self.cli("bootstrap", "--plan", "--verbose").stderr, r"0 to add, \d+ to change, 0 to destroy")  # its UUID tag

    def test_04_the_backends_restore_meta_state(self):
        recorded = self.record("resources"), self.record("applied")["accounts"]
        shutil.rmtree(self.root / "meta-state")
        self.cli("state", "sync")
        self.assertEqual((self.record("resources"), self.record("applied")["accounts"]), recorded)

    def test_05_its_withdrawal_holds(self):
        shutil.rmtree(self.root / ".csis/runs")
        (self.root / ".csis/sightings-cloud.json").unlink()
        with self.edited("csis.yaml", "s3://partner-data", "s3://partner-data, s3://lab-archive"):
            self.assertEqual(self.plan(code=1).blocks(), ["revoked"])

    def test_06_its_approval_covers_the_same_first_plan(self):
        self.cli("sandbox", "stop")
        for folder in ("meta-state", "_bootstrap", ".csis"):
            shutil.rmtree(self.root / folder)
        type(self).environment = None
        self.connect()
        iam = boto3.Session("sandbox", "sandbox", region_name="us-east-2").client("iam", endpoint_url=self.ec2.meta.endpoint_url)
        iam.remove_role_from_instance_profile(InstanceProfileName=ROLE, RoleName=ROLE)  # the sandbox provides them
        iam.delete_instance_profile(InstanceProfileName=ROLE)
        iam.delete_role(RoleName=ROLE)
        shutil.copy(DATA / "first.yaml", self.root / "csis.yaml")
        keep_the_old_defaults(self.root)
        approval = self.root / "approval.json"
        self.plan("--out", str(approval))
        written, earlier = (json.loads(path.read_text())["roots"] for path in (approval, DATA / "approval.json"))
        del written["cloud.bootstrap.account"], earlier["cloud.bootstrap.account"]  # its roles now carry the project's UUID
        self.assertEqual(written, earlier)
