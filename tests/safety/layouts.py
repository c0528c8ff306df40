# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""One project in both layouts. Neither has a key that turns a safeguard on."""

import shutil
import uuid

import yaml
from support import SOURCE, key_of

PROVIDERS = [{"name": "aws", "source": "hashicorp/aws", "version": ">= 5.0, < 7.0"}]


class OneFile:
    users = storages = "csis.yaml"

    @staticmethod
    def files(_lab):
        return {
            "csis.yaml": {
                "defaults": 2,
                "id": "lab",
                "uuid": str(uuid.uuid4()),
                "region": "us-east-2",
                "users": [{"name": name, "admin": True, "public_keys": [key_of(name)]} for name in ("owner", "leaver")],
                "storages": [{"name": "scratch"}, {"name": "files", "type": "s3"}],
                "instances": [{"name": "web", "home": "none", "storages": ["files"]}],
            }
        }


class SeparateFiles:
    """As the specifications lay it out, with the modules beside the project."""

    users, storages = "groups/people.yaml", "storages/storages.yaml"

    @staticmethod
    def files(lab):
        shutil.copytree(SOURCE / "tfmodules", lab.home / "tfmodules", dirs_exist_ok=True)
        subnet = lab.ec2.describe_subnets(Filters=[{"Name": "availability-zone", "Values": ["us-east-2a"]}])["Subnets"][0]
        default, tofu = {"is_default": True}, {"executable": "tofu", "required_plugins": PROVIDERS}
        networking = {
            "network": subnet["VpcId"],
            "subnets": [{"name": "a", "subnet_id": subnet["SubnetId"], "availability_zone": "us-east-2a"} | default],
        }
        runtime = {"name": "aws", "type": "aws", "region": "us-east-2", "account_id": "123456789012", "default_machine_type": "t3.micro"}
        runtime |= {"session_mechanism": "ssm", "session_instance_profile": "csis-lab-us-east-2", "networking": networking}
        backend = {"name": "team", "type": "s3", "bucket": "lab-state", "key": "lab", "region": "us-east-2", "use_lockfile": True}
        system = {"name": "base", "type": "amazon", "family": "amazon", "family_version": "2023"}
        system |= {"stock_image": {"distribution": "amazon-linux-2023"}, "identity_types": ["posix"], "storage_types": ["ebs", "s3"]}
        people = [
            {"name": name, "first_name": name, "last_name": "Lab", "uid": uid, "public_keys": [key_of(name)]}
            for uid, name in enumerate(("owner", "leaver"), 6001)
        ]
        return {
            "cfg/_config.yml": {"id": "lab", "uuid": str(uuid.uuid4()), "config": {"apply_storage": True, "apply_instances": True}},
            "cfg/aws.yml": {"runtime_builders": [runtime | default], "state_backends": [backend | default]},
            "cfg/builders.yml": {
                "executables": [{"name": "tofu", "type": "tofu", "binary": "tofu", "version": ">=1.10,<2"}],
                "group_builders": [{"name": "people", "type": "posix"} | default],
                "user_builders": [{"name": "accounts", "type": "posix"} | default],
                "os_builders": [system | default | {"runtimes": [{"name": "aws-base", "image_builder": "bake"}]}],
                "image_builders": [{"name": "bake", "type": "packer-ebs"} | default],
                "instance_builders": [{"name": "machines", "type": "tofu"} | default | tofu],
                "storage_builders": [
                    {"name": "disks", "type": "tf-aws-ebs"} | default | tofu,
                    {"name": "buckets", "type": "tf-aws-s3", "bucket_name": "lab-files"} | tofu,
                ],
            },
            "groups/people.yaml": {
                "groups": [{"name": "team", "is_root": True, "gid": 5001, "admins": ["owner", "leaver"]}],
                "users": people,
            },
            "images/images.yaml": {
                "images": [{"name": "linux", "source_image": "base", "group": "team", "runtimes": [{"image_builder": "bake"}]}]
            },
            "storages/storages.yaml": {
                "storages": [{"name": "scratch", "groups": ["team"]}, {"name": "files", "type": "buckets", "groups": ["team"]}]
            },
            "instances/instances.yaml": {"instances": [{"name": "web", "image": "linux", "storages": [{"name": "files"}]}]},
        }


def create(lab, layout):
    """Writes a new project, which has a UUID of its own."""
    for name, content in layout.files(lab).items():
        lab.write(name, yaml.safe_dump(content, sort_keys=False, width=200))
