# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Boots Debian under QEMU with the generated user data and an NVMe disk.

CSIS_QEMU_GUEST names the output directory of make-guest.sh. The guest has no network access. EC2 and SSM
are simulated: the scripts that the CLI sends to SSM run in the guest over SSH.
"""

import os
import pathlib
import re
import shutil
import socket
import subprocess

from services import SimulatedServices
from support import INSTANCES, PEOPLE, TOFU, main

GUEST = pathlib.Path(os.environ.get("CSIS_QEMU_GUEST", ""))
# Without KVM the guest is slow, so it skips what the test does not need.
UNUSED = "systemd-logind systemd-modules-load systemd-binfmt systemd-journal-flush systemd-journal-catalog-update systemd-random-seed ldconfig modprobe@"
UNUSED += " unattended-upgrades"  # without logind it polls so often that the guest is never idle
FASTER = " cryptomgr.notests systemd.ssh_auto=no systemd.default_device_timeout_sec=900 modprobe.blacklist=ata_piix,ata_generic,powernow_k8,acpi_cpufreq"
FASTER += " systemd.default_timeout_start_sec=900"
FASTER += "".join(f" systemd.mask={unit}.service" for unit in UNUSED.split())
# The guest's only route leads to the test's loopback server, which simulates the metadata service and SSM.
ENDPOINTS = ["AWS_EC2_METADATA_SERVICE_ENDPOINT=http://10.0.2.100", "AWS_ENDPOINT_URL_SSM=http://10.0.2.100", "CSIS_VPC_RESOLVER=127.0.0.1"]
FASTER += "".join(f" systemd.setenv={one}" for one in ENDPOINTS)
NVME = "nvme,drive=data,serial=vol0123456789abcdef0"


class Guest(SimulatedServices):
    data_disk = NVME
    kernel_options = FASTER

    def setUp(self):
        super().setUp()
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "it's ${not} $(code)", "-f", self.project / "key"], check=True)
        key = self.read("key.pub").strip()
        self.edit(PEOPLE, "public_keys: []", f"public_keys:\n      - {key}")
        self.edit("cfg/_config.yml", "admin_public_keys:", f"admin_public_keys:\n    - {key}")
        self.edit(
            INSTANCES,
            "      - name: homes\n        mount_point: /mnt/homes\n",
            "      - name: homes\n        mount_point: /mnt/homes\n    userdata: a=(x y); echo ${#a[@]} ${a%#} >>/ran\n",
        )
        port = self.env["AWS_ENDPOINT_URL"].rpartition(":")[2]
        self.program("relay", f"exec bash -c 'exec 3<>/dev/tcp/127.0.0.1/{port}; cat <&3 & cat >&3; kill $!' 2>/dev/null")
        self.write("data.img", "")
        os.truncate(self.project / "data.img", 400 << 20)

    def run_as_agent(self, script):
        return self.ssh("csisadmin", f"sudo env {' '.join(ENDPOINTS)} sh", script)

    def ssh_command(self, user, command, key="key"):
        options = [
            "BatchMode=yes",
            "StrictHostKeyChecking=no",
            "UserKnownHostsFile=/dev/null",
            "IdentityAgent=none",
            "ConnectTimeout=120",
            "KexAlgorithms=curve25519-sha256",
        ]
        return [
            "ssh",
            "-F/dev/null",
            *[f"-o{one}" for one in options],
            "-i",
            self.project / key,
            f"-p{self.port}",
            f"{user}@127.0.0.1",
            command,
        ]

    def ssh(self, user, command, script="", key="key"):
        return subprocess.run(self.ssh_command(user, command, key), input=script, capture_output=True, text=True, check=False)

    def output(self, user, command):
        result = self.ssh(user, command)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout.strip()

    def new_root_volume(self, script=None):
        self.write("user-data", script or self.user_data("analysis"))
        subprocess.run(["cp", "--sparse=always", GUEST / "root.img", self.project], check=True)
        commands = "cd /var/lib/cloud/seed/nocloud\nwrite user-data user-data\ncd /usr/bin\nsymlink amazon-ssm-agent true\n"
        self.edit_root_volume(commands)

    def edit_root_volume(self, commands):
        subprocess.run(["debugfs", "-w", "-f-", "root.img"], input=commands, cwd=self.project, text=True, capture_output=True, check=True)

    def boot(self, until="cloud-init has finished", attached=True, more=()):
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            self.port = probe.getsockname()[1]
        self.write("console", "")
        kernel = "root=UUID=0c515000-0000-4000-8000-000000000001 rw console=ttyS0 mitigations=off systemd.setenv=CSIS_MOUNT_WAIT=3"
        options = f"""-m 1024 -cpu qemu64,+rdrand,-svm -nodefaults -display none -serial file:console -monitor unix:monitor,server,nowait
            -drive file=root.img,format=raw,if=none,id=root -device nvme,drive=root,serial=root -drive file=data.img,format=raw,if=none,id=data
            -nic user,model=virtio-net-pci,restrict=on,hostfwd=tcp:127.0.0.1:{self.port}-:22,guestfwd=tcp:10.0.2.100:80-cmd:{self.home}/bin/relay""".split()
        options += (["-device", self.data_disk] if attached else []) + list(more)
        self.guest = self.start(
            [
                "qemu-system-x86_64",
                "-kernel",
                GUEST / "vmlinuz",
                "-initrd",
                GUEST / "initrd",
                "-append",
                kernel + self.kernel_options,
                *options,
            ],
            cwd=self.project,
        )
        try:
            self.wait_for(lambda: re.search(until + "|Kernel panic", self.console()) or self.guest.poll() is not None, 900)
        finally:
            print(self.console()[-1500:], flush=True)

    def console(self):
        return (self.project / "console").read_text(errors="replace")

    def monitor(self, *commands):
        with socket.socket(socket.AF_UNIX) as monitor:
            monitor.connect(str(self.project / "monitor"))
            monitor.sendall("".join(f"{command}\n" for command in commands).encode())
            received = b""
            while received.count(b"(qemu)") <= len(commands):
                received += monitor.recv(65536)

    def power_off(self):
        self.ssh("csisadmin", "sudo umount -at nfs4; sudo systemctl poweroff --force")
        self.guest.wait(400)


def main_with_guest(**requirements):
    programs = {name: shutil.which(name) for name in ["qemu-system-x86_64", "debugfs", "ssh"]}
    main(CSIS_QEMU_GUEST=(GUEST / "root.img").exists(), tofu=TOFU, **programs, **requirements)
