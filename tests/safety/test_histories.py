# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""History does not matter: after any edits, the account is what the final YAML gives in a fresh one, or the product said so.

It runs real OpenTofu against emulators, and follows only the advice that the product prints. CSIS_HISTORIES selects the seeds.
"""

import json
import os
import pathlib
import random
import re
import shlex
import subprocess
import sys
import tempfile
import time

import yaml
from accountview import AccountView
from lab import REFUSALS, Lab
from project import PROGRAM, Run, Scenario

HISTORIES = 20
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI{}txDJHRPDui7bWMs6y1zeIJpG"
SCHEDULE = {"start": "08:00", "stop": "18:00", "time_zone": "UTC"}
# Entries that the README lacks. One is added and applied before its first edit.
EXTRAS = {"spare": {"size": 200}, "files": {"type": "s3"}, "idle": {"type": "efs"}}
# For each list, key and entry: the values that it takes in turn. None removes the key.
EDITS = {
    "users": {
        "name": {"member": ["renamed"]},
        "admin": {"member": [True], "owner": [False]},
        "public_keys": {"member": [[KEY.format("C" * 19)]]},
        "is_enabled": {"member": [False]},
        "uid": {"member": [7001]},
        "managed": {"member": [False]},
        "moved_from": {"member": [["earlier"]]},
    },
    "storages": {
        "name": {"data": ["results"], "shared": ["common"]},
        "type": {"spare": ["efs"]},
        "size": {"data": [600], "web-home": [40]},
        "volume_type": {"data": ["io2", "gp2"], "spare": ["st1"]},
        "iops": {"data": [4000, None]},
        "throughput": {"data": [250, None]},
        "encrypted": {"spare": [False], "shared": [False]},
        "backup": {"data": [{"keep_days": 3, "every_hours": 12}, {"enabled": False}], "shared": [True], "files": [{"keep_days": 30}]},
        "lifecycle": {
            "shared": [{"ia_days": 30, "archive_days": 90}],
            "files": [{"transition_days": 30, "storage_class": "GLACIER", "expire_days": 200, "prefix": "logs/"}],
        },
        "public_read": {"shared": [True], "files": [True]},
        "share_mode": {"data": ["2775"], "idle": ["2775"]},
        "groups": {"files": [[]], "idle": [[]]},
        "state": {"spare": ["archived", "active"]},
        "availability_zone": {"spare": ["us-east-2b"]},
        "snapshot_id": {"spare": ["snap-0a1b2c3d", None]},
        "bucket_name": {"files": ["other-files"]},
        "mount_targets": {"idle": ["existing"]},
        "mount_policy": {"idle": ["access-points"]},
        "tags": {"data": [{"team": "a"}], "shared": [{"team": "a"}], "files": [{"team": "a"}]},
        "protect": {"data": [True]},
        "on_remove": {"data": ["retain"]},
        "final_snapshot": {"data": [False]},
    },
    "instances": {
        "name": {"web": ["app"]},
        "image": {"gpu": ["debian-13"], "web": ["linux"]},
        "machine_type": {"web": ["t4g.small"], "gpu": ["g5.2xlarge"]},
        "root_volume_size": {"web": [50, None]},
        "storages": {"gpu": [["shared"], ["shared", {"name": "data", "mount_point": "/data"}]], "web": [[]]},
        "home": {"web": ["none"]},
        "mount_root": {"web": ["/srv"]},
        "users": {"web": [[]], "gpu": [None]},
        "internet": {"web": [False]},
        "packages": {"web": [["vim"]]},
        "updates": {"web": ["security"]},
        "idle_stop": {"web": ["30m"], "gpu": ["none"]},
        "schedule": {"web": [SCHEDULE, {"stop": "02:00", "days": ["mon", "fri"], "time_zone": "Europe/Berlin"}]},
        "userdata": {"web": ["echo history-one"]},
        "tags": {"web": [{"team": "a", "cost": "1"}, {"team": "b"}]},
        "image_policy": {"web": ["follow"]},
        "ephemeral": {"web": [False]},
        "availability_zone": {"web": ["us-east-2a"]},
        "teardown_after": {"web": ["2h"]},
        "protect": {"web": [True]},
        "on_remove": {"web": ["retain"]},
        "final_snapshot": {"web": [False]},
    },
    "config": {key: {"": [False]} for key in ("member_tags", "csis_config_tag", "live_updates", "explicit_removal", "final_snapshots")},
    "": {"availability_zone": {"": ["us-east-2b"]}, "region": {"": ["us-west-2"]}, "id": {"": ["other"]}},
}
# What the product advises, and the command or the option that follows it.
ADVICE = [
    (r"instance '(\S+)' was launched .*replace the instance", "replace {}"),
    (r"start it and apply\. Start \S+ `cs-image-system (start [\w-]+)", "{}"),
    (r"Delete it: cs-image-system (remove \S+ \S+)", "{}"),
    (r"Restore it from the snapshot: `cs-image-system (undelete storage [\w-]+)", "{}"),
    (r"again with `?--allow-change '?([^' ]+=[\w-]+)", "--allow-change '{}'"),
    (r"Run `cs-image-system (start [\w-]+)[^`]*`, and apply", "{}"),
    (r"again with (--(?:release-lock|adopt|discard) [\w-]+)", "{}"),
]
UNDO = re.compile(
    r"Undo the edit|Revert th|Change it back|back to |is protected|Validation failed|Restore the entry|To leave it where it is"
)


def all_edits():
    """Those above, and a value from the schema for every other key of a user, a storage or an instance."""
    edits = [(kind, key, name, values) for kind, keys in EDITS.items() for key, cases in keys.items() for name, values in cases.items()]
    schema = json.loads(subprocess.check_output([PROGRAM, "schema", "csis.yaml"]))
    for kind, name in (("users", "member"), ("storages", "data"), ("instances", "web")):
        for key, field in schema["$defs"][kind]["properties"].items():
            if field is False:  # a retired key
                continue
            by_type = {'/boolean"': True, '/textMap"': {"note": "a"}, '"object"': {"note": "a"}, '/texts"': ["other"]}
            value = next((value for word, value in by_type.items() if word in json.dumps(field)), field.get("default", "keep"))
            edits += [] if key in EDITS[kind] else [(kind, key, name, [value])]
    random.Random(0).shuffle(edits)
    return edits


def readme_project():
    readme = (pathlib.Path(__file__).parents[2] / "README.md").read_text()
    project = yaml.safe_load(readme.split("```yaml")[1].split("```")[0]) | {"account_id": "123456789012"}
    for user, letter in zip(project["users"], "AB", strict=True):
        user["public_keys"] = [KEY.format(letter * 19)]
    return project


class User:
    """Somebody with a project and its own emulator."""

    advice, undo = ADVICE, UNDO

    def __init__(self, test, project):
        self.test = test
        self.renamed, self.announced, self.left = {}, set(), set()
        self.open_account(project)
        run = self.apply()
        test.assertIsNone(run, run and run.text[-4000:])

    def open_account(self, project):
        self.root = pathlib.Path(self.test.enterContext(tempfile.TemporaryDirectory()))
        self.write(project)
        self.endpoint = json.loads(self.cli("sandbox start --json").stdout)["endpoint"]
        self.test.addCleanup(self.cli, "sandbox stop")

    def final_project(self):
        project = self.read()
        for storage in project["storages"]:  # another account does not have the snapshot
            storage.pop("snapshot_id", None)
            storage.pop("replaces_volume", None)
        return project

    def view(self, renamed):
        return AccountView(self.endpoint, renamed).facts

    def cli(self, line):
        print(" ", line, file=sys.stderr)
        command = [PROGRAM, "--root-dir", str(self.root), "--target", "sandbox", *shlex.split(line)]
        return subprocess.run(command, input="yes\n" * 8, capture_output=True, text=True, check=False)

    def read(self):
        return yaml.safe_load((self.root / "csis.yaml").read_text())

    def write(self, project):
        (self.root / "csis.yaml").write_text(yaml.safe_dump(project, sort_keys=False, width=200))

    def apply(self):
        """Applies until no new advice comes. Returns the run if it then fails."""
        self.followed = []
        while True:
            done = self.cli("apply --events - " + " ".join(step for step in self.followed if step.startswith("--")))
            run = Run(done)
            steps = {form.format(found) for pattern, form in self.advice for found in re.findall(pattern, run.text)} - set(self.followed)
            if done.returncode == 0:
                self.note(run)
            if not steps:
                return run if done.returncode else None
            for step in sorted(steps):
                self.followed.append(step)
                if not step.startswith("--"):
                    self.cli(step)

    def note(self, run):
        for item in (item for event in run.named("forecast") for item in event["items"]):
            if item["action"] == "forget":
                self.announced.add((item["name"], None))
            if item.get("formerName"):
                self.announced |= {(item["name"], one["key"]) for one in item.get("settings", []) if "obstacle" in one}
        left = [item for event in run.named("remaining") for item in event["items"]]
        self.left = {(item["name"], one["key"]) for item in left for one in item.get("settings", [])}
        self.test.assertFalse([item for item in left if "obstacle" in item], "an apply that succeeded left its own work undone")

    def settle(self, before):
        if failed := self.apply():
            advice = self.undo.search(failed.text)
            self.test.assertTrue(advice, "it failed without advice:\n" + failed.text[-4000:])
            print("  undone after:", advice[0], file=sys.stderr)
            self.write(before)
            for step in self.followed:
                if step.startswith("replace"):
                    self.cli(step + " --cancel")
            again = self.apply()
            self.test.assertIsNone(again, again and "undoing did not help:\n" + again.text[-4000:])
        return not failed

    def entry(self, project, kind, name):
        if not name:
            return project.setdefault(kind, {}) if kind else project
        return next((entry for entry in project[kind] if entry["name"] == name), None)

    def edit(self, kind, key, name, value):
        """Returns the value that the key had."""
        name = self.renamed.get(name, name)
        print(f"{kind} {name}: {key} = {value}", file=sys.stderr)
        before, project = self.read(), self.read()
        if self.entry(project, kind, name) is None:
            project[kind].append({"name": name} | EXTRAS.get(name, {}))
            self.write(project)
            self.settle(before)
            before = self.read()
        entry = self.entry(project, kind, name)
        old = entry.pop(key, None)
        if key == "name":
            if name != value:
                self.test.assertEqual(self.cli(f"rename {kind[:-1]} {name} {value}").returncode, 0)
                self.renamed[name] = value
        else:
            entry |= {} if value is None else {key: value}
            self.write(project)
        self.settle(before)
        return old


class UnluckyUser(User):
    """AWS refuses their requests, and their runs are killed. A trouble that names an AWS action is a kill after it."""

    TROUBLES = (
        ("add", "launch capacity"),
        ("add", "volume quota"),
        ("add", "dropped volume"),
        ("add", "ec2:RunInstances"),
        ("add", "ec2:CreateVolume"),
        ("add", "outage"),
        ("replace", "vCPU quota"),
        ("replace", "snapshot"),
        ("replace", "ec2:TerminateInstances"),
        ("replace", "ec2:RunInstances"),
        ("retype", "start capacity"),
        ("grow", "volume change"),
        ("move", "attachment"),
        ("move", "no agent"),
        ("move", "ec2:DetachVolume"),
        ("move", "early poll"),
        ("restore", "volume quota"),
        ("restore", "ec2:CreateSnapshot"),
        ("exchange", "vCPU quota"),
        ("exchange", "ec2:AttachVolume"),
    )

    def open_account(self, project):
        self.lab = Lab()
        self.test.addCleanup(self.lab.doCleanups)
        self.lab.setUp()
        self.root, self.endpoint = self.lab.project, self.lab.emulator
        self.write(project)

    def cli(self, line):
        print(" ", line, file=sys.stderr)
        return self.lab.cli(*shlex.split(line), code=None, answers="yes\n" * 8)

    def change(self, kind, number):
        project = self.read()
        first, second, *_ = project["instances"]
        if kind in ("add", "exchange"):
            project["instances"].append({"name": f"new{number}", "image": "gpu", "idle_stop": "1h", "schedule": SCHEDULE, "storages": []})
        elif kind == "retype":
            first["machine_type"] = f"m5.{2 ** (number + 1)}xlarge"
        elif kind == "grow":
            project["storages"][0]["size"] = 600 + number
        elif kind == "move":
            receiver = second if "data" in first["storages"] else first
            for one in project["instances"]:
                one["storages"] = [name for name in one["storages"] if name != "data"] + ["data"] * (one is receiver)
        self.write(json.loads(json.dumps(project)))
        if kind in ("replace", "exchange"):
            self.lab.cli("replace" if kind == "replace" else "remove", first["name"])
        elif kind == "restore":
            snapshot = re.search(r"snap-\w+", self.lab.cli("snapshot", "create", "data").stdout)[0]
            self.lab.cli("snapshot", "restore", snapshot, "--in-place")

    def suffer(self, trouble):
        if trouble not in REFUSALS:
            return self.lab.kill_apply_after(trouble)
        refusal, start = REFUSALS[trouble], time.monotonic()
        with self.lab.refusing(trouble) as refused:
            done = self.cli("apply --yes")
        print(f"  {len(refused)} refusals, exit {done.returncode} after {time.monotonic() - start:.0f} s", file=sys.stderr)
        if refused:
            self.test.assertEqual(done.returncode, 0 if refusal.times else 1, done.text[-4000:])
            self.test.assertIn(refusal.advice, done.text)
        if "capacity" in trouble:
            self.test.assertLessEqual(len(refused), 11)
        return bool(refused)


class HistoryTest(Scenario):
    maxDiff = None

    def expected_differences(self, _aged, _new):
        return set()

    def compare_with_a_fresh_account(self, user):
        for instance in user.read()["instances"]:
            user.cli(f"start {instance['name']}")
        self.assertIsNone(user.apply())
        fresh = type(user)(self, user.final_project())
        self.assertEqual(fresh.left, set())
        aged, new = user.view(user.renamed), fresh.view({})
        self.assertGreater(len(new), 40)
        differences = {fact: (aged.get(fact), new.get(fact)) for fact in aged | new if aged.get(fact) != new.get(fact)}
        differences = {fact: values for fact, values in differences.items() if fact not in self.expected_differences(aged, new)}
        print("differences:", differences, file=sys.stderr)
        self.assertEqual(
            {fact: values for fact, values in differences.items() if not {fact, (fact[0], None)} & (user.announced | user.left)}, {}
        )
        self.assertEqual(user.left - set(differences), set(), "it names a difference that AWS does not have")


class Seeded(HistoryTest):
    def history(self, seed):
        """The first 20 seeds share out all edits. Each adds a random one, and takes some back."""
        chance, edits = random.Random(seed), all_edits()
        chosen = edits[seed % HISTORIES :: HISTORIES] + chance.sample(edits, 1)
        chance.shuffle(chosen)
        user = User(self, readme_project())
        reverts = []
        for kind, key, name, values in chosen:
            if chance.random() < 0.2:
                user.cli(f"stop {chance.choice(user.read()['instances'])['name']} --yes")
            olds = [user.edit(kind, key, name, value) for value in values]
            if key != "name" and key in EDITS[kind] and chance.random() < 0.5:
                reverts.append((kind, key, name, olds[0]))
        for revert in reverts:
            user.edit(*revert)
        self.compare_with_a_fresh_account(user)

    def test_histories(self):
        for seed in map(int, os.environ.get("CSIS_HISTORIES", "").split() or range(HISTORIES)):
            with self.subTest(seed=seed):
                print(f"\nhistory {seed}", file=sys.stderr)
                self.history(seed)
            self.doCleanups()


class Troubled(Seeded):
    def history(self, seed):
        """The first 20 seeds share out all troubles, and each adds a random one. Every change also revokes a key."""
        chance, project = random.Random(seed), readme_project()
        keys = [KEY.format(letter * 19) for letter in "CD"]
        project["users"][1]["public_keys"] += keys
        project["instances"][1]["schedule"] = SCHEDULE
        user = UnluckyUser(self, project)
        lab = user.lab
        quick = [one for one in user.TROUBLES if one[1] != "dropped volume" and "capacity" not in one[1]]
        for number, (kind, trouble) in enumerate([user.TROUBLES[seed % len(user.TROUBLES)], chance.choice(quick)]):
            print(f"{kind}: {trouble}", file=sys.stderr)
            lab.commit()
            volumes, project = lab.volumes(), user.read()
            if number:
                user.cli(f"stop {chance.choice(project['instances'])['name']} --yes")
            project["users"][1]["public_keys"].remove(keys[number])
            user.write(project)
            user.change(kind, number)
            self.assertTrue(user.suffer(trouble) or number, "the trouble did not happen")
            self.assertNotIn(keys[number], lab.published())
            failed = user.apply()
            self.assertIsNone(failed, failed and failed.text[-4000:])
            kept = {one["VolumeId"] for one in lab.volumes().values()}
            if kind in ("restore", "exchange"):
                final = lab.ec2.describe_snapshots(Filters=[{"Name": "tag:Name", "Values": ["*-final-*"]}])["Snapshots"]
                kept |= {one["VolumeId"] for one in final}
            self.assertEqual([name for name, one in volumes.items() if one["VolumeId"] not in kept], [])
        lab.git("stash -q -- csis.yaml")
        self.assertEqual(user.cli("apply --yes").returncode, 1)
        lab.git("stash pop -q")
        self.compare_with_a_fresh_account(user)
        self.assertFalse([key for key in keys if key in lab.published()])
        self.assertEqual(lab.instances().keys(), {one["name"] for one in user.read()["instances"]})
