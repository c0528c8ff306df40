# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A lost data directory, a restore, a retired key and a changed password."""

import shutil

from harness import PASSWORD, Case, Server, lock, main, state, wait_for


class MissingStore(Case):
    def test_new_installation(self):
        """Case empty-backup-overwrites."""
        server = Server(self)
        server.config = server.folder / "new/config.yaml"
        login = {"password": server.json("init", "--port", str(server.port))["password"]}
        with server.config.open("a") as file:
            file.write(f"backup_recipients: [{self.identity()[1]}]\n")
        server.start().write("team/web", state(1), **login)
        archive = server.folder / "states.tar"
        server.cli("backup", archive)
        saved = archive.read_bytes()
        self.assertIn("already exists", server.kill().cli("create-store", code=1))
        shutil.rmtree(server.folder / "new/data")
        for command in (["check"], ["serve"], ["backup", archive]):
            self.assertIn("the store is missing", server.cli(*command, code=1))

        server.cli("create-store")
        server.start().expect(404, "GET", "team/web", **login)
        self.assertIn("backup of another store", server.cli("backup", archive, code=1))
        server.write("team/web", state(1), **login)
        self.assertIn("backup of another store", server.cli("backup", archive, code=1))
        self.assertEqual(archive.read_bytes(), saved)
        notes = server.folder / "notes.txt"
        notes.write_text("mine")
        self.assertIn("cannot be read as a backup", server.cli("backup", notes, code=1))

    def test_a_new_container_without_its_disk(self):
        server = Server(self)
        del server.settings["create_store"]
        self.assertIn("run 'create-store'", server.configure().cli("check", code=1))
        self.assertIn("run 'create-store'", server.cli("serve", code=1))
        server.cli("create-store")
        server.start().write("team/web", state(1))

        (server.kill().folder / "data").rename(server.folder / "unmounted")
        (server.folder / "data").mkdir()
        (server.folder / "config.yaml.in-use").unlink()
        self.assertIn("the store is missing", server.cli("serve", code=1))
        shutil.rmtree(server.folder / "data")
        (server.folder / "unmounted").rename(server.folder / "data")
        self.assertEqual(server.start().read("team/web"), state(1))

    def test_existing_installation(self):
        identity, recipient = self.identity()
        server = Server(self, backup_recipients=[recipient], log="access.log").start()
        server.write("team/web", state(1))
        archive = server.folder / "states.tar"
        server.kill().cli("backup", archive)
        shutil.rmtree(server.folder / "data")
        for evidence in ("config.yaml.in-use", "access.log"):
            for command in ("check", "serve", "serve"):
                self.assertIn(f"{evidence} shows that there was one", server.cli(command, code=1))
            (server.folder / evidence).unlink()

        # A store that was restored continues the one of its backup.
        self.assertIn("an empty one is created", server.start().log.read_text())
        server.kill().cli("restore", archive, "--identity", identity)
        server.cli("backup", archive)


class Recovery(Case):
    def test_a_restore_names_what_the_backup_lacks(self):
        """Case restore-drops-newer-state."""
        server = Server(self, backup_recipients=[self.identity()[1]]).start()
        archive = server.folder / "states.tar"
        server.write("team/web", state(1))
        server.write("team/same", state(1))
        server.cli("backup", archive)
        server.write("team/web", state(2))
        server.write("team/damaged", state(1))
        [damaged] = [one["id"] for one in server.json("states")["states"] if one["path"] == "team/damaged"]
        (server.folder / f"data/store/states/{damaged}.tfstate").write_text("x")
        server.write("team/later", state(1), state(2))
        server.expect(200, "LOCK", "team/later", lock("held"))
        server.write("team/old", state(1), state(2))
        [old] = [one["id"] for one in server.json("states")["states"] if one["path"] == "team/old"]
        version = min((server.folder / "data/store/versions" / old).glob("*.tfstate"))
        version.write_text("x")
        report = server.json("restore", archive, "--dry-run")
        self.assertEqual(report["left_out"], [f"versions/{old}/{version.name}"])
        report["kept"].remove("team/old")
        self.assertEqual((report["reverted"], report["kept"], report["dropped"]), (["team/web"], ["team/later"], ["team/damaged"]))
        self.assertEqual(server.read("team/web"), state(2))

        self.assertIn("team/later: not in the backup, and is kept", server.kill().cli("restore", archive))
        self.assertEqual((server.start().read("team/web"), server.read("team/later")), (state(1), state(2)))
        self.assertEqual(len(server.json("versions", "team/later")["versions"]), 2)
        server.expect(423, "LOCK", "team/later", lock("other"))
        server.expect(500, "GET", "team/damaged")
        self.assertIn("team/later", server.kill().json("restore", archive, "--drop-newer")["dropped"])
        server.start().expect(404, "GET", "team/later")

    def test_a_restore_names_old_and_damaged_locks(self):
        server = Server(self, backup_recipients=[self.identity()[1]]).start()
        archive = server.folder / "states.tar"
        server.expect(200, "LOCK", "team/old", lock("a"))
        server.cli("backup", archive)
        server.cli("unlock", "team/old")
        server.expect(200, "LOCK", "team/web", lock("b"))
        [file] = server.folder.glob("data/store/locks/*.lock")
        file.write_text("x")
        report = server.kill().json("restore", archive)
        server.start().expect(423, "LOCK", "team/web", lock("c"))
        self.assertEqual((report["restored_locks"], report["damaged_locks"]), (["team/old"], ["team/web"]))

    def test_a_file_with_a_retired_key_is_put_back(self):
        server = Server(self).start()
        server.write("team/web", state(1))
        [file] = server.folder.glob("data/store/states/*")
        old = file.read_bytes()
        server.retire_key()
        new = file.read_bytes()
        file.write_bytes(old)
        server.expect(500, "GET", "team/web")
        server.await_health("a key is missing")
        file.write_bytes(new)
        server.await_health("ok")

    def test_a_password_can_be_changed(self):
        """Case password-change-ignored."""
        server = Server(self).start()
        with (server.folder / "users").open("a") as file:
            file.write(server.cli("password", "cd", "--cost", "10", input="second"))
        server.expect(401, "GET", "team/web", password=PASSWORD)
        server.expect(404, "GET", "team/web", password="second")
        self.assertIn("line 1 is ignored", server.cli("check", code=1))
        server.cli("password", "cd", "--cost", "10", "--save", input="third")
        server.expect(401, "GET", "team/web", password="second")
        server.expect(404, "GET", "team/web", password="third")
        server.expect(404, "GET", "team/web", user="workstation-a")
        server.cli("check")

    def test_changes_from_outside_between_quick_writes(self):
        server = Server(self, versions=3).start()
        server.expect(200, "LOCK", "team/web", lock("a"))
        for serial in range(1, 30):
            server.expect(200, "POST", "team/web?ID=a", state(serial))
        wait_for(lambda: len(list(server.folder.glob("data/store/versions/*/*"))) == 3)
        [file] = server.folder.glob("data/store/states/*")
        file.write_bytes(max(server.folder.glob("data/store/versions/*/*")).read_bytes())
        server.expect(200, "POST", "team/web?ID=a", state(29, "again"))
        file.unlink()
        server.expect(500, "POST", "team/web?ID=a", state(30))
        server.cli("unlock", "team/web")
        server.expect(409, "POST", "team/web?ID=a", state(30))


if __name__ == "__main__":
    main()
