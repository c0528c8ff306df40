# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs small tests under CTest, and checks which skips tests/support/skips.py finds."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SKIPS = Path(__file__).resolve().parents[1] / "support/skips.py"
PARTLY_SKIPPED = """
import unittest
class Case(unittest.TestCase):
    def test_runs(self): pass
    def test_needs_tool(self): self.skipTest("no such tool")
unittest.main()
"""


class Skips(unittest.TestCase):
    def report(self, script, *options, name="some_test", arguments="", absent=""):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "case.py").write_text(script)
        (folder / "CTestTestfile.cmake").write_text(
            f"add_test({name} {sys.executable} case.py {arguments})\nset_tests_properties({name} PROPERTIES SKIP_RETURN_CODE 77)\n"
        )
        subprocess.run(["ctest", "--output-junit", "out.xml"], cwd=folder, check=True, capture_output=True)
        command = [sys.executable, "-B", SKIPS, *options, folder / "out.xml"]
        return subprocess.run(command, env=os.environ | {"CSIS_ABSENT_DATA": absent}, capture_output=True, text=True, check=False)

    def assert_unexpected(self, done, text):
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn("UNEXPECTED " + text, done.stdout)

    def test_nothing_skipped(self):
        done = self.report("print('fine')", "--strict")
        self.assertEqual((done.returncode, done.stdout), (0, ""))

    def test_whole_program(self):
        self.assert_unexpected(self.report("print('needs tofu'); exit(77)", "--strict"), "some_test: needs tofu")

    def test_qt_function(self):
        self.assert_unexpected(self.report("print('SKIP   : Case::map(row) no Graphviz')", "--strict"), "some_test map(row): no Graphviz")

    def test_unittest_function(self):
        self.assert_unexpected(self.report(PARTLY_SKIPPED, "--strict", arguments="-v"), "some_test test_needs_tool: no such tool")
        self.assert_unexpected(self.report(PARTLY_SKIPPED, "--strict"), "some_test: unittest gave no reason")

    def test_unittest_function_with_docstring(self):
        script = PARTLY_SKIPPED.replace("(self): ", "(self): 'A description.'; ")
        done = self.report(script, "--strict", arguments="-v")
        self.assert_unexpected(done, "some_test test_needs_tool: no such tool")
        self.assertEqual(done.stdout.count("UNEXPECTED"), 1)

    def test_expected_skip_is_listed_and_passes(self):
        done = self.report("print('SKIP   : Case::all() root reads everything')", "--strict", name="cli_some")
        self.assertEqual(done.returncode, 0)
        self.assertIn("cli_some all(): root reads everything", done.stdout)

    def test_missing_data_is_unexpected(self):
        self.assert_unexpected(self.report("print('SKIP   : Case::all() CSIS_AGE_VECTORS is not set')", "--strict"), "some_test all()")

    def test_a_lone_clone_may_lack_only_the_absent_data(self):
        script = "print('SKIP   : Case::all() CSIS_AGE_VECTORS is not set')"
        done = self.report(script, "--strict", absent="CSIS_AGE_VECTORS ")
        self.assertEqual(done.returncode, 0)
        self.assertIn("some_test", done.stdout)
        self.assertNotIn("UNEXPECTED", done.stdout)
        self.assert_unexpected(self.report(script, "--strict", absent="CSIS_HCL_SPECSUITE "), "some_test all()")

    def test_only_strict_fails(self):
        done = self.report("exit(77)")
        self.assertEqual(done.returncode, 0)
        self.assertIn("UNEXPECTED some_test: no reason given", done.stdout)


if __name__ == "__main__":
    unittest.main()
