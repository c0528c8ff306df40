# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The reconciler locks nobody out, and leaves no access behind."""

import base64
import hashlib
import os
import struct
import time

from released import released_template
from throwaway import Throwaway, main_with_root

HOMES = "/home"  # in the throwaway root


def rsa_key():
    fields = [b"ssh-rsa", b"\1\0\1", b"\0\xff" + os.urandom(510) + b"\1"]
    return "ssh-rsa " + base64.b64encode(b"".join(struct.pack(">I", len(field)) + field for field in fields)).decode()


class Access(Throwaway):
    def add_own_keys(self, *names):
        keys = "\n".join(" ".join(self.key(name).split()[:2]) for name in names)
        self.sh(f"runuser -u bob -- sh -c 'umask 77; mkdir -p ~/.ssh; echo \"{keys}\" >>~/.ssh/authorized_keys'")

    def test_a_removed_key_does_not_survive_in_a_home_on_a_storage(self):
        self.edit("cfg/_config.yml", "live_updates: true", "live_updates: false")
        self.mounts = {"homes": "/home"}
        self.launch()
        self.add_own_keys("a", "own")
        self.users["bob"]["keys"] = ["b"]
        self.launch()
        self.assert_locked_out("bob", "a")
        self.output("bob", "rm .csis-keys", "own")  # as an earlier version leaves a home
        self.add_own_keys("a")
        self.launch()
        self.assert_locked_out("bob", "a")
        self.assertIn(self.key("own").split()[1], self.output("bob", "cat .ssh/authorized_keys.unverified", "b"))
        self.assertIn("may have been revoked", self.verify())
        self.unmount("homes")
        self.assertEqual(self.output("bob", "id -un", "b"), "bob")

    def test_a_revocation_outlasts_a_boot_with_the_old_declaration(self):
        self.users = {"bob": {"uid": 6002, "keys": ["a", "b"]}, "eve": {"uid": 6003, "keys": ["a"]}}
        self.launch()
        self.update()
        key = hashlib.sha256(self.key("a").split()[1].encode()).hexdigest()[:16]
        report = self.request(action="revoke", mounts="", grants=[["eve", "login"], ["bob", key]])
        self.assertEqual(report["problems"], [])
        for _ in range(2):
            self.assert_locked_out("eve")
            self.assert_locked_out("bob", "a")
            self.output("bob", "true", "b")
            self.reboot()
        self.update()
        self.output("eve", "true")

    def test_a_renamed_user_keeps_their_files(self):
        self.mounts = {"homes": "/home"}
        self.launch()
        self.output("bob", "echo mine >file; sleep 600 >/dev/null 2>&1 &")
        self.users = {"rob": self.users["bob"] | {"moved_from": ["bob"]}}
        self.update()
        self.assertEqual(self.output("rob", "pwd; cat file"), "/home/rob\nmine")
        self.assert_locked_out("bob")
        self.users = {"robert": self.users["rob"] | {"moved_from": ["bob", "rob"]}}
        self.launch()
        self.assertEqual(self.output("robert", "pwd; cat file"), "/home/robert\nmine")

    def test_a_rejected_name_or_uid_neither_locks_out_nor_lets_in(self):
        self.users = {"bob": {"uid": 6002, "keys": ["a", "b"]}, "eve": {"uid": 6003, "keys": ["a"]}}
        self.launch(image="useradd taken")
        self.users = {"taken": {"uid": 6002, "keys": ["a"], "moved_from": ["bob"]}, "eve": {"uid": 6004, "keys": ["b"]}}
        self.assertIn("another account has that name", self.update(75))
        self.output("bob", "true")
        for user, key in (("bob", "b"), ("eve", "a"), ("eve", "b")):
            self.assert_locked_out(user, key)

    def test_automatic_ids_stay_away_from_the_declared_ones(self):
        self.launch()
        self.assertEqual(self.sh("id -u ssm-user; id -g ssm-user"), "1001\n1001")

    def test_mount_points_in_homes(self):
        self.users["eve"] = {"uid": 6003, "keys": ["a"]}
        self.mounts = {"inside": f"{HOMES}/bob/work/data", "whole": f"{HOMES}/eve"}
        self.launch()
        self.output("bob", "touch file work/file work/data/research/file; ln -s /etc/cron.d link")
        self.output("eve", "touch file && mountpoint . && test -e .bashrc")
        self.mounts["linked"] = f"{HOMES}/bob/link"
        self.attach("linked")
        self.assertIn("symbolic link", self.update(75))

    def test_homes_on_efs_that_is_late(self):
        self.edit("cfg/_config.yml", "admin_public_keys:", f"admin_public_keys:\n    - {self.key('admin')}")
        self.mounts, self.storages = {"homes": "/home"}, {"homes": {"type": "shares"}}
        self.launch(code=75, absent=["homes"])
        self.output("csisadmin", "touch file", "admin")
        self.assertIn("NOPASSWD: ALL", self.sh("sudo -l -U csisadmin"))
        self.output("bob", "true")
        self.attach("homes")
        self.users["eve"] = {"uid": 6003, "keys": ["a"]}
        self.declare()
        self.reboot()
        self.output("eve", "touch file && test -e /efs/fs-homes/eve/file")
        self.output("csisadmin", "cd /home", "admin")

    def test_200_users_with_rsa_keys(self):
        self.users |= {f"user{number}": {"uid": 7000 + number, "public_keys": [rsa_key()]} for number in range(200)}
        script = self.declare()
        self.assertLess(len(script), 16384)
        published, self.parameters = self.parameters, {}
        self.assertIn("not been fetched yet", self.launch(script, 75))
        self.parameters = published
        self.sh("csis-reconcile")
        self.assertEqual(self.output("bob", "cat /etc/ssh/csis-keys/user199"), self.users["user199"]["public_keys"][0])

    def test_the_agent_each_account_and_each_mount_are_independent(self):
        self.edit("cfg/builders.yml", "type: debian", "type: amazon")
        self.users["app"] = {"uid": 6003, "keys": ["a"], "admin": True}
        self.mounts = {"absent": "/absent", "data": "/data"}
        printed = self.launch(code=75, image="useradd -r -p '*' app; rm /usr/sbin/amazon-ssm-agent", absent=["absent"])
        self.assertRegex(printed, r"\A.*user app: the account exists with uid.*\n.*not attached\Z")
        self.assertEqual(self.output("bob", "touch /data/research/file; cat /yum.log"), "amazon-ssm-agent")
        self.assert_locked_out("app")
        self.sh("grep -r '^app ' /etc/sudoers.d", 1)

    def test_members_edit_each_others_files(self):
        self.users["eve"] = {"uid": 6003, "keys": ["a"]}
        for storage, directory in (({}, "/mnt/a/research"), ({"type": "shares"}, "/mnt/b")):
            self.mounts[directory[5]], self.storages[directory[5]] = directory[:6], storage
            self.launch()
            self.output("bob", f"mkdir {directory}/d; touch {directory}/d/file")
            self.output("eve", f"echo more >>{directory}/d/file && touch {directory}/d/new && ! ls /home/bob")

    def test_an_older_or_late_declaration_changes_nothing(self):
        self.launch()
        older = self.declaration
        self.users = {"eve": {"uid": 6003}}
        self.update()
        self.publish(older, time.time() - 600)
        self.sh("csis-reconcile && bash /user-data")
        self.assertIn("after its deadline", self.request(1, fetches=False, deadline=time.time() - 1))
        self.request(fetches=False, time=time.time() - 600)
        self.assert_locked_out("bob")
        self.request(fetches=False)
        self.output("bob", "true")

    def test_instances_of_earlier_versions_are_taken_over(self):
        self.mounts = {"results": "/mnt/results"}
        self.users = {"bob": {"uid": 6002, "keys": ["b"]}, "eve": {"uid": 6004, "keys": ["b"]}}
        self.declare()
        launched = f"user alice 6001 research - sh\nuser bob 6002 research - sh\nkey bob {self.key('a')}"
        for number, accounts in ((2, launched), (3, "")):
            script = self.render(released_template(number, self.key("a"))) + "\necho once >>/ran\n"
            self.launch(script, 75, image="cp /bin/true /bin/curl", absent=["results"])
            self.sh("useradd -m ssm-user")
            self.add_own_keys("own")
            self.attach("results")
            self.assertEqual(self.request(launched=accounts)["problems"], [])
            self.reboot()
            self.assert_locked_out("bob", "a")
            self.assert_locked_out("alice", "a")
            self.assertEqual(self.output("bob", "cat /ran; ls /usr/local/sbin", "own"), "once\ncsis-reconcile")
            self.output("eve", "touch /mnt/results/research/file", "b")


main_with_root()
