# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The launch script, `verify`, `unmount` and `connect` in the QEMU guest."""

import functools
import json
import os
import shutil
import socket
import subprocess

from guest import NVME, Guest, main_with_guest
from strictaws import StrictAccount
from support import PROGRAM

MOUNT = "/mnt/results"
FILE = MOUNT + "/research/note"


class Qemu(Guest):
    def verify(self, code):
        return self.cli("verify", "instance", "analysis", "--timeout", "1", code=code).text

    def unmount(self, code):
        return self.cli(
            "unmount",
            "storage",
            "--instance",
            "analysis",
            "--storage",
            "results",
            "--mount-point",
            MOUNT,
            "--workdir",
            ".",
            "--no-dry-run",
            code=code,
        ).text

    def check_daily_access(self):
        """The simulated AWS CLI connects its standard input and output to the guest's SSH port."""
        self.program("aws", f"exec bash -c 'exec 3<>/dev/tcp/127.0.0.1/{self.port}; cat <&3 & cat >&3; kill $!'")
        self.program("session-manager-plugin", "exit 1")
        self.cli("ssh-config", "--user", "bob", "--identity", "key", "--out", "hosts.conf")
        options = "-F hosts.conf -oStrictHostKeyChecking=no -oUserKnownHostsFile=/dev/null -oKexAlgorithms=curve25519-sha256"
        self.write("sent", "copied\n")
        run = functools.partial(subprocess.check_output, shell=True, cwd=self.project, env=self.env, stdin=subprocess.DEVNULL, text=True)
        self.assertEqual(run(f"scp {options} sent analysis: && ssh {options} analysis cat sent"), "copied\n")

        self.program("ssh", f'exec {shutil.which("ssh")} {options} "$@"')
        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        session = f"connect analysis --user bob --identity key --forward {port}:22 --command".split()
        wait = "echo ready; until [ -e done ]; do sleep 1; done"
        connected = self.start([PROGRAM, *session, wait], cwd=self.project, env=self.env, stdout=subprocess.PIPE)
        with connected.stdout:
            self.assertEqual(connected.stdout.readline(), b"ready\n")
            with socket.create_connection(("127.0.0.1", port), 120) as forwarded:
                self.assertIn(b"SSH-2.0-OpenSSH", forwarded.recv(100))
            self.output("bob", "touch done")
            self.assertEqual(connected.wait(120), 0)

    def test_life_of_an_instance(self):
        self.generate("*.tf", "--no-dry-run")
        self.new_root_volume()
        self.mark_launched()
        self.boot()
        self.wait_for(lambda: self.ssh("bob", "cat /var/lib/csis/launch-applied").stdout, 300)
        shared = "echo shared >/mnt/homes/file; findmnt -no FSTYPE /mnt/homes; stat -c %a /srv/efs/fsap-1/file"
        self.assertEqual(self.output("bob", shared), "nfs4\n664")
        self.assertEqual(self.output("bob", f"echo kept >{FILE}; stat -c %u:%g {FILE}; hostname; cat /ran"), "6002:5002\nanalysis-001\n2 x")
        self.check_daily_access()
        self.assertEqual(self.ssh("bob", "sudo -n true").returncode, 1)
        self.assertIn("Permission denied", self.ssh("carol", "true").stderr)
        self.verify(0)

        # A reboot, with a larger volume.
        self.power_off()
        os.truncate(self.project / "data.img", 800 << 20)
        self.boot("Reached target.*multi-user")
        self.wait_for(lambda: self.ssh("bob", f"cat {FILE} /mnt/homes/file").stdout == "kept\nshared\n")
        self.wait_for(lambda: int(self.output("bob", f"df -m --output=size {MOUNT}").split()[1]) > 600, 60)

        # A replacement whose volume is attached too late.
        self.power_off()
        self.cli("replace", "analysis")
        self.new_root_volume()
        self.boot(attached=False)
        self.assertIn("csis-launch: FAILED: mount /mnt/results: volume vol-0123456789abcdef0", self.console())
        self.assertIn("startup scripts: FAILED", self.verify(1))
        self.assertIn("not permitted", self.ssh("csisadmin", f"sudo mkdir {MOUNT}/lost").stderr)
        self.monitor(f"device_add {NVME}")
        self.output("bob", "timeout 600 sh -c 'until [ -e /var/lib/csis/launch-applied ]; do sleep 3; done'")
        self.assertEqual(self.output("bob", f"cat {FILE}; hostname; cat /ran"), "kept\nanalysis-002\n2 x")
        self.verify(0)

        # A nested mount blocks the unmount. A process that uses the mount does not.
        self.output("csisadmin", f"sudo mount -m -t tmpfs none {MOUNT}/nested")
        self.assertIn("still mounted", self.unmount(1))
        self.output(
            "csisadmin", f"grep {MOUNT} /etc/fstab && sudo umount {MOUNT}/nested && sudo systemd-run --working-directory={MOUNT} sleep 600"
        )
        self.unmount(0)
        self.assertNotIn(MOUNT, self.output("bob", "cat /etc/fstab /proc/mounts"))
        self.assertIn("data disks mounted: FAILED", self.verify(1))


class SelfTest(StrictAccount):
    """`self-test` against the emulator, with the SSM commands of its first check sent to a guest in which the volume is not mounted."""

    def test_a_missing_mount_fails(self):
        guest = Guest()
        guest.setUp()
        self.addCleanup(guest.doCleanups)
        guest.new_root_volume()
        guest.boot()
        guest.wait_for(lambda: guest.ssh("bob", "cat /var/lib/csis/launch-applied").stdout, 300)
        guest.output("csisadmin", "sudo mount -m -t tmpfs none /share")  # not the declared file system

        def run_in_guest(request):
            is_command = request.action in ("ssm:SendCommand", "ssm:GetCommandInvocation")
            if is_command and json.loads(self.read("csis-self-test/self-test.json"))["started"][-1] == "verify Amazon Linux":
                status, answer = guest.respond("", {"X-Amz-Target": request.action.replace("ssm:", "AmazonSSM.")}, request.body.decode())
                return status, {}, json.dumps(answer)

        self.intercept = run_in_guest
        self.assertRegex(self.cli("self-test", "--profile", "expiring", "--yes", code=1).stdout, "FAILED. .*Everything")
        report = self.read("csis-self-test/report.md")
        self.assertIn("| Check: startup scripts | passed |", report)
        self.assertRegex(report, r"Check: data disks mounted \| FAILED \| 0 \| 0 mount\(s\), 3 declared; not mounted: .*/data, /share")
        self.assert_account_is_empty()


main_with_guest()
