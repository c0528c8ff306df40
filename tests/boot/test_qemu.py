# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Boots Debian under QEMU with the generated user data and an NVMe disk.

CSIS_QEMU_GUEST names the output directory of make-guest.sh. The guest has no network access. EC2, SSM and cloud-init
are simulated: the scripts that the CLI sends to SSM run in the guest over SSH.
"""

import concurrent.futures
import functools
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess

from strictaws import StrictAccount
from support import IDENTITY, INSTANCES, PEOPLE, PROGRAM, TOFU, ProjectTest, main

GUEST = pathlib.Path(os.environ.get("CSIS_QEMU_GUEST", ""))
MOUNT = "/mnt/results"
FILE = MOUNT + "/research/note"
# Without KVM the guest is slow, so it skips what the test does not need.
UNUSED = "systemd-logind systemd-modules-load systemd-binfmt systemd-journal-flush systemd-journal-catalog-update systemd-random-seed ldconfig modprobe@"
FASTER = " cryptomgr.notests systemd.ssh_auto=no systemd.default_device_timeout_sec=900 modprobe.blacklist=ata_piix,ata_generic,powernow_k8,acpi_cpufreq"
FASTER += " systemd.default_timeout_start_sec=900"
FASTER += "".join(f" systemd.mask={unit}.service" for unit in UNUSED.split())
NVME = "nvme,drive=data,serial=vol0123456789abcdef0"
INSTANCE = """<DescribeInstancesResponse><reservationSet><item><instancesSet><item><instanceId>i-1</instanceId>
<imageId>ami-0a1b2c3d4e5f60031</imageId><instanceState><name>running</name></instanceState>
<tagSet><item><key>Name</key><value>analysis</value></item></tagSet></item></instancesSet></item></reservationSet></DescribeInstancesResponse>"""


class Guest(ProjectTest):
    def setUp(self):
        super().setUp()
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "it's ${not} $(code)", "-f", self.project / "key"], check=True)
        key = self.read("key.pub").strip()
        self.edit(PEOPLE, "uid: 6002", f"uid: 6002\n    public_keys:\n      - {key}")
        self.edit("cfg/_config.yml", "admin_public_keys:", f"admin_public_keys:\n    - {key}")
        self.edit(
            INSTANCES, "      - name: homes\n        mount_point: /mnt/homes\n", "    userdata: a=(x y); echo ${#a[@]} ${a%#} >>/ran\n"
        )
        self.agent = self.enterContext(concurrent.futures.ThreadPoolExecutor())
        self.env["AWS_ENDPOINT_URL"] = self.serve(self.respond)
        self.write("data.img", "")
        os.truncate(self.project / "data.img", 400 << 20)

    def respond(self, _path, headers, body):
        if headers["X-Amz-Target"] == "AmazonSSM.SendCommand":
            script = "\n".join(json.loads(body)["Parameters"]["commands"])
            self.invocation = self.agent.submit(self.ssh, "csisadmin", "sudo sh", script)
            return 200, {"Command": {"CommandId": "c"}}
        if headers["X-Amz-Target"] and not self.invocation.done():
            return 200, {"Status": "InProgress"}
        if headers["X-Amz-Target"]:
            result = self.invocation.result()
            status = "Failed" if result.returncode else "Success"
            return 200, {"Status": status, "ResponseCode": result.returncode, "StandardOutputContent": result.stdout}
        return 200, IDENTITY if "GetCallerIdentity" in body else INSTANCE

    def ssh(self, user, command, script=""):
        options = [
            "BatchMode=yes",
            "StrictHostKeyChecking=no",
            "UserKnownHostsFile=/dev/null",
            "IdentityAgent=none",
            "ConnectTimeout=120",
            "KexAlgorithms=curve25519-sha256",
        ]
        arguments = [
            "ssh",
            "-F/dev/null",
            *[f"-o{one}" for one in options],
            "-i",
            self.project / "key",
            f"-p{self.port}",
            f"{user}@127.0.0.1",
            command,
        ]
        return subprocess.run(arguments, input=script, capture_output=True, text=True, check=False)

    def output(self, user, command):
        result = self.ssh(user, command)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout.strip()

    def new_root_volume(self):
        self.write("user-data", self.user_data("analysis"))
        subprocess.run(["cp", "--sparse=always", GUEST / "root.img", self.project], check=True)
        commands = "write user-data user-data\ncd /usr/bin\nsymlink amazon-ssm-agent true\n"
        subprocess.run(["debugfs", "-w", "-f-", "root.img"], input=commands, cwd=self.project, text=True, capture_output=True, check=True)

    def boot(self, until, attached=True):
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            self.port = probe.getsockname()[1]
        self.write("console", "")
        kernel = "root=UUID=0c515000-0000-4000-8000-000000000001 rw console=ttyS0 mitigations=off systemd.setenv=CSIS_MOUNT_WAIT=3"
        options = f"""-m 512 -cpu qemu64,+rdrand,-svm -nodefaults -display none -serial file:console -monitor unix:monitor,server,nowait
            -drive file=root.img,format=raw,if=none,id=root -device nvme,drive=root,serial=root -drive file=data.img,format=raw,if=none,id=data
            -nic user,model=virtio-net-pci,restrict=on,hostfwd=tcp:127.0.0.1:{self.port}-:22""".split()
        options += ["-device", NVME] if attached else []
        self.guest = self.start(
            ["qemu-system-x86_64", "-kernel", GUEST / "vmlinuz", "-initrd", GUEST / "initrd", "-append", kernel + FASTER, *options],
            cwd=self.project,
        )
        try:
            self.wait_for(lambda: re.search(until + "|Kernel panic", self.console()) or self.guest.poll() is not None, 900)
        finally:
            print(self.console()[-1500:], flush=True)

    def console(self):
        return (self.project / "console").read_text(errors="replace")

    def power_off(self):
        self.ssh("csisadmin", "sudo systemctl poweroff --force")
        self.guest.wait(400)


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
        self.boot(r"user-data-exit=\d+\s")
        self.assertIn("user-data-exit=0", self.console()[-3000:])
        self.assertEqual(self.output("bob", f"echo kept >{FILE}; stat -c %u:%g {FILE}; hostname; cat /ran"), "6002:5002\nanalysis-001\n2 x")
        self.check_daily_access()
        self.assertEqual(self.ssh("bob", "sudo -n true").returncode, 1)
        self.assertIn("Permission denied", self.ssh("carol", "true").stderr)
        self.verify(0)

        # A reboot, with a larger volume.
        self.power_off()
        os.truncate(self.project / "data.img", 800 << 20)
        self.boot("Reached target.*multi-user")
        self.wait_for(lambda: self.ssh("bob", f"cat {FILE}").stdout == "kept\n")
        self.wait_for(lambda: int(self.output("bob", f"df -m --output=size {MOUNT}").split()[1]) > 600, 60)

        # A replacement whose volume is attached too late.
        self.power_off()
        self.cli("replace", "analysis")
        self.new_root_volume()
        self.boot(r"user-data-exit=\d+\s", attached=False)
        self.assertIn("csis-launch: FAILED: volume vol-0123456789abcdef0", self.console())
        self.assertIn("startup scripts: FAILED", self.verify(1))
        self.assertIn("not permitted", self.ssh("csisadmin", f"sudo mkdir {MOUNT}/lost").stderr)
        with socket.socket(socket.AF_UNIX) as monitor:
            monitor.connect(str(self.project / "monitor"))
            monitor.sendall(f"device_add {NVME}\n".encode())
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
    """`self-test` against the emulator, with its SSM commands sent to a guest in which the volume is not mounted."""

    def test_a_missing_mount_fails(self):
        guest = Guest()
        guest.setUp()
        self.addCleanup(guest.doCleanups)
        guest.new_root_volume()
        guest.boot(r"user-data-exit=\d+\s")
        guest.output("csisadmin", "sudo mount -m -t tmpfs none /mnt/share")

        def run_in_guest(request):
            if request.action in ("ssm:SendCommand", "ssm:GetCommandInvocation"):
                status, answer = guest.respond("", {"X-Amz-Target": request.action.replace("ssm:", "AmazonSSM.")}, request.body.decode())
                return status, {}, json.dumps(answer)

        self.intercept = run_in_guest
        self.assertIn("FAILED. Everything", self.cli("self-test", "--profile", "expiring", "--yes", code=1).stdout)
        report = self.read("csis-self-test/report.md")
        self.assertIn("| Check: startup scripts | passed |", report)
        self.assertIn("| Check: data disks mounted | FAILED | 0 | 1 mount(s), 2 declared; not mounted: /mnt/volume |", report)
        self.assert_account_is_empty()


main(
    CSIS_QEMU_GUEST=(GUEST / "root.img").exists(),
    tofu=TOFU,
    **{name: shutil.which(name) for name in ["qemu-system-x86_64", "debugfs", "ssh"]},
)
