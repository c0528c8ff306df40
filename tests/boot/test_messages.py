# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A syntax error is reported alone, and a terminal gets plain sentences where a pipe keeps the stable wording."""

import json
import os
import pty
import re
import subprocess

from support import INSTANCES, PEOPLE, PROGRAM, STORAGES, ProjectTest, main

JARGON = re.compile(r"\b[NQ]\d+\)|[a-z]Error\b|\ufffd|'\?'")


class Messages(ProjectTest):
    def problems(self):
        return json.loads(self.cli("validate", "--json", code=None).stdout)

    def on_terminal(self, *arguments):
        ours, theirs = pty.openpty()
        with subprocess.Popen(
            [PROGRAM, *arguments], cwd=self.project, env=self.env, stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs
        ):
            os.close(theirs)
            output = b""
            try:
                while chunk := os.read(ours, 65536):
                    output += chunk
            except OSError:  # the program has closed the terminal
                pass
        os.close(ours)
        return output.decode()

    def test_a_syntax_error_has_no_followers(self):
        checked = 0
        for path in self.project.glob("[cgis]*/*.y*ml"):
            name, lines = str(path.relative_to(self.project)), path.read_text().split("\n")
            for number in [number for number, line in enumerate(lines) if re.match(r" *[\w-]", line)][::3]:
                for broken in ("\t" + lines[number].lstrip(), lines[number] + ": ["):
                    path.write_text("\n".join([*lines[:number], broken, *lines[number + 1 :]]))
                    found = [(one["id"], one["file"]) for one in self.problems()]
                    if any(rule.startswith("yaml.") for rule, _ in found):
                        self.assertEqual([(rule[:5], file) for rule, file in found], [("yaml.", name)], broken)
                        checked += 1
            path.write_text("\n".join(lines))
        self.assertGreater(checked, 80)

    def test_an_unrelated_mistake_is_still_reported(self):
        self.edit(PEOPLE, "  - name: operators", "\t- name: operators")
        self.edit(INSTANCES, "machine_type:", "machine_typ:")
        self.assertEqual([one["id"] for one in self.problems()], ["yaml.tab", "schema.unknown-key"])

    def test_a_runtime_that_the_builder_overrules_is_reported(self):
        self.write("cfg/west.yml", "runtime_builders: [{name: west, type: aws, region: us-west-2, default_machine_type: t3.micro}]\n")
        self.edit(INSTANCES, "  - name: notebook\n", "  - name: notebook\n    runtime: west\n")
        self.edit(STORAGES, "  - name: scratch\n", "  - name: scratch\n    runtime: west\n")
        self.edit(STORAGES, "  - name: results\n", "  - name: results\n    runtime: aws-ohio\n")
        warned = [one["message"].split(",")[0] for one in self.problems() if one["id"] == "config.no-effect"]
        self.assertEqual(warned, [f"'{name}' is created on runtime 'aws-ohio'" for name in ("notebook", "scratch")])

    def test_a_terminal_and_a_pipe(self):
        self.edit(INSTANCES, "t3.medium\n    storages:\n", "t3.medium\n    storages:\n      - {name: results, mount_point: /r}\n")
        self.edit(INSTANCES, "name: notebook", "name: note\U0001f4d3")
        self.edit(STORAGES, "  - name: scratch\n", "  - name: scratch\n    share_mode: '1'\n")
        messages = [one["message"] for one in self.problems() if one["severity"] == "error"]
        self.assertIn("Storage 'scratch' has share_mode '1'; expected one of ('2770', '2775')", messages)
        for command in (["validate"], ["plan", "--target", "sandbox"], ["status"]):
            for text in (self.on_terminal(*command), self.cli(*command, code=1).text):
                with self.subTest(command):
                    self.assertIn("has share_mode '1'", text)
                    self.assertNotRegex(text, JARGON)
        for text in (self.on_terminal("validate"), self.cli("validate", code=1).text):
            for message in messages:
                self.assertIn(message, text)


main()
