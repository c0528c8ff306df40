# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Root volumes, the templates, the user's variables and an unreachable instance, with a simulated OpenTofu and AWS."""

import hashlib
import json
import re
import shutil
import subprocess

from support import IDENTITY, INSTANCES, SOURCE, ProjectTest, main

IMAGES = "images/images.yaml"
INSTANCE = """<DescribeInstancesResponse><reservationSet><item><instancesSet><item><instanceId>i-1</instanceId>
<imageId>ami-0a1b2c3d4e5f60031</imageId><instanceState><name>running</name></instanceState>
</item></instancesSet></item></reservationSet></DescribeInstancesResponse>"""


class RootVolumes(ProjectTest):
    def sizes(self):
        return re.findall(r"root_volume_size = (\d+)", self.generate("*-instance-analysis.tf", "--no-dry-run"))

    def test_the_image_sizes_new_instances_only(self):
        self.assertEqual(self.sizes(), [])
        self.edit(IMAGES, "  - name: workbench\n", "  - name: workbench\n    primary_disk_size: 100\n")
        self.assertNotIn("no effect", self.cli("validate").text)
        self.assertEqual(self.sizes(), ["100"])
        self.mark_launched()
        self.assertEqual(self.sizes(), [])
        self.edit(INSTANCES, "  - name: analysis\n", "  - name: analysis\n    root_volume_size: 120\n")
        self.assertEqual(self.sizes(), ["120"])
        self.edit(INSTANCES, "root_volume_size: 120", "root_volume_size: 0")
        self.assertIn("must be from 1 to 65536", self.cli("validate", code=1).text)

    def test_an_old_copy_of_the_modules(self):
        shutil.copytree(SOURCE / "tests/data/format1/project/tfmodules", self.project / "tfmodules", dirs_exist_ok=True)
        self.assertIn("do not support `live_updates`", self.cli("validate", code=1).text)
        self.edit("cfg/_config.yml", "  live_updates: true\n", "")
        self.write("tfmodules/aws_instance/extra.tf", "# ours")
        self.assertIn("creates unencrypted root volumes", self.cli("run", "storage", "--no-apply", "--no-tool", code=1).text)
        self.cli("upgrade-modules", "--write")
        self.assertNotIn("root volume", self.cli("validate").text)

    def test_a_run_upgrades_the_modules_of_every_release(self):
        shipped = self.read("tfmodules/*/*.tf")
        for copy in sorted(SOURCE.glob("tests/data/format*/*/tfmodules")):
            with self.subTest(copy.parts[-3]):
                shutil.copytree(copy, self.project / "tfmodules", dirs_exist_ok=True)
                self.generate()
                self.assertEqual(self.read("tfmodules/*/*.tf"), shipped)

    def test_the_next_release_will_know_these_modules(self):
        """If this fails, add the digest to core/config/modulereleases.cpp. After a release, also raise the version."""
        for module in (SOURCE / "tfmodules").glob("aws_*"):
            digest = hashlib.sha256(b"".join(path.read_bytes() + b"\n" for path in sorted(module.glob("*.tf")))).hexdigest()
            self.assertTrue(digest[:16] in (SOURCE / "core/config/modulereleases.cpp").read_text(), f"{module.name}: {digest[:16]}")

    def test_newer_modules_are_not_downgraded(self):
        self.edit("tfmodules/aws_instance/versions.tf", "module version: ", "module version: 1")
        before = self.read("tfmodules/*/*.tf")
        self.generate()
        self.assertIn("A later version", self.cli("upgrade-modules", "--write", code=1).text)
        self.assertEqual(self.read("tfmodules/*/*.tf"), before)


class Templates(ProjectTest):
    def test_the_free_plan_allows_their_instance_types(self):
        text = "".join(path.read_text() for path in SOURCE.glob("examples/standard-*/*/*.y*ml"))
        self.assertEqual(set(re.findall(r"machine_type: (\S+)", text)), {"t3.micro", "t3.small"})

    def test_the_manual_lists_the_printed_permissions(self):
        self.cli("init-config", "posix", "--from", "standard-aws-posix")
        self.project /= "posix"
        self.edit("cfg/state.yml", "use_lockfile: true", "dynamodb_table: locks")
        self.edit("cfg/_config.yml", "\nconfig:\n", "\nconfig:\n  bake_images: true\n")
        runtime = next(path for path in self.project.glob("cfg/*") if "    session_mechanism: ssm" in path.read_text())
        self.edit(f"cfg/{runtime.name}", "    session_mechanism: ssm", "    iam_instance_profile: Bake\n    session_mechanism: ssm")
        self.edit(f"cfg/{runtime.name}", "    session_mechanism: ssm", "    default_tags: {a: b}\n    session_mechanism: ssm")
        self.edit("cfg/_config.yml", "\nconfig:\n", "\nconfig:\n  monthly_budget: 1\n  budget_email: [lab@example.org]\n")
        self.edit(
            "instances/instances.yaml",
            "  - name: app\n",
            "  - name: app\n    internet: true\n    ssh_from: [192.0.2.0/24]\n    secrets: [db]\n",
        )
        policies = json.loads(self.cli("iam-policy", "--bootstrap").stdout)
        printed = {one["Sid"]: one["Action"] for policy in policies for one in policy["Statement"]}
        rows = re.findall(r"^\| `(\w+)` \|[^|]*\|(.*)\|$", (SOURCE / "docs/reference/iam-permissions.md").read_text(), re.MULTILINE)
        self.assertEqual({name: re.findall("`(.*?)`", actions) for name, actions in rows}, printed)


class Variables(ProjectTest):
    def test_those_that_move_a_state_or_narrow_a_plan_stop_the_run(self):
        for name, value in [
            ("TF_WORKSPACE", "prod"),
            ("TF_CLI_ARGS", "-no-color -target module.storage_results"),
            ("TF_CLI_ARGS_plan", "--refresh=false"),
            ("TF_CLI_ARGS_plan", "-destroy"),
            ("TF_CLI_ARGS_apply", "-lock=false"),
            ("TF_CLI_ARGS_init", "-backend-config 'path=hidden'"),
            ("TF_VAR_ephemeral_present", "false"),
        ]:
            self.env[name] = value
            for command in (["apply", "--yes"], ["plan", "--target", "sandbox"], ["bootstrap"], ["apply-check", "--lifecycle", "storage"]):
                with self.subTest(name=name, value=value, command=command):
                    result = self.cli(*command, code=None)
                    self.assertNotEqual(result.returncode, 0)
                    self.assertIn(f"`unset {name}`", result.text)
                    self.assertNotIn("hidden", result.text)
            del self.env[name]

    def test_a_missing_cli_configuration_counts_as_empty(self):
        for name in ("TF_CLI_CONFIG_FILE", "TERRAFORM_CONFIG"):
            self.env[name] = str(self.home / "missing.tfrc")
        (self.home / "bin/tofu").unlink()
        self.cli("validate")  # the real OpenTofu 1.12 would print a warning ahead of its version
        self.program("tofu", f"""env >{self.home}/seen; echo '{{"terraform_version": "1.11.0"}}'""")
        self.cli("validate")
        self.assertIn("TF_CLI_CONFIG_FILE=/dev/null", (self.home / "seen").read_text())
        self.assertIn("TERRAFORM_CONFIG=/dev/null", (self.home / "seen").read_text())

    def test_harmless_ones_reach_opentofu(self):
        self.env |= {"TF_WORKSPACE": "default", "TF_CLI_ARGS_init": "-no-color -backend-config=password=x", "TF_DATA_DIR": "/shared"}
        self.program("tofu", f"""env >>{self.home}/seen; echo '{{"terraform_version": "1.11.0"}}'""")
        text = self.cli("plan", "storage", code=1).text
        self.assertNotIn("unset", text)
        self.assertIn("endpoints replaced by AWS_ENDPOINT_URL", text)
        self.assertIn("-backend-config=password=x", (self.home / "seen").read_text())
        self.assertNotIn("TF_DATA_DIR", (self.home / "seen").read_text())

    def test_none_leads_out_of_the_sandbox(self):
        outside = [
            "TF_AWS_S3_ENDPOINT",
            "AWS_ENDPOINT_URL_EC2",
            "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS",
            "AWS_PROFILE",
            "TF_REATTACH_PROVIDERS",
        ]
        self.env |= dict.fromkeys(outside, "true")
        self.addCleanup(self.cli, "sandbox", "stop")
        self.cli("sandbox", "start")
        changes = json.loads(self.cli("sandbox", "env", "--json").stdout)
        self.assertEqual({name: changes[name] for name in outside}, dict.fromkeys(outside))


class Verify(ProjectTest):
    def verify(self, ssm):
        def respond(_path, headers, body):
            return ssm(headers["X-Amz-Target"]) if headers["X-Amz-Target"] else (200, IDENTITY if "GetCallerIdentity" in body else INSTANCE)

        self.env["AWS_ENDPOINT_URL"] = self.serve(respond)
        self.generate("*.tf", "--no-dry-run")
        self.mark_launched()
        return self.cli("verify", "instance", "analysis", "--timeout", "1", code=1).text

    def answering(self, **invocation):
        return self.verify(lambda target: (200, {"Command": {"CommandId": "c"}} if target.endswith("SendCommand") else invocation))

    def test_an_agent_that_never_connects(self):
        text = self.verify(lambda _: (400, {"__type": "InvalidInstanceId"}))
        self.assertRegex(text, "SSM agent: FAILED .it never connected.*role.*endpoints.*were not checked")
        self.assertNotRegex(text, "not mounted|completion marker")

    def test_a_command_that_is_not_delivered(self):
        text = self.answering(Status="TimedOut")
        self.assertIn("SSM reports TimedOut", text)
        self.assertNotIn("not mounted", text)

    def test_an_abandoned_command_is_cancelled(self):
        answers = {"AmazonSSM.SendCommand": (200, {"Command": {"CommandId": "c"}}), "AmazonSSM.CancelCommand": (200, {})}
        self.assertNotIn("may still run", self.verify(lambda target: answers.pop(target, (400, {"__type": "AccessDenied"}))))
        self.assertEqual(answers, {})

    def test_an_outage_does_not_cancel_a_command(self):
        polls = [(400, {"__type": "InvalidPluginName"}), *[(503, {})] * 5, (200, {"Status": "Failed", "ResponseCode": 1})]
        asked = []

        def answer(target):
            asked.append(target)
            return polls.pop(0) if target.endswith("Invocation") else (200, {"Command": {"CommandId": "c"}})

        self.verify(answer)
        self.assertEqual(polls, [])
        self.assertNotIn("AmazonSSM.CancelCommand", asked)

    def test_a_command_that_cannot_be_cancelled_is_named(self):
        answers = {"AmazonSSM.SendCommand": (200, {"Command": {"CommandId": "c"}})}
        self.assertIn("Command c may still run", self.verify(lambda target: answers.get(target, (400, {"__type": "AccessDenied"}))))

    def test_the_launch_script_says_why_it_failed(self):
        output = "csis-launch: missing\ncsis-launch: FAILED: cannot mount /mnt/homes\n"
        self.assertIn("cannot mount /mnt/homes", self.answering(Status="Success", ResponseCode=0, StandardOutputContent=output))


class LocalStates(ProjectTest):
    def prepare(self, path):
        """Does what a runner script does before it starts OpenTofu."""
        self.edit("cfg/aws.yml", "path: state", f"path: {path}")
        self.cli("generate", "storage", "--no-tool")
        self.cli("materialize", "generated/storage/disks/storage-generation")
        self.edit("cfg/aws.yml", f"path: {path}", "path: state")

    def test_only_the_owner_can_read_them_and_git_ignores_them(self):
        def mode(name):
            return (self.project / name).stat().st_mode & 0o7777

        (self.project / ".gitignore").unlink()
        self.write("state/disks.tfstate", "{}")
        self.write("mixed/notes.txt", "")
        team = self.home / "team"
        team.mkdir()
        team.chmod(0o2775)
        before = mode(".")
        for path in ("new/place", "mixed", team):
            self.prepare(path)
        self.assertEqual([mode(name) for name in ("state", "new/place", "mixed", team)], [0o700, 0o700, 0o700, 0o2770])
        subprocess.run(["git", "init", "-q", self.home], check=True)
        names = ["state/disks.tfstate", "new/place/disks.tfstate", "mixed/disks.tfstate.backup", "_private/storage/any"]
        ignored = subprocess.check_output(["git", "check-ignore", *names, "mixed/notes.txt"], cwd=self.project, text=True)
        self.assertEqual(ignored.split(), names)
        self.prepare(".")
        self.assertEqual([mode(name) for name in (".", "disks.tfstate", "disks.tfstate.backup")], [before, 0o600, 0o600])


main()
