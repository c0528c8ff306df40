# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Several clones and CI jobs on one backend."""

import json
import re
import shutil
import subprocess
import tempfile
from unittest import mock

from readonly import ReadOnly
from team import GROUPS, OnS3, OnStateServer, Team, kill_with_children, wait_for

BUCKET = "team-work"


def tags(resource):
    return {tag["Key"]: tag["Value"] for tag in resource["Tags"]}


def allow(*names):
    return [word for name in names for word in ("--allow-change", f"module.storage_{name}=overwrite")]


def gate_rules(run):
    return [gate["rule"] for gate in run.named("gate") if gate["verdict"] != "passed"]


def read_until(run, name):
    return next(event for event in map(json.loads, run.stdout) if event["event"] == name)


class Volumes(OnS3, Team):
    def test_01_a_plan_without_changes_leaves_the_checkout_clean(self):
        for name in ("ledger", "other", "data", "spare"):
            self.set("storages", name, groups=GROUPS)
        self.apply()
        self.push()
        self.cli("config-drift")
        # Version 0.5 left the AWS provider and a lock file where it read a root module's state.
        source, copy = (self.root / top / "backends/disks/state" for top in (".csis", "_private"))
        lock = ".terraform.lock.hcl"
        leftovers = [source / lock, copy / lock, copy / f"{lock}.synced", copy / ".terraform/providers/aws"]
        for path in leftovers:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text('provider "registry.opentofu.org/hashicorp/aws" {\n  version = "6.46.0"\n}\n')
        with mock.patch.dict(self.environment, TF_CLI_ARGS_init="-no-color"):  # so that OpenTofu reads the backend
            self.plan()
        self.assertEqual([path for path in leftovers if path.exists()], [])
        self.assertEqual(self.changed_files(), [])
        type(self).colleague = self.clone()

    def test_02_a_clone_that_is_behind_stops_and_says_what_changed(self):
        self.set("storages", "ledger", protect=True)
        self.set("storages", "other", tags={"Team": "a"})
        self.apply()
        stale = self.colleague
        reader = type("Reader", (ReadOnly,), {"root": stale.root, "target": "cloud", "environment": self.environment})()
        # Reading a backend must not install the providers that its state names.
        with tempfile.TemporaryDirectory() as empty, mock.patch.dict(self.environment, TF_CLI_ARGS_init=f"-plugin-dir={empty}"):
            self.assertRegex(" ".join(reader.deployment()["applied_elsewhere"]), "storage 'ledger' was protected")
        self.assertEqual(reader.speculate(code=1).blocks(), ["behind"])
        reader = type("Reader", (type(reader),), {"root": self.root})()
        self.s3.put_object(Bucket="team-state", Key="team/disks.tfstate.tflock", Body=b'{"ID": "held"}')
        self.assertEqual(reader.deployment()["applied_elsewhere"], [])
        self.assertEqual([gate["unchanged"] for gate in reader.speculate().named("gate")], [True])
        self.assertIn("already initialized", [step.get("skipped") for step in reader.speculate().named("step-finished")])
        self.force_unlock()
        stale.remove("storages", "ledger")
        run = stale.apply("--yes", code=1)
        self.assertEqual((run.blocks(), run.named("plan")), (["behind"], []))
        self.assertRegex(run.text, r"storage 'ledger' was protected \(20\d\d-.*, by ")
        self.assertIn("storage 'other' was changed", run.text)
        self.assertRegex(run.text, r"\nNext: Get changes: `git pull`\nNext: .*--sync`")
        self.assertEqual(stale.changed_files(), [" M storages/storages.yaml"])

    def test_03_updating_meta_state_is_no_decision_to_overwrite(self):
        stale = self.colleague
        self.assertIn("was protected", stale.cli("state", "sync", "--dry-run").stdout)
        self.assertNotIn("protect", stale.record("resources")["storages"]["ledger"])
        stale.cli("state", "sync")
        self.assertEqual(stale.apply("--yes", code=1).blocks(), ["behind"])
        self.assertEqual(stale.apply("--yes", *allow("ledger"), code=1).blocks(), ["protected"])
        stale.set("storages", "ledger", groups=GROUPS)
        self.assertEqual(stale.apply("--yes", code=1).blocks(), ["behind"])
        stale.set("storages", "ledger", protect=True)
        self.assertEqual(gate_rules(stale.apply("--yes", code=1)), ["behind"])
        self.assertEqual(tags(self.volume("other"))["Team"], "a")
        self.push()

    def test_04_a_job_that_commits_nothing_leaves_the_team_working(self):
        self.remove("storages", "spare")
        self.push()
        self.colleague.pull()
        self.colleague.apply("--yes")
        self.set("storages", "fresh", groups=GROUPS)
        run = self.apply("--yes", "--no-move")
        self.assertIn("storage 'spare' was destroyed", run.text)
        self.assertEqual((run.count("create"), run.count("update", "replace", "destroy")), (1, 0))
        self.push()

    def test_05_a_reverted_rename_keeps_the_volume(self):
        volume = self.volume("data")["VolumeId"]
        self.cli("rename", "storage", "data", "work")
        self.apply()
        self.commit()
        self.cli("config-drift")
        self.git("revert", "--no-edit", "HEAD")
        run = self.plan(code=1)
        self.assertEqual(run.blocks(), ["rename"])
        self.assertIn("storage 'data' was renamed to 'work'", run.text)
        self.set("storages", "data", moved_from=["work"])
        self.apply()
        self.assertEqual(self.volume("data")["VolumeId"], volume)
        self.push()

    def test_06_a_killed_apply_leaves_no_duplicate(self):
        self.set("storages", "late", groups=GROUPS)
        self.push()
        with self.started("apply", "--yes") as run:
            wait_for(lambda: self.volumes("late"))
            kill_with_children(run.pid)
        volume = self.volume("late")["VolumeId"]
        advice = re.search(r"--release-lock [\w-]+", self.apply("--yes", "--lock-timeout", "0", code=1).text)[0]
        run = self.apply("--yes", "--lock-timeout", "0", *advice.split(), code=1)
        self.assertEqual(gate_rules(run), ["duplicate"])
        self.assertIn(volume, self.cli("review").stdout)
        self.cli("state", "import")
        self.apply("--yes")
        self.assertEqual(self.volume("late")["VolumeId"], volume)
        self.cli("state", "query", "--strict")
        specification = [{"ResourceType": "volume", "Tags": self.volume("late")["Tags"]}]
        twin = self.ec2.create_volume(AvailabilityZone="us-east-2a", Size=1, TagSpecifications=specification)["VolumeId"]
        self.assertIn(twin, self.cli("state", "query", "--strict", code=1).stdout)
        self.push()

    def test_07_only_the_reviewed_plan_is_applied(self):
        reviewed = str(self.root.with_name("reviewed.json"))
        self.set("storages", "other", tags={"Team": "b"})
        self.plan("--out", reviewed)
        self.set("storages", "other", tags={"Team": "c"})
        run = self.apply("--approved", reviewed, answer="", code=1)
        self.assertEqual(gate_rules(run), ["not-reviewed"])
        self.assertIn("tags.Team", run.text)
        self.set("storages", "other", tags={"Team": "b"})
        self.push()
        self.colleague.pull()
        self.colleague.apply("--approved", reviewed, answer="")
        self.assertEqual(tags(self.volume("other"))["Team"], "b")
        self.colleague.set("storages", "other", on_remove="retain")  # which no plan shows
        self.assertIn("policy of module.storage_other", self.colleague.apply("--approved", reviewed, answer="", code=1).text)
        for option, command in (("--approved", "apply"), ("--out", "plan")):
            self.assertIn(option, self.cli(command, option, str(self.root / "cfg/aws.yml"), code=2).stderr)

    def test_08_a_migration_stops_a_clone_that_has_the_old_backend(self):
        self.cli("state", "sync")
        self.push()
        self.colleague.pull()
        with self.edited("cfg/aws.yml", "key: team", "key: moved"):
            self.apply("storage", "--migrate-state", "disks")
            self.colleague.set("storages", "unpulled", groups=GROUPS)
            run = self.colleague.apply(code=1)
            self.assertIn("was migrated to s3://team-state/moved/disks.tfstate. Pull", run.text)
            self.assertEqual(self.volumes("unpulled"), [])
        self.assertEqual(self.apply("storage", "--migrate-state", "disks").count("create", "replace", "destroy"), 0)


class SideEffects(OnS3, Team):
    def objects(self):
        return [one["Key"] for one in self.s3.list_objects_v2(Bucket=BUCKET, Prefix="result")["Contents"]]

    def put_state(self, name, body):
        self.s3.put_object(Bucket="team-state", Key=f"team/{name}", Body=json.dumps(body))
        self.addCleanup(self.s3.delete_object, Bucket="team-state", Key=f"team/{name}")

    def answer_after(self, action):
        """Removes the bucket, and approves that once `action` has run. Returns the remaining events as text."""
        with self.started("apply", "--lock-timeout", "1") as run:
            read_until(run, "ask")
            action()
            events, _ = run.communicate("yes\n")
        self.assertEqual((run.returncode, self.objects()), (1, ["result"]))
        return events

    def test_01_a_stale_plan_empties_no_bucket(self):
        self.set("storages", "docs", type="buckets", bucket_name="team-docs", groups=GROUPS)
        self.set("storages", "work", type="buckets", bucket_name=BUCKET, groups=GROUPS)
        self.apply()
        self.push()
        self.s3.put_object(Bucket=BUCKET, Key="result", Body=b"data")
        colleague = self.clone()
        colleague.set("storages", "work", protect=True)
        self.remove("storages", "work")
        self.assertIn("another run changed its backend", self.answer_after(colleague.apply))
        runner_step = self.command("apply-check", "--lifecycle", "storage", "--root", "buckets")
        folder = self.root / "_private/storage/buckets/storage-generation"
        checked = subprocess.run(runner_step, cwd=folder, env=self.environment, capture_output=True, text=True, check=False)
        self.assertEqual(checked.returncode, 3)
        self.assertIn("another run changed the state", checked.stderr)
        colleague.set("storages", "work", protect=False)
        colleague.apply()
        colleague.push()
        self.pull()
        self.remove("storages", "work")

    def test_02_nor_one_whose_state_is_locked(self):
        lock = {"ID": "held", "Who": "ci@runner"}
        self.assertIn("ci@runner", self.answer_after(lambda: self.put_state("buckets.tfstate.tflock", lock)))

    def test_03_nor_one_whose_lease_is_held(self):
        key = "buckets_csis_lease.tfstate"
        lease = json.load(self.s3.get_object(Bucket="team-state", Key=f"team/{key}")["Body"])
        held = {"token": "other", "holder": "job 7", "expires": "2999-01-01T00:00:00Z"}
        lease["resources"][0]["instances"][0]["attributes"]["input"]["value"] = json.dumps(held)
        self.assertIn("job 7", self.answer_after(lambda: self.put_state(key, lease)))

    def test_04_the_review_says_when_there_is_no_lease(self):
        self.put_state("buckets_csis_lease.tfstate", "not a state")
        self.apply()
        self.assertIn("Nothing keeps other runs out", self.cli("review").stdout)
        self.assertNotIn(BUCKET, [bucket["Name"] for bucket in self.s3.list_buckets()["Buckets"]])


class Instances(OnStateServer, Team):
    def is_protected_in_aws(self):
        attribute = self.ec2.describe_instance_attribute(InstanceId=self.running()[0], Attribute="disableApiTermination")
        return attribute["DisableApiTermination"]["Value"]

    def test_01_a_replacement_is_carried_out_once(self):
        self.set("instances", "web", image="workbench")
        self.apply()
        first = self.running()
        self.cli("replace", "web")
        self.push()
        self.clone().apply("--yes")
        second = self.running()
        self.assertNotEqual(second, first)
        run = self.apply("--yes")
        self.assertIn(f"it was made for {first[0]}", run.text)
        self.assertEqual((self.running(), run.count("create", "update", "replace", "destroy")), (second, 0))

    def test_02_protect_switches_termination_protection(self):
        self.set("instances", "web", protect=True)
        self.apply()
        self.assertTrue(self.is_protected_in_aws())
        self.commit()
        self.assertNotIn("Changed outside", self.plan().text)
        self.assertEqual(self.changed_files(), [])
        self.set("instances", "web", protect=False)
        self.apply()
        self.assertFalse(self.is_protected_in_aws())


class ByTag(Team):
    """Stateless builders: without a store, the policies are in tags."""

    @classmethod
    def start_backend(cls):
        return "    type: stateless\n"

    def remove_in_stale_clone(self, name):
        self.push()
        stale = self.clone()
        self.set("storages", name, protect=True)
        self.apply()
        stale.remove("storages", name)
        run = stale.apply("--yes", code=1)
        self.assertEqual(len(self.volumes(name)), 1)
        return stale, run

    def test_01_a_tag_protects_from_a_stale_clone(self):
        for name in ("ledger", "other"):
            self.set("storages", name, groups=GROUPS)
        self.apply()
        _, run = self.remove_in_stale_clone("ledger")
        self.assertEqual(gate_rules(run), ["behind"])

    def test_02_a_namesake_is_kept_out_of_the_estate(self):
        self.push()
        other = self.clone()
        shutil.rmtree(other.root / "meta-state")
        settings = other.root / "cfg/_config.yml"
        settings.write_text(re.sub(r"(?m)^uuid: .*\n", "", settings.read_text()))
        run = other.apply("--yes", code=1)
        self.assertEqual(run.blocks(), ["project"])
        self.assertIn("--adopt quickstart-disks", run.text)
        self.assertEqual(other.plan("storage", "--adopt", "quickstart-disks").count("create", "replace", "destroy"), 0)

    def test_03_a_store_holds_the_shared_records(self):
        store = self.root.with_name("store")
        store.mkdir()
        self.enterContext(self.edited("cfg/aws.yml", "type: stateless\n", f"type: stateless\n    lease_store: {store}\n"))
        self.apply()
        stale, run = self.remove_in_stale_clone("other")
        self.assertIn("storage 'other' was protected", run.text)
        stale.cli("state", "sync")
        self.assertTrue(stale.record("resources")["storages"]["other"]["protect"])
