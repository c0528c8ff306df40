# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Which missing entries count as removed, with real git. Applies are simulated by writing meta-state."""

import os
import pathlib
import shutil
import tempfile

import yaml
from team import GROUPS, Checkout

FILE = "storages/storages.yaml"


class Evidence(Checkout):
    @classmethod
    def setUpClass(cls):
        pass

    def setUp(self):
        type(self).root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "repository/project"
        self.create()
        self.git("init", "--initial-branch=main", "..")
        self.ids = {}
        self.deploy("data")
        self.deploy("old")
        self.commit()

    def deploy(self, name, volume=None):
        self.set("storages", name, groups=list(GROUPS))
        self.ids[name] = volume or f"vol-{name}"
        self.assertEqual(self.deleted(), [])

    def sync(self, files=None):
        records = {
            "applied": {"roots": {"disks": {"project": "quickstart", "lineage": "a"}}},
            "storage-state": {"storages": {name: {"state": "active", "facts": {"builder": "disks", "type": "ebs"}} for name in self.ids}},
            "resources": {
                "storages": {
                    name: {"id": volume, "root": "disks", "file": (files or {}).get(name, FILE)} for name, volume in self.ids.items()
                }
            },
        }
        (self.root / "meta-state").mkdir(exist_ok=True)
        for name, record in records.items():
            (self.root / f"meta-state/{name}.yaml").write_text(yaml.safe_dump(record))

    def deleted(self, *options, files=None):
        """What the runner script may destroy once meta-state is up to date."""
        self.sync(files)
        return self.allowed(*options)

    def allowed(self, *options):
        self.printed = self.cli("generate", "storage", "--no-tool", "--no-dry-run", *options).stderr
        script = (self.root / "generated/storage/run-storage.sh").read_text()
        return [name for name in self.ids if f"--allow-destroy module.storage_{name}" in script]

    def commit_yaml(self):
        self.git("commit", "--message", "Edit", "storages")

    def continue_in_clone(self, *options):
        clone = self.root.parent.with_name("clone")
        self.git("clone", *options, f"file://{self.root.parent}", str(clone))
        type(self).root = clone / "project"

    def test_an_edit_counts_before_and_after_its_commit(self):
        self.continue_in_clone()
        self.remove("storages", "old")
        self.assertEqual(self.deleted(), ["old"])
        self.commit()
        self.assertEqual(self.deleted(), ["old"])

    def test_an_entry_that_was_never_committed(self):
        self.deploy("new")
        self.remove("storages", "new")
        self.assertEqual(self.deleted(), ["new"])

    def test_meta_state_that_is_never_committed(self):
        self.deploy("new")
        self.commit_yaml()
        self.remove("storages", "new")
        self.commit_yaml()
        self.assertEqual(self.deleted(), ["new"])

    def test_git_discarding_an_entry_is_no_removal(self):
        for command in ("stash", f"stash push -- {FILE}", "reset --hard", f"restore {FILE}"):
            with self.subTest(command):
                self.deploy("new")
                self.git(*command.split())
                self.set("storages", "data", tags={"Edited": command[:5]})
                self.assertEqual(self.deleted(), [])
                self.assertIn("'new' (vol-new) is deployed, but no longer declared", self.printed)

    def test_a_reset_that_leaves_old_files_is_no_removal(self):
        self.git("switch", "--create", "other")
        self.deploy("new")
        self.commit()
        self.git("switch", "main")
        os.utime(self.root / FILE, (1, 1))
        self.git("reset", "other")
        self.assertEqual(self.deleted(), [])

    def test_a_removal_does_not_cover_a_later_resource_of_that_name(self):
        self.cli("remove", "old")
        self.commit()
        self.git("switch", "--create", "other")
        self.deploy("old", "vol-second")
        self.commit_yaml()
        self.git("switch", "main")
        self.assertEqual(self.deleted(), [])

    def test_nor_does_the_state_destroyed(self):
        self.set("storages", "old", state="destroyed")
        self.assertEqual(self.deleted(), ["old"])
        self.commit()
        self.ids["old"] = "vol-second"
        self.assertEqual(self.deleted(), [])

    def test_a_removal_that_was_reverted(self):
        self.remove("storages", "old")
        self.commit()
        self.git("revert", "--no-edit", "HEAD")
        self.assertEqual(self.deleted(), [])
        self.git("checkout", "--force", "HEAD~")
        self.assertEqual(self.deleted(), [])

    def test_a_merge_that_drops_the_other_side(self):
        self.git("switch", "--create", "other")
        self.deploy("new")
        self.commit()
        self.git("switch", "main")
        self.git("merge", "--strategy=ours", "--no-edit", "other")
        self.assertEqual(self.deleted(), [])

    def test_an_entry_that_moved_to_an_uncommitted_file(self):
        self.remove("storages", "old")
        self.commit_yaml()
        self.continue_in_clone()
        self.assertEqual(self.deleted(files={"old": "storages/more.yaml"}), [])

    def test_squash_merges_in_a_shallow_clone(self):
        for edit in (lambda: self.deploy("new"), lambda: self.remove("storages", "new")):
            self.git("switch", "--force-create", "other")
            edit()
            self.commit()
            self.git("switch", "main")
            self.git("merge", "--squash", "other")
            self.commit()
        origin = self.root.parent
        self.continue_in_clone("--depth=1")
        away = origin.rename(origin.with_name("away"))
        self.assertEqual(self.deleted(), [])
        self.assertIn("git fetch --unshallow", self.printed)
        away.rename(origin)
        self.assertEqual(self.deleted(), ["new"])

    def test_without_git(self):
        shutil.rmtree(self.root.parent / ".git")
        self.deploy("new")
        self.remove("storages", "new")
        self.ids["theirs"] = "vol-theirs"
        self.assertEqual(self.deleted(), ["new"])

    def test_a_repository_that_git_cannot_read(self):
        self.remove("storages", "old")
        (self.root.parent / ".git/index").write_text("damaged")
        self.assertEqual(self.deleted(), [])

    def test_undeclare_and_overlays(self):
        shutil.rmtree(self.root.parent / ".git")
        shutil.rmtree(self.root / ".csis")
        overlay = self.root / "overlay.yaml"
        overlay.write_text("storages: [{name: old, undeclare: true}]")
        self.assertEqual(self.deleted("--undeclare", "storage:old"), ["old"])
        self.assertEqual(self.deleted("--overlay", str(overlay)), ["old"])

    def test_explicit_removal_needs_the_request_and_outlives_its_key(self):
        self.remove("storages", "old")
        with self.edited("cfg/_config.yml", "explicit_removal: false", "explicit_removal: true"):
            self.assertEqual(self.deleted("--allow-removals", "1"), [])
        with self.edited("meta-state/applied.yaml", "lineage: a", "lineage: a\n    explicit_removal: true"):
            self.assertEqual(self.allowed(), [])
            self.cli("remove", "old")
            self.assertEqual(self.allowed(), ["old"])

    def test_undelete_takes_a_removal_back_with_its_comments(self):
        path = self.root / FILE
        path.write_text(path.read_text().replace("- name: old", "# Results of 2025\n- name: old"))
        self.commit()
        self.cli("remove", "old")
        self.assertIn("+    id: vol-old", self.git("diff").stdout)
        self.cli("undelete", "storage", "old")
        self.assertEqual(self.changed_files(), [])

    def test_a_second_request_keeps_the_final_snapshot(self):
        self.set("storages", "old", final_snapshot=True)
        for options in ([], [], ["--keep"], []):
            self.cli("remove", "old", *options)
        self.assertEqual(self.deleted(), ["old"])
        self.assertIn("final-snapshot", (self.root / "generated/storage/run-storage.sh").read_text())

    def test_undelete_keeps_uncommitted_edits(self):
        self.set("storages", "old", size=60)
        self.cli("remove", "old")
        self.cli("undelete", "storage", "old")
        self.assertEqual(self.remove("storages", "old")["size"], 60)
        self.assertIn("newest commit", self.cli("undelete", "storage", "old").stdout)

    def test_an_id_that_tags_spell_differently(self):
        with (
            self.edited("cfg/_config.yml", "id: quickstart", "id: Lab.One"),
            self.edited("meta-state/applied.yaml", "project: quickstart", "serial: 1"),
            self.edited("meta-state/resources.yaml", "id: vol-old", "id: vol-old\n    tags: {csis_config: lab-one}"),
        ):
            self.assertNotIn("project.changed", self.cli("validate", "--json").stdout)
            with self.edited("cfg/_config.yml", "Lab.One", "Lab.Two"):
                self.assertIn("project.changed", self.cli("validate", "--json", code=1).stdout)

    def test_remove_rejects_bad_input_and_changes_nothing(self):
        self.set("storages", "old", protect=True)
        self.set("instances", "data", image="workbench")
        self.commit()
        cases = (
            ("old", 1, "protected"),
            ("data", 2, "storage:data, instance:data"),
            ("other", 2, "neither"),
            ("instance data other", 2, "neither"),
        )
        for arguments, code, text in (*cases, ("data old --id vol-1", 2, "one name")):
            self.assertIn(text, self.cli("remove", *arguments.split(), code=code).stderr)
        self.assertEqual(self.changed_files(), [])
