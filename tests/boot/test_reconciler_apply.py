# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""From the YAML to the report: real applies against the emulator, whose instance is a throwaway root."""

import base64
import gzip
import json
import os

from services import Emulated
from support import EMULATOR, PEOPLE
from throwaway import Throwaway, main_with_root


class Apply(Emulated, Throwaway):
    def update_disks(self):
        """The agent of a new instance answers once before cloud-init has run the launch script."""
        running = [{"Name": "instance-state-name", "Values": ["running"]}]
        current = self.ec2.describe_instances(Filters=running)["Reservations"][0]["Instances"][0]["InstanceId"]
        if current != self.instance_id:
            self.instance_id = current
            self.new_root()
            return
        for volume in self.volumes().values():
            self.disk(volume["VolumeId"][4:], volume["Size"] << 30)
            self.attach(volume["VolumeId"][4:])
        if not self.path("/user-data").exists():
            script = base64.b64decode(self.ec2.describe_instance_attribute(InstanceId=current, Attribute="userData")["UserData"]["Value"])
            self.path("/user-data").write_bytes(script if script.startswith(b"#!") else gzip.decompress(script))
            self.sh("bash /user-data", None)

    def status(self):
        return json.loads(self.cli("status", "--json").stdout)["instances"][0]

    def test_life_of_an_instance(self):
        self.mounts, self.storages = {"data": "/data"}, {"data": {"size": 1}}
        self.settings = {"userdata": "# long enough to be compressed\n" * 600 + "exit 3"}
        self.env["CSIS_REPORT_WAIT"] = "60"
        self.write_project()
        self.assertRegex(self.apply(code=1), r"(?s)launch script has not started.*its userdata failed \(3\)")
        self.assertRegex(self.cli("status").stdout, r"analysis: userdata: exit code 3\n.*\nanalysis: Disk data: [\d.]+ MiB of 9\d\d")
        self.assertEqual(self.status()["pending"], [])
        self.output("bob", "echo mine >file; echo kept >/data/research/file")
        self.rename_and_reattach()
        self.check_the_uid_is_taken()
        self.revoke_without_an_agent()
        self.replace_with_an_unreadable_volume()

    def rename_and_reattach(self):
        self.sh("umount /data")
        self.ec2.detach_volume(VolumeId=self.volumes()["data"]["VolumeId"], InstanceId=self.instance_id, Device="/dev/xvdf")
        self.cli("rename", "user", "bob", "rob")
        self.assertFalse(self.status()["report"]["confirmed"])
        self.assertIn("home of bob to rob, and end their sessions; mount data", self.apply("instance-image", "--verbose"))
        self.assertEqual(self.output("rob", "cat file /data/research/file"), "mine\nkept")
        self.assertTrue(self.status()["report"]["confirmed"])

    def check_the_uid_is_taken(self):
        people = self.read(PEOPLE)
        for user, advice in (({"uid": 6002}, "otherwise set `uid: 6003`"), ({"uid": 6003, "moved_from": ["rob"]}, "set `uid: 6002`")):
            self.users = {"eve": user}
            self.write_project()
            self.assertIn(advice, self.cli("validate", code=1).text)
        self.write(PEOPLE, people)

    def revoke_without_an_agent(self):
        self.edit(PEOPLE, self.key("a"), self.key("b"))
        self.is_reachable, self.env["CSIS_REPORT_WAIT"] = False, "0"
        self.assertRegex(self.apply("instance-image", code=1), "Not yet revoked on analysis: a key of rob.*no agent of Systems")
        self.is_reachable = True

    def replace_with_an_unreadable_volume(self):
        """It reads as zeros, so only meta-state knows that it was used."""
        (device,) = self.disks.values()
        self.sh(f"umount /data && blkdiscard -f {device}")
        self.cli("replace", "analysis")
        commands = self.commands + 1  # the old instance still has the revoked key
        self.assertIn("confirm its first boot", self.apply("instance-image", "--no-wait"))
        self.assertEqual((self.commands, self.status()["report"]["time"]), (commands, ""))
        self.update_disks()
        self.assertIn("was not formatted", self.cli("verify", "instance", "analysis", "--timeout", "1", code=1).stdout)
        self.assertIn("was not formatted", self.status()["report"]["problems"][0])


main_with_root(emulator=EMULATOR, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
