# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A copy of the quickstart that tests edit and run as a user would, with real OpenTofu against the sandbox."""

import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

import boto3
import yaml

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from scenario import Scenario, replace_example_keys

PROGRAM = os.environ["CSIS_PROGRAM"]


class Run:
    def __init__(self, done):
        self.text = done.stderr
        self.events = [json.loads(line) for line in done.stdout.splitlines()]
        self.log = re.sub(r"\x1b\[[\d;]*m", "", "".join(event["text"] for event in self.named("output")))

    def named(self, name):
        return [event for event in self.events if event["event"] == name]

    def count(self, *actions):
        return sum(plan["counts"][action] for plan in self.named("plan") for action in actions)

    def effects(self):
        return [(effect["kind"], effect["id"]) for gate in self.named("gate") for effect in gate["sideEffects"]]

    def blocks(self):
        return [event["reason"] for event in self.named("blocked")]


class ProjectTest(Scenario):
    """The tests of a class are the steps of one story, and run in the order of their names."""

    target = "sandbox"
    environment = None

    @classmethod
    def setUpClass(cls):
        # CSIS_TEST_PROJECTS keeps the projects, so that a story can be continued at one of its steps.
        folder = os.environ.get("CSIS_TEST_PROJECTS") or cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.root = pathlib.Path(folder) / cls.__name__
        if not cls.root.exists():
            cls.create()
        cls.addClassCleanup(cls.cli, "sandbox", "stop")
        cls.connect()

    @classmethod
    def create(cls):
        """The stories delete by removing entries, as the specifications do. test_mishaps.py has the defaults."""
        cls.cli("init-config", str(cls.root))
        replace_example_keys(cls.root)
        settings = cls.root / "cfg/_config.yml"
        settings.write_text(settings.read_text().replace("\nconfig:\n", "\nconfig:\n  explicit_removal: false\n  final_snapshots: false\n"))
        for kind in ("storages", "instances"):
            with cls.entries(kind) as entries:
                entries.clear()

    @classmethod
    def connect(cls):
        endpoint = json.loads(cls.cli("sandbox", "start", "--json").stdout)["endpoint"]
        key = json.loads((cls.root / ".csis/sandbox/sandbox.json").read_text()).get("key", "sandbox")
        session = boto3.Session(key, "sandbox", region_name="us-east-2")
        cls.ec2, cls.s3, cls.efs, cls.ssm = (session.client(name, endpoint_url=endpoint) for name in ("ec2", "s3", "efs", "ssm"))
        cls.iam = session.client("iam", endpoint_url=endpoint)
        if cls.target == "cloud":
            variables = os.environ | json.loads(cls.cli("sandbox", "env", "--json").stdout) | {"CSIS_TARGET": None}
            cls.environment = {name: value for name, value in variables.items() if value is not None}

    @classmethod
    def command(cls, *arguments):
        return [PROGRAM, "--root-dir", str(cls.root), "--target", cls.target, *arguments]

    @classmethod
    def cli(cls, *arguments, code=0, answer=""):
        done = subprocess.run(cls.command(*arguments), input=answer, capture_output=True, text=True, env=cls.environment, check=False)
        assert code in (None, done.returncode), f"{arguments} exited with {done.returncode}:\n{done.stderr[-4000:]}"
        return done

    def apply(self, *arguments, code=0, answer="yes\n" * 4):
        return Run(self.cli("apply", *arguments, "--events", "-", code=code, answer=answer))

    def plan(self, *arguments, code=0):
        return Run(self.cli("plan", *arguments, "--events", "-", code=code))

    @classmethod
    @contextlib.contextmanager
    def entries(cls, kind):
        path = cls.root / kind / f"{kind}.yaml"
        entries = {entry.pop("name"): entry for entry in yaml.safe_load(path.read_text())[kind]}
        yield entries
        path.write_text(yaml.safe_dump({kind: [{"name": name} | entry for name, entry in entries.items()]}, sort_keys=False))

    def set(self, kind, name, **keys):
        with self.entries(kind) as entries:
            entries.setdefault(name, {}).update(keys)

    def remove(self, kind, name):
        with self.entries(kind) as entries:
            return entries.pop(name)

    @contextlib.contextmanager
    def edited(self, file, before, after):
        path = self.root / file
        text = path.read_text()
        assert before in text, f"{file} does not have {before!r}"
        path.write_text(text.replace(before, after))
        try:
            yield
        finally:
            path.write_text(text)

    @contextlib.contextmanager
    def wrapped_tofu(self, on_apply):
        """Runs shell commands in place of `tofu apply`. In them, $TOFU is the real program."""
        script = self.root / "wrapped-tofu"
        script.write_text(f'#!/bin/bash\nTOFU={shutil.which("tofu")}\n[ "$1" = apply ] || exec "$TOFU" "$@"\n{on_apply}\n')
        script.chmod(0o755)
        with self.edited("cfg/tools.yml", "binary: tofu", f"binary: {script}"):
            yield

    def record(self, name):
        folder = self.root / ".csis/sandbox" if self.target == "sandbox" else self.root
        return yaml.safe_load((folder / "meta-state" / f"{name}.yaml").read_text())

    def volumes(self, name):
        return self.ec2.describe_volumes(Filters=[{"Name": "tag:Name", "Values": [name]}])["Volumes"]

    def volume(self, name):
        (volume,) = self.volumes(name)
        return volume

    def snapshots(self, volume):
        found = self.ec2.describe_snapshots(Filters=[{"Name": "volume-id", "Values": [volume]}])["Snapshots"]
        return [snapshot["SnapshotId"] for snapshot in found]

    def snapshot_named(self, volume, name):
        tags = [{"ResourceType": "snapshot", "Tags": [{"Key": "Name", "Value": name}]}]
        return self.ec2.create_snapshot(VolumeId=volume, TagSpecifications=tags)["SnapshotId"]

    def running(self):
        found = self.ec2.describe_instances(Filters=[{"Name": "instance-state-name", "Values": ["running"]}])
        return sorted(instance["InstanceId"] for reservation in found["Reservations"] for instance in reservation["Instances"])
