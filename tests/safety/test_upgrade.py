# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Projects that earlier versions applied: tests/data/format*/project is what those left on disk."""

import json
import pathlib
import shutil
import subprocess

import yaml
from project import ProjectTest
from scenario import replace_example_keys

DATA = pathlib.Path(__file__).parent.parent / "data"


class OldProject(ProjectTest):
    target = "cloud"

    def save(self, name, record):
        (self.root / "meta-state" / f"{name}.yaml").write_text(yaml.safe_dump(record))

    def state(self, root):
        return json.loads((self.root / "state" / f"{root}.tfstate").read_text())

    def apply_old_root_modules(self):
        applied = self.record("applied")
        for folder in sorted(self.root.glob("generated/*/*/*-generation"), reverse=True):
            backend = next(folder.glob("*.tfbackend.hcl"))
            for arguments in (["init", f"-backend-config={backend}"], ["apply", "-auto-approve"]):
                subprocess.run(["tofu", *arguments], cwd=folder, env=self.environment, stdout=subprocess.DEVNULL, check=True)
            state = self.state(folder.parent.name)
            applied["roots"][folder.parent.name].update(lineage=state["lineage"], serial=state["serial"])
        self.save("applied", applied)

    def shared_records(self, root):
        (holder,) = (one for one in self.state(root)["resources"] if one["name"] == "csis_meta_state")
        return yaml.safe_load(holder["instances"][0]["attributes"]["input"]["value"])["files"]


class Format1(OldProject):
    @classmethod
    def create(cls):
        shutil.copytree(DATA / "format1/project", cls.root)
        (cls.root / "dot-csis").rename(cls.root / ".csis")
        replace_example_keys(cls.root)


class Upgrade(Format1):
    def test_01_the_old_root_modules_create_the_resources(self):
        self.apply_old_root_modules()
        instances = self.record("instance-state")
        (instances["instances"]["analysis"]["current"]["instance_id"],) = self.running()
        self.save("instance-state", instances)

    def test_02_nothing_is_replaced_and_an_archive_known_by_name_restores(self):
        volume = self.ec2.create_volume(AvailabilityZone="us-east-2a", Size=20, Encrypted=True)["VolumeId"]
        snapshot = self.snapshot_named(volume, "csis-cold-archive")
        storages = self.record("storage-state")
        facts = {"builder": "disks", "type": "ebs", "archive": "csis-cold-archive"}
        storages["storages"]["cold"] = {"state": "archived", "facts": facts}
        self.save("storage-state", storages)
        self.set("storages", "cold", groups=["research"])
        run = self.apply()
        self.assertEqual(len(run.named("plan")), 4)
        # The update is the root volume's tag, which the upgraded module adds.
        self.assertEqual((run.count("create"), run.count("update"), run.count("replace", "destroy")), (1, 1, 0))
        self.assertEqual(self.volume("cold")["SnapshotId"], snapshot)
        self.assertEqual([self.record("resources")["instances"]["analysis"]["id"]], self.running())
        self.assertEqual([self.shared_records("machines")["resources.yaml"]["instances"]["analysis"]["id"]], self.running())


class UpgradeFromFormat2(OldProject):
    @classmethod
    def create(cls):
        shutil.copytree(DATA / "format2/project", cls.root)
        replace_example_keys(cls.root)

    def test_nothing_is_replaced_and_the_backend_gets_the_policies(self):
        self.apply_old_root_modules()
        recorded = self.record("resources")
        ids = {entry["id"]: self.volume(name)["VolumeId"] for name, entry in recorded["storages"].items()}
        (ids[recorded["instances"]["analysis"]["id"]],) = self.running()
        for path in (self.root / "meta-state").glob("*.yaml"):
            for old, new in ids.items():
                path.write_text(path.read_text().replace(old, new))
        run = self.apply()
        # The account list of live updates is created, and the root volume gets its tag.
        self.assertEqual((run.count("create"), run.count("update"), run.count("replace", "destroy")), (1, 1, 0))
        run = self.plan("instance-image")
        self.assertEqual(run.count("update", "create", "replace", "destroy"), 0)
        self.assertIn("have an unencrypted root volume: analysis", run.text)
        self.assertTrue(self.shared_records("disks")["resources.yaml"]["storages"]["ledger"]["protect"])


class SandboxRecords(Format1):
    def test_an_old_run_folder_can_be_reviewed(self):
        self.assertIn("aws_ebs_volume", self.cli("review").stdout.replace("\\", ""))

    def test_records_of_an_old_sandbox_run_are_moved(self):
        (events,) = self.root.glob(".csis/runs/*/events.jsonl")
        events.write_text(events.read_text().replace('"kind":"cloud"', '"kind":"sandbox"'))
        state = json.dumps({"version": 4, "lineage": self.record("applied")["roots"]["disks"]["lineage"]})
        (self.root / "state").mkdir()
        (self.root / "state/disks.tfstate").write_text(state)
        before = self.record("storage-state")
        self.assertIn("sandbox move-records", self.cli("generate", "--no-tool").stderr)
        self.assertEqual(self.record("storage-state"), before)

        self.cli("sandbox", "move-records")
        self.assertEqual(self.record("storage-state"), {"storages": {}})
        self.assertFalse((self.root / "state/disks.tfstate").exists())
        for folder in (self.root / ".csis/sandbox", next(self.root.glob(".csis/moved-records/*"))):
            self.assertEqual(yaml.safe_load((folder / "meta-state/storage-state.yaml").read_text()), before)
            self.assertEqual((folder / "state/disks.tfstate").read_text(), state)
        self.assertNotIn("move-records", self.cli("generate", "--no-tool").stderr)
