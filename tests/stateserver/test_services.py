# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Vault (real), the backup bucket (emulated), and files as systemd and a SPIFFE helper write them (simulated)."""

import os
import shutil
import ssl
from pathlib import Path

from harness import LOGIN, PROGRAM, Case, Server, Vault, free_port, lock, main, request, state, wait_for

ADDRESSES = "project1/example-hosting-provider-addresses"
SECRET = "secret/data/terraform-backend-operator/password"


class VaultPassword(Case):
    def test_generation_rotation_and_outage(self):
        vault = Vault(self)
        servers = [Server(self, vault=vault.settings).start() for _ in range(2)]
        server = servers[0]
        server.write(ADDRESSES, state(1))  # Vault is not running yet
        server.expect(401, "GET", ADDRESSES, user="operator")  # the hash in the password file has no effect

        def adopted_password(version):
            wait_for(lambda: vault.call("GET", SECRET))
            password = vault.call("GET", SECRET)["data"]["data"]["password"]
            wait_for(lambda: [s.send("GET", ADDRESSES, None, "operator", password)[0] for s in servers] == [200, 404])
            self.assertEqual(vault.call("GET", SECRET)["data"]["metadata"]["version"], version)
            return password

        vault.start()
        generated = adopted_password(1)
        self.assertEqual(len(generated), 32)
        vault.call("POST", SECRET, {"data": {"password": "rotated"}})
        self.assertEqual(adopted_password(2), "rotated")
        server.expect(401, "GET", ADDRESSES, user="operator", password=generated)
        vault.call("DELETE", SECRET)
        password = adopted_password(3)

        vault.process.kill()
        wait_for(lambda: b"csis_state_vault_up 0" in server.read("/metrics"))
        server.read(ADDRESSES, user="operator", password=password)
        for secret in (generated, password, vault.token.read_text()):
            self.assertNotIn(secret, server.log.read_text())
        server.kill().start().read(ADDRESSES, user="workstation-a")
        server.expect(401, "GET", ADDRESSES, user="operator", password=password)


class BucketBackup(Case):
    def setUp(self):
        python = os.environ.get("CSIS_SANDBOX_PYTHON")
        if not python:
            self.skipTest("CSIS_SANDBOX_PYTHON is not set")
        self.port = free_port()
        self.quota = self.folder() / "quota"
        command = [python, Path(__file__).with_name("s3emulator.py"), str(self.port), self.quota]
        self.spawn(command, self.quota.with_name("log"), {"MOTO_S3_DEFAULT_MAX_KEYS": "2"})
        wait_for(lambda: self.s3("PUT", "")[0] == 200)
        self.identity_file, recipient = self.identity()
        self.bucket = {"endpoint": f"http://127.0.0.1:{self.port}", "name": "backups", "prefix": "prod/", "keep": 2}
        self.settings = {"backup_bucket": self.bucket, "backup_recipients": [recipient]}

    def s3(self, method, target):
        return request(self.port, method, "/backups" + target, headers={"X-Test": "1"})

    def test_retention_and_restore_drill(self):
        keys = {"AWS_ACCESS_KEY_ID": "bucket-key", "AWS_SECRET_ACCESS_KEY": "bucket-secret"}
        server = Server(self, **self.settings).start()
        self.s3("PUT", "/prod/csis-state-0-notes.txt")
        self.assertIn("no states", server.cli("backup", "--bucket", env=keys, code=1))
        large = state(3, "x" * (17 << 20))  # two parts
        names = []
        for body in (state(1), state(2), large):
            server.write("team/web", body)
            server.expect(200, "LOCK", "team/held", lock("held"))
            names.append(server.json("backup", "--bucket", env=keys)["backup"])
        self.quota.touch()
        self.assertIn("QuotaExceeded", server.cli("backup", "--bucket", env=keys, code=1))
        self.assertNotIn(b"<UploadId>", self.s3("GET", "?uploads")[1])
        self.assertIn("SignatureDoesNotMatch", server.cli("backups", env=keys | {"AWS_SECRET_ACCESS_KEY": "x"}, code=1))
        self.assertEqual(server.json("backups", env=keys)["backups"], names[1:])
        self.assertIn(b"notes.txt", self.s3("GET", "?list-type=2")[1])

        other = Server(self, **self.settings).start()
        other.write("team/own", state(1))
        self.assertIn("backup of another store", other.cli("backup", "--bucket", env=keys, code=1))
        self.assertIn("needs the key", other.cli("restore", "--bucket", "latest", env=keys, code=1))
        self.assertEqual(other.read("team/own"), state(1))
        other.kill().cli("restore", "--bucket", "latest", "--identity", self.identity_file, env=keys)
        self.assertTrue(other.start().read("team/web") == large)
        self.assertEqual(other.json("verify"), {"files": 5, "problems": []})
        self.assertEqual(other.read("team/own"), state(1))
        other.expect(423, "LOCK", "team/held", lock("other"))
        other.kill().cli("restore", "--bucket", names[1], env=keys)
        self.assertEqual(other.start().read("team/web"), state(2))
        self.assertEqual(other.serials("team/web"), ["2", "3", "1"])
        self.quota.unlink()  # the large state is still a version
        other.cli("backup", "--bucket", env=keys)

    def test_interrupted_and_damaged_backups(self):
        """Cases interrupted-backup, protocol-retries (b) and backup-of-damaged-store."""
        keys = {"AWS_ACCESS_KEY_ID": "bucket-key", "AWS_SECRET_ACCESS_KEY": "bucket-secret"}
        server = Server(self, versions=0, **self.settings).start()
        server.write("team/web", state(1, "x" * (17 << 20)))
        self.quota.with_suffix(".hang").touch()
        backup = self.spawn([PROGRAM, "-c", server.config, "backup", "--bucket"], server.folder / "backup.log", keys)
        wait_for(lambda: any(note.read_text() for note in server.folder.glob("data/unfinished-upload-*")))
        server.write("team/web", state(2))
        names = [server.json("backup", "--bucket", env=keys)["backup"]]  # leaves the running one alone
        backup.terminate()
        backup.wait()
        self.assertEqual(len(list(server.folder.glob("data/archive-*"))), 1)
        self.assertIn(b"<UploadId>", self.s3("GET", "?uploads")[1])

        self.quota.with_suffix(".error").touch()
        names.append(server.json("backup", "--bucket", env=keys)["backup"])
        self.assertFalse(self.quota.with_suffix(".error").exists())
        self.assertEqual([*server.folder.glob("data/archive-*"), *server.folder.glob("data/unfinished-*")], [])
        self.assertNotIn(b"<UploadId>", self.s3("GET", "?uploads")[1])

        [file] = server.folder.glob("data/store/states/*")
        file.write_bytes(file.read_bytes()[:-1])
        for _ in range(2):
            self.assertIn("the store is damaged", server.cli("backup", "--bucket", env=keys, code=1))
        self.assertEqual(server.json("backups", env=keys)["backups"], names)
        names.append(server.json("backup", "--bucket", "--allow-damaged", env=keys)["backup"])
        self.assertEqual(server.json("backups", env=keys)["backups"], names)

    def test_profile_and_page_tokens(self):
        config = self.folder() / "config"
        keys = '{"Version": 1, "AccessKeyId": "bucket-key", "SecretAccessKey": "bucket-secret"}'
        config.write_text(f"[profile backup]\ncredential_process = /bin/echo '{keys}'\nendpoint_url = {self.bucket.pop('endpoint')}\n")
        env = {"AWS_CONFIG_FILE": str(config), "AWS_PROFILE": "backup", "AWS_EC2_METADATA_DISABLED": "true"}
        server = Server(self, **self.settings).start()
        server.write("team/web", state(1))
        for name in "abc":  # the emulator's page token is the last key
            self.s3("PUT", f"/prod/csis-state-0%2B{name}")
        name = server.json("backup", "--bucket", env=env)["backup"]
        self.assertEqual(server.json("backups", env=env)["backups"], [name])

    def test_access_key_from_vault(self):
        vault = Vault(self)
        self.bucket["vault_path"] = "backup"
        server = Server(self, vault=vault.settings | {"user": ""}, **self.settings).start()
        server.write("team/web", state(1))
        self.assertIn("from Vault", server.cli("backup", "--bucket", code=1))
        keys = {"access_key_id": "bucket-key", "secret_access_key": "bucket-secret"}
        vault.start().call("POST", "secret/data/backup", {"data": keys})
        name = server.json("backup", "--bucket")["backup"]
        self.assertEqual(server.json("backups")["backups"], [name])
        self.assertIsNone(vault.call("GET", SECRET))


class Credentials(Case):
    def test_key_as_systemd_credential(self):
        self.assertIn("LoadCredential=", Server(self, key_credential="state.key").cli("serve", code=1))
        server = Server(self).start()
        server.write("team/web", state(1))
        credential = server.key.rename(self.folder() / "state.key")
        credential.chmod(0o440)
        env = {"CREDENTIALS_DIRECTORY": str(credential.parent)}
        server.kill().configure(key_credential="state.key").start(env)
        self.assertEqual(server.read("team/web"), state(1))
        self.assertFalse(server.key.exists())
        credential.chmod(0o444)
        self.assertIn("other users can read", server.kill().cli("serve", env=env, code=1))

    def test_spiffe_ids_and_rotation(self):
        server = Server(self)
        ci = "URI:spiffe://example.org/ci"

        def rotate():
            authority = self.certificate()
            svid = self.certificate(authority, "URI:spiffe://example.org/state,IP:127.0.0.1")
            shutil.copytree(svid, server.folder, dirs_exist_ok=True)
            shutil.copy(authority / "cert.pem", server.folder / "bundle.pem")
            return authority

        def connects(client):
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            tls.load_verify_locations(server.folder / "bundle.pem")
            tls.load_cert_chain(client / "cert.pem", client / "key.pem")
            return request(server.port, "GET", "/health", tls=tls)[0] == 200

        old = rotate()
        listen = {"port": server.port, "certificate": "cert.pem", "key": "key.pem", "client_ca": "bundle.pem"}
        listen["client_spiffe_ids"] = ["spiffe://example.org/ci", "spiffe://partner.test"]
        server.configure(listen=[listen]).start()
        for names, allowed in [
            (ci, True),
            ("URI:spiffe://partner.test/any", True),
            (ci + "/child", False),
            ("URI:spiffe://partner.test.other/any", False),
            (ci + ",URI:spiffe://example.org/second", False),
            ("DNS:example.org", False),
        ]:
            self.assertEqual(connects(self.certificate(old, names)), allowed, names)
        renewed = self.certificate(rotate(), ci)
        wait_for(lambda: connects(renewed))
        self.assertFalse(connects(self.certificate(old, ci)))

        env = LOGIN | {
            "TF_HTTP_ADDRESS": f"https://127.0.0.1:{server.port}/state/team/web",
            "TF_HTTP_CLIENT_CERTIFICATE_PEM": (renewed / "cert.pem").read_text(),
            "TF_HTTP_CLIENT_PRIVATE_KEY_PEM": (renewed / "key.pem").read_text(),
        }
        publish = ("publish", "--output", "x", "--from", "-")
        values = '{"x": {"value": 1, "type": "number"}}'
        self.assertIn("certificate", server.cli(*publish, env=env, input=values, code=1))
        env["TF_HTTP_CLIENT_CA_CERTIFICATE_PEM"] = (server.folder / "bundle.pem").read_text()
        self.assertTrue(server.json(*publish, env=env, input=values)["changed"])


if __name__ == "__main__":
    main()
