# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The store contract, run through HTTP and the command line against both stores."""

import json
import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from harness import LOGIN, Case, Postgres, Server, lock, main, run, state, wait_for

DATA = Path(__file__).parent / "data"
DEPLOYMENT = "project1/example-123e4567-e89b-42d3-a456-426614174000"


class StoreContract:
    def server(self, **settings):
        return Server(self, **(self.store() | settings))

    def test_states_and_locks_survive_a_kill(self):
        server = self.server(versions=2).start()
        server.expect(404, "GET", "team/web")
        server.write("team/web", *(state(serial) for serial in (1, 2, 3, 4, 4)))
        server.expect(409, "POST", "team/web", state(5))
        server.expect(200, "LOCK", "team/web", lock("it's; --"))
        self.assertEqual([v["serial"] for v in server.json("versions", "team/web")["versions"]], ["4", "3", "2"])
        server.kill().start()
        self.assertEqual(server.read("team/web"), state(4))
        # Old versions are deleted in the background, so the kill can leave one more.
        self.assertEqual([v["serial"] for v in server.json("versions", "team/web")["versions"]][:3], ["4", "3", "2"])
        server.expect(200, "LOCK", "team/web", lock("it's; --"))
        server.expect(423, "LOCK", "team/web", lock("other"))
        server.expect(423, "POST", "team/web?ID=other", state(5))
        server.expect(423, "DELETE", "team/web")
        server.expect(409, "UNLOCK", "team/web", lock("other"))
        self.assertEqual(server.json("unlock", "team/web")["released"]["id"], "it's; --")
        server.expect(200, "LOCK", "team/web", lock("b"))
        server.expect(409, "POST", "team/web?ID=b", state(1))
        server.cli("accept", "team/web")
        server.expect(200, "POST", "team/web?ID=b", state(1))

    def test_one_of_many_gets_the_lock(self):
        server = self.server().start()
        with ThreadPoolExecutor(20) as pool:
            statuses = pool.map(lambda n: server.send("LOCK", "team/web", lock(str(n)))[0], range(20))
        self.assertEqual(sorted(statuses), [200] + [423] * 19)

    def test_no_form_of_force_unlock_deletes_a_state(self):
        server = self.server().start()
        server.write("team/web", state(1))
        terraform = {"Content-MD5": "1B2M2Y8AsgTpgAmY7PhCfg=="}
        server.expect(200, "LOCK", "team/web", lock("a"))
        server.expect(200, "DELETE", "team/web", headers=terraform)
        server.expect(200, "DELETE", "team/web", headers=terraform)
        server.expect(409, "DELETE", "team/web", lock("unknown"))
        server.expect(409, "DELETE", "team/web")  # OpenTofu 1.8 and 1.9
        server.expect(200, "DELETE", "team/web/lock")
        self.assertEqual(server.read("team/web"), state(1))
        server.expect(200, "DELETE", "team/web?purge=true")
        server.expect(404, "GET", "team/web")

    def test_write_without_lock_can_require_locks_everywhere(self):
        self.server(write_without_lock=[]).start().expect(409, "POST", "team/new", state(1))

    def test_no_other_path_reaches_a_state(self):
        rules = [{"users": ["cd"], "all": ["<name>/prod-web"]}, {"users": ["operator"], "all": ["<path>/web"]}]
        server = self.server(access=rules).start()

        def check_isolation():
            for method, target, body in [
                ("LOCK", "team-prod/web", lock("x")),
                ("POST", "team-prod/web/lock", lock("x")),
                ("DELETE", "team-prod/web/lock", None),
                ("DELETE", "team-prod/web", None),
                ("PUT", "team-prod/web", state(9)),
                ("PUT", "team-prod/web?ID=mine", state(9)),
                ("GET", "/api/v1/versions/team-prod/web", None),
                ("GET", "/api/v1/diff/team-prod/web", None),
                ("POST", "/api/v1/unlock/team-prod/web?ID=mine", None),
                ("POST", "/api/v1/rollback/team-prod/web?version=1&latest_at=x", None),
            ]:
                self.assertIn(b"same ID", server.expect(409, method, target, body, user="operator"))
            server.expect(404, "GET", "team/prod/web", user="operator")
            server.expect(200, "DELETE", "team/prod/web/lock", user="operator")
            self.assertEqual(json.loads(server.read("/api/v1/states", user="operator")), {"states": []})

        server.expect(200, "LOCK", "team/prod-web", lock("mine"))
        check_isolation()
        server.expect(200, "POST", "team/prod-web?ID=mine", state(1))
        check_isolation()
        server.expect(200, "UNLOCK", "team/prod-web", lock("mine"))
        server.expect(200, "DELETE", "team/prod-web")
        check_isolation()

    def test_api_and_metrics_obey_access_rules(self):
        server = self.server().start()
        server.write(DEPLOYMENT, state(1), state(2), user="operator")
        for method, name in [("GET", "versions"), ("GET", "diff"), ("POST", "rollback"), ("POST", "unlock")]:
            server.expect(403, method, f"/api/v1/{name}/{DEPLOYMENT}")
        server.expect(403, "POST", DEPLOYMENT + "/lock", lock("a"))
        server.expect(403, "GET", DEPLOYMENT + "/nested")
        server.expect(401, "GET", "/api/v1/states", password="wrong")
        server.expect(401, "GET", "/metrics", password="wrong")
        metrics = server.read("/metrics").decode()
        self.assertIn('csis_state_requests_total{route="write",code="200"} 2\n', metrics)
        self.assertIn('csis_state_request_duration_seconds_bucket{route="write",le="+Inf"} 2\n', metrics)
        self.assertIn("csis_state_store_up 1\n", metrics)
        self.assertNotIn("project1", metrics)
        server.expect(200, "LOCK", "team/web", lock("a"))
        server.expect(409, "POST", "/api/v1/unlock/team/web?ID=earlier")
        server.kill().configure(force_unlock=False).start()
        server.expect(403, "POST", "/api/v1/unlock/team/web?ID=a")

    def test_rollback_and_undelete(self):
        server = self.server().start()
        exact = {"serial": 1, "large": 2**63 + 1}
        server.write("team/web", state(1, exact), state(9, "new"))
        server.read("team/web")
        server.cli("new-key")  # which the running server does not know
        server.expect(200, "LOCK", "team/web", lock("a"))
        self.assertIn("is locked", server.cli("rollback", "team/web", "1", code=1))
        server.cli("unlock", "team/web")
        self.assertIn("has no version", server.cli("rollback", "team/web", "../x", code=1))
        self.assertIn("is not deleted", server.cli("undelete", "team/web", code=1))
        server.cli("rollback", "team/web", "1")
        self.assertEqual(server.read("team/web"), state(10, exact))
        self.assertEqual(server.cli("show", "team/web", "previous").encode(), state(9, "new"))
        server.expect(200, "DELETE", "team/web")
        self.assertEqual(server.cli("states"), "")
        self.assertTrue(server.json("states", "--deleted")["states"][0]["deleted"])
        server.cli("undelete", "team/web")
        self.assertEqual(server.read("team/web"), state(10, exact))

    def test_client_encrypted_states_roll_back_unchanged(self):
        server = self.server().start()
        states = [json.dumps({"serial": n, "encrypted_data": "eA==", "encryption_version": "v0"}).encode() for n in (1, 2)]
        server.write("team/web", *states)
        self.assertIn("client encrypted", server.cli("diff", "team/web", code=1))
        server.cli("rollback", "team/web", "previous")
        self.assertEqual(server.read("team/web"), states[0])

    def test_verify_finds_damage_and_rollback_repairs_it(self):
        server = self.server().start()
        server.write("team/web", state(1), state(2, "b"))
        self.assertEqual(server.json("verify"), {"files": 2, "problems": []})
        self.damage_states(server)
        server.expect(500, "GET", "team/web")
        self.assertIn("is damaged", server.json("verify", code=1)["problems"][0]["message"])
        server.cli("rollback", "team/web", "previous")
        self.assertEqual(server.read("team/web"), state(3))
        server.configure(backup_recipients=[self.identity()[1]])
        archive = self.folder() / "states.tar"
        self.assertIn("the store is damaged", server.cli("backup", archive, code=1))  # now in an earlier version
        self.assertFalse(archive.exists())
        self.assertEqual(len(server.json("verify", "--quarantine")["quarantined"]), 1)
        server.cli("backup", archive)

    def test_lost_state_is_not_empty(self):
        """Case lost-store-looks-empty (a)."""
        server = self.server(backup_recipients=[self.identity()[1]]).start()
        server.write("team/web", state(1), state(2, "b"))
        server.write("team/once", state(1))
        server.read("team/web")
        self.lose_states(server)
        for _ in range(2):
            for path in ("team/web", "team/once"):
                server.expect(500, "GET", path)
            server.expect(404, "GET", "team/new")
            server.kill().start()
        self.assertIn("team/once is missing but was never deleted", server.log.read_text())
        for command in (["verify"], ["check"], ["backup", server.folder / "states.tar"]):
            self.assertIn("never deleted", server.cli(*command, code=1))
        self.assertEqual([one["lost"] for one in server.json("states")["states"]], [True, True])
        server.expect(200, "LOCK", "team/once", lock("a"))
        server.expect(500, "POST", "team/once?ID=a", state(1))
        server.cli("unlock", "team/once")
        for status in (200, 400):  # as Studio sends it
            server.expect(status, "POST", "/api/v1/rollback/team/web?version=1&latest_at=")
        self.assertEqual(server.read("team/web"), state(3))
        server.expect(200, "DELETE", "team/once")
        server.expect(404, "GET", "team/once")
        server.cli("check")

    def test_lost_store_is_not_empty(self):
        """Case lost-store-looks-empty (b) and (c)."""
        server = self.server(backup_recipients=[self.identity()[1]])
        server.cli("check")
        self.assertFalse(self.has_store(server) or (server.folder / "data").exists())
        self.assertIn("run 'create-store'", server.configure(create_store=False).cli("serve", code=1))
        server.configure(create_store=True).start().write("team/web", state(1))
        server.cli("backup", server.folder / "states.tar")
        self.lose_store(server)
        for command in ("check", "verify", "states"):
            self.assertIn("missing or was replaced", server.cli(command, code=1))
        server.expect(503, "GET", "team/web")
        server.expect(503, "LOCK", "team/web", lock("a"))
        server.await_health("the store is missing")
        self.assertIn("missing or was replaced", server.kill().cli("serve", code=1))
        self.assertFalse(self.has_store(server))
        server.cli("restore", server.folder / "states.tar")
        self.assertEqual(server.start().read("team/web"), state(1))
        self.empty_store(server)
        server.expect(503, "GET", "team/web")
        self.assertIn("missing or was replaced", server.kill().cli("serve", code=1))
        (server.folder / "data/store.id").unlink()
        server.start().expect(404, "GET", "team/web")

    def backed_up(self, *paths, **settings):
        """Returns a running server with serial 1 of each state, and its backup."""
        self.identity_file, recipient = self.identity()
        server = self.server(backup_recipients=[recipient], **settings).start()
        for path in paths:
            server.write(path, state(1))
        server.cli("backup", server.folder / "states.tar")
        return server, server.folder / "states.tar"

    def test_a_damaged_backup_replaces_nothing(self):
        """Case damaged-backup-overwrites."""
        for harm in (self.lose_states, self.damage_states):
            server, archive = self.backed_up("team/a")
            saved = archive.read_bytes()
            harm(server)
            server.write("team/b", state(1))
            self.assertIn("--allow-damaged", server.cli("backup", archive, code=1))
            self.assertIn("choose a new file", server.cli("backup", archive, "--allow-damaged", code=1))
            self.assertEqual(archive.read_bytes(), saved)
            damaged = server.folder / "damaged.tar"
            server.cli("backup", damaged, "--allow-damaged")
            self.assertEqual(server.kill().json("restore", archive)["repaired"], ["team/a"])
            self.assertIn("no readable state team/a", server.cli("restore", damaged, "--state", "team/a", code=1))
            report = server.json("restore", damaged, "--drop-newer")
            self.assertEqual((report["kept"], len(report["damaged"])), (["team/a"], 1))
            self.assertEqual(server.start().read("team/a"), state(1))

    def test_a_restore_keeps_newer_versions_and_locks(self):
        """Case restore-reverts-healthy-states, with a key that was retired after the backup."""
        server, archive = self.backed_up("team/a", "team/b", "team/gone", versions=2)
        server.write("team/b", state(2, "two"), state(3, "three"))
        server.write("team/brief", state(7))
        for path in ("team/gone", "team/brief"):
            server.expect(200, "DELETE", path)
        for path in ("team/a", "team/unwritten"):
            server.expect(200, "LOCK", path, lock("held"))
        server.retire_key()
        key = server.key.read_text()
        restore = ("restore", archive, "--identity", self.identity_file)
        preview = server.cli(*restore, "--dry-run").splitlines()
        report = server.json(*restore, "--dry-run")
        self.assertEqual(server.kill().cli(*restore).splitlines()[:-1], preview[:-1])
        self.assertEqual(server.serials("team/b"), ["1", "3", "2"])
        named = {"reverted": ["team/b"], "revived": ["team/gone"], "kept_locks": ["team/a", "team/unwritten"]}
        self.assertEqual({name: paths for name, paths in report.items() if paths}, named)
        self.assertEqual([line.split(":")[0] for line in preview[:-1]], ["team/b", "team/gone", "team/a", "team/unwritten"])
        server.cli(*restore)
        server.key.write_text(key)
        self.assertEqual(server.start().read("team/gone"), state(1))
        for path in named["kept_locks"]:
            server.expect(423, "LOCK", path, lock("other"))
            server.expect(200, "POST", path + "?ID=held", state(2))
        server.cli("undelete", "team/brief")
        self.assertEqual(server.read("team/brief"), state(7))
        server.write("team/b", *(state(serial) for serial in range(11, 16)))
        wait_for(lambda: server.serials("team/b") == ["15", "14", "13", "3", "2"])
        server.cli("rollback", "team/b", "3")
        self.assertEqual(server.read("team/b"), state(16, "three"))
        server.cli("verify")

    def test_one_state_can_be_restored(self):
        server, archive = self.backed_up("team/a-x", "team/b", "team/damaged", "team/gone", versions=0)
        for path in ("team/b", "team/gone"):
            server.expect(200, "DELETE", path)
        self.damage_states(server)
        server.write("team/b", state(3))
        server.expect(200, "LOCK", "team/b", lock("held"))
        server.cli("accept", "team/b")
        for path in ("team/typo", "team-a/x"):
            self.assertIn(f"no readable state {path}", server.cli("restore", archive, "--state", path, code=1))
        self.assertIn("not a valid state path", server.cli("restore", archive, "--state", "", code=1))
        restore = ("restore", archive, "--state", "team/a-x")
        server.cli(*restore, "--drop-newer", code=2)
        report = server.kill().json(*restore)
        self.assertEqual((report["repaired"], report["reverted"], len(report["left_out"])), (["team/a-x"], [], 1))
        self.assertEqual((server.start().read("team/a-x"), server.read("team/b")), (state(1), state(3)))
        server.expect(404, "GET", "team/gone")
        server.expect(500, "GET", "team/damaged")
        server.expect(200, "POST", "team/b?ID=held", state(2))
        server.kill().cli("restore", archive, "--state", "team/b", "--state", "team/damaged")
        self.assertEqual(server.serials("team/b"), ["1", "2"])
        server.cli("verify")
        server.start().expect(200, "DELETE", "team/a-x")
        server.write("team-a/x", state(5))
        self.assertIn("same ID", server.kill().cli("restore", archive, code=1))
        self.assertEqual(server.serials("team-a/x"), ["5"])
        self.lose_store(server)  # the other states would look new
        self.assertIn("without --state", server.cli(*restore, code=1))

    def test_wrong_id_secret(self):
        """Case restore-id-secret."""
        identity, recipient = self.identity()
        server = self.server(id_secret="legacy-password", backup_recipients=[recipient]).start()
        server.write("team/web", state(1))
        server.cli("backup", server.folder / "states.tar")
        server.kill().configure(id_secret="other")
        for command in ("serve", "check", "verify"):
            self.assertIn("id_secret", server.cli(command, code=1))
        other = self.server()
        restore = ("restore", server.folder / "states.tar", "--identity", identity)
        self.assertIn("different id_secret", other.cli(*restore, code=1))
        self.assertFalse(self.has_store(other) or other.key.exists())
        other.configure(id_secret="legacy-password").cli(*restore)
        self.assertIn("different id_secret", other.configure(id_secret="other").cli("serve", code=1))
        self.assertEqual(other.configure(id_secret="legacy-password").start().read("team/web"), state(1))

    def test_numbers_of_any_size(self):
        """Case big-integer."""
        server = self.server().start()
        numbers = [2**64 - 1, 2**64, 2**72, -(2**63) - 1, 10**400, "0.10000000000000000000001", f"{10**400}.5"]
        for serial, number in enumerate(map(str, numbers), 1):
            body = state(serial, "NUMBER").replace(b'"NUMBER"', number.encode())
            server.write("team/web", body)
            self.assertEqual(server.read("team/web"), body)
            server.cli("publish", server.url + "/state/team/web", "--output", "x", env=LOGIN)
            self.assertIn(f'"value": {number}\n'.encode(), server.read("team/web-addresses"))
        self.assertEqual(server.cli("diff", "team/web", "1", "2"), f"~ output.x.value: {2**64 - 1} -> {2**64}\n")
        server.cli("rollback", "team/web", "3")
        self.assertEqual(server.read("team/web"), state(8, 2**72))
        server.cli("verify")
        server.expect(400, "POST", "team/new", state(1, 2**72)[:-1])

    def test_unlock_is_safe_to_repeat(self):
        """Case protocol-retries (c)."""
        server = self.server().start()
        for method, name in [("LOCK", "a"), ("UNLOCK", "a"), ("LOCK", "b"), ("UNLOCK", "a")]:
            server.expect(200, method, "team/web", lock(name))
        self.assertEqual(json.loads(server.expect(423, "LOCK", "team/web", lock("c")))["ID"], "b")

    def test_commands_are_audited(self):
        """Case audit-gaps."""
        server = self.server().start()
        server.write("team/web", state(1), state(2))
        server.expect(200, "LOCK", "team/web", lock("a"))
        ada = {"SUDO_USER": "ada"}
        server.cli("rollback", "team/web", "1", env=ada, code=1)
        for command in (["unlock", "team/web"], ["rollback", "team/web", "1"], ["accept", "team/web"], ["new-key"]):
            server.cli(*command, env=ada)
        wait_for(lambda: server.records(command="new-key"))
        found = [(one["command"], one["exit"], one.get("path")) for one in server.records(by="local:ada")]
        web = [("rollback", 1), ("unlock", 0), ("rollback", 0), ("accept", 0)]
        self.assertEqual(found, [*((*one, "team/web") for one in web), ("new-key", 0, None)])
        self.assertIn("ci@runner", server.records(command="unlock")[0]["note"])
        server.configure(log="access.log").cli("accept", "team/web")
        self.assertEqual(json.loads((server.folder / "access.log").read_text())["command"], "accept")

    def old_node(self, release="0.1.0"):
        folder = self.folder()
        run("tar", "-xzf", DATA / f"node-{release}.tar.gz", "--no-same-owner", "-C", folder)
        return folder

    def check_old_contents(self, server, files=7):
        self.assertEqual(server.json("verify"), {"files": files, "problems": []})
        self.assertEqual(server.read("team/prod-web"), state(3, "three"))
        self.assertEqual(server.cli("diff", "team/prod-web", "1", "2"), '~ output.x.value: "one" -> "two"\n')
        self.assertEqual(server.read("team/lock"), state(1))
        for path in ("team/prod-web", "team/unwritten"):
            server.expect(423, "LOCK", path, lock("other"))
            server.expect(200, "POST", path + "?ID=held", state(4))
        server.cli("undelete", "team/deleted")
        self.assertEqual(server.read("team/deleted"), state(7))

    def check_contents_of_9d67bf1(self, server):
        self.check_old_contents(server, files=8)
        self.assertEqual(server.read("live/prod/eu/vpc"), state(1, "nested"))
        server.expect(409, "DELETE", "live/prod/eu/vpc")  # its clients unlock with DELETE
        self.lose_states(server)
        server.expect(500, "GET", "team/lock")

    def test_data_of_9d67bf1(self):
        server = self.server()
        self.install(server, self.old_node("9d67bf1"))
        server.cli("check")
        self.check_contents_of_9d67bf1(server.start())

    def test_backup_of_9d67bf1(self):
        old = self.old_node("9d67bf1")
        restore = ("restore", old / "backup.tar", "--identity", old / "identity")
        server = self.server(id_secret="other")
        self.assertIn("different id_secret", server.cli(*restore, code=1))
        server.configure(id_secret="fake-secret").cli(*restore)
        self.check_contents_of_9d67bf1(server.start())

    def test_data_of_version_0_1_0(self):
        server = self.server()
        shutil.copytree(self.old_node() / "data", server.folder / "data")
        if "postgresql" in server.settings:
            self.assertIn("migrate --to postgresql", server.cli("serve", code=1))
            server.cli("migrate", "--to", "postgresql")
        self.check_old_contents(server.start())
        self.lose_states(server)
        server.expect(500, "GET", "team/lock")

    def test_backup_of_version_0_1_0(self):
        old = self.old_node()
        server = self.server(backup_recipients=[self.identity()[1]]).start()
        server.write("team/replaced", state(1))
        server.cli("backup", old / "new.tar")
        restored = server.kill().json("restore", old / "backup.tar", "--identity", old / "identity", "--drop-newer")
        self.assertEqual(len(list(Path(restored["previous"]).glob("states/*"))), 1)
        self.check_old_contents(server.start())
        server.kill().cli("restore", old / "new.tar", "--drop-newer")
        self.assertEqual(server.start().read("team/replaced"), state(1))
        server.expect(404, "GET", "team/lock")

    def test_data_and_backup_of_855d8ee(self):
        self.check_data_and_backup(self.old_node("855d8ee"))

    def test_data_and_backup_of_5142754(self):
        self.check_data_and_backup(self.old_node("5142754"))

    def test_data_and_backup_of_8ff8158(self):
        self.check_data_and_backup(self.old_node("8ff8158"))

    def test_data_and_backup_of_d0dd0d0d(self):
        self.check_data_and_backup(self.old_node("d0dd0d0d"))

    def check_data_and_backup(self, old):
        server = self.server(backup_recipients=[self.identity()[1]])
        shutil.copytree(old / "data", server.folder / "data")
        if "postgresql" in server.settings:
            server.cli("migrate", "--to", "postgresql")
        self.check_contents_of_9d67bf1(server.start())
        server.kill().cli("restore", old / "backup.tar", "--drop-newer")
        server.cli("backup", old / "backup.tar")
        self.check_contents_of_9d67bf1(server.start())

    def test_an_old_key_can_be_retired(self):
        """Case old-key-cannot-retire."""
        server = self.server().start()
        server.write("team/web", state(1), state(2))
        server.write("team/deleted", state(7))
        server.expect(200, "DELETE", "team/deleted")
        versions = server.json("versions", "team/web")
        server.cli("new-key")
        self.assertIn("restart it first", server.cli("rekey", code=1))
        self.assertEqual(server.kill().start().json("rekey"), {"files": 3, "problems": []})
        self.assertEqual(server.json("rekey")["files"], 0)
        server.key.write_text(server.key.read_text().splitlines()[0])
        self.assertEqual(server.kill().start().read("team/web"), state(2))
        self.assertEqual(server.json("verify"), {"files": 3, "problems": []})
        self.assertEqual(server.json("versions", "team/web"), versions)


class DirectoryStore(StoreContract, Case):
    def store(self):
        return {}

    def damage_states(self, server):
        for file in server.folder.glob("data/store/states/*"):
            file.write_bytes(file.read_bytes() + b"x")

    def lose_states(self, server):
        for file in server.folder.glob("data/store/states/*"):
            file.unlink()

    def lose_store(self, server):
        (server.folder / "data/store").rename(server.folder / "moved")

    def empty_store(self, server):
        for file in server.folder.glob("data/store/*/*"):
            file.unlink()

    def has_store(self, server):
        return (server.folder / "data/store").exists()

    def install(self, server, old):
        shutil.copytree(old / "data", server.folder / "data")

    def test_store_lost_before_the_upgrade(self):
        server = self.server()
        self.install(server, self.old_node())
        self.lose_store(server)
        self.assertIn("missing or was replaced", server.cli("serve", code=1))

    def test_each_serial_is_stored_once(self):
        """Case duplicate-versions. A link simulates the kill; test_load.py sends real ones."""
        server = self.server()
        self.install(server, self.old_node("9d67bf1"))
        [first] = server.folder.glob("data/store/versions/*/*-1.tfstate")
        first.with_name("0000000000000001-1.tfstate").hardlink_to(first)
        current = server.folder / f"data/store/states/{first.parent.name}.tfstate"
        first.with_name("9000000000000000-3.tfstate").hardlink_to(current)

        server.start()
        self.assertEqual(server.serials("team/prod-web"), ["3", "2", "1"])
        server.expect(200, "POST", "team/prod-web?ID=held", state(4))
        self.assertEqual(server.serials("team/prod-web"), ["4", "3", "2", "1"])
        self.assertEqual(len(list(first.parent.iterdir())), 3)


class PostgresStore(StoreContract, Case):
    @classmethod
    def setUpClass(cls):
        cls.postgres = Postgres(cls)

    def store(self):
        return self.postgres.database()

    def damage_states(self, _server):
        self.postgres.sql("UPDATE csis_state_files SET bytes = bytes || 'x' WHERE name LIKE 'states/%'")

    def lose_states(self, _server):
        self.postgres.sql("DELETE FROM csis_state_files WHERE name LIKE 'states/%'")

    def lose_store(self, _server):
        self.postgres.sql("DROP TABLE csis_state_files")

    def empty_store(self, _server):
        self.postgres.sql("TRUNCATE csis_state_files")

    def has_store(self, _server):
        return self.postgres.sql("SELECT to_regclass('csis_state_files') IS NOT NULL") == "t\n"

    def install(self, server, old):
        self.postgres.sql((old / "postgresql.sql").read_text())
        server.configure(key_file=str(old / "postgresql.key"))


if __name__ == "__main__":
    main()
