# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A `defaults: 2` project on the QEMU guest. The guest's own NFS export simulates EFS, and an idle minute lasts MINUTE seconds."""

import base64
import os
import shutil

from guest import FASTER, Guest
from services import Emulated

FILE = "csis.yaml"
MINUTE = 10


class SingleFile(Guest):
    instance_profile = "csis-quickstart-us-east-2"
    kernel_options = f"{FASTER} systemd.setenv=CSIS_IDLE_MINUTE={MINUTE}"

    def setUp(self):
        super().setUp()
        for name in ("cfg", "groups", "images", "instances", "storages"):
            shutil.rmtree(self.project / name)
        key = " ".join(self.read("key.pub").split()[:2])
        self.write(
            FILE,
            f"""defaults: 2
id: quickstart
region: us-east-2
config: {{admin_public_keys: [{key}]}}
users:
  - {{name: bob, public_keys: [{key}]}}
  - {{name: carol, public_keys: [{key}]}}
storages:
  - {{name: shared, type: efs}}
  - {{name: analysis-home, size: 1}}
instances:
  - {{name: analysis, image: debian-13, users: [bob], packages: [tree], storages: [shared]}}
""",
        )


class Workstation(Emulated, SingleFile):
    def setUp(self):
        super().setUp()
        os.truncate(self.project / "data.img", 1 << 30)
        self.aws("iam").create_role(RoleName=f"{self.instance_profile}-backups", AssumeRolePolicyDocument="{}")

    def update_disks(self):
        pass

    def launch(self, released="", image="", confirms=True):
        """`released` replaces the launch script, and `image` has commands of debugfs."""
        running = self.ec2.describe_instances(Filters=[{"Name": "instance-state-name", "Values": ["running"]}])
        self.instance_id = running["Reservations"][0]["Instances"][0]["InstanceId"]
        self.data_disk = "nvme,drive=data,serial=" + self.volumes()["analysis-home"]["VolumeId"].replace("-", "")
        script = self.ec2.describe_instance_attribute(InstanceId=self.instance_id, Attribute="userData")["UserData"]["Value"]
        self.new_root_volume(released or base64.b64decode(script).decode())
        (file_system,) = self.aws("efs").describe_file_systems()["FileSystems"]
        self.write("hosts", f"127.0.0.1 localhost {file_system['FileSystemId']}.efs.us-east-2.amazonaws.com\n")
        self.edit_root_volume(
            "cd /etc\nrm hosts\nwrite hosts hosts\ncd systemd/system/multi-user.target.wants\n"
            "symlink nfs-server.service /usr/lib/systemd/system/nfs-server.service\n"
        )
        self.edit_root_volume(image)
        self.boot()
        if confirms:
            self.assertNotIn("Pending", self.apply())
