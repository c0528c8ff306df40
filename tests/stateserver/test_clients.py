# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The real OpenTofu, with the backend settings that people use."""

import json

from harness import LOGIN, PASSWORD, Case, Server, Tofu, addresses, lock, main


class Clients(Case):
    def setUp(self):
        self.server = Server(self).start()
        self.base = self.server.url + "/state/"

    def test_methods_and_addresses(self):
        for path, update, acquire, lock_suffix, release, unlock_suffix in [
            ("team/delete", "POST", "LOCK", "", "DELETE", ""),
            ("team/put", "PUT", "POST", "", "DELETE", ""),
            ("team/gitlab", "POST", "POST", "/lock", "DELETE", "/lock"),
            ("live/prod/eu/vpc", "PATCH", "PUT", "/lock", "POST", "/unlock"),
        ]:
            with self.subTest(path):
                url = self.base + path
                tofu = Tofu(
                    self,
                    address=url,
                    update_method=update,
                    lock_address=url + lock_suffix,
                    lock_method=acquire,
                    unlock_address=url + unlock_suffix,
                    unlock_method=release,
                )
                tofu.apply()
                self.server.expect(200, "LOCK", path, lock("stale"))
                self.assertIn("already locked", tofu("plan", code=1))
                tofu("force-unlock", "-force", "stale")
                [forced] = [one for one in self.server.records(path=path) if "forced unlock" in one.get("note", "")]
                self.assertEqual(forced["by"], "cd")
                tofu("force-unlock", "-force", "stale")  # no lock is held now
                self.assertIn("No changes", tofu("plan"))

    def test_address_without_locking(self):
        source = Tofu.RESOURCE + 'output "addresses" { value = pow(2, 128 - 56) }'  # case big-integer
        tofu = Tofu(self, source, address=self.base + "team/web")
        tofu.apply()
        self.assertGreater(json.loads(self.server.read("team/web"))["outputs"]["addresses"]["value"], 2**71)
        self.assertIn("1 changed", tofu.apply("-var=v=2"))

    def test_invalid_addresses_fail_at_init(self):
        for path in ("/state/team%2Fweb", "/state/web", "/state/Team/Web", "/state/team/web/", "/team/web"):
            with self.subTest(path):
                self.assertIn("400", Tofu(self, **addresses(self.server.url + path))("init", code=1))

    def test_init_writes_a_working_configuration(self):
        server = Server(self)
        server.config = server.folder / "new/config.yaml"
        created = server.json("init", "--port", str(server.port), "--user", "deployer")
        self.assertIn("already exists", server.cli("init", code=1))
        self.assertEqual(server.json("check"), {"users": ["deployer"], "problems": []})
        server.start()
        Tofu(self, username="deployer", password=created["password"], **addresses(created["address"] + "/a/b")).apply()
        self.assertEqual(server.json("states")["states"][0]["latest"]["by"], "deployer")

    def test_diff_masks_secrets_and_rollback_is_usable(self):
        source = """
            resource "terraform_data" "marked" { input = sensitive({ "hidden-key-${var.v}" = "hidden-${var.v}" }) }
            resource "terraform_data" "copy" { input = "db://user:hidden-${var.v}@host" }
            resource "terraform_data" "named" { input = [{ db_password = "hidden+${var.v}" }] }
            resource "terraform_data" "more" { count = var.v }
            output "once" {
              value     = "hidden/${var.v}"
              sensitive = true
            }"""
        tofu = Tofu(self, Tofu.RESOURCE + source, **addresses(self.base + "team/web"))
        tofu.apply()
        serial = str(json.loads(self.server.read("team/web"))["serial"])
        (tofu.folder / "main.tf").write_text(Tofu.RESOURCE + source.replace("= true", "= false"))
        tofu.apply("-var=v=2")
        text = self.server.cli("diff", "team/web", serial)
        self.assertIn('~ terraform_data.a.input: "1" -> "2"', text)
        self.assertIn("~ terraform_data.marked.input: (sensitive) -> (sensitive)", text)
        self.assertIn("+ terraform_data.more[1]", text)
        self.assertNotIn("hidden", text + self.server.read(f"/api/v1/diff/team/web?from={serial}").decode())
        self.server.cli("rollback", "team/web", serial)
        self.assertIn("1 added", tofu.apply("-var=v=2"))

    def test_operator_reads_published_addresses(self):
        path = "project1/example-hosting-provider"
        names = ["bridge_ipv4", "ipv4", "ipv6", "operator_limits_acl", "spire_generation"]
        source = "".join(f'output "{name}" {{ value = {{ node = var.v }} }}\n' for name in names)
        source += 'output "key" {\n value = "hidden"\n sensitive = true\n}\n'
        provider = Tofu(self, Tofu.RESOURCE + source, **addresses(self.base + path))
        provider.apply()
        publish = ("publish", self.base + path)
        self.assertTrue(self.server.json(*publish, env=LOGIN)["changed"])
        self.assertFalse(self.server.json(*publish, env=LOGIN)["changed"])
        self.assertIn("is sensitive", self.server.cli(*publish, "--output", "key", env=LOGIN, code=1))
        provider.apply("-var=v=2")
        self.server.cli(*publish, "--from", "-", env=LOGIN, input=provider("output", "-json"))
        source = f"""data "terraform_remote_state" "p" {{
              backend = "http"
              config  = {{ address = "{self.base}{path}-addresses", username = "operator", password = "{PASSWORD}" }}
            }}
            output "all" {{ value = data.terraform_remote_state.p.outputs }}"""
        reader = Tofu(self, source, **addresses(self.base + "team/reader"))
        reader.apply()
        self.assertEqual(json.loads(reader("output", "-json", "all")), {name: {"node": "2"} for name in names})


if __name__ == "__main__":
    main()
