# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The diagnostic log, with AWS simulated on a loopback port."""

import json
import re

from support import IDENTITY, ProjectTest, main

KEYS = {"Version": 1, "AccessKeyId": "ASIAPRIVATEID", "SecretAccessKey": "private-secret", "SessionToken": "private-token"}
THROTTLED = "<Response><Errors><Error><Code>Throttling</Code><Message>private-body</Message></Error></Errors></Response>"


class DiagnosticLog(ProjectTest):
    def setUp(self):
        super().setUp()
        answers, self.signatures = [(400, THROTTLED)], []

        def respond(_path, headers, _body):
            self.signatures += re.findall(r"Signature=(\w+)", headers["Authorization"])
            return answers.pop() if answers else (200, IDENTITY)

        self.host = self.serve(respond).removeprefix("http://")
        self.env["AWS_ENDPOINT_URL"] = f"http://private-user:private-password@{self.host}/private-path"
        self.write("../.aws/config", f"[profile quickstart]\ncredential_process = printf %s '{json.dumps(KEYS)}'\n")
        self.env["CSIS_LOG"] = "trace.log"

    def trace(self, *arguments):
        self.cli(*arguments, code=None)
        text = self.read("trace.log")
        self.assertTrue(self.signatures)
        for secret in ("private", "123456789012", *self.signatures):
            self.assertNotIn(secret, text.lower())
        return text

    def test_requests_retries_credentials_and_programs(self):
        text = self.trace("validate", "--account")
        for line in [
            "csis.cloud: credentials: profile quickstart has a credential_process",
            "csis.process: printf (+2 not shown): exit code 0",
            f"csis.net: POST {self.host}: HTTP 400",
            "csis.cloud: sts GetCallerIdentity in us-east-2, attempt 1: HTTP 400 Throttling",
            "csis.cloud: throttled; retrying in",
            "attempt 2: HTTP 200",
        ]:
            self.assertIn(line, text)
        self.assertEqual((self.project / "trace.log").stat().st_mode & 0o777, 0o600)

    def test_decrypted_values_are_left_out(self):
        for key, old, new in [("profile_name", "quickstart", "private-profile"), ("region", "us-east-2", "eu-west-3")]:
            secret = self.encrypt(new)
            self.edit("cfg/aws.yml", f"{key}: {old}", f"{key}: {secret}")
        self.edit("../.aws/config", "quickstart", "private-profile")
        text = self.trace("validate", "--account")
        self.assertIn("profile *** has a credential_process", text)
        self.assertIn("GetCallerIdentity in ***", text)
        self.assertNotIn("eu-west-3", text)

    def test_child_processes_write_to_the_same_file(self):
        """The simulated OpenTofu starts the program in its own directory, as a step of a run does."""
        self.program("tofu", """(cd / && "$CSIS_PROGRAM" --version >/dev/null); echo '{"terraform_version": "1.11.0"}'""")
        text = self.trace("plan", "storage")
        self.assertGreater(len(set(re.findall(r"\[(\d+)\] csis.process: cs-image-system \S+ started by", text))), 1)
        self.assertRegex(text, r"csis.process: tofu init .*: exit code 0")

    def test_it_is_off_by_default_and_never_stops_a_command(self):
        self.env["CSIS_LOG"] = "missing/trace.log"
        self.assertIn("Set CSIS_LOG to a writable file", self.cli("validate").stderr)
        del self.env["CSIS_LOG"]
        self.assertNotRegex(self.cli("validate", "--account", code=None).text, r"csis\.(net|cloud|process)")
        self.assertTrue(self.signatures)


main()
