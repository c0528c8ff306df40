# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""How the program reaches an instance, and that `userdata` has the room that the releases gave it."""

import base64
import gzip
import json
import os
import random
import re
import shlex
import shutil
import subprocess

from support import SOURCE
from throwaway import Throwaway, main_with_root

HOMES = "/home"  # in the throwaway root


def noise(size):
    """A script that hardly shrinks."""
    return ("echo ran >>/ran #" + base64.b64encode(random.Random(1).randbytes(size)).decode())[:size]


class Launch(Throwaway):
    def test_another_program_is_not_run_and_the_right_one_is_fetched_later(self):
        script = self.declare()
        (program,) = self.project.glob("generated/*/*/*/reconciler.py")
        program.write_text("open('/forged', 'w')")
        self.assertIn("has another digest", self.launch(script, 75))
        self.sh("test ! -e /forged")
        self.declare()
        self.power_off()
        self.power_on()
        self.sh("csis-reconcile-loader loader")
        self.output("bob", "cat /var/lib/csis/launch-applied")

    def test_an_apply_brings_the_program_to_an_instance_that_cannot_fetch_it(self):
        self.edit("cfg/builders.yml", "type: debian", "type: amazon")
        self.serves_program, self.settings = False, {"userdata": "echo once >>/ran"}
        self.assertIn("cannot fetch the reconciler", self.launch(code=75, image="rm /usr/sbin/amazon-ssm-agent"))
        self.assertEqual(self.sh("cat /yum.log"), "amazon-ssm-agent")
        self.wait_for(lambda: self.request(awaits_launch=True)["userdata"] == "0")
        self.assertEqual(self.output("bob", "cat /ran"), "once")

    def test_the_generated_files_are_readable(self):
        self.declare()
        self.assertIn("def reconcile_accounts(state,declaration):", self.read("generated/*/*/*/reconciler.py"))
        self.assertNotRegex(self.read("generated/*/*/*/*.*"), r"\S{200}")
        self.cli("public-safe", "--tree", next(self.project.glob("generated/*/*/*/reconciler.py")).parent)
        self.assertRegex(self.read("generated/*/*/*/*-instance-analysis.tf"), r"user_data += sensitive\(")

    def test_each_part_works_without_the_others(self):
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.storages = {"efs": {"type": "shares"}}
        for parts in ([], ["ebs"], ["efs"], ["ebs", "efs"]):
            self.mounts = {name: f"/mnt/{name}" for name in parts}
            self.launch()
            self.assertEqual(
                [path.stem for path in self.project.glob("generated/*/*/*/*.py")], ["-".join(["reconciler-accounts", *parts, "userdata"])]
            )
            self.output("bob", " && ".join(["true", *[f"mountpoint /mnt/{name}" for name in parts]]))

    def test_the_basic_script_keeps_data_and_no_revoked_key(self):
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.mounts, self.storages = {"homes": "/home", "shared": "/mnt/shared"}, {"shared": {"type": "shares"}}
        self.settings = {"userdata": noise(10000)}
        self.launch()
        self.assertIn("no room for the reconciler", self.cli("validate").text)
        self.assertEqual(self.output("bob", "echo mine >file && touch /mnt/shared/file /home/research/file && cat /ran"), "ran")
        self.users["bob"]["keys"] = ["b"]
        self.launch()
        self.assert_locked_out("bob", "a")
        self.assertEqual(self.output("bob", "cat file", "b"), "mine")
        self.sh(f"umount /home && wipefs -a {self.disks['homes']}")
        self.storages["homes"] = {"snapshot_id": "snap-0123456789abcdef0"}
        self.assertIn("was not formatted", self.launch(code=75))

    def test_what_had_the_reconciler_of_0_4_keeps_its_behavior(self):
        """With the largest `userdata` of that release, and with the modules that cannot compress it."""
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.users["eve"] = {"uid": 6003, "keys": ["a"], "shell": "zsh"}
        self.mounts = {"homes": HOMES, "data": "/srv/data", "own": f"{HOMES}/eve/scratch", "shared": "/mnt/shared"}
        self.storages = {"shared": {"type": "shares"}}
        image = "mkdir /srv/data; echo image | tee /srv/data/file /srv/data/.hidden; useradd -m -p '*' ec2-user"
        for release, size in (("format4", 8330), ("format3", 2000)):
            shutil.copytree(SOURCE / f"tests/data/{release}/project/tfmodules", self.project / "tfmodules", dirs_exist_ok=True)
            self.settings = {"userdata": noise(size)}
            self.users["bob"]["keys"] = ["a"]
            self.launch(image=image)
            self.assertEqual(self.output("bob", "cat /srv/data/file /srv/data/.hidden /ran").split(), ["image", "image", "ran"])
            files = f"/srv/data/research/{release} /mnt/shared/{release}"
            self.output("bob", f"touch {files}; echo {shlex.quote(self.key('own'))} >>.ssh/authorized_keys")
            self.assertEqual(self.output("eve", f"echo $SHELL | tee -a {files} mine"), "/bin/bash")
            key = " ".join(self.key("left").split()[:2])
            self.sh(f"runuser -u ec2-user -- sh -c 'cd; umask 77; mkdir -p .ssh; echo {key} >.ssh/authorized_keys'")

            self.users["bob"]["keys"] = ["b"]
            self.launch(image=image)
            self.assert_locked_out("bob", "a")
            self.assert_locked_out("ec2-user", "left")
            for key in ("b", "own"):
                self.assertEqual(self.output("bob", f"cat /srv/data/research/{release}", key), "/bin/bash")

    def test_the_reconciler_keeps_own_keys_in_a_home_of_the_basic_script(self):
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.mounts, self.settings = {"homes": "/home"}, {"userdata": noise(17500)}
        self.assertIn("tee $k >>~/.csis-keys", self.declare())
        self.launch()
        self.output("bob", f"echo {shlex.quote(self.key('own'))} >>.ssh/authorized_keys")
        self.users["bob"]["keys"], self.settings = ["b"], {}
        self.launch()
        self.assert_locked_out("bob", "a")
        self.output("bob", "true", "own")

    def test_the_basic_script_formats_only_what_reads_as_unused(self):
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.mounts = {"data": "/data"}
        disk, size = self.disk("data"), 320 << 20
        damaged, encrypted = {size // 2: b"results\n" * 512}, {size // 16 * part: os.urandom(1 << 18) for part in range(16)}
        encrypted[0] = bytes(1) + random.Random(2).randbytes((1 << 18) - 1)  # other noise could pass for a partition table
        for userdata in (10000, 17200):
            self.settings = {"userdata": noise(userdata)}
            self.write_project()
            self.assertEqual("hides the image's files" in self.cli("validate").text, userdata > 10000)
            for contents, code in ((damaged, 75), (dict(list(encrypted.items())[:8]), 75), (encrypted, 0), ({}, 0)):
                self.power_off()
                subprocess.run(["blkdiscard", "-qf", disk], check=True)
                with open(disk, "r+b") as file:
                    for offset, data in contents.items():
                        os.pwrite(file.fileno(), data, offset)
                    os.fsync(file)
                self.assertEqual("was not formatted" in self.launch(code=code), bool(code))
                self.sh(f"blkid -p {disk}", 2 if code else 0)

    def test_the_warning_names_the_keys_if_they_are_the_cause(self):
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.mounts, self.users["bob"]["keys"] = {"data": "/data"}, [f"k{number}" for number in range(110)]
        self.write_project()
        self.assertRegex(self.cli("validate").text, "to get the reconciler, declare fewer or shorter SSH keys, or set `config.live_updates")
        self.edit("cfg/_config.yml", "live_updates: false", "live_updates: true")
        self.settings = {"ephemeral": True}
        self.write_project()
        self.assertRegex(self.cli("validate").text, r"(?m)to get the reconciler, declare fewer or shorter SSH keys( \[|$)")

    def test_the_basic_script_drops_the_keys_of_a_bake(self):
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.edit("cfg/builders.yml", "stock_image:", "# stock_image:")
        self.settings = {"userdata": noise(10000)}
        image = "useradd -m -p '*' {0}; runuser -u {0} -- sh -c 'cd; umask 77; mkdir .ssh; tee {1} >.ssh/authorized_keys' <<'END'\n{2}\nEND"
        for admin, scheme, record in (("csisadmin", {}, ""), ("former", {"fingerprint_scheme": 2}, ".csis-keys")):
            build = {"build_id": "ami-0c1", "series": "workbench", "input_fingerprint": "0" * 64} | scheme
            self.write("meta-state/lineage.yaml", json.dumps({"builds": [build]}))
            self.assertIn("add_user", self.declare())
            self.launch(image=image.format(admin, record, self.key("baked")))
            self.assert_locked_out(admin, "baked")
            self.assertEqual(self.output("bob", "cat /ran"), "ran")

        self.mounts, settings = {"homes": "/home"}, self.read("cfg/_config.yml")
        self.edit("cfg/_config.yml", "admin_public_keys:", f"admin_public_keys:\n    - {self.key('later')}")
        self.launch(image="useradd -m -p '*' csisadmin")
        self.assertEqual(self.output("csisadmin", "pwd", "later"), "/home/csisadmin")
        self.write("cfg/_config.yml", re.sub(r"admin_public_keys:.*(\n    .*)*", "admin_public_keys: []", settings))
        self.launch(image="useradd -m -p '*' csisadmin")
        self.assert_locked_out("csisadmin", "later")

    def test_what_a_release_could_launch_still_fits(self):
        """tests/data/launch-sizes.txt has the largest `userdata` that each of them accepted."""
        original = self.project
        rows = (SOURCE / "tests/data/launch-sizes.txt").read_text().splitlines()
        for row in rows + [row.replace("debian", "baked") for row in rows if "debian" in row and "format5" not in row]:
            if row.startswith("#"):
                continue
            with self.subTest(row):
                release, image, live, users, mounts, size = row.split()
                self.project = shutil.copytree(original, self.home / row.replace(" ", "_"))
                shutil.copytree(SOURCE / f"tests/data/{release}/project/tfmodules", self.project / "tfmodules", dirs_exist_ok=True)
                self.shape(image, live, int(users), mounts, int(size))
                script = self.declare().encode()
                is_compressed = "user_data_base64" in self.read("generated/*/*/*/*-instance-analysis.tf")
                self.assertFalse(is_compressed and release == "format3")
                if release == "format4":
                    self.assertNotIn("hides the image's files", self.cli("validate").text)
                self.assertLessEqual(len(gzip.compress(script) if is_compressed else script), 16384)

    def shape(self, image, live, users, mounts, size):
        self.edit("cfg/_config.yml", "live_updates: true", f"live_updates: {live}")
        self.edit("cfg/builders.yml", "type: debian", "type: amazon" if image == "amazon" else "type: debian")
        if image == "baked":
            self.write(
                "meta-state/lineage.yaml", json.dumps({"builds": [{"build_id": "ami-0c1", "series": "workbench", "fingerprint_scheme": 2}]})
            )
        if image in ("own", "baked"):
            self.edit("cfg/builders.yml", "stock_image:", "# stock_image:")
        self.users = {f"u{number}": {"uid": 6002 + number, "keys": ["a"]} for number in range(users)}
        self.mounts = {name: "/" + name for name in mounts.strip("-")}
        self.storages = {"f": {"type": "shares"}} if "f" in mounts else {}
        self.settings = {"userdata": noise(size)}


if __name__ == "__main__":
    main_with_root()
