# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The lifecycles `release` and `retention`, with AMIs in the emulator and a local backend."""

import json
import shutil
import subprocess

from project import ProjectTest, Run

BOTH = ("release", "retention")


class Releases(ProjectTest):
    target = "cloud"

    @classmethod
    def register(cls, name, image="workbench"):
        source = cls.ec2.run_instances(ImageId=cls.ec2.describe_images()["Images"][0]["ImageId"], MinCount=1, MaxCount=1)
        instance = source["Instances"][0]["InstanceId"]
        ami = cls.ec2.create_image(InstanceId=instance, Name=name)["ImageId"]
        cls.ec2.terminate_instances(InstanceIds=[instance])
        cls.cli("image", "register", image, "--ami", ami)
        return ami

    def own(self):
        return {image["ImageId"]: image for image in self.ec2.describe_images(Owners=["self"])["Images"]}

    def released(self):
        return {ami: tag["Value"] for ami, image in self.own().items() for tag in image.get("Tags", []) if tag["Key"] == "csis_release"}

    def run_both(self, *arguments, code=0, answer=""):
        return Run(self.cli("run", *BOTH, "--no-dry-run", "--events", "-", *arguments, code=code, answer=answer))

    def configure(self, line):
        path = self.root / "cfg/_config.yml"
        path.write_text(path.read_text().replace("\nconfig:\n", f"\nconfig:\n  {line}\n"))

    def test_1_nothing_happens_without_the_opt_in(self):
        self.set("images", "workbench", retention={"keep": 1}, release={"model": "default"})
        type(self).amis = [self.register(f"build-{number}") for number in range(3)]
        done = self.cli("run", *BOTH, "--no-dry-run")
        self.assertIn("release is skipped", done.stderr)
        self.assertIn("no build is deleted. To turn it on, set `bake_images: true`", done.stderr)
        self.assertIn("release (skipped), retention (skipped)", done.stdout)
        self.assertLessEqual(set(self.amis), set(self.own()))
        self.assertFalse((self.root / "meta-state/releases.yaml").exists())

    def test_2_the_newest_is_released_and_the_others_are_deleted(self):
        self.configure("bake_images: true")
        *old, newest = self.amis
        snapshots = {disk["Ebs"]["SnapshotId"] for ami in old for disk in self.own()[ami]["BlockDeviceMappings"]}
        self.assertIn(f"would dispose {old[0]}", self.cli("run", *BOTH, "--no-tool").stderr)
        expected = [("release", newest), ("tag-release", newest)] + [("delete-image", ami) for ami in old]
        self.assertEqual(self.plan(*BOTH).effects(), expected)
        self.assertEqual(len(self.apply(*BOTH, answer="yes\nno\n", code=1).named("ask")), 2)
        self.assertLessEqual(set(self.amis), set(self.own()))

        self.assertEqual(self.run_both().effects(), expected[2:])
        self.assertEqual(set(self.amis) & set(self.own()), {newest})
        self.assertFalse(snapshots & {one["SnapshotId"] for one in self.ec2.describe_snapshots()["Snapshots"]})
        self.assertEqual([build["build_id"] for build in self.record("lineage")["builds"]], [newest])
        self.assertEqual(self.record("releases")["current"], {"default": {"workbench": newest}})
        self.assertEqual(self.released(), {newest: "default"})
        self.assertEqual(self.run_both().effects(), [])

    def test_3_a_reviewed_plan_moves_the_release(self):
        previous, newest = self.amis[-1], self.register("next")
        approval = str(self.root.parent / "approval.json")
        self.plan(*BOTH, "--out", approval)
        self.assertEqual(
            self.apply(*BOTH, "--approved", approval).effects()[-2:], [("untag-release", previous), ("delete-image", previous)]
        )
        self.assertEqual(self.released(), {newest: "default"})

        self.plan(*BOTH, "--out", approval)
        self.register("unreviewed")
        self.assertIn("NOT REVIEWED", self.apply(*BOTH, "--approved", approval, code=1).text)
        self.assertIn(newest, self.own())

    def write_backend(self, text):
        (self.root / "state").mkdir(exist_ok=True)
        (self.root / "state/machines.tfstate").write_text(text)

    def test_4_what_only_aws_or_the_backend_knows_is_kept(self):
        running, tagged, shared, parent, templated, pinned, newest = (self.register(f"used-{number}") for number in range(7))
        self.ec2.create_launch_template(LaunchTemplateName="fleet", LaunchTemplateData={"InstanceType": "t3.micro"})
        self.ec2.create_launch_template_version(LaunchTemplateName="fleet", LaunchTemplateData={"ImageId": templated})
        instance = self.ec2.run_instances(ImageId=running, MinCount=1, MaxCount=1)["Instances"][0]["InstanceId"]
        self.ec2.stop_instances(InstanceIds=[instance])
        self.ec2.create_tags(Resources=[tagged], Tags=[{"Key": "csis_release", "Value": "theirs"}])
        self.ec2.modify_image_attribute(ImageId=shared, Attribute="launchPermission", OperationType="add", UserIds=["111122223333"])
        child = self.ec2.create_image(InstanceId=instance, Name="their-child")["ImageId"]
        self.ec2.create_tags(Resources=[child], Tags=[{"Key": "csis_parent", "Value": parent}])
        records = {"format": 1, "revision": 1, "files": {"pins.yaml": {"instances": {"theirs": pinned}}}}
        holder = {"id": "1", "input": {"value": json.dumps(records), "type": "string"}}
        resource = {
            "mode": "managed",
            "type": "terraform_data",
            "name": "csis_meta_state",
            "instances": [{"schema_version": 0, "attributes": holder}],
        }
        resource["provider"] = 'provider["terraform.io/builtin/terraform"]'
        self.write_backend(json.dumps({"version": 4, "serial": 1, "lineage": "theirs", "resources": [resource]}))

        reasons = {
            running: f"instance {instance} was launched from it",
            tagged: "it has the tag csis_release=theirs",
            shared: "it is shared with other accounts",
            parent: f"{child}, which this checkout does not record, was baked from it",
            templated: "launch template fleet names it",
            pinned: "the backend of machines records it for instance 'theirs'",
        }
        listed = self.cli("dispose", "image", "--retention", "--no-dry-run").stdout
        for ami, reason in reasons.items():
            self.assertIn(f"{ami} (workbench@aws-ohio) would be disposed but {reason}", listed)
        self.assertIn(reasons[running], self.cli("dispose", "image", running, "--no-dry-run", code=1).stderr)

        self.write_backend("not a state")
        self.assertIn("cannot be read", self.cli("dispose", "image", pinned, "--no-dry-run", code=1).stderr)
        shutil.rmtree(self.root / "state")
        self.assertLessEqual({*reasons, newest}, set(self.own()))
        type(self).unused = pinned

    def test_5_a_use_that_begins_during_the_question_stops_the_deletion(self):
        pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
        with subprocess.Popen(self.command("apply", "retention"), text=True, env=self.environment, **pipes) as run:
            next(line for line in run.stderr if line.endswith("Type yes to continue:\n"))
            self.ec2.run_instances(ImageId=self.unused, MinCount=1, MaxCount=1)
            _, errors = run.communicate("yes\n")
        self.assertEqual(run.returncode, 1)
        self.assertIn("changed after the plan", errors)
        self.assertIn(self.unused, self.own())
