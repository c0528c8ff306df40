# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Every command knows what is deployed, also after CI has applied and while the configuration has an error."""

import json
import os
import re
import shutil
import subprocess
import threading
import time
import unittest

from lab import Lab
from project import PROGRAM
from test_histories import readme_project


def case(*commands):
    """Marks a method as the case "after CI has applied" of these commands."""

    def mark(method):
        method.commands = commands
        return method

    return mark


class Deployed(Lab):
    def deploy(self, **keys):
        self.write("csis.yaml", "{}")
        with self.editing() as project:
            project |= readme_project() | {"state": "s3", "tags": {"Site": "north"}}
            project |= {"storages": [{"name": "data", "size": 10}], "instances": [{"name": "web", "storages": ["data"]}]} | keys
        self.commit()
        self.apply()
        self.commit()

    def id_of(self, name):
        return self.instances()[name]["InstanceId"]


class AfterCi(Deployed):
    """CI has replaced `web`, launched `calc`, created `notes` and deleted `scratch`. It has committed nothing."""

    @classmethod
    def cases(cls):
        return [method for method in vars(cls).values() if hasattr(method, "commands")]

    def test_every_case(self):
        self.deploy(storages=[{"name": "data", "size": 10}, {"name": "scratch"}])
        with self.clone("behind"):
            pass
        self.cli("replace", "web")
        self.cli("remove", "scratch")
        with self.editing() as project:
            project["storages"][0]["size"] = 12
            project["storages"].append({"name": "notes"})
            project["instances"].append({"name": "calc", "storages": ["notes"], "ssh_from": ["192.0.2.0/24"]})
        self.commit()
        with self.clone("ci"):
            self.apply()
        for method in self.cases():
            with self.subTest(method.__name__), self.clone(method.__name__):
                method(self)
        with self.subTest("behind"), self.working_in("behind"):
            self.without_a_pull()

    def pending(self):
        return {item["name"]: item["action"] for item in self.status()["changes"]["items"]}

    @case("status", "state query")
    def reading(self):
        self.assertEqual([one["id"] for one in self.status()["instances"]], [self.id_of("web"), self.id_of("calc")])
        self.assertEqual(self.pending(), {})
        self.cli("drift", "--strict")
        self.assertEqual([line for line in self.changed_files() if "meta-state" in line], [])

    @case("access")
    def people(self):
        people = json.loads(self.cli("access", "--people", "--json").stdout)["people"]
        self.assertIn("calc", [name for person in people for name in person["instances"]])

    @case("cost")
    def costing(self):
        names = {one["name"] for one in json.loads(self.cli("cost", "--so-far", "--json").stdout)["so_far"]["items"]}
        self.assertLessEqual({"web", "calc", "notes"}, names)

    @case("start", "stop", "reboot", "connect", "console-log", "ssh-config")
    def instance_commands(self):
        self.cli("stop", "calc", "--yes")
        self.assertEqual(self.instances()["calc"]["State"]["Name"], "stopped")
        self.cli("start", "calc")
        since = len(self.requests)
        self.cli("reboot", "web", "--yes")
        self.cli("console-log", "web", code=None)
        sent = {one.action for one in self.requests[since:] if self.id_of("web").encode() in one.body}
        self.assertLessEqual({"ec2:RebootInstances", "ec2:GetConsoleOutput"}, sent)
        self.assertIn(self.id_of("web"), self.cli("connect", "web", "--print").stdout)
        self.assertIn(self.id_of("calc"), self.cli("ssh-config", "--user", "owner").stdout)

    @case("ssh-instructions")
    def instructions(self):
        self.assertIn("ssh LOGIN@" + self.instances()["calc"]["PublicIpAddress"], self.cli("ssh-instructions").stdout)

    @case("replace")
    def replacing(self):
        self.cli("replace", "web")
        self.cli("replace", "calc")
        self.assertEqual(self.pending(), {"web": "replace", "calc": "replace"})

    @case("upgrade")
    def upgrading(self):
        self.assertIn(self.instances()["calc"]["ImageId"], self.cli("upgrade", "calc", code=None).text)

    @case("move")
    def moving(self):
        self.assertIn("Not approved", self.cli("move", "calc", "--zone", "us-east-2b", answers="n\n", code=1).text)

    @case("undelete")
    def undeleting(self):
        self.assertIn("The next apply restores it from snapshot", self.cli("undelete", "scratch").text)

    @case("remove", "rename")
    def editing_entries(self):
        self.cli("rename", "notes", "papers")
        self.assertIn("moved_from", self.read("csis.yaml"))
        self.assertIn(f"deletes {self.id_of('calc')}", self.cli("remove", "calc").text)
        shutil.rmtree(self.project / ".csis/removed")
        self.cli("state", "sync")
        shutil.rmtree(self.project / ".git")
        self.assertIn("rebuilt from meta-state", self.cli("undelete", "calc").text)
        with self.editing() as project:
            self.assertEqual(project["instances"][1].keys() - {"storages"}, {"name", "ssh_from", "updates"})
        self.cli("remove", "data")
        shutil.rmtree(self.project / ".csis/removed")
        self.cli("undelete", "data")
        with self.editing() as project:
            self.assertEqual(project["storages"][-1], {"name": "data", "size": 12})

    @case("snapshot create", "snapshot list", "snapshot restore", "snapshot delete")
    def snapshots(self):
        snapshot = re.search(r"snap-\w+", self.cli("snapshot", "create", "notes").stdout)[0]
        self.assertIn(snapshot, self.cli("snapshot", "list", "notes").stdout)
        self.cli("snapshot", "restore", snapshot, "--as", "copy")
        self.git("checkout -q csis.yaml")
        self.cli("snapshot", "delete", snapshot, "--yes")

    @case("add user")
    def adding_a_user(self):
        self.assertIn("Added stud1", self.cli("add", "user", "stud1").text)
        self.assertEqual([line for line in self.changed_files() if "meta-state" in line], [])

    @case("forget")
    def forgetting(self):
        self.assertIn("still declared", self.cli("forget", "calc", code=2).text)

    @case("verify instance")
    def verifying(self):
        since = len(self.requests)
        self.cli("verify", "calc", code=None)
        self.assertTrue(any(self.id_of("calc").encode() in one.body for one in self.requests[since:]))

    @case("state import")
    def importing(self):
        self.assertIn("nothing foreign to import", self.cli("state", "import").text)

    @case("unmount")
    def unmounting(self):
        since = len(self.requests)
        self.cli("unmount", "storage", "--instance", "calc", "--storage", "notes", "--mount-point", "/mnt/notes", code=None)
        self.assertTrue(any(self.id_of("calc").encode() in one.body for one in self.requests[since:]))

    def without_a_pull(self):
        text = self.cli("status").stdout
        self.assertNotRegex(text, r"no longer declared|12 → 10|remove instance")
        self.assertRegex(text, r"(?s)calc.*[Pp]ull")
        for line in ("remove calc", "replace web", "undelete scratch", "rename data other", "move calc --zone us-east-2b --yes"):
            self.assertIn("Get their changes first", self.cli(*line.split(), code=1).text, line)
        self.assertEqual(self.changed_files(), [])


class Declarations(unittest.TestCase):
    def test_each_command_that_reads_what_is_deployed_has_a_case(self):
        declared = json.loads(subprocess.check_output([PROGRAM, "commands", "--json"]))
        readers = {one["name"] for one in declared if one.get("reads_deployed")}
        self.assertEqual(readers, {name for method in AfterCi.cases() for name in method.commands})


class AwsWins(Deployed):
    def test_story(self):
        self.deploy()
        for step in (self.resized, self.with_a_typo, self.as_a_member, self.old_request, self.shut_down):
            print("step:", step.__name__, flush=True)
            step()

    def resized(self):
        volume = self.volumes()["data"]["VolumeId"]
        self.ec2.modify_instance_attribute(InstanceId=self.id_of("web"), InstanceType={"Value": "g5.12xlarge"})
        self.ec2.modify_volume(VolumeId=volume, Size=500)
        text = self.cli("status").stdout
        print(text)
        self.assertRegex(text, r"web.*g5\.12xlarge.*t3\.micro.*\$4,\d{3}")
        self.assertRegex(text, r"data.*500.*10")
        self.ec2.modify_instance_attribute(InstanceId=self.id_of("web"), InstanceType={"Value": "t3.micro"})
        with self.editing() as project:
            project["storages"][0]["size"] = 500
        self.apply()
        self.assertNotIn("resized", {key for key, value in self.status().items() if value})
        self.commit()

    def with_a_typo(self):
        web, right = self.id_of("web"), self.read("csis.yaml")
        for wrong in (right + "instances: [\n", right.replace("size:", "sise:"), right.replace("name: web", "name: web\n  image: nope")):
            self.write("csis.yaml", wrong)
            self.assertEqual([one["id"] for one in self.status()["instances"]], [web])
            self.assertIn("The configuration has an error", self.cli("stop", "web", "--yes").text)
            self.assertEqual(self.instances()["web"]["State"]["Name"], "stopped")
            self.cli("start", "web")
            self.assertIn(web, self.cli("connect", "web", "--print").stdout)
        self.write("csis.yaml", right.replace("region: us-east-2", "region: us-west-2"))
        self.assertEqual([(one["id"], one["state"]) for one in self.status()["instances"]], [(web, "running")])
        self.write("csis.yaml", right)

    def as_a_member(self):
        with self.clone("member"), self.denying("s3:"):
            for line in ("status", "stop web --yes", "start web"):
                self.assertNotRegex(self.cli(*line.split()).text, "(?i)warning|cannot compare|denied|403")

    def old_request(self):
        self.cli("remove", "data")
        self.apply()
        with self.editing() as project:
            project["storages"] = [{"name": "data", "size": 500}]
        self.apply("--restore-volumes")
        self.assertTrue(self.volumes()["data"]["SnapshotId"])
        self.commit()

    def shut_down(self):
        with self.clone("colleague"):
            self.cli("destroy", "--yes")
        text = self.cli("status").stdout
        self.assertIn("This project was shut down", text)
        self.assertNotIn("will be created", text)


@unittest.skipUnless(os.environ.get("CSIS_OLD_PROGRAM"), "CSIS_OLD_PROGRAM does not name a cs-image-system 0.6")
class TwoVersions(Deployed):
    """A clone with version 0.6 and one with this version."""

    def start_apply(self, program):
        pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        return self.enterContext(subprocess.Popen([program, "apply", "--yes"], cwd=self.project, env=self.env, text=True, **pipes))

    def finish(self, run, code=0):
        text = run.communicate()[0]
        self.assertEqual(run.returncode, code, text[-4000:])
        return text

    def test_they_take_turns_and_wait_for_each_other(self):
        self.deploy()
        old = os.environ["CSIS_OLD_PROGRAM"]
        for size, (first, second) in enumerate(((old, PROGRAM), (PROGRAM, old)), 11):
            with self.editing() as project:
                project["storages"][0]["size"] = size
                project["tags"]["Site"] = f"site{size}"
            self.commit()
            self.race(first, second)
            with self.clone("second"):
                self.assertIn("Everything is in effect", self.finish(self.start_apply(second)))
            self.assertEqual(self.volumes()["data"]["Size"], size)
        self.assertEqual(self.status()["changes"]["items"], [])
        self.assertEqual(self.changes(roots=2), [])

    def race(self, first, second):
        """The second apply starts while the first holds the lease, but not OpenTofu's lock."""
        holds, goes_on, earlier = threading.Event(), threading.Event(), self.intercept

        def intercept(request):
            if request.action == "iam:TagRole" and not holds.is_set():
                holds.set()
                goes_on.wait(120)
            return earlier(request)

        self.intercept = intercept
        with self.clone("first"):
            holder = self.start_apply(first)
        self.assertTrue(holds.wait(120))
        with self.clone("second"):
            waiter = self.start_apply(second)
        line = next((line for line in waiter.stdout if "aiting" in line), "")
        print(line)
        self.assertIn("waiting for up to", line)
        time.sleep(2)
        self.assertIsNone(waiter.poll())
        goes_on.set()
        self.finish(holder)
        self.assertIn("another run changed its backend", self.finish(waiter, code=1))
        self.intercept = earlier
