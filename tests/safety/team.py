# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Clones of one project that share a backend, on the cloud target with the emulator as its endpoint."""

import base64
import contextlib
import http.client
import os
import pathlib
import re
import signal
import socket
import subprocess
import tempfile
import time

import yaml
from project import ProjectTest

LOCAL = "    type: local\n    is_default: true\n    path: state\n"
GROUPS = ["research"]
GIT = {f"GIT_{role}_{key}": value for role in ("AUTHOR", "COMMITTER") for key, value in (("NAME", "test"), ("EMAIL", "test@example.org"))}


class Checkout(ProjectTest):
    """The commands of a story, in another directory. Each checkout is a class, because they are class methods."""

    target = "cloud"

    @classmethod
    def git(cls, *arguments, check=True):
        environment = os.environ | GIT | {"GIT_CONFIG_GLOBAL": "/dev/null", "GIT_CONFIG_NOSYSTEM": "1"}
        return subprocess.run(["git", *arguments], cwd=cls.root, env=environment, capture_output=True, text=True, check=check)

    @classmethod
    def commit(cls):
        cls.git("add", "--all")
        cls.git("commit", "--allow-empty", "--message", "Change the project")

    @classmethod
    def push(cls):
        cls.commit()
        cls.git("push", "origin", "HEAD:main")

    @classmethod
    def pull(cls):
        """Discards local changes."""
        cls.git("fetch")
        cls.git("reset", "--hard", "origin/main")
        cls.git("clean", "-d", "--force")

    def changed_files(self):
        return self.git("status", "--porcelain").stdout.splitlines()

    @contextlib.contextmanager
    def started(self, *arguments):
        with subprocess.Popen(
            self.command(*arguments, "--events", "-"),
            env=self.environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
        ) as run:
            yield run


def kill_with_children(pid):
    """Stops each process before it looks for its children, so that none escapes or saves its state."""
    pids = [pid]
    for one in pids:
        with contextlib.suppress(ProcessLookupError, FileNotFoundError):
            os.kill(one, signal.SIGSTOP)
            for task in pathlib.Path(f"/proc/{one}/task").iterdir():
                pids += map(int, (task / "children").read_text().split())
    for one in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(one, signal.SIGKILL)


def wait_for(condition, seconds=120):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.05)


class Team(Checkout):
    """The story's own checkout is the first clone."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        settings = cls.root / "cfg/aws.yml"
        settings.write_text(settings.read_text().replace(LOCAL, "    is_default: true\n" + cls.start_backend()))
        cls.origin = cls.root.with_name("origin")
        cls.git("init", "--bare", "--initial-branch=main", str(cls.origin))
        cls.git("init", "--initial-branch=main")
        cls.git("remote", "add", "origin", str(cls.origin))

    @classmethod
    def clone(cls, *options):
        root = pathlib.Path(tempfile.mkdtemp(dir=cls.root.parent))
        cls.git("clone", *options, f"file://{cls.origin}", str(root))
        return type("Clone", (Checkout,), {"root": root, "environment": cls.environment})()


class OnS3:
    @classmethod
    def start_backend(cls):
        cls.s3.create_bucket(Bucket="team-state", CreateBucketConfiguration={"LocationConstraint": "us-east-2"})
        return "    type: s3\n    bucket: team-state\n    key: team\n    region: us-east-2\n    use_lockfile: true\n"

    @classmethod
    def force_unlock(cls):
        cls.s3.delete_object(Bucket="team-state", Key="team/disks.tfstate.tflock")

    @classmethod
    def delete_lease(cls):
        for suffix in ("", ".tflock"):
            cls.s3.delete_object(Bucket="team-state", Key="team/disks_csis_lease.tfstate" + suffix)


class OnStateServer:
    @classmethod
    def start_backend(cls):
        config = cls.root.with_name("server") / "config.yaml"
        config.parent.mkdir()
        cls.server = [os.environ["CSIS_STATE_SERVER"], "--config", str(config)]
        printed = subprocess.run([*cls.server, "init"], capture_output=True, text=True, check=True).stdout
        cls.login = dict(re.findall(r"(TF_HTTP_USERNAME|TF_HTTP_PASSWORD)=(\S+)", printed))
        cls.environment = cls.environment | cls.login
        with socket.create_server(("127.0.0.1", 0)) as probe:
            cls.port = probe.getsockname()[1]
        settings = yaml.safe_load(config.read_text())
        settings["listen"] = [{"address": "127.0.0.1", "port": cls.port}]
        config.write_text(yaml.safe_dump(settings))
        server = cls.enterClassContext(subprocess.Popen([*cls.server, "serve"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        cls.addClassCleanup(server.terminate)

        def listens():
            with socket.socket() as client:
                return client.connect_ex(("127.0.0.1", cls.port)) == 0

        wait_for(listens, 20)
        return f"    type: http\n    address: http://127.0.0.1:{cls.port}/state\n    username: {cls.login['TF_HTTP_USERNAME']}\n"

    @classmethod
    def force_unlock(cls):
        subprocess.run([*cls.server, "unlock", "quickstart/disks"], capture_output=True, check=False)

    @classmethod
    def delete_lease(cls):
        subprocess.run([*cls.server, "unlock", "quickstart/disks_csis_lease"], capture_output=True, check=False)
        connection = http.client.HTTPConnection("127.0.0.1", cls.port)
        login = base64.b64encode("{TF_HTTP_USERNAME}:{TF_HTTP_PASSWORD}".format(**cls.login).encode()).decode()
        connection.request("DELETE", "/state/quickstart/disks_csis_lease", headers={"Authorization": f"Basic {login}"})
        assert connection.getresponse().status in (200, 204, 404)
        connection.close()
