# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What a run shows and which commands it starts. OpenTofu is simulated by a script; STS is the emulator's."""

import os
import pathlib
import pty
import signal
import subprocess

from project import ProjectTest, Run

SIMULATED_TOFU = r"""#!/bin/bash
here=$(dirname "$0")
[[ $PWD != */_private/backends/* ]] || { echo '{"version": 4, "serial": 1, "lineage": "a"}'; exit; }
[[ $1 != *version ]] && echo "$1 ${AWS_ACCESS_KEY_ID:-}" >>"$here/calls"
case $1 in
*version) echo '{"terraform_version": "1.11.5"}' ;;
init) mkdir -p .terraform; { [ -e .terraform.lock.hcl ] && ! grep -q provider .terraform.lock.hcl; } || { echo downloaded >.terraform.lock.hcl; echo download >>"$here/calls"; } ;;
plan) seq 500; [ ! -e "$here/broken" ] || { echo "Error: no such subnet" >&2; exit 1; }; echo plan >tfplan ;;
show) [ -e applied ] && action=no-op || action=create
    echo '{"format_version": "1.2", "resource_changes": [{"address": "a.b", "change": {"actions": ["'$action'"]}}]}' ;;
apply) [ ! -e "$here/slow" ] || { trap '' INT; echo waiting; sleep 33; }; touch applied ;;
esac
"""


class Runs(ProjectTest):
    target = "cloud"

    def setUp(self):
        tofu = self.root / "simulated-tofu"
        tofu.write_text(SIMULATED_TOFU)
        tofu.chmod(0o755)
        self.enterContext(self.edited("cfg/tools.yml", "binary: tofu", f"binary: {tofu}"))
        self.enterContext(self.edited("cfg/_config.yml", "  apply_storage:", "  gate_guards: false\n  apply_storage:"))
        self.set("storages", "data", groups=["research"])
        self.set("storages", "homes", type="shares", groups=["research"])
        self.calls()

    def calls(self):
        path = self.root / "calls"
        lines = path.read_text().splitlines() if path.exists() else []
        path.write_text("")
        return [line.partition(" SANDBOX")[0] for line in lines]

    def terminal(self, command, typed="", code=0, **variables):
        ours, theirs = pty.openpty()
        streams = dict.fromkeys(("stdin", "stdout", "stderr"), theirs)
        environment = self.environment | {"TERM": "xterm", "NO_COLOR": ""} | variables
        shown = b""
        with subprocess.Popen(self.command(command, "--no-state-query"), env=environment, **streams) as process:
            os.close(theirs)
            os.write(ours, typed.encode())
            try:
                while True:
                    shown += os.read(ours, 4096)
            except OSError:  # the program closed the terminal
                os.close(ours)
        self.assertEqual(process.returncode, code, shown.decode())
        return shown.decode()

    def test_01_a_plan_is_short_and_downloads_once(self):
        shown = self.terminal("plan")
        self.assertRegex(shown, r"(?s)Shared resources of disks: Create.*creates a\.b.*\x1b\[1mThe gate allows")
        self.assertLess(shown.count("\n"), 20)
        self.assertEqual(self.calls(), ["init", "download", "init", "plan", "plan", "show", "show"])
        self.assertNotRegex(self.terminal("plan", NO_COLOR="1"), r"\x1b\[\d+m")

    def test_02_a_failure_names_cause_next_step_and_log(self):
        (self.root / "broken").touch()
        self.addCleanup((self.root / "broken").unlink)
        shown = self.terminal("plan", code=1)
        self.assertRegex(shown, r"(?s)Failed: plan of .*Error: no such subnet.*Log: /\S+\.log.*Reason: .*Next: ")
        self.assertNotIn("LifecycleRunError", shown)

    def test_03_only_a_typed_yes_applies_and_unchanged_roots_only_plan(self):
        self.assertRegex(
            self.terminal("apply", "yes\ny\n", code=1), "(?s)of disks: created.*Cancelled. Not applied: Shared resources of shares\x1b"
        )
        self.assertEqual(self.terminal("apply", "yes\n").count("Type yes"), 1)
        for marker in self.root.glob("_private/storage/*/*/applied"):
            marker.unlink()
        shown = self.terminal("apply", "yes\n")
        self.assertEqual(shown.count("Type yes"), 1)
        self.assertRegex(
            shown, "(?s)Summary:.*of disks.*of shares.*Type yes(?=.*of disks: created)(?=.*of shares: created)"
        )  # side by side
        self.calls()
        self.assertIn("No changes.", self.terminal("apply"))
        self.assertEqual(set(self.calls()), {"plan", "show"})

    def test_04_an_edited_or_deleted_lock_file_wins(self):
        lock = "storage/disks/storage-generation/.terraform.lock.hcl"
        source, copy = self.root / "generated" / lock, self.root / "_private" / lock
        source.write_text("pulled\n")
        self.terminal("plan")
        self.assertEqual((source.read_text(), copy.read_text()), ("pulled\n",) * 2)
        source.unlink()
        self.terminal("plan")
        self.assertEqual((source.read_text(), copy.read_text()), ("downloaded\n",) * 2)

    def test_05_declared_keys_reach_tofu(self):
        with self.edited("cfg/aws.yml", "profile_name: quickstart", "aws_access_key_id: declared\n      aws_secret_access_key: example"):
            self.terminal("plan")
        self.assertIn("plan declared", self.calls())

    def test_06_the_sandbox_uses_no_declared_backend(self):
        backend = "type: http\n    is_default: true\n    address: http://127.0.0.1:1/state"
        with self.edited("cfg/aws.yml", "type: local\n    is_default: true\n    path: state", backend):
            self.cli("generate", "--no-tool", "--target", "sandbox")
        text = "".join(path.read_text() for path in self.root.glob(".csis/sandbox/generated/storage/disks/*/*"))
        self.assertIn(".csis/sandbox/state/disks.tfstate", text)
        self.assertNotIn("127.0.0.1", text)

    def test_07_a_rejected_rename_changes_no_file(self):
        before = (self.root / "storages/storages.yaml").read_text()
        for name in ("homes", "default", ""):
            self.cli("rename", "storage", "data", name, code=1)
        self.assertEqual((self.root / "storages/storages.yaml").read_text(), before)

    def test_08_a_changed_builder_and_a_reused_name_are_blocked(self):
        with self.edited("storages/storages.yaml", "type: shares", "type: disks"):
            self.assertEqual(self.plan("--no-state-query", code=1).blocks(), ["builder"])
        self.set("storages", "renamed", groups=["research"], moved_from=["data"])
        self.assertEqual(self.plan("--no-state-query", code=1).blocks(), ["name-reused"])
        self.remove("storages", "renamed")

    def test_09_an_answer_that_format_1_remembered_does_not_spare_the_question(self):
        (self.root / "_private/storage/disks/storage-generation/applied").unlink()
        approval = pathlib.Path(__file__).parent.parent / "data/format1/approval.json"
        (self.root / ".csis/approvals").mkdir(exist_ok=True)
        (self.root / ".csis/approvals/cloud.storage.disks.json").write_bytes(approval.read_bytes())
        self.assertEqual(len(self.apply("--no-state-query", answer="", code=1).named("ask")), 1)
        self.assertNotIn("apply", self.calls())
        self.apply("--no-state-query")

    def test_10_an_apply_asks_again_after_a_stop(self):
        (self.root / "_private/storage/disks/storage-generation/applied").unlink()
        command = self.command("apply", "--no-state-query", "--verbose")
        pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
        with (
            self.edited("simulated-tofu", "apply) ", "apply) echo waiting; exec sleep 600; "),
            subprocess.Popen(command, env=self.environment, text=True, **pipes) as process,
        ):
            print("yes", file=process.stdin, flush=True)
            next(line for line in process.stderr if line == "waiting\n")
            process.send_signal(signal.SIGINT)
            process.communicate()
        self.assertEqual(len(self.apply("--no-state-query").named("ask")), 1)

    def test_11_one_stop_never_forces_an_apply_to_exit(self):
        applied = self.root / "_private/storage/disks/storage-generation/applied"
        applied.unlink()
        (self.root / "slow").touch()
        command = self.command("apply", "--yes", "--no-state-query", "--verbose")
        with subprocess.Popen(command, env=self.environment, stderr=subprocess.PIPE, text=True) as process:
            next(line for line in process.stderr if line == "waiting\n")
            process.send_signal(signal.SIGINT)
            self.assertNotIn("terminate", process.communicate()[1])
        self.assertTrue(applied.exists())

    def test_12_nothing_is_applied_if_the_plan_or_its_report_cannot_be_read(self):
        (self.root / "slow").unlink(missing_ok=True)
        (self.root / "_private/storage/disks/storage-generation/applied").unlink(missing_ok=True)
        # The gates of both root modules run at once, and the second damages what the first has saved.
        saved = "$here/.csis/runs/$CSIS_RUN/storage.disks"
        for file in ("plan.json", "gate.json"):
            damage = f"until [ -e {saved}.gate.json ]; do sleep 0.1; done; truncate -s 20 {saved}.{file}"
            with self.edited("simulated-tofu", "show) ", f"show) [[ $PWD != */shares/* ]] || {{ {damage}; }}; "):
                run = self.apply("--yes", "--no-state-query", code=1)
            self.assertRegex(run.text, f"disks is not applied, because .*{file} is missing or damaged")
            self.assertEqual(run.named("gate")[0]["verdict"], "not-evaluated")
            self.assertNotIn("apply", self.calls())

    def test_13_every_way_to_start_a_run_keeps_its_options_and_effects(self):
        for command, options, writes_journal, calls in (
            ("generate --dry-run", "dryRun", False, ""),
            ("apply --dry-run", "dryRun apply", False, ""),
            ("generate --no-tool", "dryRun noTool", True, ""),
            ("run --no-apply", "dryRun", True, ""),
            ("run", "dryRun apply", True, ""),
            ("generate --no-dry-run", "", True, ""),
            ("run --no-dry-run --no-apply", "", True, ""),
            ("plan --speculative", "untilGate", False, "plan"),
            ("plan", "untilGate", True, "plan"),
            ("run --no-dry-run --no-apply --until gate", "untilGate", True, "plan"),
            ("apply", "apply ask", True, "plan apply"),
            ("run --no-dry-run", "apply", True, "plan apply"),
        ):
            with self.subTest(command):
                (self.root / "_private/storage/disks/storage-generation/applied").unlink(missing_ok=True)
                journal = self.record("runs")
                no_query = [] if command.startswith("generate") else ["--no-state-query"]
                run = Run(self.cli(*command.split(), "storage", *no_query, "--events", "-", answer="yes\n"))
                self.assertCountEqual([name for name, is_set in run.events[0]["options"].items() if is_set], options.split())
                self.assertEqual(self.record("runs") != journal, writes_journal)
                self.assertCountEqual({"plan", "apply"} & set(self.calls()), calls.split())
