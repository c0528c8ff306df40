# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A single-file project that version 0.3.0 planned and applied against the emulator: tests/data/format3."""

import json
import pathlib
import re
import shutil

import yaml
from project import ProjectTest

DATA = pathlib.Path(__file__).parent.parent / "data/format3"


def without_program(text):
    """The launch script's argument as the releases wrote it. The module ignores it for an existing instance."""
    return re.sub(r'(?s)sensitive\((templatefile.*?) +"program" [^\n]*\n(.*?\}\))\)', r"\1\2", text)


def keep_the_old_defaults(project):
    """An approval covers one plan, so a first plan must have neither a new state bucket nor security updates."""
    file = project / "csis.yaml"
    keys = {"state": "local"} | yaml.safe_load(file.read_text())
    for instance in keys["instances"]:
        instance.setdefault("updates", "none")
    file.write_text(yaml.safe_dump(keys, sort_keys=False))


def root_modules(project):
    """Without the entries that the declaration has gained besides the accounts, and the limit on retries."""
    added = re.compile(r'(?m)^ +("(filter|guards|mounts|owner|package|updates) |join\(" ", \["mount |max_retries ).*\n| +(?= = )')
    patterns = ("generated/**/*.tf", "generated/**/guards.json")
    return {
        path.relative_to(project): added.sub("", without_program(path.read_text()))
        for pattern in patterns
        for path in project.glob(pattern)
    }


class Format3(ProjectTest):
    target = "cloud"

    @classmethod
    def create(cls):
        shutil.copytree(DATA / "project", cls.root)
        shutil.copytree(DATA / "runs", cls.root / ".csis/runs")
        cls.cli("upgrade-defaults")

    def test_01_its_run_has_the_same_review(self):
        # That version had neither the rows nor the gate's result.
        review, added = re.subn(r"(?s)## (?:Summary|Gate)\n.*?(?=## )", "", self.cli("review").stdout)
        self.assertEqual(added, 2)
        self.assertEqual(review, (DATA / "review.md").read_text())

    def test_02_its_states_match_the_recorded_digests(self):
        self.assertEqual(self.cli("state", "sync").stdout, "meta-state is up to date.\n")

    def test_03_the_root_modules_stay_the_same(self):
        shutil.rmtree(self.root / "generated")
        self.cli("generate", "storage", "instance-image", "--no-tool")
        self.assertEqual(root_modules(self.root), root_modules(DATA / "project"))

    def test_04_the_backends_restore_meta_state(self):
        recorded = self.record("resources")
        self.assertTrue(recorded["storages"]["data"]["protect"])
        shutil.rmtree(self.root / "meta-state")
        self.cli("state", "sync")
        self.assertEqual(self.record("resources"), recorded)

    def test_05_its_approval_covers_the_same_first_plan(self):
        for folder in ("meta-state", "state"):
            shutil.rmtree(self.root / folder)
        keep_the_old_defaults(self.root)
        approval = self.root / "approval.json"
        self.plan("--out", str(approval))
        written = json.loads(approval.read_text())
        del written["uuid"]  # for the project that the apply will create
        del written["forecasts"]  # for what cannot be planned yet, which that version did not approve
        self.assertEqual(written, json.loads((DATA / "approval.json").read_text()))
