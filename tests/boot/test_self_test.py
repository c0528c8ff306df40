# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`self-test` in a strict account with keys that expire."""

import json
import os
import re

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

        self.intercept = lambda request: error("UnauthorizedOperation", 403) if request.action == "ec2:DeleteVolume" else None
        self.assertIn("The cleanup is NOT complete", self.cli(*START, answers="y\n", code=1).stdout)
        self.assertEqual(len(self.aws("ec2").describe_volumes()["Volumes"]), 1)
        self.intercept = lambda request: None
        resumed = self.cli("self-test", "--yes")
        self.assertIn("passed, but it was simulated", resumed.stdout)
        self.assertNotIn("Verify the instance", resumed.stderr)
        self.assert_account_is_empty()
        self.assertEqual(denied_by(policy, self.requests), [])
        self.assertEqual(self.rejected, [])

        report = self.read("csis-self-test/report.md")
        print(report)
        self.assertIn("| Check: data disks mounted | passed (simulated) | 0 | 2 mount(s), 2 declared |", report)
        self.assertRegex(report, "(?s)Remove the storages . FAILED.*Remove the storages . passed.*UnauthorizedOperation")
        for private in ("mocksecret", "mocktoken", "ASIAEXPIRES", "123456789012", "expiring", str(self.home)):
            self.assertNotIn(private, report)
        self.assertIn("no unfinished self-test", self.cli(*START, "--yes", code=1).text)


class Failing(StrictAccount):
    def test_a_launch_that_fails_leaves_nothing(self):
        ec2, unrecorded = self.aws("ec2"), []

        def leave_a_volume(request):  # as a killed OpenTofu would
            if request.action == "ec2:RunInstances":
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
