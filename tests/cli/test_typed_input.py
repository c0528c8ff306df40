# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What people type: shorthands mean the same as their long forms, and each mistake gets one error that names its fix."""

import json
import shutil
import unittest

import jsonschema
import yaml
from support import BUILDERS, INSTANCES, KEY, PEOPLE, SOURCE, STORAGES, ProjectTest

FILE = "csis.yaml"
RECIPIENT = "age1yza4f98vt6kq8fuxq97eelmu7exd0uw06azgfwln0s4adfwrkf7qq2pnll"
PROJECT = f"""defaults: 2
id: demo
region: us-east-1
users:
  - name: alice
    public_keys: [{KEY}]
storages:
  - name: data
    size: 20
instances:
  - name: web
    storages: [{{name: data}}] # mounted
"""
MOUNTS = "[{name: data}]"
WORKDAYS = "[mon, tue, wed, thu, fri]"


class TypedInput(ProjectTest):
    def setUp(self):
        super().setUp()
        self.quickstart, self.project = self.project, self.home / "demo"
        self.start()

    def start(self, old="", new=""):
        shutil.rmtree(self.project, ignore_errors=True)
        self.write(FILE, PROJECT)
        self.edit(FILE, old, new)

    def problems(self, *options):
        found = json.loads(self.cli(*options, "validate", "--json", code=None).stdout)
        return [one for one in found if one["severity"] != "info"]

    def problem(self, rule, text, *options):
        found = self.problems(*options)
        self.assertEqual([one["id"] for one in found], [rule], found)
        self.assertIn(text, found[0]["message"])
        return found[0]

    def generated(self, *options):
        for folder in ("generated", "meta-state", ".csis"):
            shutil.rmtree(self.project / folder, ignore_errors=True)
        self.cli(*options, "run", "storage", "instance-image", "--no-apply", "--no-tool")
        files = {str(path): path.read_text() for path in self.project.glob("generated/*/*/*/*") if path.is_file()}
        self.assertGreater(len(files), 3)
        return files

    def assert_same_files(self, pairs, text_of):
        """`pairs` are short and long forms, and `text_of` makes a project's file from either."""
        schema = jsonschema.Draft202012Validator(json.loads(self.cli("schema", FILE).stdout))
        results = []
        for forms in zip(*pairs, strict=True):
            self.write(FILE, text_of(forms))
            self.assertEqual(self.problems(), [])
            schema.validate(yaml.safe_load(self.read(FILE)))
            results.append(self.generated())
        self.assertEqual(*results)

    def values(self, item):
        (entry,) = json.loads(self.cli("explain", item, "--json").stdout)
        return {value["key"]: value for value in entry["values"]}


class Shorthands(TypedInput):
    def test_storages(self):
        sizes = {"20GB": 20, "500 GiB": 500, "1 TB": 1024, "1.5 TB": 1536, "2TiB": 2048, "8g": 8, "'30Gi'": 30, "2048MB": 2}
        backups = {"true": "{}", "daily": "{every_hours: 24}", "Hourly": "{every_hours: 1}", "false": "{enabled: false}"}
        pairs = [(f"size: {short}", f"size: {long}") for short, long in sizes.items()]
        pairs += [(f"backup: {short}", f"backup: {long}") for short, long in backups.items()]
        pairs += [(f"{key}: {word}", f"{key}: [{word}]") for key, word in (("groups", "team"), ("aliases", "x"), ("moved_from", "old"))]
        self.assert_same_files(
            pairs,
            lambda keys: PROJECT.replace(
                "instances:", "".join(f"  - name: s{i}\n    {key}\n" for i, key in enumerate(keys)) + "instances:"
            ),
        )
        self.assertEqual(self.values("s2")["size"]["value"], "1024")

    def test_schedules(self):
        days = {
            "[Mon, Tue]": "[mon, tue]",
            "monday": "[mon]",
            "sat": "[sat]",
            "mon-fri": WORKDAYS,
            "weekdays": WORKDAYS,
            "Monday to Friday": WORKDAYS,
            "weekends": "[sat, sun]",
            "[fri-mon, wednesdays]": "[mon, wed, fri, sat, sun]",
            "tues, thurs": "[tue, thu]",
        }
        times = {"7pm": "19:00", "7:30 am": "07:30", "12am": "00:00", "12 PM": "12:00", "11.05 p.m.": "23:05"}
        pairs = [(f"stop: '9:00'\n      days: {short}", f"stop: '9:00'\n      days: {long}") for short, long in days.items()]
        pairs += [(f"start: 6am\n      stop: {short}", f"start: '06:00'\n      stop: '{long}'") for short, long in times.items()]
        entry = "  - name: i{}\n    schedule:\n      time_zone: UTC\n      {}\n"
        self.assert_same_files(pairs, lambda keys: PROJECT + "".join(entry.format(*one) for one in enumerate(keys)))

    def test_instances_and_users(self):
        pairs = [("[data]", MOUNTS), ("logs", "[{name: logs}]"), ("0.5TB", "512"), (f"{KEY} a, b", f"['{KEY} a, b']"), ("x.log", "[x.log]")]

        def text_of(forms):
            mounts, logs, size, key, ignored = forms
            text = PROJECT.replace(MOUNTS, mounts).replace(f"[{KEY}]", key).replace("instances:", "  - name: logs\ninstances:")
            return text + f"  - name: db\n    storages: {logs}\n    root_volume_size: {size}\ngitignore: {ignored}\n"

        self.assert_same_files(pairs, text_of)
        self.assertIn("/mnt/logs", self.generate("*"))

    def test_templates_see_and_make_shorthands(self):
        text = PROJECT.replace(
            "size: 20", "size: {}\n    tags: {{gib: '{{{{ this.size }}}}', first: '{{{{ this.groups[0] }}}}'}}\n    groups: {}"
        )
        text = text.replace(MOUNTS, "{}")
        self.assert_same_files([("1TB", "1024"), ("team", "[team]"), ("[\"{{ 'data' }}\"]", MOUNTS)], lambda forms: text.format(*forms))

    def test_builders_and_images(self):
        self.cli("write-defaults")
        images = "images/images.yaml"
        self.edit(STORAGES, "    size: 20\n", "")
        self.edit(BUILDERS, "size: 20", "size: 1024")
        long = self.generated()
        self.edit(BUILDERS, "size: 1024", "size: 1TB")
        self.edit(BUILDERS, "[ebs]", "ebs")
        self.edit(images, ": 30", ": 30 GB")
        self.edit(PEOPLE, "[alice]", "alice")
        self.assertEqual(self.problems(), [])
        self.assertEqual(self.generated(), long)

    def test_overlays(self):
        self.start("size: 20", "size: 1024\n    backup: {every_hours: 1}")
        long = self.generated()
        self.start(MOUNTS, "[]")
        self.edit(FILE, "size: 20", "aliases: disk")
        self.write("o.yaml", "storages: [{name: disk, size: 1TB, backup: hourly}]\ninstances: [{name: web, storages: [data]}]\n")
        self.assertEqual(self.generated("--overlay", "o.yaml"), long)
        self.edit("o.yaml", "[data]", "[dta]")
        problem = self.problem("reference.unresolved", "'data'", "--overlay", "o.yaml")
        self.assertEqual((problem["file"], problem["line"]), (str(self.project / "o.yaml"), 2))

    def test_explain_shows_the_meaning_and_the_text(self):
        self.start("size: 20", "size: 1 TB\n    backup: hourly")
        self.edit(FILE, MOUNTS, "data")
        size, hours = (self.values("data")[key] for key in ("size", "backup.every_hours"))
        self.assertEqual((size["value"], size["written"], size["line"]), ("1024", "1 TB", 9))
        self.assertEqual((hours["value"], hours["written"], hours["line"]), ("1", "hourly", 10))
        self.assertEqual(self.values("web")["storages[0].name"]["value"], "data")

    def test_write_defaults_keeps_them(self):
        self.start(MOUNTS, "[data]")
        self.edit(FILE, "size: 20", "size: 1 TB\n    backup: daily\n    groups: team")
        before = self.generated()
        self.cli("write-defaults")
        self.assertIn("size: 1 TB\n    backup: daily\n    groups: team\n", self.read(STORAGES))
        self.assertIn("storages: [data] # mounted", self.read(INSTANCES))
        self.assertEqual(self.generated(), before)

    def test_rename_and_remove(self):
        for mounts in (" [data]", " data", "\n      - data"):
            with self.subTest(mounts):
                self.start(f" {MOUNTS}", mounts)
                self.edit(FILE, "size: 20", "moved_from: first # long ago")
                self.cli("rename", "storage", "data", "work")
                self.assertRegex(self.read(FILE), r"\{name: work, mount_point: /mnt/data\}\]? # mounted")
                self.assertIn("moved_from: [first, data] # long ago", self.read(FILE))
                self.assertEqual(self.problems(), [])
                self.cli("remove", "work")
                self.assertEqual(yaml.safe_load(self.read(FILE))["instances"], [{"name": "web"}])

    def test_project_rename_adds_to_one_former_id(self):
        self.start("id: demo", "id: demo\nformer_ids: first")
        self.cli("project", "rename", "third")
        self.assertIn("former_ids: [first, demo]", self.read(FILE))

    def test_a_shorthand_cannot_be_encrypted(self):
        self.env["CSIS_CONFIG_IDENTITY"] = str(SOURCE / "tests/data/complete.age-identity")
        for key, value in (("size", "20GB"), ("backup", "daily")):
            self.start("size: 20", f"{key}: {value}")
            self.write(FILE, self.read(FILE) + f"encryption:\n  recipients: {RECIPIENT}\n")
            self.cli("encrypt", "--file", FILE, "--field", key)
            self.problem("secrets.spelling", "short form")


class Languages(TypedInput):
    def test_the_language_changes_messages_but_no_generated_file(self):
        self.project = self.quickstart
        english = self.generated()
        self.env["CSIS_LANGUAGE"] = "de"
        self.assertEqual(self.generated(), english)
        self.assertIn("ist hier nicht", self.cli("sign-in", "a b", code=2).text)


class Mistakes(TypedInput):
    def test_values(self):
        schedule = "schedule: {{time_zone: UTC, stop: {}, days: {}}}\n    storages: [{{"
        for old, new, rule, text in [
            ("size: 20", "size: large", "schema.type", "a whole number of GiB, such as 20, 20GB or 1.5TB, not 'large'"),
            ("size: 20", "size: -5GB", "schema.type", "such as 20, 20GB"),
            ("size: 20", "size: 1,5 TB", "schema.type", "such as 20, 20GB"),
            ("size: 20", "size: 9999999 TB", "schema.type", "from 1GB to 64TB"),
            ("size: 20", f"size: {'9' * 400}", "schema.type", "from 1GB to 64TB"),
            ("size: 20", "backup: monthly", "schema.type", "true, false, daily, hourly, weekly or a mapping"),
            ("size: 20", "aliases: a/b", "names.characters", "invalid characters"),
            ("storages: [{", schedule.format("13pm", "mon"), "schema.value", "not a time of day"),
            ("storages: [{", schedule.format("7", "mon"), "schema.value", "not a time of day"),
            ("storages: [{", schedule.format("7pm", "mon-mon"), "instance.schedule", "'mon-mon' is not a day"),
            ("storages: [{", schedule.format("7pm", "[mon, month]"), "instance.schedule", "'month' is not a day"),
            (MOUNTS, "[{name: data, mount_point: /etc}]", "storage.mount-hides", "hides files"),
            ("storages:\n", "  - name: bob\nstorages:\n", "user.no-key", "'bob' has no SSH key"),
            ("size: 20", "moved_from: old\n  - {name: copy, moved_from: old}", "item.moved-twice", "both claim"),
            (KEY, KEY[:-8], "user.damaged-key", "cut off"),
            (KEY, KEY[:-1] + " alice", "user.damaged-key", "cut off"),
        ]:
            with self.subTest(new[:80]):
                self.start(old, new)
                self.problem(rule, text)

    def test_templates_share_one_limit(self):
        tags = "".join(f"      t{number}: '{{{{ config.long }}}}'\n" for number in range(3000))
        self.start("size: 20\n", f"size: 20\n    tags:\n{tags}")
        self.write(FILE, self.read(FILE) + f"config:\n  long: {'x' * 900_000}\n")
        self.assertIn("template.too-large", {one["id"] for one in self.problems()})

    def test_regions_in_separate_files_are_only_warnings(self):
        self.cli("write-defaults")
        before = self.read("cfg/aws.yml")
        for region, text in (("us-esat-1", "not a known AWS region"), ("us-east-1a", "is an availability zone")):
            self.write("cfg/aws.yml", before.replace("region: us-east-1", f"region: {region}"))
            problem = self.problem("runtime.unknown-region", text)
            self.assertEqual((problem["severity"], problem["fixes"]), ("warning", ["Write 'us-east-1'"]))

    def test_a_key_file(self):
        self.start(KEY, "~/.ssh/id_ed25519.pub")
        self.assertNotIn("fixes", self.problem("image.first-boot", "'~/.ssh/id_ed25519.pub' is a file path"))
        self.write(self.home / ".ssh/id_ed25519.pub", KEY)
        self.assertEqual(self.problem("image.first-boot", "is a file path")["fixes"], ["Insert the key from ~/.ssh/id_ed25519.pub"])

    def test_the_project_is_elsewhere(self):
        (self.project / FILE).rename(self.project / "csis.yml")
        self.assertEqual(self.problem("tree.no-cfg", "must be named csis.yaml. Rename csis.yml.")["file"], "csis.yml")
        self.start()
        for root in (self.project, self.quickstart):
            self.project = root / "notes/old"
            self.project.mkdir(parents=True)
            self.problem("tree.no-cfg", f"`--root-dir {root}`", "--root-dir", ".")
            self.assertIn(f"--root-dir {root}", self.cli("plan", "--root-dir", ".", code=None).text)
            self.cli("--root-dir", str(root), "validate")

    def test_a_name_stays_one_text_in_the_implied_group(self):
        for name in ("Doe, J", "a]b", "a{b}", "a #b", "it's", "a: b?"):
            with self.subTest(name):
                self.start("name: alice", f"name: {json.dumps(name)}")
                self.assertEqual(self.problem("groups.posix-name", "user")["line"], 5)


if __name__ == "__main__":
    unittest.main()
