# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Live updates from the YAML to the QEMU guest: real applies against the emulator, and the real scripts in the guest.

The test plays EBS: it attaches and resizes the guest's disks when the emulator's volumes have changed.
"""

import base64
import os
import re
import shutil
import struct
import subprocess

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
        self.assertIn("not yet revoked for dave", self.apply())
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


class Older(Live):
    def test_an_instance_of_version_0_3_is_upgraded_in_place(self):
        self.write("old.tftpl", released_template(3, self.key.replace("${", "$${")))
        values = "{ group_gid = 5002, ebs = var.ebs_volumes }"
        self.edit("tfmodules/aws_instance/main.tf", "= var.user_data\n", f'= templatefile("{self.project}/old.tftpl", {values})\n')
        self.edit("tfmodules/aws_instance/main.tf", "= var.user_data_base64\n", "= null\n")
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.apply()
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
