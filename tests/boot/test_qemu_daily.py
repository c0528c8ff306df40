# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A `defaults: 2` project on the QEMU guest: homes, packages, EFS over plain NFS, updates and idle stop."""

import os
import subprocess
import time

from guest import main_with_guest
from support import EMULATOR
from workstation import FILE, MINUTE, Workstation

LONGER_THAN_THE_LIMIT = 14 * MINUTE


class Daily(Workstation):
    def assert_keeps_running(self, reason):
        time.sleep(LONGER_THAN_THE_LIMIT)
        self.assertIsNone(self.guest.poll(), self.console()[-2000:])
        self.assertIn(f'"busy": "{reason}"', self.output("bob", "cat /run/csis-idle/status"))

    def test_a_working_day(self):
        self.edit(FILE, "users: [bob]", "users: [bob], updates: none")
        self.apply("--no-wait")
        self.launch()
        self.assertIn("Permission denied", self.ssh("carol", "true").stderr)
        self.assertEqual(self.output("bob", "tree --version >thesis; touch /mnt/shared/x; stat -c %a:%G /mnt/shared"), "2770:team")
        self.assertNotEqual(self.ssh("bob", "sudo -n true").returncode, 0)
        self.assertIn("Permission denied", self.ssh("csisadmin", "ls /mnt/shared").stderr)

        first = self.instance_id
        self.output("csisadmin", "sudo touch /on-the-root-volume; sync")
        self.power_off()
        self.cli("replace", "analysis")
        self.apply("--no-wait")
        self.launch()
        self.assertNotEqual(self.instance_id, first)
        self.assertRegex(self.output("bob", "test ! -e /on-the-root-volume && cat thesis"), "^tree v")

        self.edit(FILE, "[tree]", "[tree, psmisk]")
        self.assertIn("the distribution has no such package", self.apply(code=1))
        self.edit(FILE, "psmisk]", "psmisc]")
        self.edit(FILE, "updates: none", "updates: security")
        self.assertIn("updates: none → security", self.apply())
        self.wait_for(lambda: self.output("csisadmin", "sudo cat /var/lib/csis/updates.json || :"), 900)
        self.assertIn("Security updates: last run at", self.cli("verify", "instance", "analysis").stdout)
        self.idle_stop_spares_work()

    def idle_stop_spares_work(self):
        self.edit(FILE, "updates: security", "idle_stop: 10m")
        self.assertIn("idle_stop: none → 10m", self.apply())
        self.output("csisadmin", "sudo umount -at nfs4")  # its server is the guest itself

        job = self.output("bob", "setsid nohup sh -c 'while :; do :; done' >/dev/null 2>&1 & echo $!")
        self.assert_keeps_running("cpu")
        self.assertIn("A hold keeps it running", self.output("bob", f"kill {job}; csis-hold 2h"))
        self.assert_keeps_running("hold")
        self.assertIn("There is no hold", self.output("bob", "csis-hold off"))

        command = self.ssh_command("bob", "cat >/dev/null")
        with subprocess.Popen([command[0], "-tt", *command[1:]], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as terminal:
            self.addCleanup(terminal.kill)
            for _ in range(LONGER_THAN_THE_LIMIT // 2):
                terminal.stdin.write(b"x\n")
                time.sleep(2)
            self.assertIsNone(self.guest.poll())
            self.assertEqual(self.guest.wait(60 * MINUTE), 0)  # an open session alone is not work
            typed, warning, _ = terminal.stdout.read().decode().rpartition("This instance is idle and stops in 5 minutes")
        self.assertTrue(warning)
        self.assertNotIn("is idle", typed[: typed.rindex("x\r")])
        self.assertRegex(self.console(), r'csis-idle-stop: \{"time": "[-\dT:]+Z", "minutes": 1\d\}')


main_with_guest(emulator=EMULATOR, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
