# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Host names and registrations, against a loopback mock of the Okta Privileged Access API."""

import base64
import http.server
import json
import threading
import urllib.parse

from project import ProjectTest

TEAM = "/v1/teams/lab"
SERVERS = TEAM + "/resource_groups/rg-2/projects/p-1/servers"
SECRET = "mock-key-secret"


class Okta(http.server.BaseHTTPRequestHandler):
    """Service tokens, resource groups, projects and servers. Lists have one entry on each page."""

    def answer(self, status, body=None, links=()):
        data = json.dumps(body).encode() if body else b""
        self.send_response(status)
        for link in links:
            self.send_header("Link", link)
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
        if self.headers["Authorization"] != "Bearer token":
            return self.answer(401)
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


class Registrations(ProjectTest):
    target = "cloud"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.okta = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Okta)
        cls.okta.address, cls.okta.servers, cls.okta.denies_delete = f"http://127.0.0.1:{cls.okta.server_port}", {}, False
        threading.Thread(target=cls.okta.serve_forever, daemon=True).start()
        cls.addClassCleanup(cls.okta.server_close)
        cls.addClassCleanup(cls.okta.shutdown)
        path = cls.root / "cfg/builders.yml"
        registry = f"type: okta-tf\n    server_registry: {{api_host: '{cls.okta.address}', team: lab}}"
        text = path.read_text().replace("type: posix", registry, 1).replace("identity_types: [posix]", "identity_types: [okta]")
        path.write_text(text.replace("preinstalled: [efs]", "preinstalled: [efs, okta]"))
        tokens = {"value": {"research": "minted-token"}, "type": ["map", "string"], "sensitive": True}
        state = {"version": 4, "serial": 1, "lineage": "identity", "outputs": {"group_enrollment_tokens": tokens}, "resources": []}
        (cls.root / "state").mkdir(exist_ok=True)
        (cls.root / "state/people.tfstate").write_text(json.dumps(state))
        cls.environment |= {"OKTAPAM_KEY": "key", "OKTAPAM_SECRET": SECRET}

    def enroll(self, server, hostname, instance=None):
        details = {"instance_details": {"instance_id": instance}} if instance else {}
        self.okta.servers[server] = {"id": server, "hostname": hostname, "canonical_name": "", "access_address": "192.0.2.1"} | details

    def test_1_a_name_that_is_taken_or_unchecked_blocks_the_launch(self):
        self.set("instances", "web", image="workbench")
        self.enroll("unrelated", "other-001", "i-0123")
        self.enroll("stale", "WEB-001")
        self.assertIn("'web-001' is already registered to 1 server(s) in Okta (stale)", self.apply("instance-image", code=1).text)
        del self.okta.servers["stale"]

        self.environment["OKTAPAM_SECRET"] = "wrong-secret"
        text = self.apply("instance-image", code=1).text
        self.environment["OKTAPAM_SECRET"] = SECRET
        self.assertRegex(text, "refusing to launch on silence.*HTTP 401")
        self.assertNotIn("wrong-secret", text)
        self.assertEqual(self.running(), [])

    def test_2_a_group_with_a_gid_gets_its_token(self):
        self.apply("instance-image")
        (instance,) = self.running()
        script = self.ec2.describe_instance_attribute(InstanceId=instance, Attribute="userData")["UserData"]["Value"]
        self.assertIn(b"printf '%s' 'minted-token'", base64.b64decode(script))
        self.enroll("first", "web-001", instance)

    def test_3_a_replacement_retires_the_registration_after_the_approval(self):
        self.cli("replace", "web")
        self.assertIn(("retire", "first"), self.apply("instance-image", answer="no\n", code=1).effects())
        self.assertIn("first", self.okta.servers)
        self.assertNotIn(SECRET, self.apply("instance-image").text)
        self.assertEqual(list(self.okta.servers), ["unrelated"])

    def test_4_a_registration_that_remains_is_named(self):
        self.enroll("second", "web-002", *self.running())
        self.okta.denies_delete = True
        self.remove("instances", "web")
        self.assertRegex(self.apply("instance-image", "--allow-removals", "1").text, "'web-002' was NOT retired.*remove server second")
        self.assertEqual(self.running(), [])
