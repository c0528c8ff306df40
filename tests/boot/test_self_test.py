# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`self-test` in a strict account with keys that expire."""

import json
import os
import re

from policies import NODE_TOOLS, denied_by
from refusals import Refusal
from strictaws import StrictAccount, error
from support import EMULATOR, SOURCE, TOFU, main

START = ("self-test", "--profile", "expiring")


class SelfTest(StrictAccount):
    def simulate_login(self, failing="nothing"):
        """A command succeeds if it is run as the user, and with the key, that the project declares."""
        self.program("session-manager-plugin", "exit 1")
        key = """key=$(/usr/bin/ssh -G "$@" | sed -n 's/^identityfile //p')"""
        is_declared = """grep -qF "$(ssh-keygen -yf "$key")" ../../csis.yaml && /usr/bin/ssh -G "$@" | grep -qx 'user tester'"""
        self.program("ssh", f"""case "$*" in *"{failing}"*) exit 1 ;; esac; {key}; {is_declared}""")


class Passing(SelfTest):
    def test_a_cleanup_that_fails_is_resumed(self):
        policy = json.loads(self.cli(*START, "--iam-policy").stdout)
        declined = self.cli(*START, answers="n\n", code=1).text
        self.assertRegex(declined, "(?s)t3.micro.*EBS.*EFS.*buckets.*Not approved")
        self.assertIn("not empty", self.cli(*START, "--dir", "project", code=1).text)
        self.assertFalse((self.home / "csis-self-test").exists())
        self.assert_account_is_empty()

        def stop_on_schedule_and_keep_volumes(request):
            if request.action == "scheduler:UpdateSchedule":
                name = re.search("self-test-[0-9a-f]{8}", self.read("csis-self-test/self-test.json"))[0]
                self.aws("ec2").stop_instances(InstanceIds=[self.instance(name)["InstanceId"]])
            return error("UnauthorizedOperation", 403) if request.action == "ec2:DeleteVolume" else None

        self.simulate_login()
        self.intercept = stop_on_schedule_and_keep_volumes
        self.assertIn("The cleanup is NOT complete", self.cli(*START, answers="y\n", code=1).stdout)
        self.assertEqual(len(self.aws("ec2").describe_volumes()["Volumes"]), 3)
        self.intercept = lambda request: None
        resumed = self.cli("self-test", "--yes")
        self.assertIn("passed, but it was simulated", resumed.stdout)
        self.assertNotIn("Verify the instance", resumed.stderr)
        self.assert_account_is_empty()
        self.assertNotIn("self-test", str(self.aws("ec2").describe_snapshots()))
        self.assertEqual(denied_by(policy, self.requests, self.instance_tags()), [])
        self.assertEqual(self.rejected, [])

        report = self.read("csis-self-test/report.md")
        print(report)
        self.assertIn("| Check: data disks mounted | passed (simulated) | 0 | 3 mount(s), 3 declared |", report)
        self.assertIn("defaults: 2", self.read("csis-self-test/csis.yaml"))
        for step in (
            "Ubuntu: Write to EFS",
            "Amazon Linux: Log in with SSH",
            "grow the volume",
            "backup policy",
            "a snapshot",
            "its schedule",
        ):
            self.assertIn(f"{step} | passed (simulated) |", report)
        self.assertRegex(report, r"(?s)Steps that could not be tested: 1.*Fetch the prices \| untested.*Never part of this test")
        self.assertRegex(report, "(?s)Delete everything . FAILED.*Delete everything . passed.*UnauthorizedOperation")
        for private in ("mocksecret", "mocktoken", "ASIAEXPIRES", "123456789012", "expiring", str(self.home)):
            self.assertNotIn(private, report)
        self.assertIn("no unfinished self-test", self.cli(*START, "--yes", code=1).text)


class Failing(SelfTest):
    def test_an_account_that_denies_the_state_bucket(self):
        self.intercept = lambda request: error("AccessDenied", 403) if request.action == "s3:CreateBucket" else None
        self.assertRegex(self.cli(*START, "--yes", code=1).stdout, "The self-test FAILED. .*Everything that it created was removed.")
        self.assert_account_is_empty()

    def test_every_fault_is_reported_and_nothing_is_left(self):
        ec2, unrecorded = self.aws("ec2"), []

        def refuse_ubuntu(request):
            if request.action != "ec2:RunInstances" or b"-ubuntu" not in request.body:
                return None
            if not unrecorded:  # as a killed OpenTofu would leave it
                tags = [{"Key": "Name", "Value": re.search("self-test-[0-9a-f]+", request.body.decode())[0] + "-other"}]
                volume = ec2.create_volume(
                    AvailabilityZone="us-east-2a", Size=1, TagSpecifications=[{"ResourceType": "volume", "Tags": tags}]
                )
                unrecorded.append(volume["VolumeId"])
            return Refusal(request.action, 400, "InvalidParameterCombination", "It is not eligible for Free Tier.", "the emulator").reply()

        self.intercept = refuse_ubuntu
        self.simulate_login(failing="/share/probe")
        result = self.cli(*START, "--yes", code=1)
        self.assertIn(f"so delete them yourself: {unrecorded[0]}\n", result.stderr)
        ec2.delete_volume(VolumeId=unrecorded[0])
        self.assertRegex(self.cli(*START, "--yes", code=1).stdout, "The self-test FAILED. .*Everything that it created was removed.")
        report = self.read("csis-self-test/report.md")
        print(report)
        for line in (
            "the instances | FAILED",
            "Linux: Write to EFS | FAILED",
            "bucket | passed",
            "snapshot | passed",
            "Ubuntu: Verify the instance | untested",
        ):
            self.assertIn(line, report)
        self.assertRegex(" ".join(report.split()), "not eligible for Free Tier.*upgrade to the paid plan")
        self.assert_account_is_empty()


class Older(SelfTest):
    def test_an_unfinished_test_of_version_0_5_is_removed(self):
        """That version wrote the progress file. The project is of the template that it used."""
        progress = json.loads((SOURCE / "tests/data/format5/self-test.json").read_text())
        self.init_project(progress["name"], "--from", "standard-aws-posix")
        self.write("storages/storages.yaml", self.read("storages/storages.yaml").replace("protect: true", "protect: false"))
        self.cli("bootstrap", "--yes")
        for steps in (["bootstrap"], ["bootstrap", "apply", "state"]):
            self.write("self-test.json", json.dumps(progress | {"started": steps, "completed": steps}))
            self.assertIn("bootstrap --remove", self.cli("self-test", "--dir", ".", "--yes", code=1).stderr)
        self.cli("bootstrap", "--remove", "--yes")
        self.assert_account_is_empty()

        self.cli("apply", "--yes")
        self.write("self-test.json", json.dumps(progress))
        self.assertIn("Everything that it created was removed.", self.cli("self-test", "--dir", ".", "--yes", code=1).stdout)
        self.assert_account_is_empty()


main(emulator=EMULATOR, tofu=TOFU, node=NODE_TOOLS, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
