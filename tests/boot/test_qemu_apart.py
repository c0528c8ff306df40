# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Two members and an administrator on the QEMU guest. Each guard is tried as a member, before and after a reboot.

The metadata service and the NFS server are mocks that the test starts. The first boot has no logind, and the second has.
"""

import concurrent.futures
import contextlib
import os
import socket
import subprocess
import time

from guest import Guest, main_with_guest
from support import EMULATOR
from workstation import FILE, MINUTE, Workstation

MOCK = "http://10.0.2.100"
LIMITS = "limits: {memory: 200 MiB, processes: 100, home: 100 MiB}"
ALLOCATE = "sleep 5; python3 -c 'import time; x = bytearray(b\"x\") * ({} << 20); print(1, flush=True); time.sleep({})'"
FORK = """
import os, time
time.sleep(5)
count = 0
try:
    while count < 300:
        if not os.fork():
            time.sleep(10)
            os._exit(0)
        count += 1
except BlockingIOError:
    pass
for _ in range(count):
    os.wait()
print(count)
"""
SPIN = "sleep 5; for i in $(seq {}); do timeout 30 sh -c 'while :; do :; done' & done; wait; times"
# As the real helper does, it mounts through a local tunnel.
TUNNEL = """#!/bin/sh
systemctl start nfs-server
systemd-run -q busybox nc -ll -p 20049 -e busybox nc 127.0.0.1 2049
sleep 5
exec mount -t nfs4 -o nfsvers=4.1,port=20049,nosuid,nodev 127.0.0.1:/fsap-1 "$2"
"""
SLOW_MEASURING = """mkdir /run/systemd/system/csis-homes.service.d
printf '[Service]\\nExecStart=\\nExecStart=sleep infinity\\nWorkingDirectory=/home\\n' >/run/systemd/system/csis-homes.service.d/slow.conf
systemctl daemon-reload && systemctl restart csis-homes"""
CONNECT = "python3 -c \"import socket; socket.create_connection(('127.0.0.1', 20049))\""


class Apart(Workstation):
    def test_members_are_kept_apart(self):
        self.edit(FILE, "users: [bob], packages: [tree]", "packages: [cron, libnfs-utils], updates: none, userdata: ': secret'")
        self.apply("--no-wait")
        self.launch()
        self.output("bob", "echo shared >/mnt/shared/note; echo mine >kept")
        self.output("csisadmin", "sudo sh -c 'umask 77; echo private >/mnt/shared/roots'")
        self.assertEqual(self.ssh("csisadmin", "sudo sh", SLOW_MEASURING).returncode, 0)
        self.edit(FILE, "storages: [shared]", f"{LIMITS}, storages: [{{name: shared, read_only: true}}]")
        self.assertNotIn("Pending", self.apply())
        self.try_each_guard()

        self.output("csisadmin", "sudo apt-get -qq install libpam-systemd; sync")
        self.power_off()
        self.kernel_options = self.kernel_options.replace(" systemd.mask=systemd-logind.service", "")
        self.boot("Reached target.*multi-user")
        self.wait_for(lambda: self.ssh("bob", "test -e /mnt/shared/note").returncode == 0, 600)
        self.assertIn("session-", self.output("bob", "cat /proc/self/cgroup"))
        self.try_each_guard()
        self.lower_the_limits()
        self.lift_everything()

    def try_each_guard(self):
        for guard in (
            self.metadata_service,
            self.nfs,
            self.read_only,
            self.cpu,
            self.memory,
            self.processes,
            self.home_size,
            self.strays,
            self.crowds,
        ):
            print("guard:", guard.__name__, flush=True)
            with self.subTest(guard.__name__):
                guard()

    def metadata_service(self):
        self.assertEqual(self.output("csisadmin", f"sudo curl -s {MOCK}/latest/user-data"), "the user data")
        self.assertIn("ASIAGUEST", self.output("bob", f"curl -s {MOCK}/latest/meta-data/iam/security-credentials/role"))
        self.assertEqual(self.output("bob", f"curl -sXPUT {MOCK}/latest/api/token"), "token")
        for path in ("latest/user-data", "2021-01-03/user-data/", "latest/meta-data/../user-data", "latest/meta-data/%2e%2e/user-data"):
            self.assertEqual(self.output("bob", f"curl -sm 60 --path-as-is {MOCK}/{path}"), "Only root can read this.")
        self.assertEqual(self.output("bob", "grep -rls ': secret' /var/lib/cloud/instances /var/lib/csis /run/cloud-init /var/log; :"), "")
        self.output("csisadmin", "sudo nft flush ruleset")
        self.wait_for(lambda: "Only root" in self.output("bob", f"curl -s {MOCK}/latest/user-data"), 12 * MINUTE)

    def nfs(self):
        client = "nfs-cat 'nfs://127.0.0.1/team/roots?version=4&uid=0&gid=0'"
        self.assertEqual(self.output("csisadmin", f"sudo {client}"), "private")
        self.assertNotIn("private", self.ssh("bob", client).stdout)

    def read_only(self):
        self.assertEqual(self.output("carol", "cat /mnt/shared/note"), "shared")
        self.assertIn("Read-only file system", self.ssh("bob", "touch /mnt/shared/more").stderr)
        self.assertIn("ro,nosuid,nodev", self.output("bob", "findmnt -no VFS-OPTIONS /mnt/shared"))

    def cpu(self):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            printed = pool.map(self.output, ("bob", "carol"), (SPIN.format(8), SPIN.format(1)))
        bob, carol = (sum(float(part.partition("m")[2].rstrip("s")) for part in text.split()[-2:]) for text in printed)
        print(f"eight programs of bob got {bob:.0f} s, and one of carol {carol:.0f} s", flush=True)
        self.assertLess(bob, 2 * carol)

    def memory(self):
        self.assertEqual(self.output("bob", ALLOCATE.format(100, 0)), "1")
        self.assertEqual(self.output("bob", ALLOCATE.format(300, 0) + "; echo $?"), "137")

    def processes(self):
        self.assertIn(int(self.ssh("bob", "python3", FORK).stdout), range(80, 100))

    def home_size(self):
        result = self.ssh("bob", "head -c 150M /dev/zero >large; du -m large; rm large")
        self.assertIn("quota exceeded", result.stderr)
        self.assertLessEqual(int(result.stdout.split()[0]), 100)
        self.output("carol", "head -c 50M /dev/zero >small")

    def strays(self):
        """A unit with the name of the SSM agent simulates it."""
        shell = "setpriv --reuid ssm-user sh -c 'sleep 20; cat /proc/self/cgroup /proc/self/oom_score_adj'"
        group, score = self.output("csisadmin", f'sudo systemd-run -qP --collect -u amazon-ssm-agent sh -c "{shell}; :"').split()
        self.assertEqual((group.split("/")[1], score), ("user.slice", "0"))
        self.output("bob", "rm -f job; echo '* * * * * sleep 10; cat /proc/self/cgroup >job' | crontab -")
        self.wait_for(lambda: self.ssh("bob", "test -s job").returncode == 0, 300)
        self.assertRegex(self.output("bob", "crontab -r; cat job"), r"/user-\d+\.slice/")

    def crowds(self):
        if not (self.project / "wrong").exists():
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.project / "wrong"], check=True)
        for _ in range(8):
            self.assertIn("Permission denied", self.ssh("bob", "true", key="wrong").stderr)
        self.output("carol", "true")
        with contextlib.ExitStack() as class_:
            for _ in range(30):
                student = class_.enter_context(socket.create_connection(("127.0.0.1", self.port), 120))
                self.assertEqual(student.recv(4), b"SSH-")

    def lower_the_limits(self):
        job = self.start(self.ssh_command("bob", "echo $$ >pid; " + ALLOCATE.format(120, 3000)), stdout=subprocess.PIPE)
        self.addCleanup(job.stdout.close)
        self.assertEqual(job.stdout.readline(), b"1\n")
        self.output("bob", "head -c 80M /dev/zero >large")
        self.edit(FILE, LIMITS, "limits: {memory: 100 MiB, home: 64 MiB}")
        self.env["CSIS_REPORT_WAIT"] = "0"
        self.assertIn("it takes effect for bob when their programs use less", self.apply(code=1))
        self.assertIsNone(job.poll())
        self.assertEqual(self.output("bob", "du -m large; cat kept; rm large; kill -- -$(cat pid)"), "80\tlarge\nmine")
        time.sleep(5)
        self.assertNotIn("Pending", self.apply())
        self.assertEqual(self.output("bob", ALLOCATE.format(120, 0) + "; echo $?"), "137")

    def lift_everything(self):
        self.assertNotEqual(self.ssh("carol", "sudo -n true").returncode, 0)
        self.edit(FILE, "limits: {memory: 100 MiB, home: 64 MiB}", "admins: [carol]")
        self.edit(FILE, "read_only: true", "read_only: false")
        self.assertNotIn("Pending", self.apply())
        self.output("bob", f"head -c 150M /dev/zero >large && touch /mnt/shared/more && {ALLOCATE.format(300, 0)}")
        self.assertEqual((self.output("carol", "sudo -n id -u"), self.ssh("bob", "sudo -n true").returncode), ("0", 1))


class Tunnel(Guest):
    """In separate files, with a mount helper."""

    def test_only_the_kernel_can_use_the_tunnel(self):
        self.write("mount.efs", TUNNEL)
        (self.project / "mount.efs").chmod(0o755)
        self.new_root_volume()
        self.edit_root_volume("cd /usr/sbin\nrm mount.efs\nwrite mount.efs mount.efs\n")
        self.boot()
        self.wait_for(lambda: self.ssh("bob", "test -e /var/lib/csis/launch-applied").returncode == 0, 900)
        self.assertEqual(self.output("bob", "echo works >/mnt/homes/note; sync; cat /mnt/homes/note"), "works")
        self.assertIn("port=20049", self.output("bob", "findmnt -no OPTIONS /mnt/homes"))
        with self.subTest("a member"):
            self.assertIn("Connection refused", self.ssh("bob", CONNECT).stderr)
        with self.subTest("a member's port forwarding through the SSM agent, which runs as root"):
            self.assertIn("Connection refused", self.ssh("csisadmin", f"sudo systemd-run -qP {CONNECT}").stderr)


main_with_guest(emulator=EMULATOR, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
