# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Starts state servers, PostgreSQL, Vault and OpenTofu for tests. Everything listens on loopback."""

import base64
import contextlib
import http.client
import json
import os
import pwd
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from functools import cache
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from scenario import Scenario

PROGRAM = os.environ["CSIS_STATE_SERVER"]
PASSWORD = "test password"
ENVIRONMENT = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "AWS_EC2_METADATA_DISABLED": "true", "CHECKPOINT_DISABLE": "1"}
LOGIN = {"TF_HTTP_USERNAME": "cd", "TF_HTTP_PASSWORD": PASSWORD}


def run(*command, code=0, env=None, **options):
    done = subprocess.run(command, env=ENVIRONMENT | (env or {}), capture_output=True, text=True, timeout=180, check=False, **options)
    assert done.returncode == code, f"{command} exited with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done.stdout if code == 0 else done.stdout + done.stderr


def wait_for(condition, seconds=60):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.02)


def free_port():
    """A port below the ephemeral range, where no client connection takes it while a server restarts."""
    while True:
        port = random.randrange(15000, 32000)
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            return port


def request(port, method, target, body=None, headers=None, tls=None):
    """Returns the status and body. The status is 0 if the connection failed."""
    if tls:
        connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=120, context=tls)
    else:
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=120)
    try:
        connection.request(method, target, body, headers or {})
        response = connection.getresponse()
        return response.status, response.read()
    except OSError, http.client.HTTPException:
        return 0, b""
    finally:
        connection.close()


def state(serial, value="a", resources=()):
    outputs = {"x": {"value": value, "type": "string"}}
    return json.dumps({"version": 4, "serial": serial, "lineage": "test", "outputs": outputs, "resources": resources}).encode()


def lock(name):
    return json.dumps({"ID": name, "Who": "ci@runner", "Operation": "OperationTypeApply"}).encode()


@cache
def password_hash():
    return json.loads(run(PROGRAM, "--json", "password", "cd", "--cost", "10", input=PASSWORD))["hash"]


class Case(Scenario):
    def folder(self):
        return Path(self.enterContext(tempfile.TemporaryDirectory()))

    def spawn(self, command, log, env=None, stop=signal.SIGKILL, **options):
        with log.open("w") as output:
            process = subprocess.Popen(command, env=ENVIRONMENT | (env or {}), stdout=output, stderr=output, **options)
        self.addCleanup(process.wait)
        self.addCleanup(process.send_signal, stop)
        return process

    def identity(self):
        """Returns an age identity file and its recipient."""
        file = self.folder() / "identity"
        run("age-keygen", "-o", file)
        return file, run("age-keygen", "-y", file).strip()

    def certificate(self, issuer=None, names=None, options=()):
        """Returns a directory with cert.pem and key.pem. Without an issuer, it is a CA."""
        folder = self.folder()
        command = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
        command += ["-subj", f"/O={folder.name}", "-keyout", "key.pem", "-out", "cert.pem", *options]
        if issuer:
            command += ["-CA", issuer / "cert.pem", "-CAkey", issuer / "key.pem"]
            command += ["-addext", "basicConstraints=CA:FALSE", "-addext", f"subjectAltName={names}"]
        run(*command, cwd=folder)
        return folder


class Server:
    def __init__(self, case, **settings):
        self.case = case
        self.folder = case.folder()
        self.port = free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.config = self.folder / "config.yaml"
        self.log = self.folder / "log"
        self.key = self.folder / "data/state.key"
        self.settings = {"data": "data", "create_store": True, "passwords": "users", "listen": [{"port": self.port}]}
        users = ("cd", "operator", "workstation-a")
        (self.folder / "users").write_text("".join(f"{user}:{password_hash()}\n" for user in users))
        self.configure(**settings)

    def configure(self, **settings):
        self.settings |= settings
        self.config.write_text(json.dumps(self.settings))
        return self

    def start(self, env=None, wrapper=(), **options):
        self.process = self.case.spawn([*wrapper, PROGRAM, "-c", self.config, "serve"], self.log, env, **options)
        wait_for(lambda: "serving" in self.log.read_text() or self.process.poll() is not None)
        assert self.process.poll() is None, self.log.read_text()
        return self

    def kill(self):
        self.process.kill()
        self.process.wait()
        return self

    def records(self, **fields):
        """The lines of the access log that have these fields."""
        lines = self.log.read_text().splitlines(keepends=True)
        records = [json.loads(line) for line in lines if line.startswith("{") and line.endswith("\n")]
        return [record for record in records if fields.items() <= record.items()]

    def await_health(self, status):
        wait_for(lambda: json.loads(self.send("GET", "/health")[1])["status"] == status)

    def cli(self, *arguments, **options):
        return run(PROGRAM, "-c", self.config, *arguments, **options)

    def json(self, *arguments, **options):
        return json.loads(self.cli(*arguments, "--json", **options))

    def serials(self, path):
        return [one["serial"] for one in self.json("versions", path)["versions"]]

    def retire_key(self):
        """Replaces the key of a running server, as the guide describes."""
        self.cli("new-key")
        self.kill().start().cli("rekey")
        self.key.write_text(self.key.read_text().splitlines()[0])
        self.kill().start()

    def send(self, method, target, body=None, user="cd", password=PASSWORD, headers=None):
        """A target without a leading slash is a state path."""
        login = {"Authorization": "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode()}
        target = target if target.startswith("/") else "/state/" + target
        return request(self.port, method, target, body, login | (headers or {}))

    def expect(self, status, method, target, body=None, **options):
        found, reply = self.send(method, target, body, **options)
        assert found == status, f"{method} {target} returned {found}, not {status}:\n{self.log.read_text()[-600:]}"
        return reply

    def read(self, target, **options):
        return self.expect(200, "GET", target, **options)

    def write(self, path, *states, **options):
        self.expect(200, "LOCK", path, lock("writer"), **options)
        for body in states:
            self.expect(200, "POST", path + "?ID=writer", body, **options)
        self.expect(200, "UNLOCK", path, lock("writer"), **options)


class Postgres:
    """One cluster for a test class. Each call of database() creates an empty database in it."""

    def __init__(self, case_class, standby_of=None):
        found = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
        if not found:
            raise unittest.SkipTest("PostgreSQL is not installed")
        self.bin = found[-1].parent
        self.folder = Path(case_class.enterClassContext(tempfile.TemporaryDirectory()))
        self.password = self.folder / "password"
        self.password.write_text(PASSWORD + "\n")
        self.options = {"cwd": self.folder}
        if os.geteuid() == 0:  # PostgreSQL does not run as root
            nobody = pwd.getpwnam("nobody")
            for path in (self.folder, self.password):
                os.chown(path, nobody.pw_uid, nobody.pw_gid)
            self.options |= {"user": nobody.pw_uid, "group": nobody.pw_gid}
        self.port = free_port()
        self.databases = 0
        if standby_of:
            self.databases = standby_of.databases
            copy = ["-N", "-R", "-c", "fast", "-D", "data", "-d", standby_of.uri()]
            run(self.bin / "pg_basebackup", *copy, env={"PGPASSWORD": PASSWORD}, **self.options)
        else:
            run(self.bin / "initdb", "-N", "-U", "csis", "-A", "scram-sha-256", "--pwfile=password", "data", **self.options)
        with (self.folder / "data/postgresql.conf").open("a") as file:
            file.write(f"port = {self.port}\nlisten_addresses = '127.0.0.1'\nunix_socket_directories = ''\n")
            # The server must not depend on safe defaults.
            file.write("synchronous_commit = off\ndefault_transaction_isolation = 'repeatable read'\n")
        self.control("start")
        case_class.addClassCleanup(self.stop_if_running)

    def stop_if_running(self):
        if (self.folder / "data/postmaster.pid").exists():
            self.control("stop")

    def control(self, verb):
        """Stopping is immediate, as in a crash."""
        run(self.bin / "pg_ctl", verb, "-D", "data", "-l", "log", "-m", "immediate", **self.options)

    def uri(self, name=None):
        return f"postgresql://csis@127.0.0.1:{self.port}/{name or f'test{self.databases}'}"

    def sql(self, statement, name=None):
        return run(self.bin / "psql", "-XAtc", statement, self.uri(name), env={"PGPASSWORD": PASSWORD})

    def database(self):
        self.databases += 1
        self.sql(f"CREATE DATABASE test{self.databases}", "postgres")
        return {"store": "postgresql", "postgresql": {"connection": self.uri(), "password_file": str(self.password)}}


class Vault:
    """A development server. Its token for the state server can write only the operator password."""

    def __init__(self, case):
        self.program = os.environ.get("CSIS_VAULT")
        if not self.program:
            case.skipTest("CSIS_VAULT is not set")
        self.case = case
        self.folder = case.folder()
        self.port = free_port()
        self.token = self.folder / "token"
        self.token.write_text("not issued yet")
        self.settings = {"address": f"http://127.0.0.1:{self.port}", "token_file": str(self.token), "refresh_seconds": 1}

    def call(self, method, path, body=None):
        status, reply = request(self.port, method, "/v1/" + path, body and json.dumps(body), {"X-Vault-Token": "root"})
        return json.loads(reply) if status == 200 else None

    def start(self):
        options = ["-dev", "-dev-no-store-token", "-dev-root-token-id=root", f"-dev-listen-address=127.0.0.1:{self.port}"]
        self.process = self.case.spawn([self.program, "server", *options], self.folder / "log", {"HOME": str(self.folder)})
        wait_for(lambda: self.call("GET", "secret/config"))
        policy = """
            path "secret/data/terraform-backend-operator/password" { capabilities = ["create", "update", "read"] }
            path "secret/data/backup" { capabilities = ["read"] }"""
        self.call("PUT", "sys/policies/acl/state", {"policy": policy})
        self.token.write_text(self.call("POST", "auth/token/create", {"policies": ["state"]})["auth"]["client_token"])
        return self


class Tofu:
    RESOURCE = 'variable "v" { default = "1" }\nresource "terraform_data" "a" { input = var.v }\n'

    def __init__(self, case, source=RESOURCE, **backend):
        self.program = os.environ.get("CSIS_TOFU") or shutil.which("tofu") or shutil.which("terraform")
        if not self.program:
            case.skipTest("OpenTofu is not installed")
        self.folder = case.folder()
        self.env = LOGIN | {"HOME": str(self.folder), "TF_INPUT": "0", "TF_CLI_ARGS": "-no-color"}
        (self.folder / "main.tf").write_text(source)
        (self.folder / "backend.tf.json").write_text(json.dumps({"terraform": {"backend": {"http": backend}}}))

    def __call__(self, *arguments, code=0):
        return run(self.program, *arguments, code=code, env=self.env, cwd=self.folder)

    def apply(self, *arguments):
        if not (self.folder / ".terraform").exists():
            self("init")
        return self("apply", "-auto-approve", *arguments)


def addresses(url):
    return {"address": url, "lock_address": url, "unlock_address": url}


def main():
    """Exits with 77, which CTest shows as skipped, if any test was skipped."""
    result = unittest.main(exit=False, verbosity=2).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
