# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The reconciler never guesses about a disk, and never hides or loses a file."""

import os
import subprocess

from released import released_template
from throwaway import Throwaway, main_with_root

RESTORED = {"snapshot_id": "snap-0123456789abcdef0"}
EFS = {"type": "shares"}


class Disks(Throwaway):
    def write_disk(self, name, data):
        with open(self.disk(name), "r+b") as disk:
            disk.write(data)

    def test_a_damaged_volume_is_not_formatted_even_if_the_records_call_it_new(self):
        self.mounts = {"data": "/data"}
        self.launch()
        self.output("bob", "echo kept >/data/research/file")
        self.power_off()
        self.write_disk("data", bytes(512))
        self.assertIn("xfs_repair", self.launch(code=75))
        self.assertIn("not permitted", self.sh("touch /data/lost", 1))
        self.sh(f"xfs_repair -L {self.disk('data')} && csis-reconcile")
        self.assertEqual(self.output("bob", "cat /data/research/file"), "kept")

    def test_noise_and_zeros_are_formatted_only_on_a_new_volume(self):
        self.mounts = {name: f"/mnt/{name}" for name in ("new", "crypt", "zeros")}
        self.storages = {"crypt": RESTORED, "zeros": RESTORED}
        noise = os.urandom(1 << 20)
        for name in ("new", "crypt"):
            self.write_disk(name, noise * 320)
        self.assertEqual(self.launch(code=75).count("was not formatted"), 2)
        self.assertEqual(self.sh("findmnt -rnt xfs -o TARGET | grep /mnt"), "/mnt/new")
        self.power_off()
        self.write_disk("new", noise * 320)  # encrypted by hand, after it was used
        self.assertEqual(self.reboot(75).count("was not formatted"), 3)

    def test_unmounted_means_that_nothing_holds_the_device(self):
        self.mounts = {"data": "/my dätä"}
        self.launch()
        self.sh("mount -m --bind '/my dätä/research' /srv/x")
        self.assertIn("in use by the mount at /srv/x", self.unmount("data", 1))
        self.sh("umount /srv/x; mkfifo /ready; unshare -m sh -c 'echo $$ >/ready; exec sleep 600' >/dev/null 2>&1 & cat /ready >/pid")
        self.assertRegex(self.unmount("data", 1), r"of process \d+ \(sleep\)")
        self.sh("kill $(cat /pid); cd '/my dätä/research'; sleep 600 >/dev/null 2>&1 &")
        self.unmount("data")
        self.reboot()
        self.assertNotIn("/my", self.sh("cat /etc/fstab /proc/mounts"))
        self.assertIn("/my dätä", self.request()["mounts"])  # the user keeps it after all

    def test_parents_come_first_and_verify_compares_the_device(self):
        self.mounts = {"inner": "/data/research/db", "data": "/data/"}
        self.launch()
        self.assertEqual(self.sh("df --output=source /data/research/db /data").split()[1:], [self.disk("inner"), self.disk("data")])
        self.assertRegex(self.verify(), r"Disk inner: [\d.]+ MiB of 2\d\d")
        self.assertIn("mounted inside it", self.unmount("data", 1))
        self.sh("mount -t tmpfs none /data; mkdir -p /data/research/db")
        self.assertIn("0 mount(s), 2 declared", self.verify(1))

    def test_existing_files_are_never_hidden(self):
        self.mounts = {"homes": "/home", "app": "/srv/app"}
        image = "useradd -m ec2-user; install -d -o daemon /srv/app; echo image >/srv/app/file"
        self.launch(image=image)
        self.assertEqual(
            self.sh("stat -c %U /home/ec2-user /srv/app; cat /srv/app/file; echo edited >/srv/app/file"), "ec2-user\ndaemon\nimage"
        )
        self.launch(image=image)
        self.assertEqual(self.sh("cat /srv/app/file /srv/app.before-mount/file"), "edited\nimage")
        self.assertIn("/srv/app.before-mount holds", self.verify())
        self.mounts["late"] = "/srv/late"
        self.attach("late")
        self.sh("mkdir /srv/late; touch /srv/late/file")
        self.assertIn("would hide its files", self.update(75))
        script = self.declare().replace("/srv/late", "/var")
        self.parameters = {}
        self.assertIn("mount /var: it is not empty", self.launch(script, 75))

    def test_another_volume_is_not_taken_for_a_missing_one(self):
        self.mounts = {"old": "/mnt/old"}
        self.assertIn("vol-old is not attached", self.launch(code=75, absent=["old"]))
        self.sh(f"ln -s {self.attach('fresh')} /dev/xvdf; csis-reconcile; blkid -p /dev/xvdf", 2)
        self.mounts = {"fresh": "/mnt/fresh"}
        self.update()
        self.assertEqual(self.sh("test -e /var/lib/csis/launch-applied && findmnt -rno TARGET /dev/xvdf"), "/mnt/fresh")

    def test_a_detach_cancels_the_retry_of_an_earlier_version(self):
        self.mounts = {"results": "/mnt/results"}
        self.declare()
        self.launch(self.render(released_template(2, self.key("a"))), 75, absent=["results"])
        self.unmount("results")
        self.sh("bash /var/lib/csis/launch && test -e /var/lib/csis/launch-applied")

    def test_imported_volumes(self):
        self.mounts = {name: f"/mnt/{name}" for name in ("luks", "parted", "small")}
        self.storages = dict.fromkeys(self.mounts, RESTORED)
        self.write_disk("luks", b"LUKS\xba\xbe\0\1")
        self.new_root()
        self.sh(f"mkfs.ext4 -q {self.attach('small')} 50M; echo , | sfdisk -q {self.attach('parted')}")
        subprocess.run(["partx", "-u", self.disk("parted")], check=True)
        self.sh(f"mkfs.ext4 -q {self.attach('parted')}p1")
        # Simulated, because a container may not resize a mounted ext4. The QEMU guest does that.
        resize = "printf '#!/bin/sh\\necho $1 >>/resized' | install /dev/stdin /usr/local/sbin/resize2fs"
        self.assertRegex(self.launch(code=75, image=resize), r"\A.*vol-luks holds crypto_LUKS.*\Z")
        self.assertNotIn("luks", self.sh("cat /etc/fstab"))
        self.output("bob", "touch /mnt/parted/research/file")
        self.assertEqual(self.sh("cat /resized"), self.disk("small"))

    def test_a_restored_volume_is_mounted_beside_its_original(self):
        self.mounts = {"data": "/data"}
        self.launch()
        self.output("bob", "echo old >/data/research/file; sync -f /data")
        subprocess.run(["cp", self.home / "data.img", self.home / "copy.img"], check=True)
        self.output("bob", "echo new >/data/research/file")
        self.mounts["copy"], self.storages["copy"] = "/copy", RESTORED
        self.attach("copy")
        self.update()
        self.reboot()
        self.assertEqual(self.output("bob", "cat /data/research/file /copy/research/file"), "new\nold")

    def test_a_stricter_share_mode_reaches_an_existing_directory_on_efs(self):
        self.mounts = {"open": "/open", "closed": "/closed"}
        self.storages = {"open": EFS | {"share_mode": "2775"}, "closed": EFS}
        self.launch(image="mkdir -p /efs/fs-open /efs/fs-closed; chmod 2775 /efs/fs-*")
        self.assertEqual(self.sh("stat -c %a /open /closed").split(), ["2775", "2770"])

    def test_stale_lines_of_fstab_are_replaced(self):
        self.mounts, self.storages = {"new": "/mnt/a b", "data": "/data"}, {"new": EFS}
        stale = r"fs-old:/ /mnt/a\040b efs accesspoint=fsap-old 0 0"
        self.launch(
            image=f"mkdir -p /efs/fs-old '/mnt/a b'; printf '%s\\n' '{stale}' '# /dev/x /data xfs defaults 0 0' >/etc/fstab; mount -a"
        )
        self.output("bob", "touch '/mnt/a b/file' /data/research/file; test -e /efs/fs-new/file")
        self.assertEqual(self.sh("grep -c daemon-reload /systemctl.log"), "3")  # each mount, and the protection of services
        del self.mounts["new"]  # as after `unmount storage --confirm`
        self.update()
        self.assertRegex(self.sh("cat /etc/fstab"), r"\A# /dev/x.*\nUUID=\S+ /data xfs defaults,nofail,x-systemd.growfs 0 2\Z")


main_with_root()
