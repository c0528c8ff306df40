# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Builders on a stateless backend go through the same stories as those with a state."""

import json
import shutil

import test_shared
import test_volumes
from project import ProjectTest
from test_volumes import GROUPS

LOCAL = "    type: local\n    is_default: true\n    path: state\n"
STATELESS = "    type: stateless\n    is_default: true\n"


def tags(resource):
    return {tag["Key"]: tag["Value"] for tag in resource["Tags"] if tag["Key"].startswith("tofu-")}


class WithoutState:
    @classmethod
    def create(cls):
        super().create()
        path = cls.root / "cfg/aws.yml"
        assert LOCAL in path.read_text()
        path.write_text(path.read_text().replace(LOCAL, STATELESS))


class Builder(WithoutState, ProjectTest):
    def test_01_an_instance_mounts_a_volume_of_another_estate(self):
        self.set("storages", "results", groups=GROUPS)
        self.set("instances", "analysis", image="workbench", storages=[{"name": "results"}])
        self.assertEqual([question["root"] for question in self.apply().named("ask")], ["disks", "machines"])
        volume = self.volume("results")
        self.assertEqual(tags(volume)["tofu-address"], "module.storage_results.aws_ebs_volume.this")
        self.assertEqual([volume["Attachments"][0]["InstanceId"]], self.running())
        self.assertEqual(self.record("resources")["storages"]["results"]["id"], volume["VolumeId"])
        self.assertEqual([path for path in self.root.rglob("*.tfstate*") if ".terraform" not in path.parts], [])

    def test_02_a_fresh_checkout_has_nothing_to_apply(self):
        shutil.rmtree(self.root / ".csis/sandbox/_private")
        (gate,) = self.apply("instance-image", answer="").named("gate")
        self.assertEqual((gate["unchanged"], gate["drift"]), (True, {"changed": [], "vanished": []}))


class Mistakes(WithoutState, ProjectTest):
    def test_01_stripped_tags_are_restored(self):
        self.set("storages", "results", groups=GROUPS, on_remove="retain")
        self.apply()
        before = self.volume("results")
        self.ec2.delete_tags(Resources=[before["VolumeId"]], Tags=[{"Key": key} for key in tags(before)])
        self.assertEqual(self.apply().count("create"), 0)
        self.assertEqual(tags(self.volume("results")), tags(before))

    def test_02_a_deleted_volume_is_not_recreated_silently(self):
        self.ec2.delete_volume(VolumeId=self.volume("results")["VolumeId"])
        self.apply("--no-state-query", code=1)
        self.assertEqual(self.volumes("results"), [])
        self.apply("--allow-change", "module.storage_results=recreate")
        self.assertEqual(len(self.volumes("results")), 1)

    def test_03_an_archived_volume_is_restored(self):
        volume = self.volume("results")["VolumeId"]
        self.set("storages", "results", state="archived")
        self.assertEqual(self.apply().effects(), [("snapshot", volume)])
        (snapshot,) = self.snapshots(volume)
        self.set("storages", "results", state="active")
        self.apply()
        self.assertEqual(self.volume("results")["SnapshotId"], snapshot)

    def test_04_a_retained_volume_is_untagged(self):
        self.remove("storages", "results")
        self.apply()
        self.assertEqual(tags(self.volume("results")), {})

    def test_05_a_taken_bucket_name_is_rejected(self):
        self.s3.create_bucket(Bucket="example-taken", CreateBucketConfiguration={"LocationConstraint": "us-east-2"})
        self.set("storages", "raw", type="buckets", bucket_name="example-taken", groups=GROUPS)
        self.assertIn("does not belong to this project", self.apply(code=1).text)


class Migration(ProjectTest):
    """Uses the emulator as the cloud, because a sandbox run does not migrate."""

    target = "cloud"
    moves = ("--migrate-state", "disks", "--migrate-state", "machines")

    def location(self):
        return self.record("state-locations")["workspaces"]["disks"]["location"]

    def test_01_to_stateless_mode(self):
        self.set("storages", "results", groups=GROUPS)
        self.set("instances", "analysis", image="workbench", storages=[{"name": "results"}])
        self.apply()
        with self.edited("cfg/aws.yml", LOCAL, STATELESS + "    estate_prefix: lab\n"):
            self.assertIn("--migrate-state disks", self.apply(code=1).text)
            self.apply(*self.moves, answer="no\n", code=1)
            self.assertEqual((self.location(), tags(self.volume("results"))), ("local://state/disks.tfstate", {}))
            self.assertEqual(self.apply(*self.moves).count("create", "replace", "destroy"), 0)
            self.assertEqual(self.location(), "stateless://lab-disks")
            self.assertIn("stateless://lab-disks", (self.root / "state/disks.tfstate").read_text())
            (self.root / "state/machines.tfstate").unlink()
            self.assertEqual([gate["unchanged"] for gate in self.plan().named("gate")], [True, True])

    def test_02_a_held_lease_stops_the_apply(self):
        lease = self.root / "leases/lab-disks/lease.json"
        lease.parent.mkdir(parents=True, exist_ok=True)
        lease.write_text(json.dumps({"token": "other", "holder": "another computer", "expires": "2999-01-01T00:00:00Z"}))
        self.set("storages", "logs", groups=GROUPS)
        with self.edited("cfg/aws.yml", LOCAL, STATELESS + "    estate_prefix: lab\n    lease_store: leases\n"):
            self.assertIn("Another apply holds the lease", self.apply("storage", code=1).text)
            self.assertEqual(self.volumes("logs"), [])
            # The instances are planned against the storages that exist.
            run = self.plan()
            self.assertEqual([gate["unchanged"] for gate in run.named("gate")], [False, True])
            self.assertIn("module.storage_logs.aws_ebs_volume.this will be created", run.log)
            lease.unlink()
            self.apply("storage")
        self.assertEqual(tags(self.volume("logs"))["tofu-estate"], "lab-disks")

    def test_03_and_back(self):
        self.assertEqual(self.apply(*self.moves).count("create", "replace", "destroy"), 0)
        self.assertEqual((self.location(), tags(self.volume("results"))), ("local://state/disks.tfstate", {}))
        self.assertEqual([gate["unchanged"] for gate in self.plan().named("gate")], [True, True])


class Attached(WithoutState, test_volumes.Attached):
    pass


class Buckets(WithoutState, test_shared.Buckets):
    pass


class Shares(WithoutState, test_shared.Shares):
    rewritten_markers = 0  # it is discovered


class Instances(WithoutState, test_volumes.Instances):
    pass
