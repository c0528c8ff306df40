# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the commands in the standard template's README against an emulator with only AWS's defaults and public images."""

import base64
import json
import os
import re
import shlex
import shutil

from support import EMULATOR, KEY, SOURCE, TOFU, ProjectTest, main


class FirstAccount(ProjectTest):
    def test_readme(self):
        (self.home / "bin/tofu").unlink()
        self.start_emulator(MOTO_EC2_LOAD_DEFAULT_AMIS="true", MOTO_IAM_LOAD_MANAGED_POLICIES="true")
        self.assertEqual(self.aws("ec2").describe_images(Owners=["self"])["Images"], [])
        self.assertEqual(self.aws("iam").list_instance_profiles()["InstanceProfiles"], [])
        self.project = self.home
        self.write(".ssh/id_ed25519.pub", KEY)
        readme = (SOURCE / "examples/standard-aws/README.md").read_text()
        readme = readme.replace("PROFILE", "quickstart").replace("NAME", "first").replace("~", str(self.home))
        setup, login = re.findall(r"```sh\n(.*?)```", readme, re.DOTALL)
        for program, *arguments in map(shlex.split, setup.splitlines()):
            if program == "cd":
                self.project /= arguments[0]
                continue
            if arguments == ["bootstrap"]:
                self.check_unapproved_bootstrap()
            output = self.cli(*arguments, answers="yes\n" * 5).text
            print("$", *arguments, "\n", output[-1500:], flush=True)

        plans = [json.loads(path.read_text()) for path in max(self.project.glob(".csis/runs/2*")).rglob("*.plan.json")]
        self.assertEqual(len(plans), 3)
        self.assertEqual({action for plan in plans for one in plan["resource_changes"] for action in one["change"]["actions"]}, {"no-op"})
        ec2 = self.aws("ec2")
        instances = [one for reservation in ec2.describe_instances()["Reservations"] for one in reservation["Instances"]]
        self.assertEqual([one["State"]["Name"] for one in instances], ["running"] * 2)
        for one in instances:
            self.assertRegex(ec2.describe_images(ImageIds=[one["ImageId"]])["Images"][0]["Name"], "^al2023-ami-")
            script = ec2.describe_instance_attribute(InstanceId=one["InstanceId"], Attribute="userData")["UserData"]["Value"]
            self.assertIn(KEY, base64.b64decode(script).decode())
        self.assertEqual(
            {one["ServiceName"].split(".")[-1] for one in ec2.describe_vpc_endpoints()["VpcEndpoints"]}, {"s3", "ssm", "ssmmessages"}
        )
        self.assertIn("AWS-StartSSHSession", self.cli(*shlex.split(login)[1:], "--print").stdout)
        self.cli("state", "query", "--strict")
        self.assertIn("Nothing is missing", self.cli("bootstrap").stdout)
        shutil.rmtree(self.project / "_bootstrap")
        self.assertIn("Nothing is missing", self.cli("bootstrap").stdout)

    def check_unapproved_bootstrap(self):
        self.edit("cfg/aws.yml", "123456789012", "999999999999")
        self.assertIn("credentials belong to", self.cli("bootstrap", "--yes", code=1).text)
        self.edit("cfg/aws.yml", "999999999999", "123456789012")
        self.assertIn("Not approved", self.cli("bootstrap", answers="no\n", code=1).text)
        self.assertEqual(self.aws("s3").list_buckets()["Buckets"], [])


main(emulator=EMULATOR, tofu=TOFU, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
