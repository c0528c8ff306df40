# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Host names, registrations and GIDs, against a loopback mock of the Okta Privileged Access API."""

import base64
import http.server
import json
import pathlib
import subprocess
import tempfile
import threading
import time
import urllib.parse

import yaml
from project import ProjectTest

TEAM = "/v1/teams/lab"
SERVERS = TEAM + "/resource_groups/rg-2/projects/p-1/servers"
SECRET = "mock-key-secret"
EVERYTHING = ("identity", "storage", "instance-image")


class Okta(http.server.BaseHTTPRequestHandler):
    """Service tokens, resource groups, projects, servers and group attributes. Lists have one entry on each page."""

    def answer(self, status, body=None, links=()):
        data = json.dumps(body).encode() if body else b""
        self.send_response(status)
        for link in links:
            self.send_header("Link", link)
        if status == 429:
            self.send_header("X-RateLimit-Retry-At", str(int(time.time())))
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def do_POST(self):
        key = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path != TEAM + "/service_token" or key != {"key_id": "key", "key_secret": SECRET}:
            return self.answer(401)
        return self.answer(200, {"bearer_token": "token", "expires_at": "2099-01-01T00:00:00Z", "team_name": "lab"})

    def do_GET(self):
        url = urllib.parse.urlsplit(self.path)
        lists = {
            TEAM + "/resource_groups": [{"id": "rg-1"}, {"id": "rg-2"}],
            TEAM + "/resource_groups/rg-1/projects": [],
            TEAM + "/resource_groups/rg-2/projects": [{"id": "p-1"}],
            SERVERS: list(self.server.servers.values()),
        }
        for group, gid in self.server.gids.items():
            attributes = {"unix_group_name": group, "unix_gid": gid}
            lists[f"{TEAM}/groups/{group}/attributes"] = [{"attribute_name": k, "attribute_value": v} for k, v in attributes.items()]
        if self.headers["Authorization"] != "Bearer token":
            return self.answer(401)
        if self.server.is_rate_limited:
            self.server.is_rate_limited = False
            return self.answer(429)
        if url.path not in lists:
            return self.answer(404)
        entries, offset = lists[url.path], int(url.query.removeprefix("offset=") or 0)
        address = self.server.address + url.path
        links = [f'<{address}?offset={offset + 1}>; rel="next"'] if offset + 1 < len(entries) else []
        return self.answer(200, {"list": entries[offset : offset + 1]}, [*links, f'<{address}>; rel="prev"'])

    def do_DELETE(self):
        if self.headers["Authorization"] != "Bearer token" or self.server.denies_delete:
            return self.answer(403)
        return self.answer(204 if self.server.servers.pop(self.path.removeprefix(SERVERS + "/"), None) else 404)

    def log_message(self, *_):
        pass


class OktaProject(ProjectTest):
    target = "cloud"
    settings = ""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.okta = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Okta)
        cls.okta.address, cls.okta.servers, cls.okta.denies_delete = f"http://127.0.0.1:{cls.okta.server_port}", {}, False
        cls.okta.gids, cls.okta.is_rate_limited = {}, False
        threading.Thread(target=cls.okta.serve_forever, daemon=True).start()
        cls.addClassCleanup(cls.okta.server_close)
        cls.addClassCleanup(cls.okta.shutdown)
        path = cls.root / "cfg/builders.yml"
        registry = f"type: okta-tf\n    server_registry: {{api_host: '{cls.okta.address}', team: lab{cls.settings}}}"
        text = path.read_text().replace("type: posix", registry, 1).replace("identity_types: [posix]", "identity_types: [okta]")
        path.write_text(text.replace("preinstalled: [efs]", "preinstalled: [efs, okta]"))
        cls.environment |= {"OKTAPAM_KEY": "key", "OKTAPAM_SECRET": SECRET}

    def launch_script(self):
        (instance,) = self.running()
        return base64.b64decode(self.ec2.describe_instance_attribute(InstanceId=instance, Attribute="userData")["UserData"]["Value"])


class Registrations(OktaProject):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        tokens = {"value": {"research": "minted-token"}, "type": ["map", "string"], "sensitive": True}
        state = {"version": 4, "serial": 1, "lineage": "identity", "outputs": {"group_enrollment_tokens": tokens}, "resources": []}
        (cls.root / "state").mkdir(exist_ok=True)
        (cls.root / "state/people.tfstate").write_text(json.dumps(state))

    def enroll(self, server, hostname, instance=None):
        details = {"instance_details": {"instance_id": instance}} if instance else {}
        self.okta.servers[server] = {"id": server, "hostname": hostname, "canonical_name": "", "access_address": "192.0.2.1"} | details

    def test_1_a_name_that_is_taken_or_unchecked_blocks_the_launch(self):
        self.set("instances", "web", image="workbench")
        self.enroll("unrelated", "other-001", "i-0123")
        self.enroll("stale", "WEB-001")
        self.okta.is_rate_limited = True
        self.assertIn("'web-001' is already registered to 1 server(s) in Okta (stale)", self.apply("instance-image", code=1).text)
        del self.okta.servers["stale"]

        self.environment["OKTAPAM_SECRET"] = "wrong-secret"
        text = self.apply("instance-image", code=1).text
        self.environment["OKTAPAM_SECRET"] = SECRET
        self.assertRegex(text, "refusing to launch on silence.*HTTP 401")
        self.assertNotIn("wrong-secret", text)
        self.assertEqual(self.running(), [])

    def simulate_alt_names(self, settings):
        """Runs the last script that was sent to an instance in a folder that simulates it."""
        commands = [one for one in self.ssm.list_commands()["Commands"] if one["Comment"] == "add AltNames"]
        script = "\n".join(commands[-1]["Parameters"]["commands"])
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder, "sftd.yaml")
            file.write_text(settings)
            pathlib.Path(folder, "launch-applied").touch()
            for path in ("/etc/sft", "/var/lib/csis", "/var/lib/sftd"):
                script = script.replace(path, folder)
            done = subprocess.run(["sh", "-c", 'systemctl() { echo "$*"; }\n' + script], capture_output=True, text=True, check=False)
            self.assertEqual(done.stdout, "" if done.returncode else "restart sftd\n")
            return done.stderr or yaml.safe_load(file.read_text())

    def test_2_a_launch_gets_its_token_and_its_declared_name(self):
        self.assertIn(("alias", "web"), self.apply("instance-image").effects())
        self.assertIn(b"printf '%s' 'minted-token'", self.launch_script())
        self.assertEqual(self.simulate_alt_names("AccessAddress: a"), {"AccessAddress": "a", "AltNames": ["web"]})
        self.assertEqual(self.simulate_alt_names("AltNames: [web-2, 'db']\n"), {"AltNames": ["web-2", "db", "web"]})
        self.assertEqual(self.simulate_alt_names('AltNames: ["web", "db"]\n'), {"AltNames": ["web", "db"]})
        self.assertIn("not a one-line list", self.simulate_alt_names("AltNames:\n  - db\n"))

        # Okta does not list the name, so an apply without other changes sends it again.
        self.enroll("first", "web-001", *self.running())
        self.assertIn("added web to its AltNames", self.apply("instance-image").text)
        self.okta.servers["first"]["alt_names"] = ["web"]
        self.assertEqual(self.plan("instance-image").effects(), [])

    def test_3_a_replacement_retires_the_registration_after_the_approval(self):
        self.cli("replace", "web")
        self.assertIn(("retire", "first"), self.apply("instance-image", answer="no\n", code=1).effects())
        self.assertIn("first", self.okta.servers)
        self.okta.servers["unrelated"]["alt_names"] = ["WEB"]
        text = self.apply("instance-image").text
        self.assertNotIn(SECRET, text)
        self.assertIn("does not get the Okta name 'web', because server unrelated has it", text)
        self.assertEqual(list(self.okta.servers), ["unrelated"])

    def test_4_a_registration_that_remains_is_named(self):
        self.enroll("second", "web-002", *self.running())
        self.okta.denies_delete = True
        self.remove("instances", "web")
        self.assertRegex(self.apply("instance-image", "--allow-removals", "1").text, "'web-002' was NOT retired.*remove server second")
        self.assertEqual(self.running(), [])


class Gids(OktaProject):
    settings = ", identity_root: true"

    def test_1_a_group_that_okta_lacks_stops_the_run(self):
        for file, before, after in [
            ("groups/people.yaml", "    gid: 5002\n", ""),
            ("cfg/_config.yml", "  apply_storage:", "  apply_identity: true\n  apply_storage:"),
        ]:
            (self.root / file).write_text((self.root / file).read_text().replace(before, after))
        self.set("storages", "homes", type="shares", groups=["research", "operators"])
        self.set("instances", "web", image="workbench")
        self.assertIn("Okta has no group 'research'", " ".join(self.apply(*EVERYTHING, code=1).text.split()))
        self.assertEqual(self.efs.describe_file_systems()["FileSystems"], [])

    def test_2_storage_and_instances_get_the_gid(self):
        self.okta.gids["research"] = 60123
        self.assertIn("shares can be planned only after applying people", self.plan(*EVERYTHING, "--verbose").text)
        text = self.apply(*EVERYTHING).text
        self.assertIn("TF_VAR_sft_enrollment_token is not set", text)
        self.assertNotIn(SECRET, text)
        (share,) = self.efs.describe_file_systems()["FileSystems"]
        points = self.efs.describe_access_points(FileSystemId=share["FileSystemId"])["AccessPoints"]
        self.assertEqual(sorted(point["RootDirectory"]["CreationInfo"]["OwnerGid"] for point in points), [5001, 60123])
        self.assertEqual(len(self.running()), 1)

    def test_3_a_changed_gid_is_applied_before_its_readers_are_planned(self):
        self.okta.gids["research"] = 60124
        self.assertIn("shares can be planned only after applying people", self.plan("identity", "storage", "--verbose").text)

    def test_4_resources_of_another_program_are_not_destroyed(self):
        path = self.root / "state/people.tfstate"
        state = json.loads(path.read_text())
        group = {"mode": "managed", "type": "terraform_data", "name": "group", "instances": [{"attributes": {"id": "1"}}]}
        state["resources"].append(group | {"provider": 'provider["terraform.io/builtin/terraform"]'})
        path.write_text(json.dumps(state))
        run = self.apply("identity", code=1)
        self.assertEqual([gate["verdict"] for gate in run.named("gate")], ["refused"], run.text)
        self.assertIn("terraform_data", path.read_text())

    def test_5_the_sandbox_simulates_gids(self):
        self.okta.gids.clear()
        type(self).target, type(self).environment = "sandbox", None
        self.apply("identity")
        state = json.loads((self.root / ".csis/sandbox/state/people.tfstate").read_text())
        self.assertEqual(list(state["outputs"]["group_gids"]["value"]), ["research"])
