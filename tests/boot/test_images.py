# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Stock and registered images against the emulator. Launches are simulated by editing meta-state."""

import json

from support import BUILDERS, EMULATOR, INSTANCES, STOCK, ProjectTest, main


class Images(ProjectTest):
    def publish(self, name):
        ami = self.aws("ec2").register_image(Name=name)["ImageId"]
        self.aws("ssm").put_parameter(Name="/base/latest", Value=ami, Type="String", Overwrite=True)
        return ami

    def planned(self, instance):
        return self.generate(f"*-{instance}.tf", "--no-dry-run")

    def test_pin_follow_upgrade_register_release(self):
        self.start_emulator()
        self.edit(BUILDERS, "ami_id: ami-0a1b2c3d4e5f60031", "ssm_parameter: /base/latest")
        self.assertIn("ParameterNotFound", self.cli("upgrade", "image", "workbench", code=1).text)
        first = self.publish("base-1")
        self.assertIn(first, self.planned("analysis"))
        self.assertIn(f'analysis_ami_id = "{first}"', self.read("generated/*/*/*/instances.auto.tfvars"))
        self.mark_launched()
        second = self.publish("base-2")
        self.assertIn(first, self.planned("notebook"))
        self.assertNotIn(second, self.read("meta-state/lineage.yaml"))

        self.edit(INSTANCES, "name: notebook", "name: notebook\n    image_policy: follow")
        self.assertIn(second, self.planned("notebook"))
        self.assertIn(first, self.planned("analysis"))
        for flags, replaced in [([], True), (["--cancel"], False)]:
            self.cli("replace", "analysis", *flags)
            self.planned("analysis")
            self.assertEqual("-replace=module.instance_analysis" in self.read("generated/*/run-*.sh"), replaced)

        self.edit(BUILDERS, "ssm_parameter: /base/latest", "owner: self, name: base-*")
        third = self.publish("base-3")
        baked = self.publish("baked")
        self.assertIn(f"{first} -> {third}", self.cli("upgrade", "instance", "analysis").stdout)
        self.assertIn("does not own", self.cli("dispose", "image", second, "--no-dry-run", code=1).text)

        self.cli("image", "register", "workbench", "--ami", "ami-00000000", code=1)
        self.cli("image", "register", "workbench", "--ami", baked)
        self.assertIn(f"released {baked}", self.cli("release", "workbench").stdout)
        self.assertIn(baked, self.planned("notebook"))

    def test_an_instance_without_a_pin(self):
        self.start_emulator()
        self.edit(BUILDERS, STOCK, "null")
        self.generate()
        tags = [{"ResourceType": "instance", "Tags": [{"Key": "Name", "Value": "analysis"}]}]
        for name, code, result in [("unrelated", 1, "FAILED"), ("workbench-bake-1", 0, "ok")]:
            launched = self.aws("ec2").run_instances(ImageId=self.publish(name), MinCount=1, MaxCount=1, TagSpecifications=tags)
            instance = launched["Instances"][0]["InstanceId"]
            self.mark_launched(instance)
            self.assertIn(f"booted image: {result}", self.cli("verify", "instance", "analysis", code=code).text)

        for name in ["aws", "session-manager-plugin"]:
            self.program(name, 'echo "$@"; exit 7')
        self.assertEqual(
            self.cli("connect", "analysis-001", code=7).stdout,
            f"ssm start-session --target {instance} --region us-east-2 --profile quickstart\n",
        )
        self.aws("ec2").stop_instances(InstanceIds=[instance])
        self.assertIn("not running", self.cli("connect", "analysis", code=1).text)

        before = self.planned("analysis")
        self.edit(BUILDERS, "null", STOCK)
        self.assertEqual(self.planned("analysis").partition(" accounts = ")[0] + " }", before.replace("ebs-efs-userdata.py", "loader.py"))
        self.cli("upgrade", "instance", "analysis")
        self.assertIn("ami-0a1b2c3d4e5f60031", self.planned("analysis"))

    def test_the_sandbox_provides_stock_images_and_adopted_file_systems(self):
        self.addCleanup(self.cli, "sandbox", "stop")
        self.edit("storages/storages.yaml", "type: shares", "type: shares\n    config: {file_system_id: fs-12345678}")
        original = self.read(BUILDERS)
        for lookup in ["ssm_parameter: /aws/service/debian/release/13/latest/amd64", "owner: amazon, name: al2023-*"]:
            self.write(BUILDERS, original.replace("ami_id: ami-0a1b2c3d4e5f60031", lookup))
            result = self.cli("run", "instance-image", "--no-dry-run", "--no-apply", "--target", "sandbox")
            self.assertIn("image workbench on aws-ohio: recorded ami-", result.text)
        self.env["AWS_ENDPOINT_URL"] = json.loads(self.read(".csis/sandbox/sandbox.json"))["endpoint"]
        self.assertEqual([one["FileSystemId"] for one in self.aws("efs").describe_file_systems()["FileSystems"]], ["fs-12345678"])


main(emulator=EMULATOR)
