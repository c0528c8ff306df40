# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What the command line accepts, warns about and rejects. No command is executed."""

import contextlib
import json
import os
import pathlib
import re
import shlex
import socket
import subprocess
import tempfile
import unittest

SOURCE = pathlib.Path(__file__).resolve().parents[2]
ENVIRONMENT = {name: value for name, value in os.environ.items() if name not in ("TF_PLUGIN_CACHE_DIR", "CSIS_TARGET")}
ACCEPTED = "--locked: TF_PLUGIN_CACHE_DIR is not set, so there is no cache to lock\n"


def setUpModule():
    """If a command is executed after all, it must find neither a project nor AWS."""
    unittest.enterModuleContext(contextlib.chdir(unittest.enterModuleContext(tempfile.TemporaryDirectory())))
    closed = unittest.enterModuleContext(socket.socket())
    closed.bind(("127.0.0.1", 0))
    ENVIRONMENT.update(AWS_ENDPOINT_URL=f"http://127.0.0.1:{closed.getsockname()[1]}", AWS_EC2_METADATA_DISABLED="true")


def cli(line):
    return subprocess.run(
        [os.environ["CSIS_PROGRAM"], *shlex.split(line, comments=True)], capture_output=True, text=True, env=ENVIRONMENT, check=False
    )


def messages(line):
    """Without a cache, --locked stops the program after it has accepted the command line."""
    done = cli("--locked " + line)
    document = {"exit": 2, "text": done.stderr.strip()} if "--json" in done.args and "ignores --json" not in done.stderr else None
    assert (done.returncode, json.loads(done.stdout or "null")) == (2, document), done
    return done.stderr


class Usage(unittest.TestCase):
    def assert_silent(self, lines):
        self.assertGreater(len(lines), 5)
        for line in lines:
            with self.subTest(line):
                self.assertEqual(messages(line), ACCEPTED)

    def test_an_ignored_option_is_a_warning(self):
        for line, option in {
            "stateless plan --yes": "--yes",
            "stateless --parallelism 3 plan": "--parallelism",
            "stateless apply --detailed-exitcode": "--detailed-exitcode",
            "stateless check --target sandbox": "--target",
            "stateless plan --overlay o.yaml": "--overlay",
            "stateless plan one two": "'two'",
            "--root-dir /project stateless apply network": "--root-dir",
            "state query --no-images": "--no-images",
            "state import --strict": "--strict",
            "sandbox status --timeout 5": "--timeout",
            "image prerequisites web --ami ami-1": "--ami",
            "dispose image ami-1 --runtime aws": "--runtime",
            "rules --undeclare instance:web": "--undeclare",
            "rules --verbose": "--verbose",
        }.items():
            with self.subTest(line):
                self.assertRegex(messages(line), rf"\Awarning: `.*` ignores .*{option}.*\n{ACCEPTED}\Z")

    def test_an_option_that_is_unsafe_to_ignore_is_an_error(self):
        for line, option in {
            "stateless plan --approved ok": "--approved",
            "stateless --approved ok export-state out.tfstate": "--approved",
            "stateless apply --undeclare keep": "--undeclare",
            "--overlay o.yaml stateless mv a.b a.c": "--overlay",
            "--root-dir /project stateless apply": "--root-dir",
            "stateless apply one two": "'two'",
            "verify assert web --expect-build ami-1": "--expect-build",
            "sandbox reset --undeclare instance:web": "--undeclare",
            "state-migration finish --workspace disks --run 1 --location local://other": "--location",
        }.items():
            with self.subTest(line):
                self.assertRegex(messages(line), rf"\AError: `.*` would ignore .*{option}.*\n\Z")

    def test_other_usage_errors(self):
        for line, text in {
            "validate --refresh": "--refresh requires --account",
            "init-config lab --vpc vpc-1": "--vpc requires --profile",
            "apply --move --no-move": "--move excludes --no-move",
            "stateless demolish": "demolish not in {plan,apply,",
            "sandbox": "action is required",
            "--dry-run apply --no-dry-run": "cannot override an earlier --dry-run",
            "apply --yes --events --dry-run": "the option before --dry-run needs a value",
        }.items():
            with self.subTest(line):
                self.assertRegex(messages(line), rf"\AError: .*{re.escape(text)}")
                self.assertNotIn(ACCEPTED, messages(line))

    def test_options_can_come_in_any_position(self):
        self.assert_silent(
            [
                "stateless --estate plan --yes apply network",
                "stateless mv a.b --yes a.c",
                "--target cloud run storage --target sandbox",
                "state --strict query --target sandbox",
                "verify --record-only instance web",
                "--no-dry-run apply --dry-run",
                "encrypt -- --dry-run",
                "rules --no-verbose --no-dry-run",
            ]
        )

    def test_what_studio_and_runs_pass_is_accepted(self):
        project = "--root-dir /project --overlay o.yaml"
        commands = ["state query", "state import", "bootstrap", "verify instance web", "replace web --cancel"]
        commands += ["unmount storage --confirm --instance web --storage data --mount-point /mnt --workdir /w"]
        lines = [f"{project} {command} --target sandbox" for command in commands]
        lines += [f"{project} sandbox reset", f"{project} sandbox move-records", "decrypt --json"]
        stateless = "/folder --json --estate=e --records=r --var-file=f --var=a=b"
        lines += [f"--root-dir=/project stateless check {stateless}"]
        stateless += " --undeclared=keep --lease --report-foreign --adopt=a.b --foreign=a.c --allow-destroy=a.d --allow-change=a.e=r"
        lines += [
            f"--root-dir=/project stateless plan {stateless} --target=sandbox --out=ok",
            f"stateless apply {stateless} --target=cloud --approved=ok",
        ]
        steps = [
            "side-effect list stop:web --lifecycle instances --root m --tofu tofu --plan-json p --undeclare instance:web",
            "side-effect stop web --lifecycle instances --root m --apply-runtime aws",
            "state-migration begin --workspace m --tofu tofu --backend-config b --location l --run 1",
            "state-migration backup --workspace m --tofu tofu --run 1",
            "state-migration finish --workspace m --run 1",
            "stateless-step plan --root m --estate e --tofu tofu --tofu-argument=-var=a=b --import-state s",
            "stateless-step apply --root m --estate e --tofu tofu --tofu-argument=-var=a=b",
            "materialize .",
        ]
        lines += [f"{project} --no-dry-run {step}" for step in steps]
        self.assert_silent([*lines, "apply-check --lifecycle storage --root disks --overlay o.yaml --apply-runtime aws"])

    def test_runner_scripts_are_accepted(self):
        scripts = "".join(path.read_text() for path in SOURCE.glob("tests/golden/*/generated/*/run-*.sh"))
        self.assert_silent(set(re.findall(r"(?:&& |\$\()cs-image-system ([^)\n]*)", scripts)))

    def test_the_examples_in_the_manual_are_accepted(self):
        pages = "".join(path.read_text("utf-8") for path in [SOURCE / "README.md", *SOURCE.glob("docs/**/*.md")])
        self.assert_silent(set(re.findall(r"^ *cs-image-system ([^>&|\[\n]*)(?:$|[>&|])", pages.replace("\\\n", ""), re.MULTILINE)))

    def test_the_help_of_an_action_has_only_its_options(self):
        plan, apply = (cli(f"stateless {action} --help").stdout for action in ("plan", "apply"))
        self.assertIn("Usage: cs-image-system stateless plan [OPTIONS]", plan)
        options = [set(re.findall(r"^  (--[a-z-]+)", text, re.MULTILINE)) for text in (plan, apply)]
        self.assertEqual(options[0] - options[1], {"--detailed-exitcode"})
        self.assertEqual(options[1] - options[0], {"--approved", "--outputs", "--parallelism", "--yes"})
        self.assertIn("--dry-run: Shows the plan", apply)

    def test_the_example_of_an_alias_uses_its_name(self):
        self.assertEqual(cli("drift --help").stdout.partition("Examples:")[2].strip(), "cs-image-system drift --strict")


if __name__ == "__main__":
    unittest.main()
