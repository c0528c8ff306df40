# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""How live updates reach several instances. SSM is simulated."""

import http.client
import http.server
import json
import threading

from test_everyday import Everyday


class Delivery(Everyday):
    target = "cloud"

    def intercept_commands(self, is_registered):
        """SendCommand reaches the emulator only if `is_registered(instance ID)`."""
        emulator = self.ssm.meta.endpoint_url.removeprefix("http://")

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                request = self.rfile.read(int(self.headers["Content-Length"]))
                status, body = 400, b'{"__type": "InvalidInstanceId"}'
                if self.headers["X-Amz-Target"] != "AmazonSSM.SendCommand" or is_registered(*json.loads(request)["InstanceIds"]):
                    connection = http.client.HTTPConnection(emulator)
                    connection.request("POST", "/", request, dict(self.headers))
                    response = connection.getresponse()
                    status, body = response.status, response.read()
                    connection.close()
                self.send_response_only(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        self.environment["AWS_ENDPOINT_URL_SSM"] = f"http://127.0.0.1:{server.server_port}"

    def test_updates_run_in_parallel_and_wait_for_a_starting_agent(self):
        asked, both = set(), threading.Barrier(2, timeout=20)

        def is_registered(instance):
            if instance in asked:
                return True
            asked.add(instance)
            both.wait()
            return False

        self.intercept_commands(is_registered)
        for name in ("web", "db"):
            self.set("instances", name, image="workbench")
        self.assertIn("Waiting for the report", self.apply().text)
        asked.clear()
        self.people(["bob"])
        run = self.apply()
        self.assertFalse(both.broken, "the instances were updated one after the other")
        self.assertIn("Waiting for its SSM agent", run.text)
        self.assertNotIn("Not yet revoked", run.text)
        self.assertEqual([one["pending"] for one in json.loads(self.cli("status", "--json").stdout)["instances"]], [[], []])

        self.change("groups/people.yaml", "bob", "robert")
        self.assertIn("user 'robert' has the uid that was applied for 'bob'", self.apply(code=1).text)
        self.assertEqual(len(self.ssm.list_commands()["Commands"]), 6)
