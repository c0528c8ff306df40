# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""How the waits for a simulated AWS grow with the number of items, if each change of state takes ten seconds."""

import time

from test_slow import SmallLab

CHANGE, GOAL = 10, 1.5


class Waits(SmallLab):
    def seconds(self, *command):
        self.slow.change, start = CHANGE, time.monotonic()
        self.cli(*command)
        self.slow.change = 0
        return time.monotonic() - start

    def report(self, name, one, many):
        print(f"{name}: {many:.1f} s against {one:.1f} s for one; ratio {many / one:.2f}, goal {GOAL}")

    def test_stopping_ten_instances(self):
        names = [f"node{number}" for number in range(11)]
        self.declare({"name": name, "home": "none"} for name in names)
        self.apply()
        self.report("stopping ten instances", self.seconds("stop", names[0], "--yes"), self.seconds("stop", *names[1:], "--yes"))
        self.assertEqual(set(self.states().values()), {"stopped"})

    def test_the_snapshots_of_five_volumes(self):
        """From the first request for a snapshot to the last look at one."""
        spans, times = [], []

        def note_time(request, status):
            if request.action == "ec2:CreateSnapshot" or (request.is_own and b"SnapshotId.1" in request.body):
                times.append(time.monotonic())

        for count in (1, 5):
            self.declare([], [{"name": f"data{count}{number}", "size": 1} for number in range(count)])
            self.apply("--redeploy")
            self.after_effect = note_time
            self.seconds("destroy", "--yes")
            spans.append(times[-1] - times[0])
            times.clear()
        self.report("the snapshots of five volumes", *spans)
        self.assertEqual(len(self.inventory()["snapshots"]), 6)
