# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Counts the requests that follow each other in the README's project with S3 state, if each takes 100 ms.

Loopback hides what they cost. CSIS_BENCH_VERBOSE lists them.
"""

import os
import time

from lab import Lab
from test_histories import readme_project

LATENCY = 0.1
GOALS = {"status": 6, "an unchanged apply": 40, "growing a volume": 110}


class Requests(Lab):
    latency = 0

    def setUp(self):
        self.spans = []
        super().setUp()
        self.slow.page_size = None  # a project of this size has one page of each list in AWS

    def respond(self, method, target, headers, body):
        begin = time.monotonic()
        time.sleep(self.latency)
        response = super().respond(method, target, headers, body)
        name = headers.get("X-Amz-Target") or next((one for one in body.split(b"&") if one.startswith(b"Action=")), f"{method} {target}")
        self.spans.append((time.monotonic(), begin, "own" if "csis-studio" in headers["User-Agent"] else "tofu", name))
        return response

    def measure(self, *command):
        """Returns the longest chain of requests that did not overlap, and the seconds."""
        self.spans, self.latency, start = [], LATENCY, time.monotonic()
        self.cli(*command)
        seconds, count, last = time.monotonic() - start, 0, 0
        for end, begin, sender, name in sorted(self.spans):
            if begin >= last:
                count, last = count + 1, end
            if os.environ.get("CSIS_BENCH_VERBOSE"):
                print(f"{count:4} {begin - start:5.1f} {sender:4} {name}")
        self.commit()
        return count, seconds

    def test_counts(self):
        self.write("csis.yaml", "{}")
        with self.editing() as project:
            project |= readme_project() | {"state": "s3"}
        for _ in range(2):
            self.apply()
            self.commit()
        results = {"status": self.measure("status")}
        started_tofu = any(sender != "own" for _, _, sender, _ in self.spans)
        results["an unchanged apply"] = self.measure("apply", "--yes")
        with self.editing() as project:
            project["storages"][0]["size"] = 600
        results["growing a volume"] = self.measure("apply", "--yes")
        for name, (count, seconds) in results.items():
            print(f"{name}: {count} requests in sequence, goal {GOALS[name]}; {seconds:.1f} s")
        self.assertFalse(started_tofu, "status started OpenTofu")
