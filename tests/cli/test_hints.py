# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Suggested commands are valid, and act on the same project and target when they are pasted."""

import json
import pathlib
import re
import shutil
import subprocess
import unittest

from support import PROGRAM, SOURCE, ProjectTest

LITERAL = r'"((?:[^"\\\n]|\\.)*)"'


def sources():
    for folder in ("core", "workers", "app", "widgets"):
        for path in (SOURCE / folder).rglob("*.cpp"):
            yield path.name, re.sub(r'"\s*\n\s*u?"', "", re.sub(r"(?m)^\s*//.*", "", path.read_text("utf-8")))


def words_of(arguments):
    """The words of a C++ list. A computed word becomes a valid example."""
    words = []
    for one in re.sub(r"\([^()]*\)", "", arguments).split(","):
        literal = re.fullmatch(rf"\s*u{LITERAL}_s\s*", one)
        words.append(literal[1] if literal else "sandbox" if words[-1:] == ["--target"] else "instance" if "kind" in one else "x")
    return words


class Declarations(ProjectTest):
    def check(self, words):
        return self.cli("commands", *(f"--check={word}" for word in words), code=None).text

    def test_every_hint_is_a_valid_command(self):
        call = r"(?:hints\(\)\s*(?:\.portable\(\))?\.c|Remedy::c|mentionC)ommand\([^{};?]*\{([^{};]+)\}"
        hints = set()
        for _, text in sources():
            lists = re.findall(call, text)
            for variable in re.findall(r"\.command\((\w+)\)", text):
                lists += re.findall(rf"QStringList {variable}\{{([^{{}}]*)\}}", text)
            for words in map(words_of, lists):
                verbs = ["remove", "undelete"] if words[:2] == ["x", "instance"] else words[:1]
                hints |= {(verb, *words[1:]) for verb in verbs}
        self.assertGreater(len(hints), 40)
        for words in hints:
            with self.subTest(words):
                self.assertEqual(self.check(words), "")

    def test_a_mentioned_command_has_the_options(self):
        options = {}
        for command in json.loads(self.cli("commands").stdout):
            options.setdefault(command["name"].split()[0], set()).update(re.findall(r"--[a-z-]+", json.dumps(command)))
        for name, text in sources():
            for command, rest in re.findall(r"`(?:cs-image-system )?([a-z-]+) ([^`\n]*)`", text):
                if command in options:
                    self.assertLessEqual(set(re.findall(r"--[a-z-]+", rest)) - {"--no-dry-run"}, options[command], name)

    def test_no_message_has_a_fixed_command_for_a_project(self):
        fixed = r"(?i)(?:run|use|with|next:) `?cs-image-system (?!stateless|project new)[a-z]"
        self.assertEqual([name for name, text in sources() if re.search(fixed, text)], [])


class Pasted(ProjectTest):
    NAME = "ann's lab"

    def setUp(self):
        super().setUp()
        self.env["PATH"] += f":{pathlib.Path(PROGRAM).parent}"
        self.project = self.home
        self.created = self.cli("init", self.NAME, "--from", "minimal")
        self.lab = self.home / self.NAME

    def hint(self, *arguments, code=1):
        return re.findall(r"`(cs-image-system [^`]*)`", self.cli(*arguments, code=code).text)[-1]

    def paste(self, line):
        done = subprocess.run(["sh", "-c", line], cwd=self.project, env=self.env, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def deploy_in_sandbox(self):
        self.project = self.lab
        self.generate()
        self.mark_launched(name="web")
        shutil.move(self.lab / "meta-state", self.lab / ".csis/sandbox/meta-state")
        self.project = self.home

    def test_only_what_differs_from_the_shell_is_added(self):
        (self.lab / "my trial.yaml").write_text("instances: [{name: web, machine_type: t3.large}]")
        for folder, shell, given, added in [
            (self.lab, "", [], ""),
            (self.lab, "", ["--root-dir", self.lab], ""),
            (self.lab / "tfmodules", "", [], ""),
            (self.lab, "", ["--target", "sandbox"], " --target sandbox"),
            (self.lab, "sandbox", [], ""),
            (self.lab, "sandbox", ["--target", "cloud"], " --target cloud"),
            (self.lab, "", ["--overlay", "my trial.yaml"], " --overlay 'my trial.yaml'"),
            (self.home, "", ["--root-dir", self.NAME], r" --root-dir 'ann'\''s lab'"),
        ]:
            self.project, self.env["CSIS_TARGET"] = folder, shell
            self.assertEqual(self.hint("start", "web", *given), "cs-image-system apply" + added)

    def test_a_misspelled_instance(self):
        self.assertRegex(self.cli("--root-dir", self.NAME, "stop", "webb", code=1).text, "(?i)did you mean .web.")

    def test_replace_clears_the_error_of_a_terminated_instance(self):
        self.project = self.lab
        self.write("meta-state/lineage.yaml", json.dumps({"builds": [{"build_id": "ami-0c1", "series": "linux"}]}))
        self.write("meta-state/pins.yaml", json.dumps({"instances": {"web": "ami-0c1"}}))
        self.generate()
        self.mark_launched(name="web")
        self.write(
            "generated/state-report.json", json.dumps({"drift": [{"kind": "instance", "name": "web", "drift": "missing", "hard": True}]})
        )
        self.paste(re.search("`(cs-image-system replace web)`", self.cli("validate", code=1).text)[1])
        self.cli("validate")

    def test_undelete_takes_a_removal_back(self):
        self.deploy_in_sandbox()
        before = (self.lab / "csis.yaml").read_text()
        self.paste(self.hint("--root-dir", self.NAME, "remove", "web", "--target", "sandbox", code=0))
        self.assertEqual((self.lab / "csis.yaml").read_text(), before)
        for command in ("remove", "undelete"):
            self.cli("--root-dir", self.NAME, command, "web", "--target", "sandbox")
        self.assertEqual((self.lab / "csis.yaml").read_text(), before)

    def test_a_sandbox_user_is_not_sent_to_aws(self):
        self.deploy_in_sandbox()
        self.project = self.lab
        self.assertEqual(self.hint("status", code=0), "cs-image-system status --target sandbox")
        self.assertRegex(self.cli("connect", "web", code=1).text, r"only in the sandbox; use --target sandbox\n\Z")
        self.assertEqual(self.hint("start", "web", "--target", "sandbox"), "cs-image-system sandbox start")

    def test_the_step_after_init(self):
        self.paste(self.created.stderr.partition("Next: ")[2].strip() + " --dry-run")
        self.assertTrue((self.lab / ".csis/sandbox/generated").is_dir())

    def test_a_child_process_suggests_the_users_project(self):
        log = self.home / "child.log"
        child = f"cs-image-system config-drift --root-dir {self.home}/project >{log} 2>&1"
        self.program("tofu", f"""[ -e {log} ] || {child}\necho '{{"terraform_version": "1.11.0"}}'""")
        self.cli("--root-dir", self.NAME, "validate", "--target", "sandbox")
        self.assertIn(r"generate --target sandbox --root-dir 'ann'\''s lab'`", log.read_text())

    def test_the_directory_is_not_recorded(self):
        self.cli("--root-dir", "project", "generate", "--no-tool")
        self.edit("project/storages/storages.yaml", "- name: results\n", "- name: results\n    snapshot_id: x\n")
        self.write("trial.yaml", "config: {}")
        options = ["--root-dir", "project", "--overlay", str(self.home / "trial.yaml")]
        self.assertIn("snapshot list " + " ".join(options), self.cli(*options, "generate", "--no-tool", code=1).stderr)
        recorded = self.read("project/generated/*.json") + self.read("project/meta-state/*.yaml")
        self.assertIn("snapshot list`", recorded)
        self.assertNotIn("--root-dir", recorded)

    def test_a_blocked_replacement_has_only_advice_that_works(self):
        change = {
            "actions": ["delete", "create"],
            "before": {"encrypted": True, "iops": 3000, "size": 20},
            "after": {"encrypted": False, "size": 10},
            "after_unknown": {"iops": True},
        }
        volume = {"address": "module.storage_data.aws_ebs_volume.this", "mode": "managed", "type": "aws_ebs_volume", "change": change}
        self.write("plan.json", json.dumps({"format_version": "1.2", "resource_changes": [volume]}))
        text = self.cli("gate-plan", "plan.json", "--explain", code=3).text
        self.assertIn("`cs-image-system remove storage data`", text)
        self.assertNotRegex(text, "--allow-change|slower")


if __name__ == "__main__":
    unittest.main()
