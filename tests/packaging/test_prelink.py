# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""packaging/test-tools/prelink.py changes only the programs that are the same at a fixed address."""

import filecmp
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PRELINK = Path(__file__).resolve().parents[2] / "packaging/test-tools/prelink.py"
TERRAFORM = os.environ.get("CSIS_TERRAFORM_CURRENT")  # a position-independent Go program
GO_BASE_ADDRESS = 0x400000
needs_terraform = unittest.skipUnless(TERRAFORM and os.uname().machine == "x86_64", "needs Terraform on x86-64")


def output(*command):
    return subprocess.check_output(command, text=True, stderr=subprocess.DEVNULL)


class Prelink(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def copy_of(self, source):
        subprocess.run([sys.executable, "-B", PRELINK, source, self.folder / "copy"], check=True)
        return self.folder / "copy"

    @needs_terraform
    def test_a_go_program_runs_at_a_fixed_address(self):
        copy = self.copy_of(TERRAFORM)
        self.assertRegex(output("readelf", "-h", TERRAFORM), "Type: +DYN")
        self.assertRegex(output("readelf", "-h", copy), "Type: +EXEC")
        self.assertEqual(output(copy, "version"), output(TERRAFORM, "version"))

    @needs_terraform
    def test_a_program_that_lacks_a_pointer_is_unchanged(self):
        program = shutil.copy(TERRAFORM, self.folder)
        address = re.search(r"^(\w+) .* R_X86_64_RELATIVE", output("readelf", "-rW", program), re.MULTILINE)[1]
        with open(program, "r+b") as file:
            file.seek(int(address, 16) - GO_BASE_ADDRESS)
            file.write(bytes(8))
        self.assertTrue(filecmp.cmp(self.copy_of(program), program, shallow=False))

    def test_other_files_are_unchanged(self):
        for file in (Path("/bin/echo"), PRELINK):
            self.assertEqual(self.copy_of(file).read_bytes(), file.read_bytes())


unittest.main()
