# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What a script gets from --json, and what a person sees of a problem."""

import json

from support import INSTANCES, ProjectTest, main
from terminal import on_terminal


class Output(ProjectTest):
    def test_every_command_prints_one_document(self):
        self.env |= {"CSIS_NO_DOWNLOAD": "1", "CSIS_SANDBOX_PYTHON": "/bin/false", "AWS_MAX_ATTEMPTS": "1"}
        commands = [one["name"].split() for one in json.loads(self.cli("commands").stdout)]
        self.assertGreater(len(commands), 80)
        commands += [["explain", "nope"], ["completion", "bash"], ["no-such-command"], ["plan", "--no-such-option"]]
        for instances in (self.read(INSTANCES), "instances: ["):
            self.write(INSTANCES, instances)
            for words in commands:
                if words[0] not in ("mask", "decrypt", "setup"):  # other programs read the first two, and the last downloads
                    with self.subTest(words):
                        done = self.cli(*words, "--json", code=None)
                        self.assertIsInstance(json.loads(done.stdout), dict | list)
        failed = self.cli("explain", "nope", "--json", code=None)
        self.assertEqual(json.loads(failed.stdout), {"exit": failed.returncode, "text": failed.stderr.strip()})

    def test_a_problem_has_its_line_and_rule(self):
        self.write(INSTANCES, "instances:\n  - name: web\n    image: workbench\n    count: 3\n")
        for command in ("validate", "plan"):
            screen = on_terminal(self, command, code=1)
            self.assertRegex(screen, r"instances.yaml:4:5: error: .*\[schema.unknown-key\]\n +4 \|     count: 3\n")
            self.assertEqual(screen.count("[schema.unknown-key]"), 1)
            self.assertEqual(self.cli(command, code=1).stderr.splitlines(), screen.splitlines())

    def test_a_missing_volume_is_explained_with_its_snapshot(self):
        drift = {"kind": "storage", "name": "results", "drift": "missing", "hard": True, "snapshot": "snap-01"}
        self.write("generated/state-report.json", json.dumps({"drift": [drift]}))
        for command in ("validate", "generate"):
            self.assertRegex(on_terminal(self, command, code=1), "'results' was not found.*undelete storage results`.*snap-01")

    def test_the_line_of_a_secret_is_left_out(self):
        self.edit("cfg/aws.yml", "profile_name: quickstart", "aws_secret_acess_key: hunter2")
        self.assertNotIn("hunter2", on_terminal(self, "validate", code=1))

    def test_the_line_of_a_script_is_left_out(self):
        self.write(
            INSTANCES, "instances:\n  - name: web\n    image: workbench\n    userdata: 'DB_PASSWORD=hunter2 docker ps --format {{.ID}}'\n"
        )
        self.assertNotIn("hunter2", on_terminal(self, "validate", code=1))


main()
