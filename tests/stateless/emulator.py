# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Emulators that the tests of one process use in turn, because a reset is much cheaper than a start."""

import atexit
import base64
import contextlib
import json
import os
import subprocess
import tempfile
import urllib.parse
import urllib.request
from pathlib import Path

HERE = Path(__file__).resolve().parent
SEED = {"region": "us-east-2", "account_id": "123456789012", "images": [{"name": "base", "id": "ami-0aaa0001"}]}
idle = []


class Emulator:
    """An emulator, and a boto3 process that queries it. Both end with this process."""

    def __init__(self, python, environment):
        stack = contextlib.ExitStack()
        atexit.register(stack.close)
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.journal = folder / "journal.jsonl"
        (folder / "seed.json").write_text(json.dumps(SEED))

        def start(*arguments, env):
            process = subprocess.Popen([python, "-B", *arguments], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, env=env)
            stack.callback(stack.enter_context(process).terminate)
            return process

        options = ("--seed", folder / "seed.json", "--data", folder, "--parent-pid", str(os.getpid()))
        launcher = os.environ.get("CSIS_SANDBOX_LAUNCHER", HERE.parents[1] / "packaging/sandbox/launcher.py")
        server = start(launcher, *options, env=environment)
        self.endpoint = json.loads(server.stdout.readline())["endpoint"]
        self.variables = {
            "AWS_ENDPOINT_URL": self.endpoint,
            "AWS_ENDPOINT_URL_S3_CONTROL": "http://s3-control.sandbox.invalid",
            "HTTP_PROXY": self.endpoint,
            "NO_PROXY": "127.0.0.1",
            "no_proxy": "127.0.0.1",
            "AWS_ACCESS_KEY_ID": "sandbox",
            "AWS_SECRET_ACCESS_KEY": "sandbox",
            "AWS_DEFAULT_REGION": "us-east-2",
            "AWS_CONFIG_FILE": str(folder / "no-config"),
            "AWS_SHARED_CREDENTIALS_FILE": str(folder / "no-credentials"),
        }
        self.evaluator = start(HERE / "boto_evaluator.py", env=environment | self.variables)

    def control(self, method, name):
        request = urllib.request.Request(f"{self.endpoint}/_csis/{name}", method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
            return json.load(response)

    def calls(self):
        """The parameters of each successful change so far, in order, with its name as `Action`. Leaves out REST APIs."""
        calls = []
        for entry in map(json.loads, self.journal.read_text().splitlines()):
            body, request = base64.b64decode(entry["body"]), entry["environ"]
            if "HTTP_X_AMZ_TARGET" in request:
                calls.append(json.loads(body) | {"Action": request["HTTP_X_AMZ_TARGET"].split(".")[-1]})
            elif "urlencoded" in request.get("CONTENT_TYPE", ""):
                calls.append(dict(urllib.parse.parse_qsl(body.decode())))
        return calls

    def evaluate(self, expression, folder):
        print(json.dumps([expression, str(folder)]), file=self.evaluator.stdin, flush=True)
        reply = json.loads(self.evaluator.stdout.readline())
        assert "value" in reply, reply["error"]
        return reply["value"]


@contextlib.contextmanager
def empty_emulator(python, environment):
    """Lends an emulator that holds nothing but the seed."""
    if idle:
        emulator = idle.pop()
        emulator.control("POST", "reset")
    else:
        emulator = Emulator(python, environment)
    yield emulator
    idle.append(emulator)
