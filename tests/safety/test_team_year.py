# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The 22 tasks of a team's year, on a terminal and from two clones. Each takes at most one edit, one command and one apply."""

import contextlib
import os
import pty
import re
import subprocess
import sys

import yaml
from lab import Lab
from project import PROGRAM
from test_histories import KEY, readme_project

ANSWERS = {
    r"\[y/N\] ": "y",
    r"Type yes to [^\n]*:\s*": "yes",
    r"type release:\s*": "release",
    r"for instance '(\w+)'.\s+Type its name to keep it[^\n]*:\s*": r"\1",
    r"grant it again, or press Enter[^\n]*:\s*": "",
    r"Type the project's name, (\w+),[^\n]*:\s*": r"\1",
}


class Year(Lab):
    def terminal(self, words, code=0):
        """Answers the prompts as they come. Returns what was shown, and the number of questions."""
        ours, theirs = pty.openpty()
        shown, answered, questions = b"", 0, 0
        streams = dict.fromkeys(["stdin", "stdout", "stderr"], theirs)
        with subprocess.Popen([PROGRAM, *words.split()], cwd=self.project, env=self.env | {"TERM": "dumb"}, **streams) as run:
            os.close(theirs)
            with contextlib.suppress(OSError):
                while True:
                    shown += os.read(ours, 65536)
                    for prompt, answer in ANSWERS.items():
                        if found := re.search(prompt + r"\Z", shown[answered:].decode(errors="replace")):
                            os.write(ours, found.expand(answer).encode() + b"\n")
                            answered, questions = len(shown), questions + 1
        os.close(ours)
        text = shown.decode().replace("\r", "")
        print("$", words, "\n" + text, flush=True)
        self.assertEqual(run.returncode, code, text[-5000:])
        return text, questions

    @contextlib.contextmanager
    def editing(self):
        project = yaml.safe_load(self.read("csis.yaml"))
        yield project, {one["name"]: one for kind in ("users", "storages", "instances") for one in project[kind]}
        self.write("csis.yaml", yaml.safe_dump(project, sort_keys=False, width=200))

    def task(self, name, command="", apply="apply", questions=1, code=0):
        if command:
            self.terminal(command)
        text, asked = self.terminal(apply, code)
        print(f"TASK {name}: {int(bool(command))} command, 1 apply, {asked} questions", file=sys.stderr)
        self.assertEqual(asked, questions, name)
        return text

    def hand_over(self):
        self.commit()
        self.project, self.other = self.other, self.project
        self.git(f"pull -q {self.other} main")

    def holder(self, storage):
        (attachment,) = self.volumes()[storage]["Attachments"]
        return next(name for name, one in self.instances().items() if one["InstanceId"] == attachment["InstanceId"])

    def test_a_year(self):
        self.write("csis.yaml", yaml.safe_dump(readme_project(), sort_keys=False))
        self.task("first deployment")
        self.commit()
        self.git("clone -q . ../second")
        self.other = self.home / "second"
        self.people()
        self.hand_over()
        self.storages()
        self.hand_over()
        self.machines()
        self.hand_over()
        self.task("destroy from the second clone", apply="destroy")
        self.project, self.other = self.other, self.project
        self.assertIn("shut down with `destroy`", self.terminal("apply", 1)[0])
        self.task("redeploy with the data", apply="apply --redeploy", questions=2)
        self.assertTrue(all(one["SnapshotId"] for one in self.volumes().values()))

    def people(self):
        with self.editing() as (project, _):
            project["users"].append({"name": "third", "admin": True, "public_keys": [KEY.format("C" * 19)]})
        self.task("join")
        self.task("rename a user", "rename user member renamed")
        self.hand_over()
        self.task("leave", "remove user third", "apply --commit")
        self.project, self.other = self.other, self.project
        self.git(f"pull -q {self.other} main")
        self.assertIn("gives back the login of third", self.task("a colleague applies after a leave", code=1))
        self.assertNotIn("third", self.published())
        self.git("checkout -q .")
        self.project, self.other = self.other, self.project
        self.hand_over()

    def storages(self):
        with self.editing() as (_, entries):
            entries["data"]["size"] = 600
        self.task("grow a volume")
        with self.editing() as (project, entries):
            project["storages"].append({"name": "pub", "type": "s3"})
            entries["web"]["storages"].append("pub")
        self.assertIn("AWS account: Update", self.task("add a bucket from the second clone"))
        self.assertIn("-pub/", str(self.aws("iam").get_role_policy(RoleName="csis-lab-us-east-2", PolicyName="csis-buckets")))

        self.cli("stop", "gpu", "--yes")
        with self.editing() as (_, entries):
            entries["gpu"]["machine_type"] = "g5.2xlarge"
        self.task("change the type of a stopped instance")
        with self.editing() as (_, entries):
            entries["web"]["storages"].append(entries["gpu"]["storages"].pop(0))
        self.task("move a volume from a stopped instance")
        self.assertEqual((self.holder("data"), self.instances()["gpu"]["State"]["Name"]), ("web", "stopped"))

        snapshot = re.search(r"snap-\w+", self.cli("snapshot", "create", "web-home").stdout)[0]
        self.task("roll back a home", f"snapshot restore {snapshot} --in-place")
        self.assertEqual((self.holder("web-home"), self.volumes()["web-home"]["SnapshotId"]), ("web", snapshot))

        self.cli("remove", "data")
        self.task("take back a removal", "undelete storage data", questions=0)
        self.task("remove a volume and a mounted EFS", "remove data shared")
        self.assertEqual(self.aws("efs").describe_file_systems()["FileSystems"], [])
        self.task("undelete after the apply", "undelete storage data")
        self.assertIn("csis_backup", str(self.volumes()["data"]["Tags"]))

    def machines(self):
        self.task("rename an instance and its home", "rename instance gpu old")
        with self.editing() as (_, entries):
            entries["old"]["image"] = "ubuntu-24.04"
        self.task("change the image", "replace old")
        self.assertEqual(self.instances()["old"]["ImageId"], self.instances()["web"]["ImageId"])
        self.ec2.terminate_instances(InstanceIds=[self.instances()["old"]["InstanceId"]])
        self.task("an instance was terminated in the console", "replace old")
        self.ec2.terminate_instances(InstanceIds=[self.instances()["old"]["InstanceId"]])
        self.ec2.delete_volume(VolumeId=self.volumes()["old-home"]["VolumeId"])
        self.task("an instance and its home were deleted there", "remove old")

        with self.editing() as (project, _):
            project["instances"].append({"name": "job", "image": "gpu", "protect": True})
        self.task("add an instance through CI", "plan --sync --out ../reviewed.json", "apply --sync --approved ../reviewed.json", 0)
        with self.editing() as (project, _):
            project["storages"].append({"name": "job-home", "size": 100})
        self.task("enlarge a protected home")
        self.assertTrue(yaml.safe_load(self.read("meta-state/resources.yaml"))["storages"]["job-home"]["protect"])

        with self.editing() as (project, entries):
            project["instances"].append({"name": "late", "image": "gpu"})
            entries["job"]["protect"] = False
        self.assertTrue(self.kill_apply_after("ec2:RunInstances"))
        left = self.instances()["late"]["InstanceId"]
        self.assertIn("Everything is in effect", self.task("a killed apply", questions=3))
        self.assertEqual((self.instances()["late"]["InstanceId"], self.holder("late-home")), (left, "late"))
