# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Both layouts go from their first apply to `destroy` through the same mishaps, with the same outcomes."""

import re
import shutil

import yaml
from lab import Lab
from layouts import OneFile, SeparateFiles, create
from project import Run
from support import key_of

# A method causes each mishap, and returns what it has observed.
OUTCOMES = {
    "deleted_entry_of_a_mount": {"names the remedy": True, "changes after it": 0},
    "deleted_entry": {
        "plan": ["missing"],
        "destroys in the plan": True,
        "apply": ["missing"],
        "names the request": True,
        "nothing is deleted": True,
        "snapshots after the request": 1,
    },
    "removed_user": {"names the instance": True, "has access after the next apply": False},
    "lost_clone": {"changes in a new clone": 0, "names the remedy": True, "created again": 0, "changes afterward": 0},
    "namesake": {"apply": ["project"], "bootstrap": 3, "requests that write": []},
    "replacement": {"is another instance": True, "snapshots of the root volume": 1, "alone has the bucket": True},
}


class Mishaps(Lab):
    def test_one_file(self):
        self.go_through(OneFile)

    def test_separate_files(self):
        self.go_through(SeparateFiles)

    def go_through(self, layout):
        self.layout = layout
        create(self, layout)
        self.apply()
        self.commit()
        for mishap, outcome in OUTCOMES.items():
            print("mishap:", mishap, flush=True)
            self.assertEqual(getattr(self, mishap)(), outcome)
            self.commit()
        self.cli("destroy", "--yes")
        self.assertEqual((self.instances(), self.volumes(), self.aws("iam").list_roles()["Roles"]), ({}, {}, []))

    def plan(self, code=0):
        return Run(self.cli("plan", "--events", "-", code=code))

    def deployed(self):
        buckets = {one["Name"] for one in self.aws("s3").list_buckets()["Buckets"]}
        return buckets | {one["VolumeId"] for one in self.volumes().values()} | {one["InstanceId"] for one in self.instances().values()}

    def snapshots_of(self, volume):
        return len(self.ec2.describe_snapshots(Filters=[{"Name": "volume-id", "Values": [volume]}])["Snapshots"])

    def deleted_entry_of_a_mount(self):
        written = self.read(self.layout.storages)
        file = yaml.safe_load(written)
        name = file["storages"].pop(1)["name"]
        self.write(self.layout.storages, yaml.safe_dump(file, sort_keys=False, width=200))
        stopped = self.cli("apply", "--yes", code=1).text
        self.cli("undelete", "storage", name)
        changes = self.plan().count("create", "update", "replace", "destroy")
        self.write(self.layout.storages, written)
        return {"names the remedy": f"cs-image-system undelete storage {name}" in stopped, "changes after it": changes}

    def deleted_entry(self):
        before, volume = self.deployed(), self.volumes()["scratch"]["VolumeId"]
        file = yaml.safe_load(self.read(self.layout.storages))
        del file["storages"][0]
        self.write(self.layout.storages, yaml.safe_dump(file, sort_keys=False, width=200))
        plan, apply = self.plan(code=1), self.apply(code=1)
        observed = {
            "plan": [reason for reason in plan.blocks() if reason == "missing"],
            "destroys in the plan": plan.count("destroy") > 0,
            "apply": apply.blocks(),
            "names the request": all("cs-image-system remove storage scratch" in one.text for one in (plan, apply)),
            "nothing is deleted": self.deployed() == before,
        }
        self.cli("remove", "scratch")
        self.apply()
        self.assertEqual(self.deployed(), before - {volume})
        return observed | {"snapshots after the request": self.snapshots_of(volume)}

    def removed_user(self):
        key = key_of("leaver").split()[1]
        self.assertIn(key, self.published())
        self.cli("remove", "user", "leaver")
        with self.denying("ssm:SendCommand"):
            undelivered = self.apply(code=1)
        self.apply()
        return {"names the instance": "instance web" in undelivered.text, "has access after the next apply": key in self.published()}

    def lost_clone(self):
        before, actions = self.deployed(), ("create", "update", "replace", "destroy")
        with self.clone("new"):
            observed = {"changes in a new clone": self.plan().count(*actions)}
        s3 = self.aws("s3")
        (bucket,) = [name for name in before if "state" in name]
        for one in s3.list_objects_v2(Bucket=bucket)["Contents"]:
            s3.delete_object(Bucket=bucket, Key=one["Key"])
        shutil.rmtree(self.project / "_private")
        lost = self.cli("apply", "--yes", code=1)
        self.cli("state", "import")
        self.apply()
        return observed | {
            "names the remedy": "cs-image-system state import" in lost.text,
            "created again": len(self.deployed() ^ before),
            "changes afterward": self.plan().count(*actions),
        }

    def namesake(self):
        since = len(self.requests)
        with self.working_in("namesake"):
            create(self, self.layout)
            observed = {"apply": self.apply(code=1).blocks(), "bootstrap": self.cli("bootstrap", "--yes", code=None).returncode}
        reads = ("Get", "List", "Describe", "Head")
        return observed | {
            "requests that write": [one.action for one in self.requests[since:] if not one.action.split(":")[1].startswith(reads)]
        }

    def replacement(self):
        old = self.instances()["web"]
        self.cli("replace", "web")
        self.apply()
        new = self.instances()["web"]["InstanceId"]
        (bucket,) = [name for name in self.deployed() if name.endswith("files")]
        policy = self.aws("s3").get_bucket_policy(Bucket=bucket)["Policy"]
        return {
            "is another instance": new != old["InstanceId"],
            "alone has the bucket": re.findall(r"\*:(i-\w+)", policy) == [new],
            "snapshots of the root volume": self.snapshots_of(old["BlockDeviceMappings"][0]["Ebs"]["VolumeId"]),
        }
