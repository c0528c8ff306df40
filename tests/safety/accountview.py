# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What an emulated account holds, in a form that does not depend on IDs. It reads nothing from a project."""

import base64
import contextlib
import gzip
import json
import re

import boto3
import botocore.exceptions

ACCOUNT = "123456789012"
ID = re.compile(r"\b(i|vol|fs|fsap|sg|subnet)-[0-9a-f]{8,}\b")


def tags_of(listed):
    """Each project has a UUID of its own, so only its presence is compared."""
    return {tag["Key"]: "UUID" if tag["Key"] == "csis_uuid" else tag["Value"] for tag in listed or []}


class AccountView:
    """`facts` has a value for each (item, YAML key). `renamed` maps the first name of a file system to its current one."""

    def __init__(self, endpoint, renamed):
        session = boto3.Session("sandbox", "sandbox", region_name="us-east-2")
        self.ec2, self.efs, self.s3, self.ssm, self.dlm, self.scheduler = (
            session.client(name, endpoint_url=endpoint) for name in ("ec2", "efs", "s3", "ssm", "dlm", "scheduler")
        )
        self.iam, self.budgets = (session.client(name, endpoint_url=endpoint) for name in ("iam", "budgets"))
        self.renamed, self.names, self.facts = renamed, {}, {}
        self.read_volumes()
        self.read_file_systems()
        self.read_buckets()
        for reservation in self.ec2.describe_instances(Filters=[{"Name": "instance-state-name", "Values": ["running", "stopped"]}])[
            "Reservations"
        ]:
            self.read_instance(reservation["Instances"][0])
        for schedule in self.scheduler.list_schedules()["Schedules"]:
            found = self.scheduler.get_schedule(Name=schedule["Name"])
            self.put(
                self.named(schedule["Name"]),
                schedule=[found[key] for key in ("ScheduleExpression", "ScheduleExpressionTimezone", "Target")],
            )

    def read_everything(self):
        """Adds the item `account`, and the tags of what belongs to no item by its name."""
        for role in (one["RoleName"] for one in self.iam.list_roles()["Roles"] if one["RoleName"].startswith("csis-")):
            self.read_role(role)
        for budget in self.budgets.describe_budgets(AccountId=ACCOUNT).get("Budgets", []):
            this = {"AccountId": ACCOUNT, "BudgetName": budget["BudgetName"]}
            notification = {"NotificationType": "ACTUAL", "ComparisonOperator": "GREATER_THAN", "Threshold": 100}
            mails = self.budgets.describe_subscribers_for_notification(**this, Notification=notification)["Subscribers"]
            tags = self.budgets.list_tags_for_resource(ResourceARN=f"arn:aws:budgets::{ACCOUNT}:budget/{budget['BudgetName']}")
            self.put("account", budget=[float(budget["BudgetLimit"]["Amount"]), sorted(one["Address"] for one in mails)])
            self.put("account", budget_tags=tags_of(tags["ResourceTags"]))
        endpoints = [one for one in self.ec2.describe_vpc_endpoints()["VpcEndpoints"] if one["State"].lower() != "deleted"]
        self.put("account", endpoints={one["ServiceName"]: tags_of(one["Tags"]) for one in endpoints})
        for bucket in (one["Name"] for one in self.s3.list_buckets()["Buckets"] if one["Name"].endswith("-state")):
            self.put("account", **{bucket: tags_of(self.bucket_part("get_bucket_tagging", bucket, "TagSet"))})

        groups = [one for one in self.ec2.describe_security_groups()["SecurityGroups"] if "csis_config" in tags_of(one.get("Tags"))]
        parameters = self.ssm.get_paginator("get_parameters_by_path").paginate(Path="/csis", Recursive=True).search("Parameters")
        parts = {
            "groups": [one["Tags"] for one in groups],
            "points": [one["Tags"] for one in self.efs.describe_access_points()["AccessPoints"]],
            "parameters": [
                self.ssm.list_tags_for_resource(ResourceType="Parameter", ResourceId=one["Name"])["TagList"] for one in parameters
            ],
        }
        for kind, listed in parts.items():
            texts = [json.dumps(tags_of(tags) | {"Name": None}, sort_keys=True) for tags in listed]
            self.put("(common)", **{kind: sorted({re.sub(r"instance/i-\w+", "instance", text) for text in texts})})
        self.put("(common)", ports=sorted({rule.get("FromPort") for one in groups for rule in one["IpPermissions"]}))
        return self

    def read_role(self, role):
        this = {"RoleName": role}
        found = self.iam.get_role(**this)["Role"]
        names = self.iam.list_role_policies(**this)["PolicyNames"]
        values = {f"policy {name}": self.iam.get_role_policy(**this, PolicyName=name)["PolicyDocument"] for name in names}
        values["attached"] = sorted(one["PolicyArn"] for one in self.iam.list_attached_role_policies(**this)["AttachedPolicies"])
        values["boundary"] = found.get("PermissionsBoundary", {}).get("PermissionsBoundaryArn")
        values["tags"] = tags_of(found.get("Tags"))
        for profile in self.iam.list_instance_profiles_for_role(**this)["InstanceProfiles"]:
            values["profile"] = tags_of(profile.get("Tags"))
        self.put("account", **{f"role {role} {key}": value for key, value in values.items()})

    def named(self, text):
        return ID.sub(lambda match: self.names.get(match[0], match[1]), text)

    def put(self, item, tags=None, **values):
        for key, value in (values | {f"tags.{key}": value for key, value in (tags or {}).items()}).items():
            assert (item, key) not in self.facts, f"{item} exists twice"
            self.facts[item, key] = self.named(json.dumps(value, sort_keys=True))

    def read_volumes(self):
        for one in self.ec2.describe_volumes(Filters=[{"Name": "tag-key", "Values": ["Name"]}])["Volumes"]:
            tags, kind = tags_of(one["Tags"]), one["VolumeType"]
            self.names[one["VolumeId"]] = name = tags["Name"]
            self.put(name, tags, size=one["Size"], volume_type=kind, encrypted=one["Encrypted"], availability_zone=one["AvailabilityZone"])
            # The emulator keeps a speed after a change to a type on which AWS derives it.
            self.put(name, iops=kind in ("gp3", "io1", "io2") and one.get("Iops"), throughput=kind == "gp3" and one.get("Throughput"))
        for one in self.dlm.get_lifecycle_policies()["Policies"]:
            policy = self.dlm.get_lifecycle_policy(PolicyId=one["PolicyId"])["Policy"]
            for schedule in policy["PolicyDetails"]["Schedules"]:
                schedule["TagsToAdd"] = tags_of(schedule["TagsToAdd"])
            self.put(policy["Description"].split()[-1], backup=[policy[key] for key in ("PolicyDetails", "State", "Tags")])

    def read_file_systems(self):
        for one in self.efs.describe_file_systems()["FileSystems"]:
            system, tags = {"FileSystemId": one["FileSystemId"]}, tags_of(one["Tags"])
            self.names[one["FileSystemId"]] = name = self.renamed.get(tags["Name"], tags["Name"])
            points = self.efs.describe_access_points(**system)["AccessPoints"]
            self.put(name, tags, encrypted=one["Encrypted"], groups=sorted(json.dumps(point["RootDirectory"]) for point in points))
            self.put(
                name,
                mount_targets=sorted(
                    target["AvailabilityZoneName"] for target in self.efs.describe_mount_targets(**system)["MountTargets"]
                ),
            )
            self.put(name, lifecycle=[one["ThroughputMode"], self.efs.describe_lifecycle_configuration(**system)["LifecyclePolicies"]])
            with contextlib.suppress(self.efs.exceptions.PolicyNotFound):
                self.put(name, mount_policy=self.efs.describe_file_system_policy(**system)["Policy"])
            with contextlib.suppress(self.efs.exceptions.PolicyNotFound):
                if self.efs.describe_backup_policy(**system)["BackupPolicy"]["Status"] == "ENABLED":
                    self.put(name, backup=True)

    def bucket_part(self, call, bucket, field):
        try:
            return getattr(self.s3, call)(Bucket=bucket).get(field)
        except botocore.exceptions.ClientError as error:
            if not error.response["Error"]["Code"].startswith("NoSuch"):
                raise
            return None

    def read_buckets(self):
        for bucket in (one["Name"] for one in self.s3.list_buckets()["Buckets"] if not one["Name"].endswith("-state")):
            self.put(
                bucket.rpartition("-")[2],
                tags_of(self.bucket_part("get_bucket_tagging", bucket, "TagSet")),
                bucket_name=bucket,
                backup=self.bucket_part("get_bucket_versioning", bucket, "Status") == "Enabled",
                lifecycle=self.bucket_part("get_bucket_lifecycle_configuration", bucket, "Rules"),
                public_read=self.bucket_part("get_bucket_policy", bucket, "Policy"),
                groups=[one["Key"] for one in self.bucket_part("list_objects_v2", bucket, "Contents") or []],
            )

    def read_instance(self, one):
        tags, this = tags_of(one["Tags"]), {"InstanceId": one["InstanceId"]}
        self.names[one["InstanceId"]] = name = tags["Name"]
        volumes = {disk["DeviceName"]: disk["Ebs"]["VolumeId"] for disk in one["BlockDeviceMappings"]}
        root = self.ec2.describe_volumes(VolumeIds=[volumes.pop(one["RootDeviceName"])])["Volumes"][0]
        script = base64.b64decode(self.ec2.describe_instance_attribute(**this, Attribute="userData")["UserData"]["Value"])
        script = (gzip.decompress(script) if script.startswith(b"\x1f\x8b") else script).decode()
        parts = [
            part
            for page in self.ssm.get_paginator("get_parameters_by_path").paginate(Path="/csis", Recursive=True)
            for part in page["Parameters"]
        ]
        declaration = base64.b64decode(
            "".join(part["Value"].split()[2] for part in sorted(parts, key=lambda part: part["Name"]) if one["InstanceId"] in part["Name"])
        ).decode()
        addresses = self.ec2.describe_addresses()["Addresses"]
        # A device name, the permission to format a new volume and a user's former names are meant to depend on the past.
        declaration = re.sub(r"(?m)^(mount ebs \S+) \S+ (\S+) \S+|^former .*", r"\1 \2", declaration)
        self.put(
            name,
            tags,
            image=self.ec2.describe_images(ImageIds=[one["ImageId"]])["Images"][0]["Name"],
            machine_type=one["InstanceType"],
            root_volume_size=root["Size"],
            root_volume_tags=tags_of(root.get("Tags")),
            availability_zone=one["Placement"]["AvailabilityZone"],
            internet=bool(one.get("PublicIpAddress")),
            fixed_address=[tags_of(address["Tags"]) for address in addresses if address.get("InstanceId") == one["InstanceId"]],
            security_groups=len(one["SecurityGroups"]),
            storages=sorted(map(self.named, volumes.values())),
            protect=self.ec2.describe_instance_attribute(**this, Attribute="disableApiTermination")["DisableApiTermination"]["Value"],
            userdata=re.findall(r"echo history-\w+", script),
            declaration=sorted(line for line in self.named(declaration).splitlines() if line.strip()),
        )
