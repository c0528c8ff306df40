# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""From an edit of the quickstart to the diagnostic or generated text that it must cause."""

import json
import random
import re

from support import BUILDERS, INSTANCES, KEY, PEOPLE, SOURCE, STOCK, STORAGES, ProjectTest, main

BUCKET = "bucket_name: quickstart-example-archive"
NOISE = random.Random(0).randbytes(14000).hex()
MOTD = 'echo "welcome to $(hostname)" > /etc/motd'
BAD_BUCKETS = ["lab_data", "LabData", "ab", "a" * 64, "10.1.2.3", "a..b", "xn--abc"]
BAD_TAGS = [{"Note": "raw (old), cold"}, {"aws:team": "x"}, {"k": "v" * 257}, {"k" * 129: "v"}, {f"k{i}": "v" for i in range(50)}]
BACKED_UP = "".join(f"  - {{name: v{i}, groups: [research], backup: {{keep_days: 7}}}}\n" for i in range(101))
# file, old text, new text, severity, rule, text of the reported line
CASES = [
    *[(STORAGES, BUCKET, f"bucket_name: {name}", "error", "limits.bucket-name", name) for name in BAD_BUCKETS],
    *[(STORAGES, BUCKET, f"{BUCKET}\n    tags: {json.dumps(tags)}", "error", "limits.tags", "tags:") for tags in BAD_TAGS],
    (STORAGES, "ia_days: 30", "ia_days: 90\n      archive_days: 90", "error", "storage.data-lifecycle", "archive_days"),
    (
        STORAGES,
        BUCKET,
        BUCKET + "\n    lifecycle: {transition_days: 60, expire_days: 30}",
        "error",
        "storage.data-lifecycle",
        "expire_days",
    ),
    (STORAGES, BUCKET, BUCKET + "\n    final_snapshot: true", "error", "config.near-miss", "final_snapshot"),
    (STORAGES, "type: shares", "type:\u00a0shares", "error", "yaml.non-breaking-space", "shares"),
    (STORAGES, "name: homes", "name:\u00a0homes", "error", "yaml.non-breaking-space", "homes"),
    (STORAGES, "lifecycle:", "lifecycle:\u00a0", "error", "yaml.non-breaking-space", "lifecycle"),
    (BUILDERS, "gp3", "st1", "error", "limits.volume-size", "size: 20"),
    (BUILDERS, "tf-aws-s3", "tf-aws", "error", "builder.type", "tf-aws"),
    (BUILDERS, STOCK, "", "warning", "image.no-source", "workbench"),
    (BUILDERS, "ami_id:", "name:", "error", "image.stock", "stock_image"),
    (BUILDERS, "ami-0a1b", "ami-zz", "error", "image.stock", "stock_image"),
    (BUILDERS, "type: debian", "type: alpine", "error", "image.first-boot", "source_image"),
    (BUILDERS, "type: debian", "type: debian\n    admin_user: bob", "error", "image.first-boot", "name: bob"),
    (PEOPLE, "public_keys: []", "public_keys: [nonsense]", "error", "image.first-boot", "nonsense"),
    ("cfg/aws.yml", "QuickstartSession", "lab+ssm", "warning", "limits.profile-name", "lab+ssm"),
    (STORAGES, "storages:\n", "storages:\n" + BACKED_UP, "warning", "limits.backup-policies", "v100,"),
    (INSTANCES, MOTD, "echo " + NOISE, "error", "limits.userdata-size", "userdata"),
    *[(INSTANCES, "/mnt/results", path, "error", "storage.mount-hides", "mount_point") for path in ("/", "/var/", "/x/../etc", "/run/a")],
    (INSTANCES, "/mnt/results", "/mnt/homes/", "error", "storage.mount-hides", "/mnt/homes"),
    (INSTANCES, MOTD, "#cloud-config", "warning", "instance.userdata-format", "userdata"),
]


class Validation(ProjectTest):
    def diagnostic(self, rule, code):
        found = json.loads(self.cli("--json", "validate", code=code).stdout)
        self.assertIn(rule, [one["id"] for one in found], found)
        return next(one for one in found if one["id"] == rule)

    def test_problems_are_reported_at_their_line(self):
        for file, old, new, severity, rule, line in CASES:
            original = self.read(file)
            with self.subTest(rule=rule, new=new[-60:]):
                self.edit(file, old, new)
                found = self.diagnostic(rule, int(severity == "error"))
                self.assertEqual(found["severity"], severity)
                self.assertIn(line, self.read(found["file"]).split("\n")[found["line"] - 1])
            self.write(file, original)

    def warnings(self, rule):
        return [one["message"] for one in json.loads(self.cli("--json", "validate").stdout) if one["id"] == rule]

    def test_what_is_not_generated_is_named(self):
        builders = "[{name: pd, type: tf-gcp-pd, runtime: g}, {name: typo, type: packer-nonsense}]"
        self.write("cfg/x.yml", f"runtime_builders: [{{name: g, type: gcloud}}]\nstorage_builders: {builders}\n")
        self.write("storages/g.yaml", "storages: [{name: gdisk, type: pd, groups: [research]}]\n")
        unbuilt = self.warnings("config.not-generated")
        self.assertEqual([message.split("'")[1] for message in unbuilt], ["g", "pd", "gdisk"])
        self.assertIn("'packer-nonsense' is not a known type of storage_builders", *self.warnings("builder.unknown-type"))
        self.assertIn("storage 'gdisk' will not be created", unbuilt[-1])
        self.assertRegex(self.cli("generate", "--no-tool").stderr, "3 of this kind.*generates nothing")

    def test_keys_of_a_bake_need_the_opt_in(self):
        self.edit(BUILDERS, "type: debian", "type: debian\n    update: {policy: full}\n    flavour: mild")
        unknown = "'debian-13': `flavour` has no effect: CSIS Studio does not know this key"
        unused = "'debian-13': `update` has no effect: it is used for baking, which requires `bake_images: true`"
        self.assertEqual(self.warnings("config.no-effect"), [unused, unknown])
        self.edit("cfg/_config.yml", "\nconfig:\n", "\nconfig:\n  bake_images: true\n")
        self.assertEqual(self.warnings("config.no-effect"), [unknown])
        self.edit(BUILDERS, "{policy: full}", "{packages: [jq]}\n    owners: [self]\n    tests: {post_bake: {users: [root]}}")
        keys = [message.split("`")[1] for message in self.warnings("config.no-effect")]
        self.assertEqual(keys, ["packages", "owners", "post_bake", "flavour"])

    def test_valid_values_reach_the_generated_files(self):
        shell = 'echo "${#arr[@]} ${line%%#}"'
        self.edit(INSTANCES, MOTD, shell + " {{ 1 + 1 }}{# comment #}")
        self.edit(INSTANCES, "Role: analysis", "Role: raw (old), cold")
        self.edit(STORAGES, "ia_days: 30", 'ia_days: "30"')
        text = self.generate("*.tf*")
        for expected in [shell.replace("${", "$${") + " 2 END_OF_LAUNCH", "raw (old), cold", "AFTER_30_DAYS"]:
            self.assertIn(expected, text)

    def test_a_deployed_mount_point_gets_a_warning(self):
        self.edit(INSTANCES, "/mnt/results", "/var/lib/docker")
        self.assertEqual(self.warnings("storage.mount-hides"), [])
        self.generate()
        self.mark_launched()
        for file in (INSTANCES, "meta-state/launch-params.yaml"):
            self.edit(file, "/var/lib/docker", "/var/lib")
        self.assertEqual(self.diagnostic("storage.mount-hides", 0)["severity"], "warning")

    def test_a_real_account_with_the_keys_of_a_template(self):
        self.write(PEOPLE, (SOURCE / "examples/quickstart" / PEOPLE).read_text())
        self.edit("cfg/aws.yml", "123456789012", "210987654321")
        self.assertIn("a key from the examples", self.diagnostic("image.first-boot", 1)["message"])

    def test_an_inner_mount_is_released_first(self):
        self.edit(INSTANCES, "/mnt/homes", "/mnt/results/homes")
        self.generate()
        self.mark_launched()
        self.write(INSTANCES, re.sub(r"    storages:\n(      .*\n)+", "", self.read(INSTANCES), count=1))
        self.generate()
        self.assertEqual(re.findall(r"--storage (\w+)", self.read("generated/instance-image/run-*.sh")), ["homes", "results"] * 2)

    def test_the_names_of_system_accounts(self):
        for path in self.project.glob("[gis]*/*.yaml"):
            path.write_text(path.read_text().replace("research", "video").replace("bob", "lp"))
        text = self.cli("validate", code=1).text
        for name in ("group 'video'", "user 'lp'"):
            self.assertIn(f"{name} already exists", text)

    def test_launched_instances_survive_the_new_checks(self):
        self.edit(INSTANCES, MOTD, 'echo "$" PADDING')
        self.generate()
        self.mark_launched()
        self.edit("meta-state/launch-params.yaml", "PADDING", NOISE)
        self.edit(INSTANCES, '"$" PADDING', '"${#a} ${b%#}" ' + NOISE)
        self.diagnostic("limits.userdata-size", 0)
        self.assertLess(len(self.generate("user-data-notebook*")), 16384)

    def test_a_long_script_is_compressed_if_the_modules_can_do_that(self):
        self.edit(INSTANCES, MOTD, "echo " + "x" * 14000)
        self.assertIn("user_data_base64 = base64gzip(", self.generate())
        self.edit("tfmodules/aws_instance/variables.tf", '"user_data_base64"', '"other"')
        self.assertIn("upgrade-modules", self.diagnostic("limits.userdata-size", 1)["message"])

    def test_lock_files_need_a_recent_tool(self):
        self.cli("init-config", "../standard", "--from", "standard-aws")
        self.tool_version("1.9.1")
        self.assertIn("use_lockfile requires version 1.10", self.cli("--root-dir", "../standard", "validate", code=1).text)

    def test_default_network_keeps_security_groups_and_mount_targets(self):
        self.edit("cfg/aws.yml", "vpc-0a1b2c3d4e5f60001", "default")
        self.edit(STORAGES, "type: shares", "type: shares\n    mount_targets: create")
        text = self.generate()
        for expected in [
            "data.aws_subnet.csis_instances.vpc_id",
            "vpc_security_group_ids",
            "mount_target_subnet_ids",
            "sg-0a1b2c3d4e5f60012",
        ]:
            self.assertIn(expected, text)
        self.assertNotIn('"default"', text)

    def test_adoption(self):
        self.edit(STORAGES, "type: shares", "type: shares\n    config: {file_system_id: fs-12345678}")
        self.assertIn('existing_file_system_id = "fs-12345678"', self.generate())
        self.assertNotIn("mount_target_subnet_ids", self.generate())
        self.edit(STORAGES, "type: shares", "type: shares\n    mount_targets: create")
        self.assertIn("mount_target_subnet_ids", self.generate())
        self.write("meta-state/storage-state.yaml", "storages: {homes: {state: active, facts: {builder: shares, type: efs}}}")
        self.assertIn("existing_file_system_id", self.generate())  # the Python program does not record an adoption
        self.write("meta-state/applied.yaml", "roots: {shares: {serial: 1}}")
        self.assertIn("already has its own file system", self.cli("validate", code=1).text)

    def test_an_adopted_file_system_takes_no_backups(self):
        self.edit(STORAGES, "type: shares", "type: shares\n    backup: true\n    config: {file_system_id: fs-12345678}")
        self.assertIn("`backup` would take no backups", self.cli("validate", code=1).text)

    def test_a_new_file_system_admits_only_the_instances_that_attach_it(self):
        self.assertIn("admit_own_group = true", self.generate("*homes.tf"))
        self.assertNotIn("client_security_group_ids", self.generate("*homes.tf"))
        self.write("meta-state/storage-state.yaml", "storages: {homes: {state: active, facts: {builder: shares, type: efs}}}")
        self.assertIn("client_security_group_ids", self.generate("*homes.tf"))
        self.write("meta-state/resources.yaml", "storages: {homes: {root: shares, settings: {mount_targets: attached}}}")
        self.assertIn("admit_own_group = true", self.generate("*homes.tf"))

    def test_a_file_system_takes_one_of_the_five_security_groups(self):
        self.edit("cfg/aws.yml", "- sg-0a1b2c3d4e5f60011", "[sg-1, sg-2, sg-3, sg-4, sg-5]")
        self.assertIn("needs 7 security groups", self.cli("validate", code=1).text)
        self.edit(STORAGES, "type: shares", "type: shares\n    mount_targets: create")
        self.assertIn("exceed AWS's default quota of five", self.cli("validate").text)

    def test_access_lists_what_the_launch_script_sets_up(self):
        self.edit(INSTANCES, "/mnt/results", "/mnt/results\n        read_only: true\n      - name: archive")
        self.edit(INSTANCES, "t3.large", "t3.large\n    admins: [bob]")
        analysis, notebook = json.loads(self.cli("access", "--json").stdout)["instances"]
        for instance, sudo in ((analysis, {"alice", "bob", "carol"}), (notebook, {"alice", "carol"})):
            self.assertEqual({one["user"] for one in instance["logins"] if one["sudo"]}, sudo | {"csisadmin"})
            self.assertEqual(set(re.findall(r"user (\w+) \d+ \w+ sudo", self.generate(f"*{instance['name']}.tf"))), sudo)
        self.assertEqual({one["storage"]: one["writable"] for one in analysis["mounts"]}, {"results": False, "homes": True})
        self.assertEqual(
            ([one["location"] for one in analysis["buckets"]], notebook["buckets"]), (["s3://quickstart-example-archive/research/"], [])
        )
        self.edit("cfg/_config.yml", "\nconfig:\n", "\nconfig:\n  live_updates: false\n")
        self.assertEqual(self.diagnostic("instance.read-only", 1)["severity"], "error")
        self.assertEqual(self.diagnostic("instance.unfiltered", 1)["severity"], "warning")

    def test_a_home_has_backups(self):
        self.write(INSTANCES, "instances: [{name: analysis, image: workbench, home: homes}]")
        self.assertIn("backup = true", self.generate("*homes.tf"))
        self.edit(STORAGES, "type: shares", "type: shares\n    backup: false")
        self.assertNotIn("backup = true", self.generate("*homes.tf"))

    def test_an_overlay_cannot_seem_to_take_sudo_away(self):
        self.project = self.home / "one"
        self.write("csis.yaml", f"defaults: 2\nid: one\nregion: us-east-2\nusers: [{{name: alice, admin: true, public_keys: [{KEY}]}}]\n")
        self.write("less.yaml", "users: [{name: alice, admin: false}]")
        self.assertIn("no effect in an overlay", self.cli("--overlay", "less.yaml", "validate", code=1).text)

    def test_a_change_to_gp3_gets_valid_iops(self):
        self.write(
            "meta-state/storage-state.yaml", json.dumps({"storages": {"results": {"state": "active", "facts": {"builder": "disks"}}}})
        )
        for applied, expected in [
            ({"volume_type": "st1"}, ["3000"]),
            ({"volume_type": "gp2", "size": "20"}, ["3000"]),
            ({"volume_type": "io2", "iops": "20000"}, ["3000"]),
            ({"volume_type": "io2", "iops": "5000"}, []),
            ({"volume_type": "gp3"}, []),
        ]:
            self.write("meta-state/resources.yaml", json.dumps({"storages": {"results": {"root": "disks", "settings": applied}}}))
            self.assertEqual(re.findall(r"iops = (\d+)", self.generate("*results.tf")), expected, applied)

    def test_adaptive_volume_types(self):
        self.edit(STORAGES, "  - name: results\n", "  - name: results\n    volume_type: gp3a\n    iops: 1000\n    throughput: 500\n")
        self.edit(STORAGES, "  - name: scratch\n", "  - name: scratch\n    volume_type: io2a\n")
        self.assertRegex(self.generate(), 'volume_type = "gp3a".*iops = 1000.*volume_type = "io2a"')
        for file in ("tfmodules/aws_storage_ebs/variables.tf", "tfmodules/aws_storage_ebs/main.tf"):
            self.write(file, self.read(file).replace("io2a", "io2"))
        self.assertIn("modules do not support io2a", self.cli("validate", code=1).text)
        self.edit(STORAGES, "iops: 1000", "iops: 999")
        self.assertIn("from 1000 to 80000", self.cli("validate", code=1).text)

    def test_a_listed_group_can_write_to_a_public_share(self):
        self.edit(STORAGES, "type: shares", "type: shares\n    public_read: true")
        self.assertIn('access_point_ids["research"]', self.generate("*notebook.tf"))
        self.edit(STORAGES, "[research, operators]", "[operators]")
        self.assertIn("public_read_access_point_id", self.generate("*notebook.tf"))

    def test_encrypted_user_data_is_sensitive(self):
        secret = self.encrypt("echo topsecret")
        self.edit(INSTANCES, "|\n      " + MOTD, secret)
        self.assertIn("sensitive(templatefile(", self.generate("*notebook.tf"))

    def test_alias_is_given_to_the_instance(self):
        self.generate()
        self.mark_launched()
        self.edit("meta-state/launch-params.yaml", "hostname: analysis-001", "hostname: analysis-001\n    alias: otter")
        self.assertIn("'127.0.1.1 analysis-001 otter' >> /etc/hosts", self.generate("user-data-analysis*"))

    def test_sandbox_target_never_reaches_the_account(self):
        for command in [["bootstrap", "--yes"], ["connect", "analysis"]]:
            self.assertIn("the sandbox", self.cli(*command, "--target", "sandbox", code=1).text)

    def test_upgrade_modules(self):
        name = "tfmodules/aws_instance/main.tf"
        shipped = self.read(name)
        self.write(name, shipped + "# my edit\n")
        self.assertIn("\n-# my edit\n", self.cli("upgrade-modules").stdout)
        self.cli("--dry-run", "upgrade-modules", "--write")
        self.assertIn("my edit", self.read(name))
        self.cli("upgrade-modules", "--write")
        self.assertEqual(self.read(name), shipped)
        self.assertIn("my edit", self.read(".csis/module-backups/*/aws_instance/main.tf"))
        self.assertEqual(self.cli("upgrade-modules").stdout, "")

    def test_init_config(self):
        self.write("key", "not a public key")
        for flags, code in [
            (["--ssh-key", "key"], 1),
            (["--profile", "unknown"], 1),
            (["--profile", "quickstart"], 1),
            (["--vpc", "vpc-1"], 2),
        ]:
            self.cli("init-config", "new", *flags, code=code)
            self.assertFalse((self.project / "new").exists())
        self.write("key", KEY + " comment\n")
        self.write("new/.gitignore", "mine")
        self.cli("init-config", "new", "--from", "standard-aws-posix", "--user", "first", "--ssh-key", "key")
        self.project /= "new"
        self.assertLess({"mine", "/state/", "/_private/", "/.csis/"}, set(self.read(".gitignore").split("\n")))
        self.assertIn(f"key first {KEY} mounts 1", self.generate("user-data-db*"))


class Operation(ProjectTest):
    def problems(self, file, before, after, code=1):
        original = self.read(file)
        self.edit(file, before, after)
        text = self.cli("validate", code=code).text
        self.write(file, original)
        return text

    def test_volume_settings(self):
        for keys, problem in {
            "size: 0": "gp3 volumes must have 1 to 65536 GiB",
            "volume_type: st1": "st1 volumes must have 125 to 16384 GiB",
            "volume_type: gp2, iops: 3000": "gp2 volumes have no `iops` setting",
            "iops: 10001": "`iops` must be from 3000 to 10000",
            "throughput: 751": "`throughput` must be from 125 to 750",
            "snapshot_id: latest": "not the ID of a snapshot",
            "backup: {every_hours: 5}": "every_hours must be 1, 2, 3",
            "backup: {keep_days: 0}": "keep_days must be from 1",
        }.items():
            entry = f"storages:\n  - {{name: new, groups: [research], {keys}}}\n"
            self.assertIn(problem, self.problems(STORAGES, "storages:\n", entry))

    def test_schedules(self):
        for keys, problem in {
            "time_zone: UTC": "needs `start`, `stop`, or both",
            "start: '8:00', stop: '08:00', time_zone: UTC": "with different times",
            "stop: '24:00', time_zone: UTC": "not a time of day",
            "stop: '19:00'": "time_zone",
            "stop: '19:00', time_zone: Berlin": "not a known time zone",
            "stop: '19:00', time_zone: UTC, days: [someday]": "'someday' is not a day",
            "stop: '19:00', time_zone: UTC, days: []": "`days` is empty",
        }.items():
            self.assertIn(problem, self.problems(INSTANCES, "    image:", f"    schedule: {{{keys}}}\n    image:"))
        for zone in ("Europe/Berlin", "Asia/Kolkata", "America/New_York"):
            schedule = f"    schedule:\n      stop: '19:00'\n      time_zone: {zone}\n    image:"
            self.assertNotIn("warning", self.problems(INSTANCES, "    image:", schedule, code=0))

    def test_ignored_tags(self):
        for keys, problem in {"'csis*'": "covers the tag csis_config", "Role": "declares the tag Role"}.items():
            self.assertIn(problem, self.problems("cfg/aws.yml", "    region:", f"    ignore_tags: [{keys}]\n    region:"))


main()
