# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Two servers on one PostgreSQL database, with servers and the database crashing."""

import contextlib
import json
import select
import socket
import socketserver
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from harness import Case, Postgres, Server, Tofu, addresses, lock, main, state, wait_for


class Failover(socketserver.BaseRequestHandler):
    """Forwards a connection to the first port that accepts it, like a load balancer."""

    def handle(self):
        for port in self.server.ports:
            with socket.socket() as upstream:
                if upstream.connect_ex(("127.0.0.1", port)) == 0:
                    with contextlib.suppress(OSError):
                        self.forward({upstream: self.request, self.request: upstream})
                    return

    def forward(self, peers):
        while True:
            for source in select.select(list(peers), [], [])[0]:
                if not (data := source.recv(65536)):
                    return
                peers[source].sendall(data)


class Cluster(Case):
    @classmethod
    def setUpClass(cls):
        cls.postgres = Postgres(cls)

    def setUp(self):
        self.database = self.postgres.database()
        self.first = Server(self, **self.database).start()
        self.second = Server(self, key_file=str(self.first.key), **self.database).start()

    def test_apply_continues_when_its_server_is_killed(self):
        balancer = self.enterContext(socketserver.ThreadingTCPServer(("127.0.0.1", 0), Failover))
        balancer.ports = [self.first.port, self.second.port]
        threading.Thread(target=balancer.serve_forever).start()
        self.addCleanup(balancer.shutdown)
        source = """resource "terraform_data" "slow" {
              provisioner "local-exec" { command = "touch started; until [ -e go ]; do sleep 0.1; done" }
            }"""
        tofu = Tofu(self, source, **addresses(f"http://127.0.0.1:{balancer.server_address[1]}/state/team/web"))
        rival = Tofu(self, source, **addresses(self.second.url + "/state/team/web"))
        rival("init")
        with ThreadPoolExecutor() as pool:
            applying = pool.submit(tofu.apply)
            try:
                wait_for((tofu.folder / "started").exists)
                self.assertIn('"LOCK"', self.first.kill().log.read_text())
                self.assertIn("already locked", rival("plan", code=1))
            finally:
                (tofu.folder / "go").touch()
            self.assertIn("1 added", applying.result())
        self.assertIn("No changes", rival.apply())
        self.assertEqual(self.first.start().read("team/web"), self.second.read("team/web"))

    def test_contending_clients_lose_no_write_and_share_no_lock(self):
        servers = [self.first, self.second]
        self.first.write("team/web", state(0, []))
        acknowledged = []
        critical_section = threading.Lock()
        stop = threading.Event()

        def client(number):
            def send(*request):
                for attempt in range(200):
                    status, body = servers[(number + attempt) % 2].send(*request)
                    if status:
                        return status, body
                    time.sleep(0.01)
                raise AssertionError("no server responds")

            while not stop.wait(0.02):
                name = f"{number}-{time.monotonic_ns()}"
                status = send("LOCK", "team/web", lock(name))[0]
                if status == 423:
                    continue
                self.assertEqual(status, 200)
                self.assertTrue(critical_section.acquire(blocking=False), "the lock was granted twice")
                names = [*json.loads(send("GET", "team/web")[1])["outputs"]["x"]["value"], name]
                self.assertEqual(send("POST", f"team/web?ID={name}", state(len(names), names))[0], 200)
                acknowledged.append(name)
                critical_section.release()
                # If the reply is lost, another client can take the lock before the retry.
                self.assertIn(send("UNLOCK", "team/web", lock(name))[0], (200, 409))

        with ThreadPoolExecutor(4) as pool:
            clients = [pool.submit(client, number) for number in range(4)]
            try:
                for kill in range(6):
                    goal = len(acknowledged) + 10
                    wait_for(lambda goal=goal: len(acknowledged) >= goal or any(one.done() for one in clients))
                    servers[kill % 2].kill().start()
            finally:
                stop.set()
            for one in clients:
                one.result()
        for server in servers:
            self.assertEqual(server.read("team/web"), state(len(acknowledged), acknowledged))

    def test_database_crash(self):
        self.first.write("team/web", state(1, "plaintext"))
        self.postgres.control("stop")
        try:
            self.first.expect(503, "GET", "team/web")
            self.first.expect(503, "LOCK", "team/web", lock("a"))
            wait_for(lambda: self.first.send("GET", "/health")[0] == 503)
        finally:
            self.postgres.control("start")
        self.assertEqual(self.second.read("team/web"), state(1, "plaintext"))
        wait_for(lambda: self.first.send("GET", "/health")[0] == 200)
        self.assertEqual(self.postgres.sql("SELECT count(*) FROM csis_state_files WHERE bytes LIKE '%plaintext%'"), "0\n")

    def test_a_server_with_other_secrets_cannot_join(self):
        self.assertIn("already uses a key", Server(self, **self.database).cli("serve", code=1))
        self.assertIn("needs the key", Server(self).start().kill().configure(**self.database).cli("serve", code=1))
        self.assertIn("id_secret differs", self.second.kill().configure(id_secret="other").cli("serve", code=1))

    def test_no_server_writes_with_a_retired_key(self):
        self.first.write("team/web", state(1))
        self.first.cli("new-key")
        self.assertIn("only the first key", self.first.kill().start().cli("rekey"))
        self.second.expect(503, "POST", "team/new", state(1))
        new, old = self.first.key.read_text().split()
        self.second.key.touch(0o600)
        self.second.key.write_text(f"{old}\n{new}\n")
        self.second.kill().configure(key_file=str(self.second.key)).start().write("team/web", state(2))
        self.assertIn("was retired", self.second.cli("rekey", code=1))
        self.first.key.write_text(new)
        self.assertEqual(self.first.json("verify"), {"files": 2, "problems": []})

    def test_a_server_left_running_during_a_restore(self):
        identity, recipient = self.identity()
        archive = self.folder() / "states.tar"
        self.first.write("team/web", state(1))
        self.first.configure(backup_recipients=[recipient]).cli("backup", archive)
        self.first.retire_key()
        self.second.kill().start()
        restore = ("restore", archive, "--identity", identity)
        with ThreadPoolExecutor() as pool:
            restoring = pool.submit(self.first.kill().cli, *restore)
            written = []
            while not restoring.done():
                written.append(f"team/new{len(written)}")
                self.second.expect(200, "POST", written[-1], state(1))
            restoring.result()
        for path in ("team/web", *written):
            self.assertEqual(self.second.read(path), state(1))

        stranger = Server(self, **self.database)  # has only the key of the backup
        self.assertIn("needs the key", stranger.cli(*restore, "--state", "team/web", code=1))
        self.assertIn("--key-lost", stranger.cli(*restore, code=1))
        self.assertEqual(self.second.read(written[0]), state(1))
        self.assertEqual(stranger.json(*restore, "--key-lost")["dropped"], sorted(written))
        self.second.await_health("a key is missing")

    def test_migration_in_both_directions(self):
        server = self.first
        server.write("team/web", state(1), state(2))
        server.expect(200, "LOCK", "team/web", lock("held"))
        self.assertIn("stop it first", server.cli("migrate", "--to", "directory", code=1))
        for serial, store in enumerate(["directory", "postgresql", "directory"], 3):
            before = server.json("states"), server.json("versions", "team/web")
            server.kill().cli("migrate", "--to", store)
            self.assertIn("migrated out", server.cli("serve", code=1))
            self.assertIn("already has states", server.cli("migrate", "--to", store, code=1))
            self.second.expect(503 if store == "directory" else 200, "GET", "team/web")
            server.configure(store=store).start()
            self.assertEqual((server.json("states"), server.json("versions", "team/web")), before)
            server.expect(200, "POST", "team/web?ID=held", state(serial))
        self.assertEqual(server.json("verify"), {"files": 6, "problems": []})


if __name__ == "__main__":
    main()
