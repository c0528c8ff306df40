# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Volumes and instances keep their IDs and their data through edits, mistakes and failures."""

import shutil
import signal
import subprocess

from project import ProjectTest
from readonly import ReadOnly, processes_in
from team import wait_for

GROUPS = ["research"]


class Attached(ReadOnly):
    def test_01_apply_touches_only_the_sandbox(self):
        self.set("storages", "results", groups=GROUPS)
        self.set("storages", "logs", groups=GROUPS)
        mounts = [{"name": name, "mount_point": f"/mnt/{name}"} for name in ("results", "logs")]
        self.set("instances", "analysis", image="workbench", storages=mounts)
        run = self.speculate()
        self.assertEqual((run.count("create"), [event["root"] for event in run.named("waiting")]), (2, ["machines"]))
        self.assertEqual(self.volumes("results"), [])
        self.apply()
        resources = self.record("resources")
        self.assertEqual(resources["storages"]["results"]["id"], self.volume("results")["VolumeId"])
        self.assertEqual([resources["instances"]["analysis"]["id"]], self.running())
        for folder in ("meta-state", "state", "generated", "_private"):
            self.assertFalse((self.root / folder).exists(), folder)

    def test_01_speculative_plans_see_the_state_and_the_gate(self):
        with self.edited("storages/storages.yaml", "name: logs", "name: logs\n  encrypted: false"):
            run = self.speculate("storage", code=1)
        (gate,) = run.named("gate")
        self.assertEqual((gate["verdict"], run.count("replace"), run.count("create")), ("refused", 1, 0))
        for option in (["--out", str(self.root / "approval")], ["--sync"], ["--dry-run"]):
            self.cli("plan", "--speculative", *option, code=2)

    def test_01_speculative_plans_that_are_interrupted_leave_nothing(self):
        with self.untouched() as scratch:
            self.interrupt_speculation(scratch, signal.SIGKILL)
            self.assertEqual(len(list(scratch.glob("*/*/copy"))), 1)
            wait_for(lambda: not processes_in(scratch))
            code, events = self.interrupt_speculation(scratch, signal.SIGINT)
            self.assertEqual((code, events[-1]["verdict"], processes_in(scratch)), (1, "stopped", []))

    def test_01_status_shows_what_is_deployed(self):
        volume, (instance,) = self.volume("results")["VolumeId"], self.running()
        self.assertIn("nothing: ", self.cli("snapshot", "create", "nothing", "results", "logs", code=1).stderr)
        self.assertIn("'nobody' is not declared", self.cli("stop", "nobody", "analysis", answer="yes\n", code=1).stderr)
        status = self.deployment()
        (shown,) = status["instances"]
        address = self.ec2.describe_instances()["Reservations"][0]["Instances"][0]["PrivateIpAddress"]
        self.assertEqual((shown["id"], shown["state"], shown["address"]), (instance, "stopped", address))
        logs, results = status["storages"]
        self.assertEqual((results["id"], results["state"], len(logs["snapshots"])), (volume, "in-use", 1))
        self.assertEqual([(one["id"], one["complete"]) for one in results["snapshots"]], [(self.snapshots(volume)[0], True)])
        self.assertEqual(self.cli("start", "analysis", "analysis-001").stdout.count("is running"), 1)
        with self.edited("cfg/aws.yml", "123456789012", "210987654321"):
            status = self.deployment(code=1)
        self.assertEqual({one["state"] for one in status["instances"] + status["storages"]}, {"unknown"})
        self.assertIn("Wrong AWS account", status["problems"][0])

    def test_02_rename_keeps_the_volume_and_the_instance(self):
        volume, instances = self.volume("results"), self.running()
        self.cli("rename", "storage", "results", "output")
        self.set("instances", "worker", **self.remove("instances", "analysis"))
        self.assertIn("rename", self.apply(code=1).blocks())
        run = self.apply("--move")
        self.assertEqual(run.count("create", "replace", "destroy"), 0)
        self.assertEqual(run.effects(), [])
        self.assertEqual(self.volume("output")["Attachments"], volume["Attachments"])
        self.assertEqual(self.running(), instances)
        self.assertEqual(list(self.record("launch-params")["instances"]), ["worker"])

    def commands(self):
        return [one["Comment"].split()[0] for one in self.ssm.list_commands()["Commands"]]

    def test_03_a_declined_detach_unmounts_nothing(self):
        with self.entries("instances") as instances:
            del instances["worker"]["storages"][0]
        run = self.apply("instance-image", answer="no\n", code=1)
        self.assertEqual(run.effects(), [(kind, self.running()[0]) for kind in ("unmount", "update")])
        self.assertTrue(run.named("run-finished")[0]["cancelled"])
        self.assertEqual(self.commands(), ["update", "status"])  # the earlier stop asked who was logged in
        self.assertEqual(self.volume("output")["State"], "in-use")

    def test_04_a_mounted_volume_is_not_archived(self):
        self.set("storages", "output", state="archived")
        self.assertEqual(self.apply("storage", code=1).blocks(), ["attached"])
        self.set("storages", "output", state="active")

    def test_05_an_accepted_detach_unmounts(self):
        self.apply("instance-image")
        self.assertEqual(self.commands(), ["update", "status", "unmount", "update"])
        self.assertEqual(self.volume("output")["State"], "available")

    def test_06_the_wrong_account_plans_nothing(self):
        for file in ("cfg/aws.yml", ".csis/sandbox/meta-state/applied.yaml"):
            with self.edited(file, "123456789012", "210987654321"):
                run = self.apply(code=1)
            self.assertIn("Wrong AWS account", run.text)
            self.assertEqual(run.named("plan"), [])

    def test_07_mass_removal_destroys_nothing_until_confirmed(self):
        shutil.rmtree(self.root / "storages")
        (self.root / "instances/instances.yaml").write_text("")
        for flags in ([], ["--allow-removals", "2"]):
            self.assertEqual(self.apply(*flags, code=1).blocks(), ["removals"])
        scripts = list(self.root.glob(".csis/sandbox/generated/*/run-*.sh"))
        self.assertEqual(len(scripts), 2)
        for script in scripts:
            self.assertNotRegex(script.read_text(), "--allow-destroy|side-effect")
        (instance,) = self.running()
        run = self.apply("--allow-removals", "3")
        self.assertEqual(run.effects(), [("stop", instance)])
        self.assertEqual([question["root"] for question in run.named("ask")], ["machines", "disks"])
        self.assertEqual(self.running() + self.volumes("output") + self.volumes("logs"), [])


class Snapshots(ProjectTest):
    """Three volumes go through their stories side by side, to share the runs."""

    def test_01_a_killed_apply_is_continued(self):
        self.set("storages", "cold", groups=GROUPS)
        self.set("storages", "kept", groups=GROUPS, on_remove="retain")
        self.set("storages", "deleted", groups=GROUPS, final_snapshot=True)
        self.set("storages", "vital", groups=GROUPS, protect=True)
        with subprocess.Popen(self.command("apply", "--yes", "--verbose"), stderr=subprocess.PIPE, text=True) as process:
            next(line for line in process.stderr if "Creating..." in line)
            while not all(map(self.volumes, ("cold", "kept", "deleted", "vital"))):
                self.assertIsNone(process.poll())
            process.kill()
        run = self.apply(code=None)
        self.assertIn("the last apply did not finish", run.text)
        # A volume is in no state if the kill came before the provider had read its ID.
        if [gate.get("rule") for gate in run.named("gate")] == ["duplicate"]:
            self.cli("state", "import")
            run = self.apply()
        self.assertEqual(run.named("run-finished")[0]["exit"], 0, run.text)
        for name, entry in self.record("resources")["storages"].items():
            self.assertEqual(entry["id"], self.volume(name)["VolumeId"])

    def test_02_protection_outlives_the_entry(self):
        entry = self.remove("storages", "vital")
        self.assertEqual(self.apply("--allow-removals", "1", code=1).blocks(), ["protected"])
        self.set("storages", "vital", **entry)

    def test_03_archive_retain_and_delete(self):
        cold, kept, deleted = (self.volume(name)["VolumeId"] for name in ("cold", "kept", "deleted"))
        self.set("storages", "cold", state="archived")
        self.remove("storages", "kept")
        self.remove("storages", "deleted")
        self.assertEqual(self.apply().effects(), [("snapshot", cold), ("snapshot", deleted)])
        self.assertEqual(self.volumes("cold") + self.volumes("deleted"), [])
        self.assertEqual(self.volume("kept")["VolumeId"], kept)
        self.assertNotIn(kept, (self.root / ".csis/sandbox/state/disks.tfstate").read_text())

    def test_04_restore_import_and_undelete(self):
        before = {name: entry["id"] for name, entry in self.record("resources")["storages"].items()}
        (archive,), (final,) = self.snapshots(before["cold"]), self.snapshots(before["deleted"])
        self.cli("rename", "storage", "cold", "warm")
        self.set("storages", "warm", state="active")
        self.set("storages", "kept", groups=GROUPS)
        self.cli("undelete", "storage", "deleted")
        self.assertEqual(self.apply().effects(), [("delete-snapshot", archive)])
        self.assertEqual(self.volume("warm")["SnapshotId"], archive)
        self.assertEqual(self.volume("deleted")["SnapshotId"], final)
        self.assertEqual(self.volume("kept")["VolumeId"], before["kept"])
        self.assertEqual(self.snapshots(before["cold"]) + self.snapshots(before["deleted"]), [final])

    def test_05_a_stale_snapshot_is_ignored_and_an_unsaved_state_is_recovered(self):
        volume = self.volume("warm")["VolumeId"]
        stale = self.snapshot_named(volume, "csis-warm-archive")
        self.set("storages", "warm", state="archived")
        # Simulates a backend that rejects the new state: OpenTofu then leaves it in errored.tfstate.
        state = self.root / ".csis/sandbox/state/disks.tfstate"
        with self.wrapped_tofu(f'cp {state} before; "$TOFU" "$@"; mv {state} errored.tfstate; mv before {state}; exit 1'):
            self.assertIn("errored.tfstate", self.apply(code=1).text)
        (fresh,) = set(self.snapshots(volume)) - {stale}
        # The user gives up on archiving, although the volume is already gone.
        self.set("storages", "warm", state="active")
        self.assertIn("saved the state", self.apply().text)
        self.assertEqual(self.volume("warm")["SnapshotId"], fresh)
        self.assertEqual(self.snapshots(volume), [stale])


class Instances(ProjectTest):
    def test_01_a_retained_instance_is_imported_again(self):
        self.set("storages", "results", groups=GROUPS, tags={"Name": "chosen"})
        self.set("instances", "analysis", image="workbench", on_remove="retain", storages=[{"name": "results"}])
        self.apply()
        instances = self.running()
        entry = self.remove("instances", "analysis")
        parts = [{"Key": "Name", "Values": ["/csis/QuickstartSession/accounts/reconciler/"]}]
        program = sum(len(page["Parameters"]) for page in self.ssm.get_paginator("describe_parameters").paginate(Filters=parts))
        self.assertEqual(self.apply("instance-image").count("destroy"), program)
        self.set("instances", "analysis", **entry)
        self.assertEqual(self.apply("instance-image").count("create", "replace", "destroy"), program)
        self.assertEqual(self.running(), instances)

    def test_01_an_apply_leaves_a_stopped_instance_alone(self):
        instances = self.running()
        self.cli("stop", "analysis", "--yes")
        self.assertEqual(self.apply("instance-image").count("create", "update", "replace", "destroy"), 0)
        self.assertEqual(self.running(), [])
        self.cli("start", "analysis")
        self.assertEqual(self.running(), instances)

    def test_02_the_advice_for_a_missing_instance_works(self):
        volume = self.volume("chosen")["VolumeId"]
        self.ec2.terminate_instances(InstanceIds=self.running())
        self.assertRegex(self.apply(code=1).text, "'analysis' was not found.*cs-image-system replace analysis")
        self.cli("replace", "analysis")
        self.apply("instance-image")
        (attachment,) = self.volume("chosen")["Attachments"]
        self.assertEqual([attachment["VolumeId"], attachment["InstanceId"]], [volume, *self.running()])

    def test_03_a_replacement_that_failed_halfway_is_retried(self):
        (old,) = self.running()
        self.cli("replace", "analysis")
        # Simulates a launch that finds no capacity after the old instance is gone.
        with self.wrapped_tofu('"$TOFU" destroy -auto-approve -target=module.instance_analysis; exit 1'):
            self.assertEqual(self.apply("instance-image", code=1).effects(), [("stop", old)])
        self.assertEqual(self.running(), [])
        self.apply("instance-image")
        self.assertEqual([self.volume("chosen")["Attachments"][0]["InstanceId"]], self.running())
