# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The README's project in a strict account, with S3 state and git."""

import base64
import contextlib
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import threading
import time

import yaml
from project import PROGRAM, Run
from team import GIT, kill_with_children

sys.path.append(str(pathlib.Path(__file__).parents[1] / "boot"))
from refusals import REFUSALS  # noqa: E402
from slowaws import fault  # noqa: E402
from strictaws import StrictAccount, error  # noqa: E402
from support import KEY  # noqa: E402

__all__ = ["KEY", "REFUSALS", "Lab", "error", "fault"]


class Lab(StrictAccount):
    free_plan = False
    source = pathlib.Path(__file__).parents[2]

    def setUp(self):
        super().setUp()
        self.env |= GIT | {"AWS_PROFILE": "expiring", "CSIS_REPORT_WAIT": "5"}
        self.project = self.home / "lab"
        self.project.mkdir()
        self.git("init -q -b main")
        self.ec2, self.ssm = self.aws("ec2"), self.aws("ssm")

    def git(self, words):
        subprocess.run(["git", *words.split()], cwd=self.project, env=self.env, check=True)

    def commit(self):
        self.git("add -A")
        self.git("commit -q --allow-empty -m Change")

    @contextlib.contextmanager
    def clone(self, name):
        """Works in a clone that has just pulled, and has discarded whatever it had changed."""
        origin, self.project = self.project, self.home / name
        self.project.mkdir(exist_ok=True)
        try:
            for words in ("init -q", f"fetch -q {origin} HEAD", "reset -q --hard FETCH_HEAD", "clean -dfq"):
                self.git(words)
            yield
        finally:
            self.project = origin

    @contextlib.contextmanager
    def working_in(self, name):
        """Works in an existing clone, without a pull."""
        origin, self.project = self.project, self.home / name
        try:
            yield
        finally:
            self.project = origin

    @contextlib.contextmanager
    def editing(self):
        project = yaml.safe_load(self.read("csis.yaml"))
        yield project
        self.write("csis.yaml", yaml.safe_dump(project, sort_keys=False, width=200))

    @contextlib.contextmanager
    def denying(self, pattern):
        def intercept(request):
            message = f"User: test is not authorized to perform: {request.action}"
            body = f"<ErrorResponse><Error><Code>AccessDenied</Code><Message>{message}</Message></Error></ErrorResponse>"
            return (403, {}, body) if re.match(pattern, request.action) else None

        earlier, self.intercept = self.intercept, intercept
        yield
        self.intercept = earlier

    def apply(self, *arguments, code=0):
        return Run(self.cli("apply", "--yes", *arguments, "--events", "-", code=code))

    def status(self):
        return json.loads(self.cli("status", "--json").stdout)

    def changed_files(self):
        return subprocess.check_output(["git", "status", "--porcelain"], cwd=self.project, text=True).splitlines()

    def interrupt_apply(self, is_moment, *arguments):
        """Presses Ctrl+C once, when AWS has carried out the request that `is_moment` accepts. Its answer comes too late."""
        earlier, pressed = self.after_effect, threading.Lock()
        pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        with subprocess.Popen([PROGRAM, "apply", "--yes", *arguments], cwd=self.project, env=self.env, text=True, **pipes) as run:

            def after_effect(request, status):
                if is_moment(request) and pressed.acquire(blocking=False):
                    run.send_signal(signal.SIGINT)
                    time.sleep(1)
                return earlier(request, status)

            self.after_effect = after_effect
            text = "".join(run.communicate())
        self.after_effect = earlier
        return text if pressed.locked() else None

    def instances(self):
        found = [one for reservation in self.ec2.describe_instances()["Reservations"] for one in reservation["Instances"]]
        return self.by_name(one for one in found if one["State"]["Name"] != "terminated")

    def volumes(self):
        return self.by_name(self.ec2.describe_volumes()["Volumes"])

    def by_name(self, resources):
        named = [(tag["Value"], one) for one in resources for tag in one.get("Tags", []) if tag["Key"] == "Name"]
        self.assertEqual(len(dict(named)), len(named), "a duplicate")
        return dict(named)

    def published(self):
        """What the instances would fetch at boot."""
        reservations = self.ec2.describe_instances(Filters=[{"Name": "instance-state-name", "Values": ["running", "stopped"]}])
        ids = [one["Instances"][0]["InstanceId"] for one in reservations["Reservations"]]
        parameters = self.ssm.get_paginator("get_parameters_by_path").paginate(Path="/csis", Recursive=True).search("Parameters")
        parts = sorted((one["Name"], one["Value"].split()[2]) for one in parameters if one["Name"].split("/")[-2] in ids)
        return "".join("\n" * name.endswith("/0") + base64.b64decode(part).decode() for name, part in parts)

    def kill_apply_after(self, action):
        """Kills an apply and its OpenTofu once AWS has carried out that action. Returns whether it got that far."""
        earlier, since = self.intercept, len(self.requests)
        quiet = dict.fromkeys(["stdin", "stdout", "stderr"], subprocess.DEVNULL)
        # The provider has to die with the run.
        environment = {name: value for name, value in self.env.items() if name != "CSIS_PROVIDER_POOL"}
        with subprocess.Popen([PROGRAM, "apply", "--yes"], cwd=self.project, env=environment, **quiet) as run:

            def intercept(request):
                if ":Describe" not in request.action or all(one.action != action for one in self.requests[since:]):
                    return earlier(request)
                with contextlib.suppress(ChildProcessError):
                    if not os.waitid(os.P_PID, run.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT):
                        kill_with_children(run.pid)
                return error("Killed")

            self.intercept = intercept
        self.intercept = earlier
        return run.returncode < 0
