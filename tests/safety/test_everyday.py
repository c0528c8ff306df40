# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Changes to a project whose instances are running. SSM is simulated here; tests/boot/test_qemu_live.py runs the scripts."""

import base64
import json
import os
import re
from unittest import mock

import boto3
import yaml
from project import ProjectTest
from team import OnS3, Team
from test_stateless import WithoutState

GROUPS = ["research"]
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
EVERYTHING = ("create", "update", "replace", "destroy")
SCHEDULE = {"start": "20:00", "stop": "6:30", "days": ["fri", "sun"], "time_zone": "Europe/Berlin"}


class Everyday(ProjectTest):
    def change(self, file, before, after):
        path = self.root / file
        self.assertIn(before, path.read_text())
        path.write_text(path.read_text().replace(before, after))

    def people(self, members, **users):
        """Sets the members of the instances' group, and keys of users."""
        path = self.root / "groups/people.yaml"
        people = yaml.safe_load(path.read_text())
        people["groups"][1] |= {"members": members, "admins": []}
        known = {user["name"]: user for user in people["users"]}
        for name, keys in users.items():
            known.setdefault(name, {"name": name, "first_name": "A", "last_name": "B", "email": f"{name}@example.org"}).update(keys)
        path.write_text(yaml.safe_dump(people | {"users": list(known.values())}))

    def client(self, service):
        return boto3.Session("sandbox", "sandbox", region_name="us-east-2").client(service, endpoint_url=self.ec2.meta.endpoint_url)

    def instance(self):
        identifier = self.record("resources")["instances"]["web"]["id"]
        return self.ec2.describe_instances(InstanceIds=[identifier])["Reservations"][0]["Instances"][0]

    def published_accounts(self):
        pages = self.ssm.get_paginator("get_parameters_by_path").paginate(Path="/csis", Recursive=True)
        parts = [part for part in pages.search("Parameters") if "/reconciler/" not in part["Name"]]
        self.assertEqual({part["Name"].split("/")[4] for part in parts} - {self.instance()["InstanceId"]}, set())
        return base64.b64decode("".join(part["Value"].split()[2] for part in sorted(parts, key=lambda part: part["Name"]))).decode()

    def schedules(self):
        scheduler = self.client("scheduler")
        return {one["Name"]: scheduler.get_schedule(Name=one["Name"]) for one in scheduler.list_schedules()["Schedules"]}

    def notes(self, run):
        return " ".join(event["text"] for event in run.named("note"))

    def effect_texts(self, run):
        return " ".join(effect["text"] for gate in run.named("gate") for effect in gate["sideEffects"])

    def review(self):
        return self.cli("review").stdout

    def cost_differences(self):
        """Those of the latest review, at the bundled prices: the total, then each item's."""
        with mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.root / "no-cache")):
            return re.findall(r"Estimated cost: (.*?)(?:\. |$)", self.review().replace("\\", ""), re.MULTILINE)

    def assert_up_to_date(self):
        run = self.plan()
        self.assertEqual((run.count(*EVERYTHING), run.effects(), self.notes(run)), (0, [], ""))
        self.assertIn("match the configuration", self.review())


class Accounts(OnS3, Team, Everyday):
    def test_01_an_addition_and_a_removal_are_reviewed_and_sent(self):
        self.set("instances", "web", image="workbench")
        self.apply()
        self.push()
        type(self).colleague = self.clone()
        self.people(["bob", "dave"], dave={"uid": 6004, "public_keys": [KEY + " ${x} $(id) it's"]})
        self.assertIn("not yet revoked for carol", self.cli("validate").stderr)
        self.apply(answer="no\n", code=1)
        self.assertEqual(len(self.ssm.list_commands()["Commands"]), 1)  # for its first report
        run = self.apply()
        self.assertEqual(run.effects(), [("update", self.instance()["InstanceId"])])
        self.assertIn("remove the access of carol and end their sessions; add the account of dave", self.effect_texts(run))
        self.assertEqual(len(self.ssm.list_commands()["Commands"]), 3)  # the revocation, and then the rest
        self.assertIn(f"key dave {KEY} ${{x}} $(id) it's", self.published_accounts())
        self.assert_up_to_date()

    def test_02_a_clone_that_is_behind_does_not_bring_the_user_back(self):
        self.assertRegex(self.colleague.apply("--yes", code=1).text, "(?i)behind|has not seen")
        self.assertNotIn("carol", self.published_accounts())
        self.assertEqual(len(self.ssm.list_commands()["Commands"]), 3)

    def test_03_a_stopped_instance_stays_pending_and_stopped(self):
        self.cli("stop", "web", "--yes")
        self.people(["bob", "dave", "erin"], erin={"uid": 6005, "public_keys": [f"{KEY} {number:0300}" for number in range(9)]})
        self.assertEqual(self.apply().effects(), [])
        self.assertIn(f"{8:0300}", self.published_accounts())
        # It could have been started, and have fetched erin's account.
        self.people(["bob", "dave"], bob={"is_enabled": False})
        self.assertIn("not yet revoked for bob, erin", self.notes(self.apply()))
        self.assertNotIn("erin", self.published_accounts())
        self.push()
        self.colleague.pull()
        self.assertIn("not yet revoked for bob, erin", self.notes(self.colleague.plan()))
        self.assertNotIn("match the configuration", self.colleague.cli("review").stdout)
        (status,) = json.loads(self.cli("status", "--json").stdout)["instances"]
        self.assertEqual((status["state"], status["pending"]), ("stopped", ["remove the access of bob, erin and end their sessions"]))

    def test_04_a_change_of_type_does_not_start_it(self):
        with self.edited("instances/instances.yaml", "image: workbench", "image: workbench\n  machine_type: t3.small"):
            self.apply()
            self.assertEqual((self.instance()["State"]["Name"], self.instance()["InstanceType"]), ("stopped", "t3.small"))
        self.cli("start", "web")
        self.plan()
        self.assertIn("stopped and started", self.review())
        # The revocation that waited for the start is the last note, so nothing is pending.
        self.assertRegex(
            self.notes(self.apply()), r"\ANot checked: the vCPU quotas\. .*Revoked on web \(simulated\): the logins of bob, erin\.\Z"
        )

    def test_05_without_live_updates_a_removal_is_never_a_match(self):
        self.change("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.people(["dave"], dave={"is_enabled": False})
        self.change("images/images.yaml", "group: research", "group: research\n    primary_disk_size: 100")
        notes = self.notes(self.apply(code=1))
        self.assertRegex(notes, "not yet revoked for dave.*live_updates")
        self.assertIn("keeps its root volume of 8 GiB", notes)
        self.assertEqual(self.published_accounts(), "")
        self.change("images/images.yaml", "\n    primary_disk_size: 100", "")
        self.assertIn("not yet revoked for dave", self.notes(self.plan()))
        self.assertNotIn("match the configuration", self.review())


class Volumes(Everyday):
    def test_01_a_volume_is_attached_to_a_running_instance(self):
        self.set("storages", "data", groups=GROUPS)
        self.set("instances", "web", image="workbench", storages=[{"name": "data", "mount_point": "/mnt/data"}])
        self.apply()
        launched = self.running()
        self.set("storages", "fast", groups=GROUPS, size=30, iops=4000, throughput=250, backup={"keep_days": 7})
        with self.entries("instances") as instances:
            instances["web"]["storages"].insert(0, {"name": "fast", "mount_point": "/mnt/fast"})
        with self.edited("cfg/_config.yml", "live_updates: true", "live_updates: false"):
            result = self.cli("validate", code=1)
            self.assertIn("set `config.live_updates: true`", result.stdout + result.stderr)
        self.assertRegex(self.effect_texts(self.apply()), r"\): mount fast$")
        data, fast = self.volume("data"), self.volume("fast")
        self.assertEqual((data["Size"], fast["Size"], fast["Iops"], fast["Throughput"]), (20, 30, 4000, 250))
        self.assertEqual([one["Attachments"][0]["Device"] for one in (data, fast)], ["/dev/xvdf", "/dev/xvdg"])
        self.assertEqual(self.running(), launched)

    def test_02_volumes_grow_and_never_shrink(self):
        self.set("storages", "data", size=25)
        self.set("instances", "web", root_volume_size=12)
        self.assertIn("root file system to 12 GiB; grow the file system of data to 25 GiB", self.effect_texts(self.apply()))
        self.assertEqual(self.cost_differences(), ["+$0.80/month", "+$0.40/month", "+$0.40/month"])  # the AMI has gp2
        self.assertEqual((self.volume("data")["Size"], self.volume("fast")["Size"]), (25, 30))
        self.assert_up_to_date()
        for file, before, after in (
            ("storages/storages.yaml", "size: 25", "size: 24"),
            ("instances/instances.yaml", "size: 12", "size: 11"),
        ):
            with self.edited(file, before, after):
                result = self.cli("validate", code=1)
                self.assertIn("cannot shrink", result.stdout + result.stderr)

    def test_03_a_snapshot_is_restored_beside_its_original(self):
        self.cli("snapshot", "create", "data")
        (snapshot,) = json.loads(self.cli("snapshot", "list", "--json").stdout)["snapshots"]
        self.assertEqual([snapshot["id"]], self.snapshots(self.volume("data")["VolumeId"]))
        self.assertIn("exists already", self.cli("snapshot", "restore", snapshot["id"], "--as", "fast", code=1).stderr)
        self.cli("snapshot", "restore", snapshot["id"], "--as", "copy")
        with self.entries("instances") as instances:
            instances["web"]["storages"].append({"name": "copy", "mount_point": "/mnt/copy"})
        self.cli("stop", "web", "--yes")
        self.assertIn("could mistake the restored storage", self.apply(code=1).text)
        self.cli("start", "web")
        self.apply()  # the blocked run created nothing
        copy = self.volume("copy")
        self.assertEqual((copy["SnapshotId"], copy["Size"], copy["State"]), (snapshot["id"], 25, "in-use"))


class Drift(Everyday):
    def drift(self):
        return [(one["name"], one["detail"]) for one in json.loads(self.cli("state", "query", "--json").stdout)["drift"]]

    def test_01_backups_and_a_schedule_are_set_up(self):
        self.set("storages", "results", groups=GROUPS, tags={"Project": "lab"}, backup={"keep_days": 7, "every_hours": 12})
        self.set("storages", "archive", type="buckets", bucket_name="everyday-archive", groups=GROUPS, backup={})
        self.set("instances", "web", image="workbench", schedule=SCHEDULE)
        self.change("cfg/_config.yml", "  live_updates:", "  monthly_budget: 1\n  member_tags: true\n  live_updates:")
        run = self.apply()
        self.assertIn("exceeds the monthly budget of $1.00", run.text)
        self.assertIn("exceeds the monthly budget", self.review())
        self.assertEqual(self.cost_differences(), ["+$6.04/month + usage", "+$4.44/month", "+ usage", "+$1.60/month + usage"])
        dlm = self.client("dlm")
        (policy,) = dlm.get_lifecycle_policies()["Policies"]
        details = dlm.get_lifecycle_policy(PolicyId=policy["PolicyId"])["Policy"]["PolicyDetails"]
        self.assertIn(details["TargetTags"][0], self.volume("results")["Tags"])
        self.assertEqual([details["Schedules"][0][rule]["Interval"] for rule in ("CreateRule", "RetainRule")], [12, 7])
        self.assertEqual(self.s3.get_bucket_versioning(Bucket="everyday-archive")["Status"], "Enabled")
        (instance,) = self.running()
        start, stop = (self.schedules()[f"csis-{instance}-{action}"] for action in ("start", "stop"))
        self.assertEqual([one["ScheduleExpression"] for one in (start, stop)], ["cron(0 20 ? * FRI,SUN *)", "cron(30 6 ? * SAT,MON *)"])
        self.assertEqual(
            (stop["ScheduleExpressionTimezone"], json.loads(stop["Target"]["Input"])), ("Europe/Berlin", {"InstanceIds": [instance]})
        )
        self.assertRegex(self.cli("state", "query", "--strict").stdout, r"\AThe check found no drift")

    def test_02_an_edit_is_no_drift_and_an_outside_change_is(self):
        with self.edited("storages/storages.yaml", "Project: lab", "Project: edited"):
            self.assertEqual(self.drift(), [])
        (instance,) = self.running()
        self.ec2.modify_instance_attribute(InstanceId=instance, InstanceType={"Value": "m5.4xlarge"})
        self.ec2.create_tags(Resources=[instance], Tags=[{"Key": "csis_users_2", "Value": ":6002:6010:"}])
        self.ec2.create_tags(Resources=[self.volume("results")["VolumeId"]], Tags=[{"Key": "Project", "Value": "other"}])
        self.s3.delete_public_access_block(Bucket="everyday-archive")
        expected = [
            ("archive", "public_access is 'not blocked' in AWS, but 'blocked' was applied"),
            ("results", "tag Project is 'other' in AWS, but 'lab' was applied"),
            ("web", "machine_type is 'm5.4xlarge' in AWS, but 't3.medium' was applied"),
            ("web", "tag csis_users_2 is ':6002:6010:' in AWS, but ':6002:' was applied"),
        ]
        self.assertEqual(self.drift(), expected)
        self.ec2.modify_instance_attribute(InstanceId=instance, InstanceType={"Value": "t3.medium"})

    def test_03_tags_of_other_systems_stay(self):
        foreign = [{"Key": "BackupPlan", "Value": "nightly"}, {"Key": "finops:team", "Value": "x"}]
        self.ec2.create_tags(Resources=self.running(), Tags=foreign)
        self.assertIn("ignore_tags", dict(self.drift())["web"])
        self.change("cfg/aws.yml", "    region: us-east-2\n", '    region: us-east-2\n    ignore_tags: [BackupPlan, "finops:*"]\n')
        self.set("instances", "web", tags={"Role": "web"})
        self.set("storages", "results", backup={"keep_days": 9, "every_hours": 12})
        self.assertIn("applies only to new snapshots", self.apply().text)
        self.assertIn("applies only to new snapshots", self.review())
        self.assertEqual([tag for tag in self.instance()["Tags"] if tag in foreign], foreign)
        self.assertEqual(self.drift(), [])

    def test_04_a_shorter_retention_needs_a_decision(self):
        with self.edited("storages/storages.yaml", "keep_days: 9", "keep_days: 1"):
            self.assertIn("backup-retention", self.plan("storage", code=1).text)

    def test_05_a_replacement_takes_its_schedule_along_and_backups_end(self):
        self.set("storages", "results", backup={"enabled": False})
        self.set("instances", "web", schedule={"stop": "19:00", "time_zone": "UTC"})
        self.cli("replace", "web")
        self.apply()
        self.assertEqual(self.cost_differences(), ["-$3.80/month ± usage", "-$3.80/month + usage", "- usage"])  # nothing starts it
        self.assertEqual(list(self.schedules()), [f"csis-{self.running()[0]}-stop"])
        self.assertIn("user bob", self.published_accounts())
        self.assertEqual(self.client("dlm").get_lifecycle_policies()["Policies"], [])


class StatelessSchedules(WithoutState, Everyday):
    def test_schedules_and_backups_are_found_again_and_removed(self):
        self.set("storages", "results", groups=GROUPS, backup={})
        self.set("instances", "web", image="workbench", schedule=SCHEDULE, userdata="# long enough to be compressed\n" * 600)
        self.change("cfg/_config.yml", "  live_updates:", "  member_tags: true\n  live_updates:")
        self.apply()
        self.assertEqual(len(self.client("dlm").get_lifecycle_policies()["Policies"]), 1)
        self.set("storages", "results", backup={"enabled": False})
        self.assertIn({"Key": "csis_users_2", "Value": ":6002:"}, self.instance()["Tags"])
        self.change("groups/people.yaml", "[bob, carol]", "[carol]")
        self.set("instances", "web", schedule={key: value for key, value in SCHEDULE.items() if key != "start"})
        run = self.apply()
        self.assertEqual((run.count("create", "replace"), run.count("destroy")), (0, 2))
        self.assertNotIn("csis_users_2", [tag["Key"] for tag in self.instance()["Tags"]])
        self.assertEqual(list(self.schedules()), [f"csis-{self.running()[0]}-stop"])

        # A term adds and removes only schedules, also for months that have passed.
        (instance,) = self.running()
        term = {"first_day": "2026-12-07", "last_day": "2027-01-15", "days_off": ["2026-12-21..2027-01-03"]}
        periods = [{"start": "08:00", "stop": "12:00", "days": ["mon"]}]
        self.set("instances", "web", schedule={"stop": "19:00", "time_zone": "US/Eastern", "periods": periods, **term})
        self.assertEqual(self.apply().count("replace", "destroy"), 0)
        found = {name.removeprefix(f"csis-{instance}-"): one for name, one in self.schedules().items()}
        self.assertEqual(
            {name: (one["ScheduleExpression"], one["Target"]["Arn"].rpartition(":")[2]) for name, one in found.items()},
            {
                "start-0800-2026-12": ("cron(0 8 7,14 12 ? 2026,2096)", "startInstances"),
                "start-0800-2027-01": ("cron(0 8 4,11 1 ? 2027,2096)", "startInstances"),
                "stop-1200": ("cron(0 12 ? * MON *)", "stopInstances"),
                "stop": ("cron(0 19 ? * * *)", "stopInstances"),
            },
        )
        self.set("instances", "web", schedule={"stop": "19:00", "time_zone": "UTC"})
        self.apply()
        self.assertEqual((self.running(), list(self.schedules())), ([instance], [f"csis-{instance}-stop"]))


class Import(Everyday):
    def new_volume(self, **tags):
        specification = [{"ResourceType": "volume", "Tags": [{"Key": key, "Value": value} for key, value in tags.items()]}]
        return self.ec2.create_volume(AvailabilityZone="us-east-2a", Size=7, VolumeType="gp2", TagSpecifications=specification)["VolumeId"]

    def test_01_existing_storages_are_imported_by_name_and_by_id(self):
        named, other = self.new_volume(Name="legacy"), self.new_volume(Owner="finance: 2")
        self.s3.create_bucket(Bucket="everyday-old", CreateBucketConfiguration={"LocationConstraint": "us-east-2"})
        share = self.efs.create_file_system(CreationToken="old")["FileSystemId"]
        self.set("storages", "legacy", groups=GROUPS)
        self.set("storages", "second", groups=GROUPS, encrypted=True)
        self.set("storages", "files", type="buckets", groups=GROUPS)
        self.set("storages", "share", type="shares", groups=GROUPS, mount_targets="existing", backup={})
        self.assertIn(f"imports {named}", self.cli("state", "import").stdout)
        for storage, identifier, cause in (
            ("second", other, "its `encrypted` is false"),
            ("second", named, "already storage 'legacy'"),
            ("second", share, "has no EBS storage"),
        ):
            self.assertIn(cause, self.cli("state", "import", "--storage", storage, "--id", identifier, code=1).stderr)
        with self.entries("storages") as storages:
            del storages["second"]["encrypted"]
        for storage, identifier in (("second", other), ("files", "everyday-old"), ("share", share)):
            self.cli("state", "import", "--storage", storage, "--id", identifier)
        self.assertEqual(self.apply().count("replace", "destroy"), 0)
        self.assertEqual([self.volume(name)["VolumeId"] for name in ("legacy", "second")], [named, other])
        self.assertIn({"Key": "Owner", "Value": "finance: 2"}, self.volume("second")["Tags"])
        self.assertEqual([one["FileSystemId"] for one in self.efs.describe_file_systems()["FileSystems"]], [share])
        self.assertEqual(self.efs.describe_backup_policy(FileSystemId=share)["BackupPolicy"]["Status"], "ENABLED")
        self.assert_up_to_date()


class Undelete(Everyday):
    def test_01_declaring_a_deleted_volume_offers_its_snapshot(self):
        entry = {"groups": GROUPS, "final_snapshot": True}
        self.set("storages", "cache", size=40, **entry)
        self.set("storages", "other", groups=GROUPS)
        self.apply()
        original = self.volume("cache")["VolumeId"]
        self.remove("storages", "cache")
        self.apply()
        (snapshot,) = self.snapshots(original)
        self.set("storages", "cache", **entry)
        run = self.apply(code=1)
        self.assertEqual((run.blocks(), self.volumes("cache")), (["snapshot"], []))
        self.assertIn(snapshot, run.text)

        # The user wants it empty, deletes that one too, and then wants the first volume's data after all.
        self.apply(*run.named("blocked")[0]["remedies"][0]["arguments"])
        self.assertIn("snapshot restore", self.cli("undelete", "storage", "cache", code=1).stderr)
        self.remove("storages", "cache")
        self.apply()
        self.assertEqual(len(json.loads(self.cli("snapshot", "list", "cache", "--json").stdout)["snapshots"]), 2)
        self.cli("undelete", "storage", "cache", "--snapshot", "snap-00000000", code=1)
        self.cli("undelete", "storage", "cache", "--snapshot", snapshot)
        self.apply()
        self.assertEqual((self.volume("cache")["SnapshotId"], self.volume("cache")["Size"]), (snapshot, 40))
        self.assertEqual(self.snapshots(original), [snapshot])
