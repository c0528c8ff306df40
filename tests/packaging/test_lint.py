# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks the lint rule against free tr() functions."""

import runpy
import tempfile
import unittest
from pathlib import Path

CHECKS = runpy.run_path(str(Path(__file__).resolve().parents[2] / "packaging/lint/lint.py"))["CHECKS"]


class FreeTr(unittest.TestCase):
    def passes(self, source):
        file = Path(self.enterContext(tempfile.TemporaryDirectory()), "new.h")
        file.write_text(source)
        return CHECKS["tr"]([file], False)

    def test_free_functions_are_rejected(self):
        for start in ("QString", "inline QString", "[[nodiscard]] static auto"):
            self.assertFalse(self.passes(f"namespace {{\n{start} tr(const char *text);\n}}"), start)

    def test_members_and_calls_pass(self):
        self.assertTrue(self.passes('struct A {\n    static QString tr(const char *);\n};\nQString trimmed() { return A::tr("a"); }'))


if __name__ == "__main__":
    unittest.main()
