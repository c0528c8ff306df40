# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Accidents that must delete nothing, the remedies that their blocks offer, and the end of a project."""

import json
import pathlib
import re
import shutil
import tempfile

from team import GIT, Checkout, OnS3, kill_with_children, wait_for

HEADER = "defaults: 2\nid: lab\nregion: us-east-2\nusers: [{name: owner}]\n"
STATE = "state_backends:\n  - {name: shared, type: s3, is_default: true, bucket: team-state, key: team, region: us-east-2, use_lockfile: true}\n"
BUCKETS = """storage_builders:
  - name: buckets
    type: tf-aws-s3
    bucket_name: lab-files
    executable: tofu
    required_plugins: [{name: aws, source: hashicorp/aws, version: ">= 5.0, < 7.0"}]
"""


def tagged(kind, **tags):
    return {"TagSpecifications": [{"ResourceType": kind, "Tags": [{"Key": key, "Value": value} for key, value in tags.items()]}]}


class Lab(OnS3, Checkout):
    """A project that starts as one file, on the cloud target with the emulator as its endpoint."""

    text = ""

    @classmethod
    def create(cls):
        cls.root.mkdir()
        (cls.root / "csis.yaml").write_text(HEADER + cls.text)
        cls.cli("generate", "--no-tool")

    @classmethod
    def connect(cls):
        super().connect()
        cls.environment |= GIT

    def beside(self):
        return type("Other", (Lab,), {"root": pathlib.Path(tempfile.mkdtemp(dir=self.root.parent)), "environment": self.environment})()

    def clone(self, *options):
        other = self.beside()
        self.git("clone", *options, f"file://{self.root}", str(other.root))
        return other

    def copy(self):
        other = self.beside()
        shutil.copytree(self.root, other.root, symlinks=True, dirs_exist_ok=True, ignore=shutil.ignore_patterns("sandbox"))
        return other

    def edit(self, file, before, after):
        text = (self.root / file).read_text()
        self.assertIn(before, text)
        (self.root / file).write_text(text.replace(before, after))

    def blocked(self, reason, *arguments):
        run = self.apply("--yes", *arguments, code=1)
        self.assertEqual(
            set(run.blocks() + [gate["rule"] for gate in run.named("gate") if gate["verdict"] != "passed"]), {reason}, run.text
        )
        return run

    def follow(self, run, title):
        """Carries out a remedy, and returns the options for the next run."""
        blocks = run.named("blocked") + [block for gate in run.named("gate") for block in gate.get("blocks", [])]
        (remedy,) = (one for block in blocks for one in block["remedies"] if one.get("title", one["kind"]).startswith(title))
        if remedy["kind"] != "command":
            return remedy["arguments"]
        self.cli(*remedy["arguments"])
        return []

    def id_of(self, name):
        return self.record("resources")["storages"][name]["id"]

    def source_of(self, name):
        return self.ec2.describe_volumes(VolumeIds=[self.id_of(name)])["Volumes"][0]["SnapshotId"]


class Branches(Lab):
    text = "config: {explicit_removal: false}\nstorages:\n  - {name: data}\n  - {name: cache}\n"

    def test_01_switching_branches(self):
        self.cli("write-defaults")
        (self.root / "cfg/state.yml").write_text(STATE)
        self.start_backend()
        self.git("init", "--initial-branch=main")
        self.commit()
        self.git("switch", "--create", "feature")
        self.set("storages", "results", groups=["team"], size=5)
        self.commit()
        self.apply()
        self.git("switch", "main")
        run = self.blocked("missing")
        self.assertIn(self.volume("results")["VolumeId"], run.text)
        self.assertEqual(self.apply(*self.follow(run, "Restore the entry")).count("create", "update", "destroy"), 0)
        self.commit()

    def test_02_a_commit_without_the_configuration(self):
        stale = self.clone()
        self.set("storages", "models", groups=["team"])
        self.set("storages", "results", tags={"Team": "a"})
        self.assertIn("uncommitted changes", self.apply("--commit").text)
        colleague = self.clone()
        colleague.apply(*colleague.follow(colleague.blocked("missing"), "Stop managing it"))
        self.assertEqual(self.volume("models")["State"], "available")
        stale.plan(*stale.follow(stale.blocked("behind"), "Update meta-state"))
        stale.set("storages", "results", protect=True)
        stale.plan(*stale.follow(stale.blocked("behind"), "Overwrite"))
        colleague.commit()
        self.git("reset", "--hard")
        self.git("pull", str(colleague.root))

    def test_03_shallow_jobs_that_commit_nothing(self):
        self.set("storages", "data", size=30)
        self.set("storages", "brief", groups=["team"])
        self.commit()
        self.clone("--depth=1").apply("--yes", "--sync")
        self.set("storages", "data", size=40)
        self.remove("storages", "brief")
        self.commit()
        job = self.clone("--depth=1")
        job.apply("--yes", "--sync")
        self.assertEqual((self.volume("data")["Size"], self.volumes("brief")), (40, []))
        self.assertIn(f"Commit {self.git('rev-parse', 'HEAD').stdout[:10]} removed its entry", job.cli("review").stdout)

    def test_04_the_snapshot_of_a_killed_deletion_is_found(self):
        volume = self.id_of("cache")
        entry = self.remove("storages", "cache")
        self.commit()
        job = self.clone()
        with job.wrapped_tofu('"$TOFU" "$@"; touch applied; sleep 600'), job.started("apply", "--yes") as run:
            wait_for((job.root / "_private/storage/disks/storage-generation/applied").exists)
            kill_with_children(run.pid)
        self.delete_lease()
        self.apply()
        (snapshot,) = self.snapshots(volume)
        self.assertIn(snapshot, self.copy().cli("undelete", "storage", "cache").stdout)
        self.set("storages", "cache", **entry)
        run = self.blocked("snapshot")
        self.assertIn(snapshot, run.text)
        self.assertEqual(self.plan(*self.follow(run, "Create it without")).count("create"), 1)
        self.apply(*self.follow(run, "Restore it"))
        self.assertEqual(self.source_of("cache"), snapshot)
        self.commit()

    def test_05_a_copy_gets_its_own_state(self):
        copy = self.copy()
        copy.cli("project", "new", "staging")
        run = copy.plan()
        self.assertEqual((run.count("create"), run.count("update", "destroy")), (3, 0))

    def test_06_a_merge_conflict_and_a_volume_that_was_enlarged_elsewhere(self):
        for branch in ("other", "main"):
            self.git("switch", "--force-create", branch, "main")
            self.edit("meta-state/applied.yaml", "run: ", f"run: {branch}")
            self.commit()
        self.git("merge", "other", check=False)
        self.assertRegex(self.plan(code=1).text, "merge conflict.*git checkout --theirs meta-state.*state sync")
        self.git("checkout", "--theirs", "meta-state")
        self.cli("state", "sync")
        self.ec2.modify_volume(VolumeId=self.id_of("data"), Size=50)
        self.assertIn("raise `size`", self.plan(code=1).text)
        self.set("storages", "data", size=50)
        self.plan()


class OneFile(Lab):
    text = "state: local\nconfig: {explicit_removal: false}\nstorages:\n  - {name: data}\n  - {name: logs, on_remove: destroy}\n"

    def test_01_a_copy_with_another_id(self):
        self.ec2.create_volume(AvailabilityZone="us-east-2a", Size=1, **tagged("volume", Name="data", csis_config="other"))
        self.assertNotIn("Drift of", self.apply().text)
        copy = self.copy()
        (copy.root / "csis.yaml").write_text(HEADER.replace("lab", "staging") + "state: local\nstorages: [{name: data}]\n")
        run = copy.blocked("project")
        for command in ("destroy --yes", "bootstrap --remove --yes"):
            self.assertIn("belong to project lab,", copy.cli(*command.split(), code=1).stderr)
        run = copy.plan(*copy.follow(run, "Make this copy a new project"))
        self.assertEqual((run.count("create"), run.count("update", "destroy")), (1, 0))
        self.assertEqual(len(list(copy.root.glob(".csis/former/*/state/disks.tfstate"))), 1)

    def test_02_another_region(self):
        with self.edited("csis.yaml", "us-east-2", "eu-west-1"):
            self.assertIn("Change it back to us-east-2", self.cli("validate", "--json", code=1).stdout)
            run = self.blocked("region")
            self.assertIn("applied in us-east-2", run.text)
            self.assertNotIn("recreate", run.text)
            copy = self.copy()
        copy.cli("project", "new", "moved")
        self.assertEqual(copy.plan().count("create"), 2)

    def test_03_the_choices_after_an_unclear_rename(self):
        copy = self.copy()
        copy.edit("csis.yaml", "name: logs", "name: journal")
        run = copy.blocked("rename")
        self.assertEqual(copy.plan(*copy.follow(run, "Remove the old")).count("destroy"), 1)
        self.assertEqual(copy.plan(*copy.follow(run, "Treat as a rename")).count("destroy"), 0)

    def test_04_a_request_covers_only_the_resource_that_it_names(self):
        copy = self.copy()
        copy.edit("csis.yaml", "explicit_removal: false", "explicit_removal: true")
        copy.cli("remove", "logs")
        other = self.ec2.create_volume(AvailabilityZone="us-east-2a", Size=1)["VolumeId"]
        state = copy.root / "state/disks.tfstate"  # OpenTofu 1.12 indents it, and 1.11 does not
        state.write_text(re.sub(f'"id": ?"{self.id_of("logs")}"', f'"id":"{other}"', state.read_text()))
        self.assertEqual(copy.plan(*copy.follow(copy.blocked("other-resource"), f"Delete {other}")).effects(), [("snapshot", other)])

    def test_05_the_default_on_remove_keeps_the_snapshot(self):
        volume = self.id_of("logs")
        self.cli("remove", "logs")
        self.edit("csis.yaml", "{name: data}\n", "{name: data}\n  - {name: logs}\n")
        run, copy = self.blocked("requested"), self.copy()
        self.assertEqual(copy.plan(*copy.follow(run, "Delete it")).count("destroy"), 1)
        self.follow(run, "Withdraw")
        self.edit("csis.yaml", "  - {name: logs}\n", "")
        self.assertIn("removed in this directory", self.apply("--verbose").text)
        (snapshot,) = self.snapshots(volume)
        self.assertIn(snapshot, self.cli("undelete", "storage", "logs").stdout)
        self.assertIn("has no volume now", self.cli("snapshot", "delete", snapshot, "--yes", code=1).stderr)

    def test_06_a_volume_that_was_deleted_in_the_console(self):
        self.cli("snapshot", "create", "data")
        (snapshot,) = self.snapshots(self.id_of("data"))
        self.ec2.delete_volume(VolumeId=self.id_of("data"))
        self.assertRegex(self.apply(code=1).text, f"`cs-image-system undelete storage data --root-dir {self.root}`.*{snapshot}")
        for name in ("data", "back"):
            self.assertIn("undelete storage data", self.cli("snapshot", "restore", snapshot, "--as", name, code=1).stderr)
        self.assertIn("only copy", self.cli("snapshot", "delete", snapshot, "--yes", code=1).stderr)
        self.cli("undelete", "storage", "data")
        self.apply()
        self.assertEqual(self.source_of("data"), snapshot)

    def test_07_snapshot_delete(self):
        own = self.source_of("data")
        theirs = self.ec2.create_snapshot(
            VolumeId=self.volumes("data")[0]["VolumeId"], **tagged("snapshot", csis_config="other", csis_storage="data")
        )
        self.cli("snapshot", "delete", own, theirs["SnapshotId"], "--yes", code=1)
        self.cli("snapshot", "delete", own, answer="n\n", code=1)
        self.cli("snapshot", "delete", own, answer="y\n")
        self.assertNotIn(own, self.cli("snapshot", "list").stdout)

    def test_08_import_after_losing_the_state(self):
        lost = self.beside()
        (lost.root / "csis.yaml").write_text(HEADER + "state: local\nstorages: [{name: data}]\n")
        self.assertEqual(lost.plan(*lost.follow(lost.blocked("duplicate"), "allow-change")).count("create"), 1)
        self.assertNotIn("not storage", lost.cli("state", "import").stdout)
        lost.apply()
        self.assertEqual(lost.id_of("data"), self.id_of("data"))
        self.assertIn(self.source_of("logs"), lost.cli("snapshot", "list", "logs").stdout)

    def test_09_the_images_of_another_project(self):
        self.cli("write-defaults")
        self.edit("cfg/_config.yml", "config: {", "config: {bake_images: true, ")
        self.set("images", "linux", retention={"keep": 1})
        images = [self.ec2.register_image(Name=f"linux-{run}")["ImageId"] for run in "12"]
        self.ec2.create_tags(Resources=images, Tags=[{"Key": "csis_config", "Value": "other"}, {"Key": "csis_series", "Value": "linux"}])
        self.assertNotIn(images[0], self.cli("state", "query").stdout)
        self.assertIn("nothing foreign", self.cli("state", "import").stdout)
        # Version 0.3 would have imported them.
        builds = [{"build_id": image, "series": "linux", "runtime": "aws", "imported": True} for image in images]
        (self.root / "meta-state/lineage.yaml").write_text(json.dumps({"builds": builds}))
        self.assertIn("belongs to project other", self.apply("retention").text)
        self.assertEqual(len(self.ec2.describe_images(ImageIds=images)["Images"]), 2)


class Shutdown(Lab):
    text = """storages:
  - {name: data}
  - {name: kept, on_remove: retain, backup: {keep_days: 7}}
instances:
  - {name: web, home: none, internet: false, storages: [{name: data, mount_point: /data}]}
  - {name: night, home: none, internet: false}
"""

    def endpoints(self):
        return [one for one in self.ec2.describe_vpc_endpoints()["VpcEndpoints"] if one["State"] != "deleted"]

    def test_01_everything_is_tagged(self):
        self.cli("write-defaults")
        (self.root / "cfg/state.yml").write_text(STATE)
        (self.root / "cfg/buckets.yml").write_text(BUCKETS)
        self.set("storages", "files", type="buckets", groups=["team"])
        self.edit("cfg/aws.yml", "csis-lab-us-east-2", "lab-instances")  # the emulator has the implied one already
        self.ec2.delete_vpc_endpoints(VpcEndpointIds=[one["VpcEndpointId"] for one in self.endpoints()])  # and these
        self.cli("bootstrap", "--yes")
        self.apply()
        resources = self.ec2.describe_volumes()["Volumes"] + self.endpoints()
        self.assertEqual(sum({"Key": "csis_config", "Value": "lab"} in one.get("Tags", []) for one in resources), 4 + 3)
        self.check_restored_entries()
        self.git("init", "--initial-branch=main")
        self.commit()

    def check_restored_entries(self):
        """Without git, entries and mounts are rebuilt from meta-state."""
        copy = self.copy()
        for kind, name in (("storage", "data"), ("storage", "files"), ("instance", "web")):
            copy.cli("remove", name)
            shutil.rmtree(copy.root / ".csis/removed")
            self.assertIn("rebuilt from meta-state", copy.cli("undelete", kind, name).stdout)
        copy.cli("replace", "night")
        run = copy.plan()
        self.assertEqual((run.count("replace"), run.count("create", "update", "destroy")), (2, 0))  # with its account list
        self.assertIn("snapshot", dict(run.effects()))

    def test_02_the_advice_for_a_migration_names_every_root_module(self):
        with self.edited("cfg/state.yml", "key: team", "key: elsewhere"):
            done = self.cli("validate", code=1)
        self.assertCountEqual(
            re.search(r"( --migrate-state \w+)+", done.stdout + done.stderr)[0].split()[1::2], ["disks", "buckets", "machines"]
        )

    def test_03_a_removed_builder(self):
        self.addCleanup(self.git, "reset", "--hard")
        self.remove("storages", "files")
        (self.root / "cfg/buckets.yml").unlink()
        self.assertIn("Put the builder back", self.blocked("builder").text)
        self.assertIn("lab-files", self.cli("status", "--all", code=1).stdout)

    def test_04_a_renamed_project_keeps_its_roles(self):
        self.addCleanup(self.git, "reset", "--hard")
        self.edit("cfg/_config.yml", "id: lab", "id: lab2")
        self.follow(self.blocked("project"), "Rename the project")
        self.assertRegex(self.cli("bootstrap", "--plan", "--verbose").stderr, r"0 to add, \d+ to change, 0 to destroy")
        self.assertEqual(self.plan().count("create", "replace", "destroy"), 0)
        self.edit("cfg/_config.yml", "original_id: lab\n", "")
        self.assertIn('"csis-lab2-us-east-2-backups"] will be created', self.plan("storage").log)
        self.assertIn(
            f"csis-lab2-us-east-2-backups, which does not exist yet. Prepare the account: `cs-image-system bootstrap --root-dir {self.root}`",
            self.plan("storage", "--no-readiness-check", code=1).text,
        )

    def test_05_a_volume_moves_in_one_apply_and_an_instance_leaves_a_snapshot(self):
        mounts = self.remove("instances", "web")["storages"]
        self.follow(self.blocked("missing"), "Delete it")
        self.set("instances", "night", storages=mounts)
        first_pass, second_pass = ["stop", "snapshot", "detach", "update"], ["stop", "snapshot", "update"]
        self.assertEqual([kind for kind, _ in self.apply("instance-image").effects()], first_pass + second_pass)
        self.assertEqual(self.volume("data")["Attachments"][0]["InstanceId"], *self.running())
        (snapshot,) = json.loads(self.cli("snapshot", "list", "web", "--json").stdout)["snapshots"]
        self.assertIn("is declared", self.copy().cli("snapshot", "restore", snapshot["id"], "--as", "rescue").stdout)

    def test_06_an_edit_by_hand_needs_the_name(self):
        self.remove("storages", "files")
        self.assertIn("Stop managing it", self.cli("apply", answer="yes\nyes\n", code=1).stderr)
        self.cli("apply", answer="files\nyes\nyes\n")
        self.assertIn("No copy of its data is made", self.cli("review").stdout)
        self.assertEqual([bucket["Name"] for bucket in self.s3.list_buckets()["Buckets"]], ["team-state"])
        self.assertEqual(self.volume("data")["Attachments"][0]["InstanceId"], *self.running())
        self.commit()

    def test_07_destroy_needs_the_name_and_honors_protect(self):
        with self.edited("storages/storages.yaml", "- name: data\n", "- name: data\n  protect: true\n"):
            self.assertIn("'data' is protected", self.cli("destroy", "--yes", code=1).stderr)
        self.assertIn("Nothing was deleted", self.cli("destroy", answer="yes\n", code=1).stderr)
        self.assertEqual(len(self.running()), 1)

    def test_08_another_clone_continues_a_failed_destroy(self):
        with self.wrapped_tofu('[[ $PWD != */disks/* ]] && exec "$TOFU" "$@"'):
            self.assertIn("NOT shut down", self.cli("destroy", answer="lab\n", code=1).stdout)
        self.assertEqual(self.running(), [])
        clone = self.clone()
        remains = json.loads(clone.cli("destroy", "--yes", "--json").stdout)["remains"]
        costs = {one["id"]: one["monthly"] for one in remains["resources"] if not one["id"].startswith("snap-")}
        self.assertEqual(costs, {self.id_of("kept"): 1.6, "s3://team-state": None, "role/csis-lab-us-east-2-backups": 0})
        self.assertLessEqual(set(self.snapshots(self.id_of("data"))), {one["id"] for one in remains["resources"]})
        self.assertEqual(self.volumes("data") + self.endpoints(), [])
        self.assertEqual([line for line in clone.changed_files() if not line[3:].startswith(("meta-state", "generated"))], [])

    def test_09_no_job_creates_it_again_unasked(self):
        job = self.clone()
        options = job.follow(job.blocked("shut-down"), "Deploy it again")
        job.follow(job.blocked("snapshot", *options), "Restore it")
        run = job.plan("storage", *options)
        self.assertEqual([one["counts"]["create"] for one in run.named("plan") if one["root"] == "disks"], [1])
        self.assertIn('aws_iam_role.instance["lab-instances"] will be created', run.log)  # destroy removed it

    def test_10_the_state_goes_last_and_only_if_it_is_ours_alone(self):
        version = self.s3.put_object(Bucket="team-state", Key="team/other/disks.tfstate", Body=b"{}")["VersionId"]
        self.assertIn("also holds team/other", self.cli("destroy", "--yes", "--delete-state", code=1).stderr)
        self.s3.delete_object(Bucket="team-state", Key="team/other/disks.tfstate", VersionId=version)
        self.assertRegex(self.cli("destroy", "--yes", "--delete-state").stdout, r"Total: \$\d+\.\d\d/month")
        self.assertEqual(self.s3.list_buckets()["Buckets"], [])
