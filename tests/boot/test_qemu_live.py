# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Live updates from the YAML to the QEMU guest: real applies against the emulator, and the real scripts in the guest.

The test plays EBS: it attaches and resizes the guest's disks when the emulator's volumes have changed.
"""

import base64
import os
import re
import shutil
import socket
import struct
import subprocess
import threading
import time

from guest import Guest, main_with_guest
from released import released_template
from services import Emulated
from support import BUILDERS, EMULATOR, INSTANCES, PEOPLE, STORAGES

NOTE = "/mnt/results/research/note"
GIB = 1 << 30


class Live(Emulated, Guest):
    def setUp(self):
        super().setUp()
        self.disks = {}
        self.edit(BUILDERS, "size: 20", "size: 1")
        self.write(STORAGES, "storages:\n  - {name: results, groups: [research]}\n")
        self.write(INSTANCES, "instances:\n  - name: analysis\n    image: workbench\n    storages:\n")
        self.mount("results")
        self.key = self.read("key.pub").strip()

    def mount(self, storage):
        self.write(INSTANCES, self.read(INSTANCES) + f"      - {{name: {storage}, mount_point: /mnt/{storage}}}\n")

    def update_disks(self):
        for name, volume in self.volumes().items():
            image, serial = self.project / f"{name}.img", volume["VolumeId"].replace("-", "")
            if name == "results" or not volume["Attachments"]:
                continue
            if name not in self.disks:
                image.touch()
                os.truncate(image, volume["Size"] * GIB)
                self.disks[name] = (f"file={image},format=raw,if=none,id={name}", f"virtio-blk-pci,drive={name},serial={serial}")
                self.monitor(f"drive_add 0 {self.disks[name][0]}", f"device_add {self.disks[name][1]}")
            self.monitor(f"block_resize {name} {volume['Size']}G")

    def launch(self):
        (reservation,) = self.ec2.describe_instances()["Reservations"]
        self.instance_id = reservation["Instances"][0]["InstanceId"]
        self.data_disk = "nvme,drive=data,serial=" + self.volumes()["results"]["VolumeId"].replace("-", "")
        os.truncate(self.project / "data.img", GIB)
        script = self.ec2.describe_instance_attribute(InstanceId=self.instance_id, Attribute="userData")["UserData"]["Value"]
        self.new_root_volume(base64.b64decode(script).decode())
        self.partition_root_volume()
        self.boot()
        self.output("bob", "cat /var/lib/csis/launch-applied")

    def partition_root_volume(self):
        """The file system moves into a partition that leaves most of a 9 GiB disk unused."""
        plain, disk = (self.project / "root.img").rename(self.project / "plain.img"), self.project / "root.img"
        disk.write_bytes(bytes(446) + struct.pack("<B3xB3xII48x2s", 0, 0x83, 2048, plain.stat().st_size // 512, b"\x55\xaa"))
        subprocess.run(["dd", f"if={plain}", f"of={disk}", "bs=1M", "seek=1", "conv=sparse,notrunc", "status=none"], check=True)
        os.truncate(disk, 9 * GIB)

    def open_session(self, user):
        session = self.start(
            self.ssh_command(user, "setsid nohup sleep 3000 >/dev/null 2>&1 & echo ready; sleep 3000"), stdout=subprocess.PIPE
        )
        self.addCleanup(session.stdout.close)
        self.assertEqual(session.stdout.readline(), b"ready\n")
        return session

    def assert_locked_out(self, user, key="key"):
        result = self.ssh(user, "echo inside", key=key)
        self.assertNotIn("inside", result.stdout)
        self.assertRegex(result.stdout + result.stderr, "expired|Permission denied")

    def remove_bob(self):
        session = self.open_session("bob")
        self.output("bob", f"echo kept >{NOTE}; echo mine >file")
        self.output(
            "csisadmin",
            f"sudo useradd -m -p '*' -u 6004 stranger && echo {' '.join(self.key.split()[:2])} | sudo -iu stranger sh -c 'mkdir -m 700 .ssh; umask 77; cat >.ssh/authorized_keys'",
        )
        self.edit(PEOPLE, "[bob, carol]", "[carol]")
        self.assertNotIn("Pending", self.apply())
        self.assertNotEqual(session.wait(60), 0)
        self.assert_locked_out("bob")
        self.assertEqual(self.output("csisadmin", "sudo cat ~bob/file; grep -lP '^Uid:\\t6002' /proc/[0-9]*/status; :"), "mine")
        self.assertEqual(self.output("stranger", "id -un"), "stranger")

    def restart(self):
        """No command is sent once the guest is off."""
        self.cli("start", "analysis")
        commands = self.commands
        self.boot(
            "Reached target.*multi-user",
            more=[word for drive, device in self.disks.values() for word in ("-drive", drive, "-device", device)],
        )
        self.assertEqual(self.commands, commands)

    def stop(self):
        self.output("csisadmin", "sync")
        self.power_off()
        self.cli("stop", "analysis", "--yes")


class Launched(Live):
    def test_the_instance_follows_the_yaml(self):
        self.apply("--no-wait")
        self.launch()
        self.remove_bob()
        self.add_dave()
        self.attach_and_grow()
        self.restore_beside_the_original()

        self.stop()
        self.edit(PEOPLE, "[carol, dave]\n    admins: [carol, dave]", "[carol, bob]\n    admins: [carol]")
        self.assertIn("It revokes this when it starts: the login of dave.", self.apply())
        self.restart()
        self.assert_locked_out("dave")
        self.assert_locked_out("dave", "own")
        self.assertEqual(self.output("bob", f"cat file {NOTE} /mnt/copy/research/note"), "mine\nkept\nlater\nkept")
        self.assertNotIn("Pending", self.apply())
        self.assertEqual([one["Instances"][0]["InstanceId"] for one in self.ec2.describe_instances()["Reservations"]], [self.instance_id])

    def add_dave(self):
        for name in ("old", "own"):
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.project / name], check=True)
        old = f"      - {self.read('old.pub').strip()}\n"
        dave = f"  - name: dave\n    first_name: D\n    last_name: D\n    email: d@example.org\n    uid: 6004\n    public_keys:\n      - {self.key}\n"
        self.write(PEOPLE, self.read(PEOPLE) + dave + old)
        self.edit(PEOPLE, "[carol]\n    admins: [carol]", "[carol, dave]\n    admins: [carol, dave]")
        self.assertIn("uid 6004 belongs to stranger", self.apply(code=1))
        self.edit(PEOPLE, "uid: 6004", "uid: 6005")
        self.apply()
        result = self.ssh(
            "dave",
            f"umask 77; mkdir -p .ssh; cat >>.ssh/authorized_keys; sudo -n id -u; id -gn; cat {NOTE}",
            self.read("own.pub"),
            key="old",
        )
        self.assertEqual(result.stdout, "0\nresearch\nkept\n", result.stderr)
        self.edit(PEOPLE, old, "")

    def attach_and_grow(self):
        self.write(STORAGES, self.read(STORAGES) + "  - {name: second, size: 1, groups: [research]}\n")
        self.mount("second")
        self.output("dave", "sudo mkdir /mnt/second && sudo touch /mnt/second/precious")
        self.assertIn("the mount would hide its files", self.apply(code=1))
        self.assert_locked_out("dave", "old")
        self.assertEqual(self.ssh("dave", "sudo rm /mnt/second/precious", key="own").returncode, 0)
        self.apply()
        writer = "exec 3>/mnt/second/research/open; echo before >&3; echo ready; until [ -e go ]; do sleep 2; done; echo after >&3"
        session = self.start(self.ssh_command("dave", writer), stdout=subprocess.PIPE)
        with session.stdout:
            self.assertEqual(session.stdout.readline(), b"ready\n")
            self.edit(STORAGES, "size: 1,", "size: 3,")
            self.edit(INSTANCES, "image: workbench", "image: workbench\n    root_volume_size: 9")
            self.apply()
            second, root = map(int, self.output("dave", "touch go; df -m --output=size /mnt/second /").split()[1:])
            self.assertEqual(session.wait(120), 0)
        self.assertEqual((second > 2900, root > 8500), (True, True), (second, root))
        self.assertEqual(self.output("dave", "cat /mnt/second/research/open"), "before\nafter")

    def restore_beside_the_original(self):
        snapshot = re.search(r"snap-\w+", self.cli("snapshot", "create", "results").stdout)[0]
        self.output("dave", "sync")
        shutil.copy(self.project / "data.img", self.project / "copy.img")  # of a mounted file system, with its UUID
        self.output("dave", f"echo later | sudo tee -a {NOTE}")
        self.cli("snapshot", "restore", snapshot, "--as", "copy")
        self.mount("copy")
        self.apply()
        self.assertEqual(self.output("dave", f"cat {NOTE} /mnt/copy/research/note"), "kept\nlater\nkept")


class PlainSsh(Live):
    """bob has only his key and the page of instructions. The guest's forwarded port simulates the fixed address."""

    has_parameters = True

    def respond(self, path, headers, body):
        if not self.has_parameters and "urllib" in headers["User-Agent"]:
            return 503, {"__type": "ServiceUnavailable"}
        return super().respond(path, headers, body)

    def prepare_laptop(self):
        """Whatever host a command names, it reaches only the guest. ssh does not read $HOME, so the wrappers pass it on."""
        self.laptop = self.home / "laptop"
        (self.laptop / "bin").mkdir(parents=True, exist_ok=True)
        (address,) = [one["PublicIp"] for one in self.ec2.describe_addresses()["Addresses"]]
        hosts = self.laptop / ".ssh/known_hosts"
        settings = f"HostName 127.0.0.1\nPort {self.port}\nUserKnownHostsFile {hosts}\nIdentityFile {self.project}/key\n"
        settings += "IdentityAgent none\nBatchMode yes\nKexAlgorithms curve25519-sha256\n"
        (self.laptop / "config").write_text(f"{settings}Host {address}\nHostKeyAlias {address}\n")
        for name, option in {"ssh": f"-F {self.laptop}/config", "scp": f"-F {self.laptop}/config", "ssh-keygen": f"-f {hosts}"}.items():
            (self.laptop / "bin" / name).write_text(f'#!/bin/sh\nexec {shutil.which(name)} {option} "$@"\n')
            (self.laptop / "bin" / name).chmod(0o755)
        self.laptop_path = f"{self.laptop}/bin:{self.env['PATH']}"

    def type(self, command, typed="", code=0):
        environment = self.env | {"HOME": str(self.laptop), "PATH": self.laptop_path}
        script = command.replace("LOGIN", "bob")
        done = subprocess.run(
            ["sh", "-c", script], cwd=self.laptop, env=environment, input=typed, capture_output=True, text=True, check=False
        )
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def accepts_password(self):
        self.program("askpass", "echo secret")
        environment = self.env | {"SSH_ASKPASS": str(self.home / "bin/askpass"), "SSH_ASKPASS_REQUIRE": "force"}
        ssh, *rest = self.ssh_command("bob", "true")
        command = [ssh, "-oBatchMode=no", "-oPubkeyAuthentication=no", "-oNumberOfPasswordPrompts=1", *rest]
        done = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        self.assertTrue(done.returncode == 0 or "Permission denied (publickey)." in done.stderr, done.stderr)
        return done.returncode == 0

    def route_to_the_internet(self):
        gateway = self.ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"]
        for table in self.ec2.describe_route_tables()["RouteTables"]:
            if any(route.get("DestinationCidrBlock") == "0.0.0.0/0" for route in table["Routes"]):
                self.ec2.delete_route(RouteTableId=table["RouteTableId"], DestinationCidrBlock="0.0.0.0/0")
            self.ec2.create_route(RouteTableId=table["RouteTableId"], DestinationCidrBlock="0.0.0.0/0", GatewayId=gateway)

    def test_a_student_follows_the_instructions(self):
        self.route_to_the_internet()
        self.edit(INSTANCES, "image: workbench", "image: workbench\n    internet: true")
        self.apply("--no-wait")
        self.launch()
        drop_in = "echo PasswordAuthentication yes >/etc/ssh/sshd_config.d/00-aaa.conf"
        self.output("csisadmin", f"sudo sh -c 'echo bob:secret | chpasswd; {drop_in}; systemctl restart ssh'")
        self.assertTrue(self.accepts_password())
        self.edit(INSTANCES, "image: workbench", "image: workbench\n    ssh_from: [192.0.2.0/24]")
        self.apply()
        self.assertFalse(self.accepts_password())
        self.follow_the_instructions()
        self.revoke_while_it_is_off()

    def follow_the_instructions(self):
        self.prepare_laptop()
        page = re.sub(r"(?s)   Windows:.*?\n2\.", "", self.cli("ssh-instructions").stdout)
        *setup, login, upload, download, forward = re.findall(r"(?m)^ {7}(\S.*)", page)
        self.assertIn("Host key verification failed", self.type(login, code=255))
        self.type("\n".join(setup))
        self.assertIn("I am bob", self.type(login, "echo I am $(id -un)"))
        self.type(f"echo homework >notes.txt && {upload} && rm notes.txt && {download}")
        self.assertEqual((self.laptop / "notes.txt").read_text(), "homework\n")
        # The local end is a socket file, so that the test needs no fixed port.
        forward = forward.replace("LOGIN", "bob").replace("-L 8888", f"-L {self.laptop}/port")
        self.start(["sh", "-c", f"exec {forward} 'echo served | busybox nc -l -p 8888'"], env=self.env | {"PATH": self.laptop_path})
        self.wait_for(lambda: self.read_socket(self.laptop / "port") == b"served\n")

        (self.laptop / ".ssh/known_hosts").unlink()
        self.env, earlier = self.env | {"PATH": self.laptop_path}, self.env
        self.assertEqual(self.cli("connect", "analysis", "--user", "bob", "--direct", "--command", "id -un").stdout, "bob\n")
        self.env = earlier

    @staticmethod
    def read_socket(path):
        with socket.socket(socket.AF_UNIX) as client:
            return b"" if client.connect_ex(str(path)) else client.recv(100)

    def revoke_while_it_is_off(self):
        self.stop()
        self.edit(PEOPLE, "[bob, carol]", "[carol]")
        self.apply()
        answers, done = [], threading.Event()

        def try_to_log_in():
            while not done.is_set():
                result = self.ssh("bob", "echo inside")
                answers.append(result.stdout + result.stderr)
                time.sleep(1)

        # Parameter Store fails, so sshd starts while the root volume still has bob's key.
        self.has_parameters = False
        knocking = threading.Thread(target=try_to_log_in)
        knocking.start()
        try:
            self.restart()
            self.wait_for(lambda: sum("Permission denied" in one for one in answers) >= 2, 300)
            self.assert_locked_out("csisadmin")
            self.has_parameters = True
            self.wait_for(lambda: self.ssh("csisadmin", "true").returncode == 0, 600)
        finally:
            done.set()
            knocking.join()
        self.assertEqual([one for one in answers if "inside" in one], [])
        self.assert_locked_out("bob")
        self.assertEqual(self.output("csisadmin", "sudo cat ~bob/notes.txt"), "homework")
        self.assertFalse(self.accepts_password())


class Older(Live):
    def test_an_instance_of_version_0_3_is_upgraded_in_place(self):
        self.write("old.tftpl", released_template(3, self.key.replace("${", "$${")))
        values = "{ group_gid = 5002, ebs = var.ebs_volumes }"
        self.edit("tfmodules/aws_instance/main.tf", "= var.user_data\n", f'= templatefile("{self.project}/old.tftpl", {values})\n')
        self.edit("tfmodules/aws_instance/main.tf", "= var.user_data_base64\n", "= null\n")
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.assertIn("is not revoked for alice and carol", self.apply(code=1))  # the script gives them another key
        self.launch()
        self.edit("cfg/_config.yml", "live_updates: false", "live_updates: true")
        self.remove_bob()
        self.assertEqual(self.output("csisadmin", "cat .ssh/authorized_keys; ls /usr/local/sbin"), "csis-reconcile")
        self.assertIn("Disk results:", self.cli("verify", "instance", "analysis").stdout)
        self.assert_locked_out("alice")  # the script gave her a key that the project does not have

        self.stop()
        self.edit(PEOPLE, "members: [carol]", "members: [bob, carol]")
        self.apply()
        self.restart()
        self.assertEqual(self.output("bob", "cat file"), "mine")


main_with_guest(emulator=EMULATOR, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
