# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Edits and outside changes that a team meets, on the cloud target with the emulator as its endpoint."""

import contextlib
import fcntl
import json
import os
import shutil
import signal
import subprocess
import tempfile
import time

from project import ProjectTest
from readonly import ReadOnly, processes_in
from team import wait_for

GROUPS = ["research"]
BUCKET = "team-work"
FOLDERS = ("storages", "instances", "meta-state")


class Team(ProjectTest):
    """A volume `data` that `web` mounts, two spare volumes and a bucket. Edits that a test did not apply are undone."""

    target = "cloud"

    def setUp(self):
        if not self.running():
            self.deploy()
        saved = self.enterContext(tempfile.TemporaryDirectory())
        for folder in FOLDERS:
            shutil.copytree(self.root / folder, f"{saved}/{folder}")
        self.addCleanup(self.restore, saved, self.record("applied"))

    def restore(self, saved, applied):
        for folder in FOLDERS if self.record("applied") == applied else ():
            shutil.copytree(f"{saved}/{folder}", self.root / folder, dirs_exist_ok=True)

    def deploy(self):
        for name in ("data", "main", "next"):
            self.set("storages", name, groups=GROUPS)
        self.set("storages", "work", type="buckets", bucket_name=BUCKET, groups=GROUPS)
        self.mount("data")
        self.apply()

    def mount(self, *names):
        mounts = [{"name": name, "mount_point": f"/mnt/{name}"} for name in names]
        self.set("instances", "web", image="workbench", storages=mounts)

    def assert_blocked(self, *arguments, reason, text):
        """The run stops before it plans, and meta-state keeps every name."""
        before = self.record("resources")
        run = self.apply(*arguments, code=1)
        self.assertEqual((set(run.blocks()), run.named("plan")), ({reason}, []))
        self.assertIn(text, run.text)
        self.assertEqual(self.record("resources"), before)


class Names(Team):
    def deploy(self):
        super().deploy()
        self.cli("config-drift")

    def test_rename_rejects_a_name_that_is_not_free_yet(self):
        self.cli("rename", "storage", "main", "retired")
        before = (self.root / "storages/storages.yaml").read_text()
        self.assertIn("not applied yet", self.cli("rename", "storage", "next", "main", code=1).stderr)
        self.assertEqual((self.root / "storages/storages.yaml").read_text(), before)
        self.cli("rename", "storage", "retired", "main")

    def test_move_does_not_contradict_a_chain(self):
        self.set("storages", "retired", **self.remove("storages", "main"), moved_from=["main"])
        self.set("storages", "main", **self.remove("storages", "next"), moved_from=["next"])
        self.assert_blocked("--move", reason="name-reused", text="not applied yet")

    def test_move_does_not_give_a_renamed_entry_a_removed_volume(self):
        self.set("storages", "retired", groups=GROUPS, moved_from=["main"])
        self.remove("storages", "next")
        self.assert_blocked("--move", reason="name-reused", text="not applied yet")

    def test_a_volume_that_takes_over_a_name_is_not_destroyed(self):
        self.set("storages", "main", **self.remove("storages", "next"), moved_from=["next"])
        self.assert_blocked(reason="name-reused", text="would remove 'next'")

    def test_a_swap_is_rejected(self):
        self.set("storages", "main", moved_from=["next"])
        self.set("storages", "next", moved_from=["main"])
        self.assert_blocked(reason="name-reused", text="cannot be swapped")

    def test_the_exchange_of_a_mounted_volume_takes_one_apply(self):
        self.set("storages", "fresh", **self.remove("storages", "data"))
        self.mount("fresh")
        self.cli("replace", "web")
        self.assert_blocked("storage", "--no-move", reason="attached", text="'data'")
        self.apply("--no-move")
        self.assertEqual((self.volumes("data"), self.volume("fresh")["State"]), ([], "in-use"))


class Interrupted(Team, ReadOnly):
    def test_a_speculative_plan_saves_no_state_when_tofu_is_interrupted(self):
        with self.untouched() as scratch, self.speculating() as (run, events):
            steps = next(event["steps"] for event in events if event["event"] == "plan-of-run")
            plans = [step["id"] for step in steps if step.get("kind") == "plan"]
            next(event for event in events if event["event"] == "step-started" and event["step"] in plans)
            # A provider is started only after OpenTofu has read the state.
            wait_for(lambda: list(scratch.glob("*/*/plugin*")))
            for pid in processes_in(scratch):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGINT)
            self.assertIn("Interrupt received", "".join(event.get("text", "") for event in events))
        self.assertEqual(run.returncode, 1)


class Reviews(Team, ReadOnly):
    def test_a_replacement_that_cannot_be_planned_yet_is_listed(self):
        self.set("storages", "extra", groups=GROUPS)
        self.mount("data", "extra")
        self.cli("replace", "web")
        self.assertIn("instance web is replaced", self.plan().text)
        full = self.cli("review").stdout
        short = self.cli("review", "--max-bytes", str(len(full.encode()) - 1)).stdout
        for review in (full, short):
            self.assertRegex(review, r"(?s)\*\*Replace 1\*\*.*### Replace: Instance web.*not planned yet")
        self.assertIn("This review is shortened", short)
        self.assertLess(len(short.encode()), len(full.encode()))
        too_small = self.cli("review", "--max-bytes", "100", code=1)
        self.assertEqual(too_small.stdout, "")
        self.assertIn("Raise the limit", too_small.stderr)

    def test_a_run_waits_for_a_lock_and_names_its_holder(self):
        holder = self.root / "state/.disks.tfstate.lock.info"
        holder.write_text(json.dumps({"ID": "held", "Who": "ci@runner"}))
        with open(self.root / "state/disks.tfstate", "r+") as state:
            fcntl.lockf(state, fcntl.LOCK_EX)
            self.assertIn("ci@runner", self.plan("storage", "--lock-timeout", "0", code=1).text)
            command = self.command("plan", "storage", "--events", "-")
            with subprocess.Popen(command, env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as run:
                events = map(json.loads, run.stdout)
                steps = next(event["steps"] for event in events if event["event"] == "plan-of-run")
                (plan,) = (step["id"] for step in steps if (step.get("root"), step.get("kind")) == ("disks", "plan"))
                next(event for event in events if event["event"] == "step-started" and event["step"] == plan)
                time.sleep(5)
                fcntl.lockf(state, fcntl.LOCK_UN)
                run.stdout.read()
            self.assertEqual(run.returncode, 0)

    def test_closing_a_port_and_restoring_an_access_block_pass_the_gate(self):
        (instance,) = self.ec2.describe_instances(InstanceIds=self.running())["Reservations"][0]["Instances"]
        (group,) = (one["GroupId"] for one in instance["SecurityGroups"] if "csis" in one["GroupName"])
        rule = {"IpProtocol": "tcp", "FromPort": 5432, "ToPort": 5432, "IpRanges": [{"CidrIp": "0.0.0.0/0"}]}
        self.ec2.authorize_security_group_ingress(GroupId=group, IpPermissions=[rule])
        self.s3.delete_public_access_block(Bucket=BUCKET)
        text = self.apply("--verbose").text
        self.assertIn("closes port 5432", text)
        self.assertIn("inbound traffic would be blocked: tcp 5432", text)
        rules = self.ec2.describe_security_groups(GroupIds=[group])["SecurityGroups"][0]["IpPermissions"]
        self.assertEqual([rule["FromPort"] for rule in rules], [22])
        self.assertTrue(self.s3.get_public_access_block(Bucket=BUCKET)["PublicAccessBlockConfiguration"]["BlockPublicAcls"])

    def test_without_its_ami_an_instance_is_not_replaced(self):
        instances = self.running()
        self.ec2.deregister_image(ImageId=self.record("pins")["instances"]["web"])
        self.cli("replace", "web")
        run = self.apply("instance-image", code=1)
        self.assertIn("is not available", run.text)
        self.assertEqual((run.named("ask"), run.named("run-finished")[0]["verdict"]), ([], "refused"))
        self.assertEqual(self.running(), instances)
