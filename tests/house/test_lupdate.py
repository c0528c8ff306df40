# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""translations/update.py uses the run-time context of each string and loses no translation."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

UPDATE = Path(__file__).resolve().parents[2] / "translations/update.py"
FILES = {
    "core/a/say.h": 'namespace csis::a { inline QString tr(const char *text) { return QCoreApplication::translate("csis::a", text); } }',
    "core/a/job.cpp": '#include "core/a/say.h"\nnamespace csis::a { struct Job { void run() { tr("Stop"); } }; }',
    "core/b/one.cpp": 'namespace { struct Words { Q_DECLARE_TR_FUNCTIONS(One) }; } void f() { Words::tr("First"); }',
    "core/b/two.cpp": 'namespace { struct Words { Q_DECLARE_TR_FUNCTIONS(Two) }; } void g() { Words::tr("Second"); }',
    "widgets/c/view.h": 'namespace csis::c { class View : public QWidget { Q_OBJECT void f() { tr("Open"); } }; }',
    "translations/app_de.ts": '<TS version="2.1" language="de"><context><name>csis::a::Job</name>'
    "<message><source>Stop</source><translation>Anhalten</translation></message></context></TS>",
}


class Update(unittest.TestCase):
    def update(self, files, *options):
        with tempfile.TemporaryDirectory() as top:
            for name, text in files.items():
                Path(top, name).parent.mkdir(parents=True, exist_ok=True)
                Path(top, name).write_text(text)
            done = subprocess.run([sys.executable, UPDATE, "--source", top, *options], capture_output=True, text=True)
            return done, Path(top, "translations/app_de.ts").read_text()

    def test_contexts(self):
        done, catalog = self.update(FILES)
        self.assertEqual(done.returncode, 0, done.stderr)
        found = {context.findtext("name"): context.findtext("message/source") for context in ElementTree.fromstring(catalog)}
        self.assertEqual(found, {"csis::a": "Stop", "One": "First", "Two": "Second", "csis::c::View": "Open"})
        self.assertIn("<translation>Anhalten</translation>", catalog)

    def test_check_finds_new_and_removed_strings(self):
        _, catalog = self.update(FILES)
        current = FILES | {"translations/app_de.ts": catalog}
        self.assertEqual(self.update(current, "--check")[0].returncode, 0)
        done, after = self.update(current | {"core/b/one.cpp": FILES["core/b/one.cpp"].replace("First", "New")}, "--check")
        self.assertEqual((done.returncode, after), (1, catalog))
        self.assertIn("lacks One: 'New'", done.stderr)
        self.assertIn("no longer needs One: 'First'", done.stderr)

    def test_a_string_that_cannot_be_extracted_changes_nothing(self):
        for code, message in {'tr("Lost")': "Plain is not a context", 'tr(on ? "On" : "Off")': "call tr() on each"}.items():
            done, catalog = self.update(FILES | {"widgets/c/plain.cpp": f"class Plain : public QWidget {{ void f() {{ {code}; }} }};"})
            self.assertEqual(done.returncode, 1)
            self.assertIn(message, done.stderr)
            self.assertEqual(catalog, FILES["translations/app_de.ts"])


if __name__ == "__main__":
    unittest.main()
