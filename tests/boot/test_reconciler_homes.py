# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""An instance that gets a home volume later moves its homes there, and loses nothing."""

from throwaway import Throwaway, main_with_root


class Homes(Throwaway):
    def setUp(self):
        super().setUp()
        self.launch()
        self.output("bob", "echo mine >file; ln -s file link; chmod 640 file")
        self.storages, self.settings = {"homes": {}}, {"home": "homes"}
        self.declare()
        self.attach("homes")

    def problems(self):
        return str(self.request()["problems"])

    def test_the_homes_move_and_then_survive_a_replacement(self):
        self.assertEqual(self.problems(), "[]")
        self.assertEqual(self.sh("mountpoint -q /home && cat /home.*/bob/file"), "mine")
        self.assertEqual(self.output("bob", "cat link; stat -c %a file; echo later >>file"), "mine\n640")
        self.assertEqual(self.problems(), "[]")
        self.launch()
        self.assertEqual(self.output("bob", "cat file"), "mine\nlater")

    def test_homes_in_use_stay_until_they_are_not(self):
        job = self.output("bob", "setsid nohup sleep 300 >/dev/null 2>&1 & echo $!")
        self.assertIn("end the programs of bob", self.problems())
        self.assertEqual(self.output("bob", "! mountpoint -q /home && cat file"), "mine")
        self.sh(f"kill {job}")
        self.wait_for(lambda: self.problems() == "[]")
        self.assertEqual(self.output("bob", "mountpoint -q /home && cat file"), "mine")

    def test_an_interrupted_copy_is_repeated(self):
        self.sh(
            """printf '#!/bin/sh\\n/bin/cp "$@"; rm /run/csis-homes/copy/bob/file; kill -9 $PPID' | install /dev/stdin /usr/local/sbin/cp"""
        )
        self.assertNotEqual(self.problems(), "[]")
        self.sh("rm /usr/local/sbin/cp")
        self.reboot(code=None)
        self.assertEqual(self.output("bob", "cat file"), "mine")
        self.assertEqual(self.problems(), "[]")
        self.assertEqual(self.output("bob", "mountpoint -q /home && cat file"), "mine")

    def test_a_volume_with_a_file_system_of_its_own_never_takes_them(self):
        self.sh(f"mkfs.xfs -q {self.disks['homes']}")
        self.assertIn("would hide its files", self.problems())
        self.assertEqual(self.output("bob", "cat file"), "mine")


main_with_root()
