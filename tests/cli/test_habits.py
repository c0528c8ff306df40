# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What people type because other tools take it: it works, or the error names the fix."""

import json
import unittest

import test_typed_input as typed
from test_typed_input import FILE, PROJECT


class Commands(typed.TypedInput):
    def test_three_ways_to_name_an_item(self):
        for (
            line
        ) in "start,stop -y,status,connect,console-log,replace,verify,verify assert,forget,explain,undelete,upgrade --to ami-1".split(","):
            with self.subTest(line):
                results = [self.cli(*line.split(), *item.split(), code=None) for item in ("web", "instance web", "instance:web")]
                self.assertEqual(len({(one.returncode, one.text) for one in results}), 1, results)
                self.assertNotIn("--help", results[0].text)

    def test_rename_and_remove(self):
        for line in ("data a", "storage:a b", "storage -- b c", "alice ann"):
            self.cli("rename", *line.split())
        self.assertIn("- name: c\n", self.read(FILE))
        self.assertIn("name: ann\n", self.read(FILE))
        self.assertIn("new is required", self.cli("rename", "storage", "c", code=2).text)
        self.cli("remove", "storage", "instance:web", code=2)
        self.cli("remove", "storage:c", "instance:web")
        self.assertNotRegex(self.read(FILE), "name: (c|web)")

    def test_inactive_overlays_are_renamed_and_validated(self):
        overlay = "overlays/trial.yaml"
        self.write(overlay, "storages:\n  - name: data\n    tags: {Tier: slow}\n")
        self.cli("rename", "storage", "data", "west")
        self.assertIn("- name: west\n", self.read(overlay))
        self.cli("validate")
        self.cli("remove", "storage", "west")
        self.assertNotIn("west", self.read(overlay))
        self.write(overlay, 'instances:\n  - name: "web\n')
        self.assertIn(overlay + ":2:", self.cli("validate", code=1).text)
        self.cli("rename", "alice", "ann")

    def test_an_ambiguous_name_lists_the_choices(self):
        text = PROJECT.replace("data", "web")
        self.write(FILE, text)
        for line in ("remove web", "rename web x", "undelete web"):
            self.assertIn("storage:web, instance:web", self.cli(*line.split(), code=2).text)
        self.assertEqual(self.read(FILE), text)

    def test_an_item_that_is_named_like_a_kind(self):
        self.write(FILE, PROJECT + "  - name: instance\n")
        self.assertRegex(self.cli("status", "instance", "web").stdout, r"\ninstance .*\nweb ")
        self.cli("remove", "instance", "web")
        self.cli("remove", "instance")

    def test_explain_lists_the_entries(self):
        self.assertRegex(self.cli("explain").stdout, r"\nstorage:data +csis.yaml:8\n(.*\n)*image:linux +implied\n")
        for entry in json.loads(self.cli("explain", "--json").stdout):
            self.cli("explain", entry["kind"], entry["name"])

    def test_a_subdirectory(self):
        root = self.project
        self.write("notes/2026/a.txt", "")
        self.project = root / "notes/2026"
        self.assertEqual(self.cli("rename", "data", "x").stderr, f"Using the project in {root}.\n")
        self.assertNotIn("Using the project", self.cli("stateless", "check", code=None).text)
        self.cli("validate", "--root-dir", ".", code=1)
        root.chmod(0o777)
        self.cli("validate", code=1)
        root.chmod(0o755)
        self.write("csis.yml", PROJECT)
        self.assertIn("Rename csis.yml", self.cli("validate", code=1).text)

    def test_help(self):
        for words in ([], ["apply"], ["snapshot", "restore"], ["stateless", "plan"]):
            self.assertEqual(self.cli("help", *words).stdout, self.cli(*words, "--help").stdout)
        self.assertEqual(self.cli("version").stdout, self.cli("--version").stdout)
        text = self.cli("help", "apply").stdout
        self.assertIn("Options:\n  --yes, -y ", text)
        self.assertNotRegex(text, "{false}|INT|TEXT|.{81}")

    def test_usage_errors_name_the_fix(self):
        for line, text in {
            "ssh web": "'connect'?",
            "list": "'status'?",
            "delete web": "'remove'?",
            "help aply": "'apply'?",
            "apply -auto-approve": "'--yes'?\nTry 'cs-image-system apply --help'.",
            "stop --all": "List the names",
            "verify asert web": "asert not in {instance,assert}",
            "image register": "name is required\nTry 'cs-image-system image register --help'.",
            "connect a b": "extra argument (b)",
            "undelete user alice": "user not in {storage,instance}",
        }.items():
            with self.subTest(line):
                self.assertIn(text, self.cli(*line.split(), code=2).stderr)

    def test_a_missing_identity_is_not_blamed_on_direnv(self):
        self.env.pop("CSIS_CONFIG_IDENTITY", None)
        self.write(FILE, PROJECT + f"encryption: {{recipients: [{typed.RECIPIENT}]}}\n")
        self.edit(FILE, "size: 20", "description: " + self.cli("encrypt", "a secret text").stdout)
        text = self.cli("validate", code=2).text
        self.assertIn("CSIS_CONFIG_IDENTITY is not set", text)
        self.assertNotIn(".envrc", text)

    def test_a_mistyped_user(self):
        self.assertRegex(self.cli("ssh-config", "--portable", "--user", "alcie").stderr, "no user 'alcie'.*'alice'")


class Spellings(typed.TypedInput):
    TEXT = PROJECT

    def test_one_meaning(self):
        pairs = [
            ("    packages: git, tmux", "    packages: [git, tmux]"),
            ("    tags: {Backup: true}", "    tags: {Backup: 'true'}"),
            ("tags: {Shared: False}", "tags: {Shared: 'False'}"),
            ("state: S3", "state: s3"),
            ("region: US-East-2", "region: us-east-2"),
            ("availability_zone: US-East-2B", "availability_zone: us-east-2b"),
            ("account_id: 0234-5678-9012", "account_id: '023456789012'"),
        ]

        def text_of(lines):
            return self.TEXT.replace("region: us-east-1\n", "") + "\n".join(lines) + "\n"

        self.assert_same_files(pairs, text_of)
        self.write(FILE, text_of(short for short, _ in pairs))
        before = self.generated()
        self.cli("write-defaults")
        self.assertEqual(self.generated(), before)

    def test_the_fix_is_named(self):
        for text, rule, fix in [
            (self.TEXT + "    userdata: docker ps --format '{{.Names}}'", "template.syntax", "write {{ '{{' }}"),
            (self.TEXT + "    image: ami-0123", "reference.unresolved", "an AMI ID such as ami-0123456789abcdef0"),
            (self.TEXT + "    home: 100GB", "reference.unresolved", "{name: web-home, size: 100GB}"),
            (self.TEXT + "    home: true", "schema.type", "omit it"),
            (self.TEXT + "monthly_budget: 100", "schema.unknown-key", "under `config:`"),
            (self.TEXT.replace("size: 20", "mount_point: /d"), "schema.no-effect", "set it on the instance"),
            (self.TEXT.replace("size: 20", "size:500"), "yaml.syntax", "a space is missing"),
            (self.TEXT.replace("defaults: 2\n", ""), "schema.missing-key", "add `defaults: 2`"),
        ]:
            with self.subTest(fix):
                self.write(FILE, text)
                self.problem(rule, fix)
        self.write(FILE, self.TEXT.replace("instances:", "  - {name: web-home, size: 100GB}\ninstances:") + "    home: web-home")
        self.assertEqual(self.problems(), [])


if __name__ == "__main__":
    unittest.main()
