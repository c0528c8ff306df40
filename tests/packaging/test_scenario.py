# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs small scenarios as story.sh does, and checks which of their steps a failure leaves out."""

import subprocess
import sys
import unittest
from pathlib import Path

STORY = """
import unittest
from scenario import Scenario
class Story(Scenario):
    def test_01(self):
        {}
        print("rest")
    def test_02(self):
        print("next")
unittest.main(failfast=True)
"""


class Failures(unittest.TestCase):
    def tell(self, check):
        command = [sys.executable, "-B", "-c", STORY.format(check)]
        done = subprocess.run(command, cwd=Path(__file__).resolve().parents[1] / "support", capture_output=True, text=True, check=False)
        return done.returncode, done.stdout.split(), done.stderr

    def test_a_scenario_goes_on_after_wrong_text_and_then_fails(self):
        for check in ("In('old', 'new text')", "NotIn('new', 'new text')", "Regex('new text', 'old')", "Equal('new text', 'old text')"):
            with self.subTest(check):
                code, steps, report = self.tell("self.assert" + check)
                self.assertEqual((code, steps), (1, ["rest", "next"]))
                self.assertRegex(report, "(?s)line 6, in test_01.*new text")

    def test_it_stops_at_anything_else(self):
        for check in ("Equal(1, 0)", "Equal('vol-1', 'vol-2')", "In('vol-1', [])", "In('old', 'new text'); self.fail()"):
            with self.subTest(check):
                self.assertEqual(self.tell("self.assert" + check)[:2], (1, []))

    def test_the_right_text_passes(self):
        self.assertEqual(self.tell("self.assertIn('new', 'new text')")[:2], (0, ["rest", "next"]))


if __name__ == "__main__":
    unittest.main()
