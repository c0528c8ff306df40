# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`encryption.by_reference`: OpenTofu gets encrypted values from `decrypt --json`."""

import base64
import hashlib
import json
import os
import subprocess

import boto3
import botocore.exceptions
from project import ProjectTest

SECRET = 'pa$$"word ${x} %{y}'


class ByReference(ProjectTest):
    @classmethod
    def setUpClass(cls):
        os.environ.pop("CSIS_SANDBOX_ANY_KEY", None)
        super().setUpClass()

    def plaintext_files(self):
        files = [path for path in self.root.rglob("*") if path.suffix in (".tf", ".tftpl")]
        return sorted(path.suffix for path in files if "word " in path.read_text() or "cost-centre-7" in path.read_text())

    def assert_private(self, name):
        folder = self.root / name
        self.assertEqual((folder.stat().st_mode & 0o777, (folder / ".gitignore").read_text()), (0o700, "*\n"), name)

    def test_01_same_instance_without_plaintext(self):
        identity = self.root.parent / "test.age-identity"
        subprocess.run(["age-keygen", "-o", identity], check=True, capture_output=True)
        recipient = subprocess.run(["age-keygen", "-y", identity], check=True, capture_output=True, text=True).stdout.strip()
        type(self).environment = os.environ | {"CSIS_CONFIG_IDENTITY": str(identity)}
        settings = self.root / "cfg/_config.yml"
        text = settings.read_text() + f"\nencryption:\n  recipients: [{recipient}]\n"
        settings.write_text(text + "  by_reference: true\n")
        script, tag = (self.cli("encrypt", value).stdout.strip() for value in (f"echo '{SECRET}'", "cost-centre-7"))
        self.set("instances", "web", image="workbench", machine_type="t3.micro", userdata=script, tags={"Centre": tag})
        run = self.apply()
        self.assertNotIn("cost-centre-7", run.text + str(run.events))
        self.assertEqual(self.plaintext_files(), [])
        (instance,) = self.running()
        data = self.ec2.describe_instance_attribute(InstanceId=instance, Attribute="userData")["UserData"]["Value"]
        self.assertIn(f"echo '{SECRET}'", base64.b64decode(data).decode())
        self.assertIn("cost-centre-7", str(self.ec2.describe_tags()["Tags"]))

        settings.write_text(text)
        self.assertEqual(self.plan().count("create", "replace", "destroy"), 0)
        self.assertEqual(self.plaintext_files(), [".tf", ".tftpl"])
        for name in (".csis", ".csis/sandbox/_private", ".csis/sandbox/state"):
            self.assert_private(name)

    def test_02_the_recorded_digest_is_of_the_encrypted_script(self):
        (script,) = self.root.glob(".csis/sandbox/generated/**/user-data-web.sh.tftpl")
        self.assertNotIn(SECRET, script.read_text())
        digest = self.record("launch-params")["instances"]["web"]["user_data_sha256"]
        self.assertEqual(digest, hashlib.sha256(script.read_bytes()).hexdigest())

    def test_03_an_approval_has_no_digest_of_a_secret(self):
        """Nor does encrypting again change the instance that exists."""
        self.cli("reencrypt")
        script = self.cli("encrypt", "echo guessable\n" + "true\n" * 4000).stdout.strip()
        self.set("instances", "long", image="workbench", machine_type="t3.micro", userdata=script, tags={"Joined": "x-cost-centre-7"})
        approval = self.root.parent / "approval.json"
        run = self.plan("--out", str(approval))
        self.assertEqual([item["name"] for event in run.named("forecast") for item in event["items"]], ["long"])
        (plan,) = self.root.glob(".csis/sandbox/_private/instance-image/**/plan.json")
        changes = {one["address"]: one["change"] for one in json.loads(plan.read_text())["resource_changes"]}
        existing = changes["module.instance_web.aws_instance.this"]
        self.assertEqual(existing["after"], existing["before"])
        planned = changes["module.instance_long.aws_instance.this"]["after"]
        values = {"type": planned["instance_type"], "script": planned["user_data_base64"], "tag": planned["tags"]["Joined"]}
        digests = {name: hashlib.sha256(f"s{len(value)}:{value}".encode()).hexdigest()[:24] for name, value in values.items()}
        self.assertEqual([name for name, digest in digests.items() if digest in approval.read_text()], ["type"])
        self.remove("instances", "long")

    def test_04_nor_has_the_record_of_a_build(self):
        """Packer is simulated."""
        packer = self.root.parent / "bin/packer"
        packer.parent.mkdir()
        (image,) = {one["Instances"][0]["ImageId"] for one in self.ec2.describe_instances()["Reservations"]}
        manifest = json.dumps({"builds": [{"artifact_id": f"us-east-2:{image}"}]})
        packer.write_text(f"#!/bin/sh\necho Packer v1.9.0\n[ $1 != build ] || echo '{manifest}' >manifest.json\n")
        packer.chmod(0o755)
        self.environment["PATH"] = f"{packer.parent}:{self.environment['PATH']}"
        self.enterContext(self.edited("cfg/_config.yml", "\nconfig:\n", "\nconfig:\n  bake_images: true\n"))
        (self.root / "cfg/mods.yml").write_text("mod_builders: [{name: shell, type: bash-remote, is_default: true}]\n")

        def set_password(text):
            modification = {"name": "login", "script": ["true"], "config": {"PASSWORD": self.cli("encrypt", text).stdout.strip()}}
            self.set("images", "workbench", modifications=[modification])

        set_password("first-password")
        digests = set()
        for _ in range(2):
            self.cli("bake", "workbench", "--force", "--yes")
            build = self.record("lineage")["builds"][-1]
            digests |= {build["input_fingerprint"], build["mods"][0]["content_hash"]}
        self.assertEqual(len(digests), 4)
        self.cli("reencrypt")
        self.assertNotIn("due", self.cli("bake", "--plan").stderr)
        set_password("second-password")
        self.assertIn("due: inputs changed", self.cli("bake", "--plan").stderr)

    def test_05_the_sandbox_requires_its_key(self):
        def client(service, key):
            return boto3.Session(key, "any", region_name="us-east-2").client(service, endpoint_url=self.ec2.meta.endpoint_url)

        with self.assertRaisesRegex(botocore.exceptions.ClientError, "sandbox env"):
            client("ec2", "sandbox").describe_instances()
        key = json.loads(self.cli("sandbox", "env", "--json").stdout)["AWS_ACCESS_KEY_ID"]
        role = client("sts", key).assume_role(RoleArn="arn:aws:iam::123456789012:role/any", RoleSessionName="test")
        self.assertTrue(client("ec2", role["Credentials"]["AccessKeyId"]).describe_instances()["Reservations"])
        for name in ("sandbox.json", "ready.json", "aws-credentials"):
            self.assertEqual((self.root / ".csis/sandbox" / name).stat().st_mode & 0o777, 0o600, name)
        self.cli("sandbox", "reset")
