# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`self-test` in a strict account with keys that expire."""

import json
import os
import re
import threading

from policies import NODE_TOOLS, denied_by
from strictaws import StrictAccount, error
from support import EMULATOR, TOFU, main

START = ("self-test", "--profile", "expiring")


class Passing(StrictAccount):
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

        # The simulated login succeeds if the entry has the account and the key that the project declares.
        self.program("session-manager-plugin", "exit 1")
        key = """key=$(/usr/bin/ssh -G "$@" | sed -n 's/^identityfile //p')"""
        self.program(
            "ssh", f"""{key}; grep -qF "$(ssh-keygen -yf "$key")" ../groups/users.yaml && /usr/bin/ssh -G "$@" | sed -n 's/^user //p'"""
        )
        self.intercept = stop_on_schedule_and_keep_volumes
        self.assertIn("The cleanup is NOT complete", self.cli(*START, answers="y\n", code=1).stdout)
        self.assertEqual(len(self.aws("ec2").describe_volumes()["Volumes"]), 2)
        self.intercept = lambda request: None
        resumed = self.cli("self-test", "--yes")
        self.assertIn("passed, but it was simulated", resumed.stdout)
        self.assertNotIn("Verify the instance", resumed.stderr)
        self.assert_account_is_empty()
        self.assertEqual(denied_by(policy, self.requests, self.instance_tags()), [])
        self.assertEqual(self.rejected, [])

        report = self.read("csis-self-test/report.md")
        print(report)
        self.assertIn("| Check: data disks mounted | passed (simulated) | 0 | 2 mount(s), 2 declared |", report)
        for step in ("Ubuntu with packages, homes and EFS", "SSH", "grow the volume", "backup policy", "a snapshot", "its schedule"):
            self.assertIn(f"{step} | passed (simulated) |", report)
        self.assertRegex(report, r"(?s)Steps that could not be tested: 1.*Fetch the prices \| untested.*Never part of this test")
        self.assertRegex(report, "(?s)Remove the storages . FAILED.*Remove the storages . passed.*UnauthorizedOperation")
        for private in ("mocksecret", "mocktoken", "ASIAEXPIRES", "123456789012", "expiring", str(self.home)):
            self.assertNotIn(private, report)
        self.assertIn("no unfinished self-test", self.cli(*START, "--yes", code=1).text)


class Failing(StrictAccount):
    def test_a_launch_that_fails_leaves_nothing(self):
        ec2, unrecorded, once = self.aws("ec2"), [], threading.Lock()

        def leave_a_volume(request):  # as a killed OpenTofu would
            if request.action == "ec2:RunInstances" and once.acquire(blocking=False):
                tags = [{"Key": "Name", "Value": re.search("self-test-[0-9a-f]+", request.body.decode())[0] + "-volume"}]
                volume = ec2.create_volume(
                    AvailabilityZone="us-east-2a", Size=1, TagSpecifications=[{"ResourceType": "volume", "Tags": tags}]
                )
                unrecorded.append(volume["VolumeId"])

        self.intercept = leave_a_volume
        result = self.cli(*START, "--machine-type", "m6i.large", "--yes", code=1)
        self.assertIn(f"so delete them yourself: {unrecorded[0]}\n", result.stderr)
        ec2.delete_volume(VolumeId=unrecorded[0])
        self.assertIn("The self-test FAILED. Everything that it created was removed.", self.cli(*START, "--yes", code=1).stdout)
        self.assertIn("not eligible for Free Tier", self.read("csis-self-test/report.md"))
        self.assert_account_is_empty()


main(emulator=EMULATOR, tofu=TOFU, node=NODE_TOOLS, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
