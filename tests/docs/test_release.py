# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that everything names the version in CMakeLists.txt, and that no project file does."""

import os
import pathlib
import re
import subprocess
import tempfile
import unittest
from xml.etree import ElementTree

from pages import PROGRAM, SOURCE, cli

VERSION = os.environ["CSIS_VERSION"]
PROGRAMS = ("cs-image-system", "cs-image-studio", "csis-state-server")


def releases():
    """The versions and dates of the changelog, newest first."""
    return re.findall(r"^## ([\d.]+) \((.*)\)$", (SOURCE / "CHANGELOG.md").read_text("utf-8"), re.MULTILINE)


def files_with_version(folder):
    version = re.compile(rf"(?<![\d.]){re.escape(VERSION)}(?!\.?\d)".encode())
    return [path for path in folder.rglob("*") if path.is_file() and version.search(path.read_bytes())]


class Release(unittest.TestCase):
    def test_the_programs_print_the_version(self):
        for name in PROGRAMS:
            with self.subTest(name):
                printed = subprocess.check_output([PROGRAM.with_name(name), "--version"], text=True)
                self.assertEqual(printed.split()[-1], VERSION)

    def test_the_man_pages_name_the_version(self):
        for name in PROGRAMS:
            page = pathlib.Path(os.environ["CSIS_MAN_PAGES"], f"{name}.1").read_text("utf-8")
            self.assertIn(f'"CSIS Studio {VERSION}"', page)

    def test_the_changelog_starts_with_the_version(self):
        self.assertEqual(releases()[0][0], VERSION)

    def test_appstream_lists_the_releases_of_the_changelog(self):
        metainfo = ElementTree.parse(SOURCE / "packaging/io.github.csis_studio.CsisStudio.metainfo.xml")
        self.assertEqual([(one.get("version"), one.get("date")) for one in metainfo.iter("release")], releases())

    def test_the_upgrade_guide_names_every_release(self):
        guide = (SOURCE / "docs/guides/upgrading.md").read_text("utf-8")
        self.assertEqual([version for version, _ in releases() if version not in guide], [])

    def test_an_upgrade_alone_changes_no_project_file(self):
        project = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "project"
        cli("init-config", project, "--from", "quickstart").check_returncode()
        (project / "cfg/tools.yml").write_text("executables: [{name: tofu, type: tofu, binary: /bin/true}]\n")
        cli("--root-dir", project, "generate", "--no-tool").check_returncode()
        self.assertTrue(list(project.glob("generated/**/*.tf")) and list(project.glob("meta-state/*.yaml")))
        self.assertEqual(files_with_version(project) + files_with_version(SOURCE / "tests/golden"), [])
        (project / "note").write_text(f"Written by {VERSION}.")
        self.assertEqual(files_with_version(project), [project / "note"])


if __name__ == "__main__":
    unittest.main()
