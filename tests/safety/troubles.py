# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""One small project, and the ways in which a simulated AWS can fail it. sweep.py tries all of them."""

import collections
import json
import re
import shlex
import sys

from accountview import AccountView
from lab import KEY, Lab, fault

PROJECT = f"""defaults: 2
id: lab
uuid: 5f0c1d7e-3b52-4c8a-9e61-2a7d4b90c3f8
region: us-east-2
state: s3
users:
  - {{name: owner, admin: true, public_keys: [{KEY}]}}
storages:
  - {{name: data, size: 10, backup: true}}
  - {{name: shared, type: efs}}
instances:
  - name: web
    home: none
    ssh_from: [192.0.2.0/24]
    storages: [data, shared]
    schedule: {{start: "08:00", stop: "18:00", time_zone: UTC}}
"""
# What a user takes from a message. Where it offers a choice of options, that is the first.
ADVISED_OPTION = r"(?:[Rr]un again with|release its lock: `[^`]*) (--(?:adopt|discard|release-lock) [\w-]+)"
ADVISED_COMMAND = r"(?:[Rr]un|:) `cs-image-system (state import|state sync|bootstrap)`"
ADVISED_REPEAT = r"(?i)(apply|run|try) again|cs-image-system (apply|destroy)"


def kind_of(request):
    """The action, and what else decides which code has to deal with its failure."""
    details = ["own"] * request.is_own
    if request.action.startswith("s3:") and request.action.endswith("Object"):
        details += ["lease"] * ("_csis_lease" in request.path) + ["lock" if request.path.endswith(".tflock") else "state"]
    elif request.action == "ssm:PutParameter":
        details.append("program" if b"/reconciler/" in request.body else "accounts")
    elif request.action == "ec2:CreateSecurityGroup":
        details.append(re.search(rb"GroupName=csis-([a-z]+)", request.body)[1].decode())
    elif request.action == "ec2:AuthorizeSecurityGroupIngress" and b"192.0.2.0" in request.body:
        details.append("ssh")
    return "-".join([request.action, *details])


class TroubledLab(Lab):
    def setUp(self):
        super().setUp()
        self.write("csis.yaml", PROJECT)
        self.commit()

    def attempt(self, *arguments):
        done = self.cli(*arguments, code=None)
        print(f"$ {shlex.join(arguments)}\n{done.stderr[-6000:]}{done.stdout[-3000:]}exit code {done.returncode}", file=sys.stderr)
        return done

    def persist(self, *command):
        """Runs the command, and follows its advice until it succeeds."""
        options = []
        for _ in range(5):
            done = self.attempt(*command, "--yes", "--lock-timeout", "3", *options)
            if done.returncode == 0:
                return done
            new_options, commands = re.findall(ADVISED_OPTION, done.text), set(re.findall(ADVISED_COMMAND, done.text))
            self.assertTrue(new_options or commands or re.search(ADVISED_REPEAT, done.text), "it failed without advice")
            options += " ".join(dict.fromkeys(new_options)).split()
            for words in [] if new_options else commands:
                self.attempt(*words.split(), *["--yes"] * (words == "bootstrap"))
        self.fail("its advice leads nowhere")

    def inventory(self):
        """The IDs of everything in the account, by kind."""
        ec2, iam, efs = self.ec2, self.aws("iam"), self.aws("efs")
        systems = [one["FileSystemId"] for one in efs.describe_file_systems()["FileSystems"]]
        parameters = self.ssm.get_paginator("get_parameters_by_path").paginate(Path="/csis", Recursive=True)
        snapshots = ec2.describe_snapshots(Filters=[{"Name": "tag-key", "Values": ["csis_config"]}])["Snapshots"]
        return {
            "instances": [one["InstanceId"] for one in self.instances().values()],
            "volumes": [one["VolumeId"] for one in ec2.describe_volumes()["Volumes"]],
            "snapshots": [one["SnapshotId"] for one in snapshots],
            "groups": [one["GroupId"] for one in ec2.describe_security_groups()["SecurityGroups"] if one["GroupName"] != "default"],
            "addresses": [one["AllocationId"] for one in ec2.describe_addresses()["Addresses"]],
            "endpoints": [one["VpcEndpointId"] for one in ec2.describe_vpc_endpoints()["VpcEndpoints"] if one["State"] != "deleted"],
            "file systems": systems,
            "mount targets": [
                one["MountTargetId"] for id in systems for one in efs.describe_mount_targets(FileSystemId=id)["MountTargets"]
            ],
            "access points": [one["AccessPointId"] for one in efs.describe_access_points()["AccessPoints"]],
            "roles": [one["RoleName"] for one in iam.list_roles()["Roles"]],
            "profiles": [one["InstanceProfileName"] for one in iam.list_instance_profiles()["InstanceProfiles"]],
            "policies": [one["PolicyId"] for one in self.aws("dlm").get_lifecycle_policies()["Policies"]],
            "schedules": [one["Name"] for one in self.aws("scheduler").list_schedules()["Schedules"]],
            "parameters": list(parameters.search("Parameters[].Name")),
            "buckets": [one["Name"] for one in self.aws("s3").list_buckets()["Buckets"]],
        }

    def account(self):
        """A description without IDs. Snapshots are left out, because replacing a leftover volume takes one."""
        view, inventory = AccountView(self.emulator, {}).read_everything(), self.inventory()
        facts = {" ".join(key): value for key, value in view.facts.items()}
        facts |= {kind: len(ids) for kind, ids in inventory.items() if kind != "snapshots"}
        for bucket in inventory["buckets"]:
            facts["versioning"] = view.bucket_part("get_bucket_versioning", bucket, "Status")
            facts["public access"] = view.bucket_part("get_public_access_block", bucket, "PublicAccessBlockConfiguration")
        for group in self.ec2.describe_security_groups(GroupIds=inventory["groups"])["SecurityGroups"] if inventory["groups"] else []:
            facts[f"rules of {group['Description']}"] = [len(group["IpPermissions"]), len(group["IpPermissionsEgress"])]
        return facts

    def assert_is_deployed(self, clean):
        """The account is that of the clean run, and meta-state knows it."""
        now = self.account()
        self.assertEqual({key: (clean.get(key), now.get(key)) for key in clean | now if clean.get(key) != now.get(key)}, {})
        status = self.status()
        self.assertEqual([one["id"] for one in status["instances"]], self.inventory()["instances"])
        self.assertEqual([status["changes"]["items"], status.get("unrecorded", [])], [[], []])

    def clean_run(self):
        """Returns the account, the kinds of write request, and the reads of objects with which OpenTofu found something."""
        reads = []

        def note_read(request, status):
            if request.action == "s3:GetObject" and status == 200 and not request.is_own:
                reads.append(request.path)

        self.after_effect = note_read
        self.assertEqual(self.attempt("apply", "--yes").returncode, 0)
        kinds = list(dict.fromkeys(kind_of(request) for request in self.requests if request.is_write()))
        return {"account": self.account(), "kinds": kinds, "reads": reads}

    def refuse(self, clean, kind):
        refused = []

        def intercept(request):
            if kind_of(request) != kind:
                return None
            refused.append(request)
            return fault(request.action, "AccessDenied", f"User: test is not authorized to perform: {request.action}", 403)

        self.intercept = intercept
        done = self.attempt("apply", "--yes", "--lock-timeout", "3")
        self.intercept = lambda request: None
        self.assertTrue(refused)
        if done.returncode == 0:
            self.assert_is_deployed(clean["account"])
        text = self.persist("destroy", "--delete-state").text
        left = self.inventory()
        self.assertEqual([one for ids in left.values() for one in ids if one not in text], [], "destroy does not name these")
        self.assertEqual([kind for kind, ids in left.items() if ids and kind != "snapshots"], [])

    def interrupt(self, clean, kind):
        """The next apply runs in another clone, which shares only the project's UUID with the first."""
        text = self.interrupt_apply(lambda request: kind_of(request) == kind)
        self.assertTrue(text)
        print(text[-3000:], file=sys.stderr)
        self.assertNotIn("Everything is in effect", text)
        with self.clone("colleague"):
            self.persist("apply")
            self.assert_is_deployed(clean["account"])

    def hide(self, clean, number):
        """S3 denies once that an object exists: at this read of OpenTofu's, or at every other read of our own client."""
        counts, hidden = collections.Counter(), []

        def after_effect(request, status):
            if request.action != "s3:GetObject" or status != 200 or request.is_own != (number == "own"):
                return None
            key = request.path if request.is_own else None
            counts[key] += 1
            if counts[key] % 2 if request.is_own else counts[key] == int(number):
                hidden.append(request)
                return fault(request.action, "NoSuchKey", "The specified key does not exist.", 404)
            return None

        self.after_effect = after_effect
        done = self.attempt("apply", "--yes", "--lock-timeout", "3")
        self.after_effect = lambda request, status: None
        self.assertTrue(hidden)
        self.assertNotRegex(done.text, "STATE LOST|without a lease")
        if done.returncode != 0:
            self.assertNotEqual(number, "own", "our own client reads again")
            self.assertNotIn("without a lease", self.persist("apply").text)
        self.assert_is_deployed(clean["account"])

    def lose(self, clean, operation):
        """Each write of our own client takes effect, and its first answer is an error."""
        self.persist("apply")
        before, unanswered, lost = self.inventory(), set(), set()
        if operation == "rollback":
            snapshot = re.search(r"snap-\w+", self.cli("snapshot", "create", "data").text)[0]

        def after_effect(request, status):
            same = request.action, request.path, request.body
            if not request.is_own or not request.is_write() or status >= 300 or same in unanswered:
                unanswered.discard(same)
                return None
            unanswered.add(same)
            lost.add(request.action)
            return fault(request.action, "InternalError", "We encountered an internal error.", 500)

        self.after_effect = after_effect
        request, actions, snapshots = {
            "replacement": (["replace", "web"], {"ec2:StopInstances", "ec2:CreateSnapshot"}, 1),
            "rollback": (["snapshot", "restore", "--in-place", *([snapshot] if operation == "rollback" else [])], {"ec2:DetachVolume"}, 2),
            "move": (["move", "web", "--zone", "us-east-2b", "--yes"], {"ec2:StopInstances", "ec2:CreateSnapshot"}, 3),
        }[operation]
        for command in (request, ["apply", "--yes"]):
            self.assertEqual(self.attempt(*command).returncode, 0)
        self.after_effect = lambda request, status: None
        print("lost:", *sorted(lost), file=sys.stderr)
        self.assertLessEqual(actions | {"s3:PutObject", "s3:DeleteObject", "ssm:SendCommand"}, lost)
        after, web, data = self.inventory(), self.instances()["web"], self.volumes()["data"]
        self.assertEqual(len(after["snapshots"]), snapshots)
        self.assertEqual([web["State"]["Name"], data["Attachments"][0]["InstanceId"]], ["running", web["InstanceId"]])
        (address,) = self.ec2.describe_addresses()["Addresses"]
        self.assertEqual([[address["AllocationId"]], address["InstanceId"]], [before["addresses"], web["InstanceId"]])
        self.assertEqual(web["InstanceId"] in before["instances"], operation == "rollback")
        self.assertEqual(data["VolumeId"] in before["volumes"], operation == "replacement")
        if operation == "move":
            self.assertEqual({web["Placement"]["AvailabilityZone"], data["AvailabilityZone"]}, {"us-east-2b"})
            self.assertEqual(self.status()["changes"]["items"], [])
        else:
            self.assert_is_deployed(clean["account"])


def cases_of(clean):
    """Each is the name of a method of TroubledLab, and its argument."""
    cases = [f"{method} {kind}" for kind in clean["kinds"] for method in ("refuse", "interrupt")]
    cases += [f"lose {operation}" for operation in ("replacement", "rollback", "move")]
    return cases + [f"hide {number}" for number in ["own", *range(1, len(clean["reads"]) + 1)]]


def run_case(name, clean=None):
    """In an account of its own. Raises if it fails."""
    lab = TroubledLab()
    try:
        lab.setUp()
        method, _, argument = name.partition(" ")
        result = getattr(lab, method)(clean, argument) if clean else lab.clean_run()
        lab.assertEqual(lab.invalid, [], "these requests break botocore's model")
        return result
    finally:
        lab.doCleanups()


if __name__ == "__main__":
    print(json.dumps(run_case(sys.argv[1], json.load(sys.stdin))))
