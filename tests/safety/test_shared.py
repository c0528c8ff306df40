# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Buckets and file systems keep their contents unless the user destroys them."""

import json
import os
import subprocess

from project import PROGRAM, ProjectTest

BUCKET = "example-raw-data"
KEYS = ["research/a b+c&<d>.txt", "research/ünï%41", "top"]


class Buckets(ProjectTest):
    def keys(self, bucket=BUCKET):
        return sorted(entry["Key"] for entry in self.s3.list_objects_v2(Bucket=bucket)["Contents"] if entry["Size"])

    def test_01_apply(self):
        self.set("storages", "raw-data", type="buckets", bucket_name=BUCKET, groups=["research", "operators"])
        # A storage that was retired in AWS does not keep the project out of the sandbox.
        self.set("storages", "retired", type="buckets", bucket_name="retired", groups=["research"], state="destroyed")
        self.assertIn("has never been applied", self.cli("validate", code=1).stderr)
        (self.root / "meta-state").mkdir(exist_ok=True)
        (self.root / "meta-state/storage-state.yaml").write_text("storages:\n  retired: {state: destroyed, generation: 1}\n")
        self.assertIn("Target: sandbox, no real cloud", self.apply().text)
        self.assertNotIn("retired", self.record("storage-state")["storages"])
        self.remove("storages", "retired")
        self.s3.put_bucket_versioning(Bucket=BUCKET, VersioningConfiguration={"Status": "Enabled"})
        for key in [*KEYS, *KEYS, "deleted"]:
            self.s3.put_object(Bucket=BUCKET, Key=key, Body=b"data")
        self.s3.delete_object(Bucket=BUCKET, Key="deleted")

    def test_02_a_rename_and_a_removed_group_keep_the_objects(self):
        self.set("storages", "raw_data", **self.remove("storages", "raw-data") | {"groups": ["operators"]})
        self.assertEqual(self.apply("--no-move", code=1).blocks(), ["bucket"])
        run = self.apply("--move")
        self.assertEqual((run.count("destroy"), run.effects()), (1, []))
        self.assertEqual(self.keys(), KEYS)

    def test_03_an_edit_during_the_question_makes_the_plan_stale(self):
        self.set("storages", "raw_data", state="destroyed")
        pipes = dict.fromkeys(("stdin", "stdout"), subprocess.PIPE)
        with subprocess.Popen(self.command("apply", "--events", "-"), text=True, stderr=subprocess.DEVNULL, **pipes) as process:
            next(line for line in process.stdout if json.loads(line)["event"] == "ask")
            self.set("storages", "raw_data", state="active")
            self.assertIn("the configuration changed after it was planned", process.communicate("yes\n")[0])
        self.assertEqual(self.keys(), KEYS)

    def test_04_only_the_planned_bucket_is_emptied(self):
        self.s3.create_bucket(Bucket="example-other", CreateBucketConfiguration={"LocationConstraint": "us-east-2"})
        self.s3.put_object(Bucket="example-other", Key="top", Body=b"data")
        self.set("storages", "raw_data", state="destroyed", bucket_name="example-other")
        self.assertEqual(self.apply().effects(), [("empty", BUCKET)])
        self.assertEqual([bucket["Name"] for bucket in self.s3.list_buckets()["Buckets"]], ["example-other"])
        self.assertEqual(self.keys("example-other"), ["top"])

    def test_05_a_reset_sandbox_starts_over(self):
        self.cli("sandbox", "reset")
        self.set("storages", "raw_data", state="active")
        self.assertEqual(self.plan().named("gate")[0]["verdict"], "passed")


class Shares(ProjectTest):
    rewritten_markers = 1  # the bucket's prefix marker is not imported

    def file_systems(self):
        return [entry["FileSystemId"] for entry in self.efs.describe_file_systems()["FileSystems"]]

    def test_01_a_rename_replaces_nothing(self):
        self.set("storages", "homes", type="shares", groups=["research", "operators"], on_remove="retain")
        self.apply()
        self.cli("rename", "storage", "homes", "people")
        self.assertEqual(self.plan().count("create", "replace", "destroy"), 0)

    def test_02_edits_change_only_access_points(self):
        before = self.file_systems()
        self.set("storages", "people", groups=["research"], share_mode="2775")
        self.set("storages", "raw", type="buckets", groups=["research"], on_remove="retain")
        self.assertEqual(self.apply().count("replace", "destroy"), 2)
        self.assertEqual(self.file_systems(), before)

    def test_03_retained_storages_are_imported_again(self):
        before = self.file_systems()
        entries = {name: self.remove("storages", name) for name in ("people", "raw")}
        self.assertEqual(self.apply().count("destroy"), 0)
        for name, entry in entries.items():
            self.set("storages", name, **entry)
        run = self.apply()
        self.assertEqual((run.count("replace", "destroy"), run.count("create")), (0, self.rewritten_markers))
        self.assertEqual(self.file_systems(), before)

    def test_04_a_runner_script_empties_and_destroys_a_bucket(self):
        self.s3.put_object(Bucket="quickstart-example-data", Key="top", Body=b"data")
        self.set("storages", "raw", state="destroyed")
        self.cli("generate", "storage", "--no-tool")
        path = os.path.dirname(PROGRAM) + os.pathsep + os.environ["PATH"]
        script = self.root / ".csis/sandbox/generated/storage/run-storage.sh"
        subprocess.run([script], env=os.environ | {"PATH": path}, stdout=subprocess.DEVNULL, check=True)
        self.assertEqual(self.s3.list_buckets()["Buckets"], [])
