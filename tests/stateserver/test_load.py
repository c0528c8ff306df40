# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The directory store under load."""

import base64
import json
import random
import re
import socket
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from resource import RLIMIT_DATA, prlimit

from harness import PASSWORD, Case, Server, lock, main, state, wait_for


class Uploads(Case):
    def test_fifty_large_uploads_fit_in_300_mb(self):
        server = Server(self).start()
        process = Path(f"/proc/{server.process.pid}")
        if re.search("lib[at]san", (process / "maps").read_text()):
            self.skipTest("sanitizers change memory use")
        resource = {"type": "aws_instance", "instances": [{"attributes": {f"key_{n}": "some value" for n in range(40)}}]}
        body = state(1, resources=[resource] * ((10 << 20) // len(json.dumps(resource))))
        with ThreadPoolExecutor(50) as pool:
            statuses = list(pool.map(lambda n: server.send("POST", f"team/s{n}", body)[0], range(50)))
        self.assertEqual(statuses, [200] * 50)
        peak = int(re.search(r"VmHWM:\s*(\d+)", (process / "status").read_text())[1]) * 1024 / 1e6
        print(f"peak resident memory: {peak:.0f} MB")
        self.assertLess(peak, 300)

    def test_a_stalled_upload_does_not_block_others(self):
        server = Server(self, limits={"stalled_seconds": 3600}).start()
        login = base64.b64encode(f"cd:{PASSWORD}".encode())
        head = b"POST /state/a/b HTTP/1.1\r\nHost: a\r\nAuthorization: Basic %s\r\nContent-Length: 60000000\r\n\r\n" % login
        stalled, abandoned = (self.enterContext(socket.create_connection(("127.0.0.1", server.port))) for _ in range(2))
        stalled.sendall(head)
        wait_for(lambda: b"buffered_bytes 60000000" in server.read("/metrics"))
        abandoned.sendall(head)
        abandoned.close()
        server.write("team/web", state(1, "x" * (1 << 20)))
        stalled.close()
        wait_for(lambda: b"buffered_bytes 0" in server.read("/metrics"))


class Memory(Case):
    def start(self, **settings):
        server = Server(self, **settings).start()
        if re.search("lib[at]san", Path(f"/proc/{server.process.pid}/maps").read_text()):
            self.skipTest("sanitizers change memory use")
        return server

    def megabytes(self, server, field):
        return int(re.search(field + r":\s*(\d+)", Path(f"/proc/{server.process.pid}/status").read_text())[1]) >> 10

    def test_reads_wait_for_their_turn(self):
        """Case reads-exceed-memory-limit."""
        server = self.start(limits={"bodies_mb": 128})
        bodies = [state(1, letter * (50 << 20)) for letter in "ab"]  # the cache cannot hold both
        for number, body in enumerate(bodies):
            server.write(f"team/s{number}", body)
        server.kill().start()
        with ThreadPoolExecutor(24) as pool:
            self.assertTrue(all(pool.map(lambda n: server.read(f"team/s{n % 2}") == bodies[n % 2], range(24))))
        print("peak resident memory:", self.megabytes(server, "VmHWM"), "MiB")
        self.assertLess(self.megabytes(server, "VmHWM"), 128 + 64 + 50)
        wait_for(lambda: b"buffered_bytes 0" in server.read("/metrics"))

    def test_failed_allocation_fails_one_request(self):
        """Case reads-exceed-memory-limit."""
        server = self.start(limits={"state_mb": 128})
        server.write("team/web", state(1))
        limit = (self.megabytes(server, "VmData") + 256) << 20
        prlimit(server.process.pid, RLIMIT_DATA, (limit, limit))
        with ThreadPoolExecutor(8) as pool:
            statuses = pool.map(lambda n: server.send("POST", f"team/s{n}", iter([b" " * (1 << 20)] * 100))[0], range(8))
        self.assertLessEqual(set(statuses), {0, 503})
        self.assertTrue([one for one in server.records(status=503) if "no memory" in one["note"]])
        server.write("team/web", state(2, "x" * (8 << 20)))


class Writer:
    """Repeats lock, write and unlock on its own state, and remembers what was acknowledged."""

    def __init__(self, server, size):
        self.server = server
        self.path = f"team/s{size}"
        self.value = "x" * size
        self.step = 0
        self.acknowledged = 0

    def run_until_killed(self):
        while True:
            serial = self.step // 3 + 1
            method = ("LOCK", "POST", "UNLOCK")[self.step % 3]
            body = state(serial, self.value) if method == "POST" else lock(str(serial))
            status = self.server.send(method, f"{self.path}?ID={serial}", body)[0]
            if status == 0:
                return
            # A lost lock would make the write fail, and a lost unlock the next lock.
            assert status == 200, (method, status)
            self.step += 1
            if method == "POST":
                self.acknowledged = serial

    def check(self):
        if self.acknowledged:
            expected = [state(self.acknowledged + unacknowledged, self.value) for unacknowledged in (0, 1)]
            assert self.server.read(self.path) in expected, f"{self.path} lost serial {self.acknowledged}"
            serials = [one["serial"] for one in json.loads(self.server.read("/api/v1/versions/" + self.path))["versions"]]
            assert len(serials) == len(set(serials)), serials


class Kills(Case):
    def test_500_kills_lose_nothing(self):
        server = Server(self, versions=5).start()
        writers = [Writer(server, size) for size in (100, 5_000, 100_000, 500_000)]
        with ThreadPoolExecutor(len(writers)) as pool:
            for _ in range(500):
                server.read("/metrics")  # the first request after a start pays for the password check
                running = [pool.submit(writer.run_until_killed) for writer in writers]
                time.sleep(random.uniform(0.005, 0.06))
                server.kill()
                for one in running:
                    one.result()
                server.start()
                for writer in writers:
                    writer.check()
        print("acknowledged writes:", sum(writer.acknowledged for writer in writers))
        self.assertGreater(min(writer.acknowledged for writer in writers), 50)
        self.assertEqual(server.json("verify")["problems"], [])


if __name__ == "__main__":
    main()
