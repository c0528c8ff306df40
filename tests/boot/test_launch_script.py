# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the generated EFS steps with simulated system programs. The QEMU tests cover accounts and EBS on a real system."""

import shutil
import subprocess

from support import BUILDERS, STOCK, TOFU, ProjectTest, main


class LaunchScript(ProjectTest):
    def launch(self, mount, wait):
        self.edit(BUILDERS, STOCK, "")
        script = self.user_data("notebook")
        for directory in ["/etc/", "/var/", "/mnt/"]:
            script = script.replace(directory, f"{self.project}{directory}")
        self.write("etc/systemd/system/.keep", "")
        self.write("launch.sh", script)
        for name in ["hostnamectl", "systemctl", "chattr", "mount.efs", "sleep"]:
            self.program(name, ":")
        self.program("mount", mount)
        return subprocess.run(
            ["bash", "launch.sh"], cwd=self.project, env=self.env | {"CSIS_MOUNT_WAIT": wait}, capture_output=True, text=True, check=False
        )

    def test_a_mount_is_retried(self):
        result = self.launch('echo >>tries; [ "$(wc -l <tries)" = 3 ]', "60")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(self.read("tries"), "\n" * 3)
        self.assertIn("tls,accesspoint=fsap-1,nosuid,nodev", self.read("etc/fstab"))
        self.assertTrue(self.read("var/lib/csis/launch-applied"))

    def test_a_failed_mount_stops_the_script(self):
        self.assertEqual(self.launch("exit 32", "0").returncode, 75)
        self.assertIn("cannot mount", self.read("var/lib/csis/launch-failed"))
        self.assertFalse((self.project / "var/lib/csis/launch-applied").exists())
        self.assertFalse((self.project / "etc/motd").exists())

    def test_scripts_of_every_os_pass_shellcheck(self):
        original = self.read(BUILDERS)
        for system in ["debian", "ubuntu", "rhel", "amazon"]:
            self.write(BUILDERS, original.replace("type: debian", f"type: {system}"))
            prerequisites = self.cli("image", "prerequisites", "workbench").stdout
            self.assertIn("need mount.efs", prerequisites)
            self.assertIn("awscli", prerequisites)
            for script in [self.user_data("analysis"), prerequisites]:
                subprocess.run(["shellcheck", "--severity=warning", "-"], input=script, text=True, check=True)


main(tofu=TOFU, shellcheck=shutil.which("shellcheck"))
