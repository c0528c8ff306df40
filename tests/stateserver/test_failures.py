# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Mistakes in the configuration and failures around a server with the directory store."""

import http.server
import json
import os
import pwd
import shutil
import signal
import ssl
import subprocess
import threading
from pathlib import Path

from harness import PROGRAM, Case, Server, lock, main, request, run, state, wait_for

EVERYTHING = {"users": ["cd", "operator", "workstation-a"], "all": ["<name>/<path>"]}
EXPIRED = ("-not_before", "20200101000000Z", "-not_after", "20200102000000Z")


class AccessRules(Case):
    def test_patterns_that_never_match(self):
        """Case never-fails-open."""
        server = Server(self)
        for pattern in ("team/secrets/*", "team/prod-*", "team/secrets/", "/team/prod-db", "team//db", "team/Prod", "a/.."):
            for key in ("never", "all", "read"):
                server.configure(access=[EVERYTHING | {key: [pattern]}])
                self.assertIn(f"'{pattern}' can never match", server.cli("check", code=1))
        self.assertIn("can never match", server.cli("serve", code=1))
        self.assertIn("never match a user", server.configure(access=[{"users": ["ci-*"]}]).cli("check", code=1))
        server.configure(access=[EVERYTHING | {"never": ["team/Prod", "team/web/lock"]}], upper_case=True).cli("check")
        self.assertIn("write_without_lock", server.configure(write_without_lock=["team/*"]).cli("check", code=1))

    def test_hidden_states_are_named(self):
        """Case rule-hides-state."""
        server = Server(self, access=[EVERYTHING], upper_case=True).start()
        for path in ("app/web-prod", "team-data/web", "old/db", "new/Web"):
            server.write(path, state(1))
        self.assertEqual(server.cli("check"), "cd\noperator\nworkstation-a\n")
        self.assertEqual(run("sh", "-c", '"$@" 2>&1 >/dev/null', "sh", PROGRAM, "-c", server.config, "check"), "The check passed.\n")
        for settings, path in [
            ({"access": [EVERYTHING, {"users": ["bob"], "all": ["app-web/<path>"]}]}, "app/web-prod"),
            ({"access": [EVERYTHING, {"users": ["bob"], "all": ["team/<path>"]}]}, "team-data/web"),
            ({"access": [EVERYTHING | {"never": ["old/<path>"]}]}, "old/db"),
            ({"access": [EVERYTHING], "upper_case": False}, "new/Web"),
        ]:
            [problem, result] = server.configure(**settings).cli("check", code=1).splitlines()[3:]
            self.assertEqual(result, "The check failed. Problems: 1.")
            self.assertIn(f"the state {path} is unreachable", problem)
            self.assertIn(problem, server.kill().start().log.read_text())


class Certificates(Case):
    def setUp(self):
        self.server = Server(self)
        self.authority = self.certificate()
        self.install()
        listen = {"port": self.server.port, "certificate": "cert.pem", "key": "key.pem"}
        listen |= {"client_ca": str(self.authority / "cert.pem"), "client_spiffe_ids": ["spiffe://example.org/ci"]}
        self.server.configure(listen=[listen])
        self.client = self.certificate(self.authority, "URI:spiffe://example.org/ci")

    def install(self, options=()):
        shutil.copytree(self.certificate(self.authority, "IP:127.0.0.1", options), self.server.folder, dirs_exist_ok=True)

    def health(self, client, verifies=True):
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.load_verify_locations(self.authority / "cert.pem")
        if not verifies:
            tls.check_hostname = False
            tls.verify_mode = ssl.CERT_NONE
        if client:
            tls.load_cert_chain(client / "cert.pem", client / "key.pem")
        return request(self.server.port, "GET", "/health", tls=tls)

    def test_rejected_clients_are_logged(self):
        """Case audit-gaps."""
        self.server.start()
        foreign = self.certificate(self.certificate(), "URI:spiffe://example.org/ci")
        unlisted = self.certificate(self.authority, "URI:spiffe://example.org/other")
        for count, (client, note) in enumerate([(foreign, "handshake"), (unlisted, "client_spiffe_ids"), (None, "handshake")], 1):
            self.assertEqual(self.health(client)[0], 0)
            wait_for(lambda count=count: len(self.server.records(route="connect", peer="127.0.0.1")) == count)
            record = self.server.records(route="connect")[-1]
            self.assertIn(note, record["note"])
            self.assertEqual(record.get("certificate", "").split(",")[0], client.name if client else "")

    def test_expired_certificate(self):
        """Case check-misses-problems."""
        self.server.start().cli("check")
        self.install(EXPIRED)
        self.assertIn("expired at 2020-01-02", self.server.cli("check", code=1))
        wait_for(lambda: "previous certificate stays in use" in self.server.log.read_text())
        self.assertEqual(self.health(self.client)[0], 200)
        self.server.kill().start()
        self.assertEqual(self.health(self.client, verifies=False), (503, b'{"status":"a certificate has expired"}'))
        self.install()
        wait_for(lambda: self.health(self.client)[0] == 200)


class Surroundings(Case):
    def test_rejected_requests_name_the_user(self):
        """Case audit-gaps."""
        server = Server(self).start()
        server.expect(401, "GET", "team/web", password="wrong")
        server.expect(403, "GET", "team/web", user="operator")
        server.expect(401, "GET", "team/web", user="my password")
        found = [(one["status"], one["user"], "by" in one) for one in server.records()]
        self.assertEqual(found, [(401, "cd", False), (403, "operator", False), (401, "(unknown)", False)])
        server.kill().configure(listen=[{"port": server.port, "sources": ["10.0.0.0/8"]}]).start()
        self.assertEqual(server.send("GET", "team/web")[0], 0)
        self.assertIn("listen.sources", server.records(route="connect")[0]["note"])

    def test_missing_key_and_log_directory(self):
        """Case check-misses-problems."""
        server = Server(self).start()
        server.write("team/web", state(1))
        server.cli("new-key")
        keys = server.key.read_text()
        server.key.write_text(keys.splitlines()[0])
        self.assertIn("needs the key", server.cli("check", code=1))
        server.await_health("a key is missing")
        server.key.write_text(keys)
        server.await_health("ok")
        self.assertIn("cannot be opened", server.configure(log="missing/access.log").cli("check", code=1))

    def test_password_file_of_another_user(self):
        """Cases check-misses-problems and password-mode-not-reloaded."""
        if os.geteuid() != 0:
            self.skipTest("only root can run the server as another user")
        nobody = pwd.getpwnam("nobody")
        server = Server(self)
        server.folder.chmod(0o755)
        (server.folder / "data").mkdir()
        os.chown(server.folder / "data", nobody.pw_uid, nobody.pw_gid)
        program = shutil.copy(PROGRAM, server.folder)  # the build directory may be private
        server.start(executable=program, user=nobody.pw_uid, group=nobody.pw_gid, extra_groups=[]).cli("check")
        users = server.folder / "users"
        users.chmod(0o640)
        self.assertIn(f"cannot read {users}", server.cli("check", code=1))
        server.expect(401, "GET", "team/web")
        os.chown(users, 0, nobody.pw_gid)
        server.process.send_signal(signal.SIGHUP)
        server.write("team/web", state(1))
        server.cli("accept", "team/web")
        server.kill().configure(backup_recipients=[self.identity()[1]]).cli("backup", server.folder / "states.tar")
        server.cli("restore", server.folder / "states.tar")
        server.cli("check")
        self.assertEqual({file.stat().st_uid for file in (server.folder / "data").rglob("*")}, {nobody.pw_uid})
        (server.folder / "states.tar").chmod(0o644)
        (server.folder / "data/store/versions").chmod(0)
        restore = ("restore", server.folder / "states.tar", "--dry-run")
        as_nobody = {"executable": program, "user": nobody.pw_uid, "group": nobody.pw_gid}
        self.assertEqual(server.json(*restore, **as_nobody)["left_out"], ["versions"])
        self.assertIn("cannot be opened", server.cli(*restore, "--state", "team/web", code=1, **as_nobody))

    def test_full_disk(self):
        """Case health-stays-green (b)."""
        server = Server(self, backup_recipients=[self.identity()[1]])
        data = server.folder / "data"
        data.mkdir()
        small = ["unshare", "--mount", "--map-root-user", "sh", "-c", f'mount -t tmpfs -o size=2m none {data} && exec "$@"', "sh"]
        if subprocess.run([*small, "true"], capture_output=True, check=False).returncode != 0:
            self.skipTest("this system does not let a test mount a disk")
        server.start(wrapper=small).write("team/web", state(1))
        filler = Path(f"/proc/{server.process.pid}/root{data}/filler")
        with self.assertRaises(OSError):
            filler.write_bytes(bytes(3 << 20))
        server.expect(507, "LOCK", "team/web", lock("a"))
        server.await_health("the disk is full")
        self.assertIn(b"csis_state_store_up 0", server.read("/metrics"))
        self.assertEqual(server.read("team/web"), state(1))
        inside = ["nsenter", "-t", str(server.process.pid), "-U", "-m", "--preserve-credentials", PROGRAM, "-c", server.config]
        self.assertIn("is full", run(*inside, "check", code=1))
        elsewhere = self.folder()
        run(*inside, "backup", elsewhere / "states.tar")
        self.assertEqual([file.name for file in elsewhere.iterdir()], ["states.tar"])
        self.assertIn("./states/", run("tar", "-tf", elsewhere / "states.tar"))
        filler.unlink()
        server.await_health("ok")

    def test_vault_standby_redirects(self):
        """Case protocol-retries (a), against a mock."""
        tokens = []

        class Vault(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                if self.server is standby:
                    self.send_response(307)
                    self.send_header("Location", f"http://127.0.0.1:{active.server_port}{self.path}")
                else:
                    tokens.append(self.headers["X-Vault-Token"])
                    self.send_response(200)
                self.end_headers()
                self.wfile.write(json.dumps({"data": {"data": {"password": "secret"}}}).encode())

        standby, active = (self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Vault)) for _ in range(2))
        for node in (standby, active):
            threading.Thread(target=node.serve_forever, args=[0.01]).start()
            self.addCleanup(node.shutdown)
        server = Server(self, vault={"address": f"http://127.0.0.1:{standby.server_port}", "token_file": "token"})
        (server.folder / "token").write_text("test-token")
        server.cli("check")
        self.assertEqual(tokens, ["test-token"])


if __name__ == "__main__":
    main()
