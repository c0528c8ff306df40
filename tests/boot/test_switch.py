# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A project comes from the Python program. Applies go to the emulator, and the old instance is a throwaway root."""

import base64
import gzip
import json
import os
import subprocess

from services import Emulated
from support import BUILDERS, EMULATOR, INSTANCES, STORAGES
from throwaway import Throwaway, main_with_root

AMI, SETTINGS = "ami-0a1b2c3d4e5f60031", "cfg/_config.yml"
ACCOUNT = """
useradd -m -p '*' -s /bin/bash -K HOME_MODE=0750 {options} {name}
runuser -u {name} -- sh -c 'umask 77; mkdir ~/.ssh; cat >~/.ssh/authorized_keys' <<'END'
{keys}
END
"""


class Switch(Emulated, Throwaway):
    def update_disks(self):
        """This test attaches them itself."""

    def account(self, name, options, keys="a"):
        return ACCOUNT.format(name=name, options=options, keys="\n".join(map(self.key, keys)))

    def instance(self, name):
        return self.ec2.describe_instances(Filters=[{"Name": "tag:Name", "Values": [name]}])["Reservations"][0]["Instances"][0][
            "InstanceId"
        ]

    def apply_without_destroys(self):
        done = self.cli("apply", "--yes", "--events", "-")
        plans = [event["counts"] for event in map(json.loads, done.stdout.splitlines()) if event["event"] == "plan"]
        self.assertEqual({counts["destroy"] + counts["replace"] for counts in plans}, {0})
        return done.stderr

    def deploy_like_the_python_program(self):
        """Plain OpenTofu applies the modules, and meta-state gets only what that program records."""
        self.edit(SETTINGS, "live_updates: true", "")
        self.edit(BUILDERS, "stock_image:", "# stock_image:")
        self.write(
            "meta-state/lineage.yaml", json.dumps({"builds": [{"build_id": AMI, "series": "workbench", "input_fingerprint": "0" * 64}]})
        )
        self.write("meta-state/pins.yaml", json.dumps({"instances": {"analysis": AMI}}))
        self.write("meta-state/identity.yaml", json.dumps({"groups": {"research": {"members": list(self.users)}}}))
        self.write_project()
        generate = ("run", "storage", "instance-image", "--no-apply", "--no-tool")
        # Our launch script is too large for those modules, so they get only an instance that is launched already.
        self.cli(*generate)
        self.edit("meta-state/launch-params.yaml", "launched: false", "launched: true")
        self.use_python_modules()
        self.cli(*generate)
        script = next(self.project.glob("generated/*/*/*/user-data-analysis.sh.tftpl"))
        script.write_text("#!/bin/sh\n# mount storage data (ebs) at /data\n# mount storage shared (efs) at /shared\n")
        (self.project / "state").mkdir(exist_ok=True)
        for backend in sorted(self.project.glob("generated/*/*/*/*.tfbackend.hcl"), reverse=True):
            script = f'tofu init -plugin-dir="$CSIS_PROVIDER_MIRROR" -backend-config={backend.name} && tofu apply -auto-approve'
            subprocess.run(["sh", "-c", script], cwd=backend.parent, env=self.env, stdout=subprocess.DEVNULL, check=True)
        types = {"disks": "ebs", "shares": "efs", "buckets": "s3"}
        builders = {name: storage.get("type", "disks") for name, storage in self.storages.items()}
        records = {name: {"state": "active", "facts": {"builder": one, "type": types[one]}} for name, one in builders.items()}
        self.write("meta-state/storage-state.yaml", json.dumps({"storages": records}))
        self.instance_id = self.instance("analysis")

    def start_the_old_instance(self):
        self.new_root()
        volume = self.volumes()["data"]["VolumeId"][4:]
        self.disk(volume, 1 << 30)
        device = self.attach(volume)
        (share,) = [one["FileSystemId"] for one in self.efs.describe_file_systems()["FileSystems"] if one.get("Name") == "shared"]
        point = self.efs.describe_access_points(FileSystemId=share)["AccessPoints"][0]["AccessPointId"]
        self.sh(f"mkfs.xfs {device}; mkdir /data /shared /efs/{share}; echo '{device} /data xfs defaults,nofail 0 2' >>/etc/fstab")
        self.sh(f"echo '{share}:/ /shared efs _netdev,tls,accesspoint={point},nofail 0 0' >>/etc/fstab; mount -a; echo kept >/data/file")
        self.sh(self.baked + self.account("gone", "-u 6009"))
        for name, user in self.users.items():
            self.sh(self.account(name, f"-u {user['uid']} -G research", user["keys"]))
        self.sh("printf '%s ALL=(ALL) NOPASSWD:ALL\\n' ann cy >/etc/sudoers.d/60-csis-research")

    def test_a_switched_project_keeps_working(self):
        self.efs = self.aws("efs")
        self.baked = "groupadd -g 5002 research" + self.account("csisadmin", "")
        self.users = {
            "ann": {"uid": 6001, "keys": "ab", "admin": True},
            "bob": {"uid": 6002, "keys": "a"},
            "cy": {"uid": 6003, "keys": "a", "admin": True},
        }
        adopted = {"type": "shares", "config": {"file_system_id": self.efs.create_file_system()["FileSystemId"]}}
        self.mounts = {"data": "/data", "shared": "/shared"}
        self.storages = {
            "data": {"size": 1},
            "shared": {"type": "shares"},
            "files": {"type": "buckets"},
            "adopted": adopted | {"mount_targets": "create"},
        }
        self.deploy_like_the_python_program()
        self.start_the_old_instance()
        self.switch()
        self.drop_a_member()
        self.upgrade_and_revoke()
        self.add_an_instance()
        self.cli("state", "query", "--strict")

    def switch(self):
        self.edit(STORAGES, '"mount_targets"', '"description"')
        self.assertIn("only with `mount_targets: create`", self.cli("plan", "storage", code=1).text)
        self.write_project()
        self.assertRegex(self.apply_without_destroys(), "Instance analysis: An apply does this only with .*live_updates: true")
        self.cli("state", "query", "--strict")

    def drop_a_member(self):
        del self.users["bob"]
        self.users["ann"]["keys"], self.users["cy"]["admin"] = "a", False
        self.write_project()
        self.assertIn("not yet revoked for bob", self.cli("validate").text)
        self.assertRegex(self.cli("status").text, "(?s)remove the access of bob.*Not everything is in effect")
        self.assertRegex(self.cli("apply", "--yes", code=1).text, "Access to instance analysis is not revoked for bob.*Upgrade the modules")
        self.assertEqual((self.commands, self.output("bob", "id -un")), (0, "bob"))

    def upgrade_and_revoke(self):
        notes = self.cli("upgrade-modules", "--write").stderr
        self.assertRegex(notes, "(?s)aws_storage_efs stays.*aws_efs_access_point.group.*IMDSv2.*blocks public access")
        self.assertEqual(len(list(self.project.glob(".csis/module-backups/*/*/provider.tf"))), 3)
        self.assertRegex(
            self.cli("plan", "instance-image").text, "start managing the accounts of csisadmin, ann, cy.*\n +remove the access of bob"
        )
        self.assertEqual(self.commands, 0)
        self.assertIn("lets gone log in", self.apply_without_destroys())
        self.check_the_access()
        self.assertEqual(self.output("ann", "cat /data/file; stat -c %a ~"), "kept\n700")
        self.assertEqual(self.output("gone", "id -un"), "gone")
        self.assertEqual(json.loads(self.cli("status", "--json").stdout)["instances"][0]["pending"], [])

    def check_the_access(self):
        for user, key in (("bob", "a"), ("ann", "b"), ("csisadmin", "a")):
            self.assert_locked_out(user, key)
        self.assertEqual(["NOPASSWD" in self.sh(f"sudo -l -U {user}", None) for user in ("ann", "cy")], [True, False])

    def add_an_instance(self):
        self.edit(INSTANCES, '"instances": [', '"instances": [{"name": "second", "image": "workbench"},')

        def boot():
            self.instance_id, self.mounts, self.update_disks = self.instance("second"), {}, lambda: None
            script = base64.b64decode(
                self.ec2.describe_instance_attribute(InstanceId=self.instance_id, Attribute="userData")["UserData"]["Value"]
            )
            self.launch((script if script.startswith(b"#!") else gzip.decompress(script)).decode(), image=self.baked)

        self.update_disks = boot
        self.assertIn("Everything is in effect", self.apply_without_destroys())
        self.assertEqual(self.instance_id, self.instance("second"))
        self.check_the_access()


main_with_root(emulator=EMULATOR, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
