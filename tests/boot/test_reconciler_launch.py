# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""How the program reaches an instance, and how much room that leaves for `userdata`."""

import base64
import gzip
import json
import random
import re
import shlex
import shutil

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

    def test_what_had_the_reconciler_of_0_4_keeps_its_behavior(self):
        """With the largest `userdata` of that release, and with modules that a run has to upgrade."""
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
        """That script, which versions up to 0.7.0 launched, put the declared keys into the home and listed them as whole lines."""
        self.mounts = {"homes": "/home"}
        self.launch()
        self.output("bob", f"umask 77; mkdir -p .ssh; echo {shlex.quote(self.key('a'))} | tee .ssh/authorized_keys >.csis-keys")
        self.output("bob", f"echo {shlex.quote(self.key('own'))} >>.ssh/authorized_keys")
        self.users["bob"]["keys"] = ["b"]
        self.launch()
        self.assert_locked_out("bob", "a")
        self.output("bob", "true", "own")

    def test_a_script_that_does_not_fit_is_an_error_with_its_cause(self):
        self.mounts, self.settings = {"data": "/data"}, {"userdata": noise(10000)}
        self.users["bob"]["keys"] = [f"k{number}" for number in range(110)]
        self.assertLessEqual(len(gzip.compress(self.declare().encode())), 16384)
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.assertRegex(self.cli("validate", code=1).text, "EC2 allows 16384; .*`config.live_updates")
        self.settings = {}
        self.write_project()
        self.assertIn("fewer or shorter SSH keys", self.cli("validate", code=1).text)

    def test_the_keys_of_a_bake_are_dropped(self):
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.edit("cfg/builders.yml", "stock_image:", "# stock_image:")
        self.settings = {"userdata": noise(100)}
        image = "useradd -m -p '*' {0}; runuser -u {0} -- sh -c 'cd; umask 77; mkdir .ssh; tee {1} >.ssh/authorized_keys' <<'END'\n{2}\nEND"
        for admin, scheme, record in (("csisadmin", {}, ""), ("former", {"fingerprint_scheme": 2}, ".csis-keys")):
            build = {"build_id": "ami-0c1", "series": "workbench", "input_fingerprint": "0" * 64} | scheme
            self.write("meta-state/lineage.yaml", json.dumps({"builds": [build]}))
            sudo = f"\ntouch /etc/sudoers.d/csis-$(id -u {admin})" if scheme else ""
            self.launch(image=image.format(admin, record, self.key("baked")) + sudo)
            self.assert_locked_out(admin, "baked")
            self.assertEqual(self.output("bob", "cat /ran"), "ran")

        self.mounts, settings = {"homes": "/home"}, self.read("cfg/_config.yml")
        self.edit("cfg/_config.yml", "admin_public_keys:", f"admin_public_keys:\n    - {self.key('later')}")
        self.launch(image="useradd -m -p '*' csisadmin")
        self.output("csisadmin", "true", "later")
        self.write("cfg/_config.yml", re.sub(r"admin_public_keys:.*(\n    .*)*", "admin_public_keys: []", settings))
        self.launch(image="useradd -m -p '*' csisadmin")
        self.assert_locked_out("csisadmin", "later")


if __name__ == "__main__":
    main_with_root()
