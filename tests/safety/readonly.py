# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks for the commands that promise to take no lock and to write nothing."""

import contextlib
import fcntl
import hashlib
import json
import os
import pathlib
import subprocess
import tempfile
from unittest import mock

from project import ProjectTest
from team import wait_for

# The emulator's own files.
EMULATOR = (".csis/sandbox/log", ".csis/sandbox/data", ".csis/sandbox/launcher.", ".csis/sandbox/seed.json")


class ReadOnly(ProjectTest):
    def files(self):
        """Every path of the project, with the time and contents of each file."""
        found = {}
        for path in self.root.rglob("*"):
            name = str(path.relative_to(self.root))
            if not name.startswith(EMULATOR):
                is_file = path.is_file() and not path.is_symlink()
                found[name] = (path.stat().st_mtime_ns, hashlib.sha256(path.read_bytes()).hexdigest()) if is_file else None
        return found

    @contextlib.contextmanager
    def untouched(self):
        """Holds the project's locks, and asserts that nothing is written and no copy is left. Yields the temporary directory."""
        before = self.files()  # first, because closing a file releases a state lock
        with contextlib.ExitStack() as stack:
            scratch = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
            stack.enter_context(mock.patch.dict(self.environment or os.environ, XDG_RUNTIME_DIR=str(scratch)))
            for name in before:
                if name.endswith((".tfstate", "/records.lock", "/.csis-apply.lock")) and "/.terraform/" not in name:
                    file = stack.enter_context(open(self.root / name, "r+"))
                    (fcntl.lockf if name.endswith(".tfstate") else fcntl.flock)(file, fcntl.LOCK_EX)
            yield scratch
            self.assertEqual(list(scratch.glob("*/*/copy")), [])
        self.assertEqual({name for name, _ in self.files().items() ^ before.items()}, set())

    def speculate(self, *arguments, code=0):
        with self.untouched():
            run = self.plan("--speculative", "--lock-timeout", "0", *arguments, code=code)
        self.assertEqual(run.named("ask") + run.named("record"), [])
        return run

    @contextlib.contextmanager
    def speculating(self):
        """Yields the process and its events."""
        command = self.command("plan", "storage", "--speculative", "--events", "-")
        with subprocess.Popen(command, env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as run:
            yield run, map(json.loads, run.stdout)
            run.stdout.read()

    def interrupt_speculation(self, scratch, signal):
        """Sends a signal once the plan step has started. Returns the exit code and the events after the signal."""
        with self.speculating() as (run, events):
            steps = next(event["steps"] for event in events if event["event"] == "plan-of-run")
            plans = [step["id"] for step in steps if step.get("kind") == "plan"]
            next(event for event in events if event["event"] == "step-started" and event["step"] in plans)
            wait_for(lambda: processes_in(scratch))
            run.send_signal(signal)
            rest = list(events)
        return run.returncode, rest

    def deployment(self, code=0):
        with self.untouched():
            return json.loads(self.cli("status", "--all", "--json", code=code).stdout)


def processes_in(folder):
    found = []
    for link in pathlib.Path("/proc").glob("[0-9]*/cwd"):
        with contextlib.suppress(OSError):
            if link.readlink().is_relative_to(folder):
                found.append(int(link.parent.name))
    return found
