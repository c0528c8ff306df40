# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What `bake` finds due, and the Packer files. Nothing is baked: the builds are simulated by writing meta-state."""

import json
import re

from baking import IMAGES, ROLE, BakingProject
from support import BUILDERS, main

BASE, CHILD = "debian-13@aws-ohio", "workbench@aws-ohio"


class Plans(BakingProject):
    def due(self, *arguments):
        return dict(re.findall(r"^(\S+): due: (.*)", self.cli("bake", "--plan", *arguments).text, re.MULTILINE))

    def record(self, *builds):
        self.write("meta-state/lineage.yaml", json.dumps({"builds": [{"runtime": "aws-ohio"} | build for build in builds]}))

    def template(self, lifecycle):
        self.cli("run", lifecycle, "--no-apply", "--no-tool")
        return " ".join(self.read(f"generated/{lifecycle}/bake/*/*/build.pkr.hcl").split())

    def test_nothing_changes_without_the_setting(self):
        self.add_modifications()
        self.assertIn("bake_images: true", self.cli("bake", "--yes", code=1).text)
        self.cli("run", "base-image", "instance-image", "--no-apply", "--no-tool")
        self.assertEqual(list(self.project.glob("generated/**/*.pkr.hcl")), [])

    def test_reasons(self):
        self.turn_on()
        self.add_modifications()
        self.assertEqual(self.due("workbench"), {BASE: "no build yet", CHILD: "no build yet"})
        self.assertIn(CHILD, self.cli("bake", "typo", code=1).text)

        base = {"build_id": "ami-0b1", "series": "debian-13", "parent": "vendor", "input_fingerprint": "a", "run": "2020_01_05t10"}
        child = {"build_id": "ami-0c1", "series": "workbench", "parent": "ami-0b1", "input_fingerprint": "b"}
        child["mods"] = [{"name": "tools", "operation": "bash", "idempotent": "declared"}]
        self.record(base, child)
        self.assertEqual(self.due(), {}, "builds of the Python program are current")
        self.assertEqual(self.due("workbench", "--force"), {CHILD: "forced"})

        self.write("meta-state/pins.yaml", json.dumps({"images": {CHILD: "ami-0b1"}}))
        self.edit(BUILDERS, "    tests:", "    update: {refresh_days: 30}\n    tests:")
        self.assertEqual(list(self.due()), [BASE])
        self.edit(IMAGES, "    group:", "    parent_policy: follow\n    group:")
        self.assertIn("is baked first", self.due()[CHILD])
        self.edit(IMAGES, "    parent_policy: follow\n", "")
        self.record(base, child, base | {"build_id": "ami-0b2", "run": "2999_01_01t10"})
        self.assertEqual(self.due(), {})
        self.cli("upgrade", "image", "workbench")
        self.assertEqual(self.due(), {CHILD: "its parent moved from ami-0b1 to ami-0b2"})

    def test_fingerprints(self):
        self.turn_on()
        self.add_modifications()
        ours = {"fingerprint_scheme": "studio-1", "input_fingerprint": "0"}
        self.record(ours | {"build_id": "ami-0b1", "series": "debian-13"}, ours | {"build_id": "ami-0c1", "series": "workbench"})
        before = self.due()
        for name, old, new, changed in [
            (IMAGES, "    group:", "    tags: {Team: a}\n    group:", []),
            (IMAGES, "edition: first", "edition: second", [CHILD]),
            (ROLE, "0644", "0600", [CHILD]),
            ("scripts/setup.sh", "id -un", "id", [CHILD]),
            ("cfg/_config.yml", "admin@example.org", "other@example.org", [BASE]),
        ]:
            self.edit(name, old, new)
            after = self.due()
            self.assertEqual([key for key in after if after[key] != before[key]], changed, new)
            before = after

    def test_ssh_is_never_open_to_the_world(self):
        self.turn_on()
        runtime = next(path for path in self.project.glob("cfg/*") if "session_mechanism" in path.read_text()).relative_to(self.project)
        text = self.template("base-image")
        self.assertIn('ssh_interface = "session_manager" temporary_security_group_source_cidrs = ["127.0.0.1/32"]', text)
        self.edit(str(runtime), "    session_mechanism: ssm\n", "")
        self.assertIn('source_cidrs = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"]', self.template("base-image"))
        self.edit(str(runtime), "          is_default: true\n", "          is_default: true\n          public: true\n")
        self.assertIn("temporary_security_group_source_public_ip = true", self.template("base-image"))

    def test_a_build_gets_no_agent_and_an_encrypted_volume(self):
        self.turn_on()
        text = self.template("base-image")
        self.assertIn("ssh_disable_agent_forwarding = true", text)
        self.assertRegex(text, r"launch_block_device_mappings {[^}]* encrypted = true")

    def test_mistakes(self):
        self.turn_on()
        self.add_modifications()
        self.assertIn("without these modifications", self.cli("validate").text)
        for old, new, message in [
            ("scripts/setup.sh", "../.aws/config", "cannot read ../.aws/config"),
            ("packages: [psmisc]", "package: [psmisc]", "unknown key 'package'"),
            ("type: playbooks", "type: chef", "must name one of `mod_builders`"),
            ("GREETING:", "GREET-ING:", "cannot be an environment variable"),
        ]:
            self.edit(IMAGES, old, new)
            self.assertIn(message, self.cli("validate").text)
            self.assertIn(message, self.cli("bake", "--yes", code=1).text)
            self.edit(IMAGES, new, old)

    def test_a_link_to_a_private_file_is_not_copied(self):
        self.turn_on()
        self.add_modifications()
        secret = "echo not for git\n"
        for link, target in [
            ("ansible/key", "../key"),
            ("ansible/key", ".env"),
            ("ansible/key", "_private/key"),
            ("scripts/setup.sh", "../key"),
        ]:
            with self.subTest(link=link, target=target):
                self.write(target, secret)
                (self.project / link).unlink(missing_ok=True)
                (self.project / link).symlink_to(f"../{target}")
                self.cli("run", "instance-image", "--no-apply", "--no-tool", code=None)
                copies = [path for path in self.project.glob("generated/**/*") if path.is_file() and secret in path.read_text()]
                self.assertEqual(copies, [])
                self.assertIn(f"a symbolic link leads from {link}", self.cli("bake", "--yes", code=1).text)
                (self.project / link).unlink()

        self.write("shared/setup.sh", "echo shared\n")
        (self.project / "scripts/setup.sh").symlink_to("../shared/setup.sh")
        self.assertIn(CHILD, self.due("workbench"))

    def test_packer_is_missing_or_would_leave_this_computer(self):
        self.turn_on()
        self.program("packer", "exit 1")
        self.assertIn("Use --target sandbox", self.cli("bake", "--yes", code=1).text)
        self.env["AWS_ENDPOINT_URL_EC2"] = "https://ec2.example.invalid"  # Packer is looked for before any request
        self.assertIn("Install it from", self.cli("bake", "--yes", code=1).text)

    def test_packer_gets_an_sso_profile_through_the_aws_cli(self):
        """Packer and the AWS CLI are simulated."""
        self.turn_on()
        session = "[sso-session team]\nsso_region = us-east-2\nsso_start_url = https://sso.example.invalid\n"
        self.write(
            "../.aws/config", "[profile quickstart]\nsso_session = team\nsso_account_id = 123456789012\nsso_role_name = a\n" + session
        )
        self.program("aws", 'echo "$@"; grep sso_session "$AWS_CONFIG_FILE"')
        config = '"${AWS_CONFIG_FILE:-$HOME/.aws/config}"'
        self.program("packer", f"cp {config} seen; sed -n 's/^credential_process = //p' seen | sh >asked; exit 1")
        self.env["AWS_ENDPOINT_URL_EC2"] = "https://ec2.example.invalid"
        self.cli("bake", "--yes", code=1)
        self.assertNotIn("sso_", self.read("seen").partition("[sso-session")[0])
        self.assertEqual(self.read("asked"), "configure export-credentials --format process --profile=quickstart\nsso_session = team\n")


main()
