# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The README's project with `defaults: 2`: what it implies, what it rejects, and its life in an emulated account."""

import base64
import json
import os
import subprocess
import sys
from urllib.parse import parse_qs

import yaml
from policies import NODE_TOOLS, denied_by
from services import INSTANCE
from strictaws import Request, StrictAccount
from support import EMULATOR, IDENTITY, KEY, README_PROJECT, SOURCE, TOFU, ProjectTest, main
from terminal import on_terminal, rows_of

FILE = "csis.yaml"


class Offline(ProjectTest):
    def setUp(self):
        super().setUp()
        self.project = self.home / "lab"
        self.write(FILE, README_PROJECT.replace("state: s3", 'state: s3\naccount_id: "123456789012"'))

    def problems(self):
        return json.loads(self.cli("validate", "--json", code=None).stdout)

    def instances(self):
        return {one["name"]: one for one in yaml.safe_load(self.cli("write-defaults", "--dry-run").stdout)["instances"]}

    def test_version_2_implies_what_it_always_did(self):
        """Do not update the golden file. Other values need another version."""
        self.assertEqual(self.problems(), [])
        self.assertEqual(self.cli("write-defaults", "--dry-run").stdout, (SOURCE / "tests/golden/defaults-2.txt").read_text())

    def test_the_readme_shows_this_project(self):
        self.assertIn(README_PROJECT.replace(KEY, "ssh-ed25519 AAAA…"), (SOURCE / "README.md").read_text())

    def test_separate_files_generate_the_same(self):
        before = self.generate("*")
        self.cli("write-defaults")
        self.assertEqual(self.generate("*"), before)

    def test_only_an_instance_with_internet_gets_an_address(self):
        self.edit(FILE, "{name: gpu, ", "{name: gpu, internet: false, ")
        self.assertIn("associate_public_ip_address = true", self.generate("*instance-web.tf"))
        self.assertNotIn("associate_public_ip_address = true", self.generate("*instance-gpu.tf"))
        self.assertIn("endpoint", self.cli("cost").stdout)
        self.edit(FILE, "internet: false, ", "")
        self.assertNotIn("endpoint", self.cli("cost").stdout)

    def test_an_image_follows_the_architecture_of_the_type(self):
        for image, machine_type, parameter in [
            ("ubuntu-24.04", "t4g.small", "24.04/stable/current/arm64/"),
            ("debian-13", "m7gd.large", "debian/release/13/latest/arm64"),
            ("debian-13", "g4dn.xlarge", "debian/release/13/latest/amd64"),
            ("amazon-linux-2023", "a1.large", "kernel-default-arm64"),
            ("gpu", "g5g.xlarge", "deeplearning/ami/arm64/"),
        ]:
            with self.subTest(machine_type):
                self.write(
                    FILE,
                    f"defaults: 2\nid: lab\nregion: us-east-2\ninstances: [{{name: a, image: {image}, machine_type: {machine_type}}}]\n",
                )
                self.assertIn(parameter, self.cli("iam-policy").stdout)
                self.assertEqual([one for one in self.problems() if one["severity"] == "error"], [])

    def test_each_mistake_is_one_finding_in_the_file(self):
        original = self.read(FILE)
        for old, new, rule, says in [
            ("defaults: 2", "defaults: 3", "schema.value", "upgrade CSIS Studio"),
            ("state: s3", "state: gcs", "schema.choice", "s3"),
            ("idle_stop: 1h", "idle_stop: 5", "schema.value", "45m or 2h"),
            ("[git]", "[git vim]", "schema.value", "each name by itself"),
            ("[git]", "[git-]", "schema.value", "one package"),
            ("users: [member]", "users: [membr]", "reference.unresolved", "member"),
            ("admin: true", "admin: maybe", "user.admin", "true or false"),
            ("image: gpu", "image: debian-13", "instance.gpu-driver", "image: gpu"),
            ("[git]", "[git], internet: false", "instance.no-repositories", "internet: true"),
            ("type: efs", "type: efs, mount_policy: access-points", "image.first-boot", "Amazon Linux"),
        ]:
            with self.subTest(new):
                self.write(FILE, original.replace(old, new))
                (problem,) = self.problems()
                self.assertEqual((problem["id"], problem["file"]), (rule, FILE))
                self.assertIn(says, problem["message"])

    def test_a_value_that_generation_converts_cannot_be_encrypted(self):
        original = self.read(FILE)
        for key in ["schedule: {stop: %s, time_zone: UTC}", "idle_stop: %s", "updates: %s", "packages: [%s]"]:
            with self.subTest(key):
                self.write(FILE, original.replace("packages: [git]", key % "'ENC[age:YQ==]'"))
                self.assertIn("secrets.early", [one["id"] for one in self.problems()])

    def test_a_rename_keeps_the_home_the_mount_point_and_the_user_id(self):
        before = yaml.safe_load(self.cli("write-defaults", "--dry-run").stdout)
        for kind, old, new in (("instance", "gpu", "trainer"), ("storage", "data", "sets"), ("user", "member", "other")):
            self.cli("rename", kind, old, new)
        after = yaml.safe_load(self.cli("write-defaults", "--dry-run").stdout)
        self.assertEqual(after["users"][1]["uid"], before["users"][1]["uid"])
        trainer = self.instances()["trainer"]
        self.assertEqual((trainer["users"], trainer["storages"][0]), (["other"], {"name": "sets", "mount_point": "/mnt/data"}))
        (home,) = [one for one in after["storages"] if one["name"] == trainer["home"]]
        self.assertIn("gpu-home", [home["name"], *home.get("moved_from", [])])

    def test_status_says_why_an_instance_is_stopped(self):
        self.env["AWS_PROFILE"] = "quickstart"
        self.generate()
        stopped = INSTANCE.replace("analysis", "gpu").replace("running", "stopped")
        stopped = stopped.replace(
            "<tagSet>", "<launchTime>2026-01-02T08:00:00Z</launchTime><stateReason><code>%s</code></stateReason><tagSet>"
        )
        self.mark_launched(name="gpu")
        for code, time, says in [
            ("Instance", "2026-01-02T09:00:00Z", "stopped itself at 2026-01-02T09:00:00Z, after 60 idle minutes"),
            ("Instance", "2026-01-01T09:00:00Z", "shut down from inside"),
            ("User", "2026-01-02T09:00:00Z", "A person or a schedule"),
        ]:
            log = base64.b64encode(f'csis-idle-stop: {{"time": "{time}", "minutes": 60}}\r\n'.encode()).decode()
            answers = {
                "GetCallerIdentity": IDENTITY,
                "GetConsoleOutput": f"<GetConsoleOutputResponse><output>{log}</output></GetConsoleOutputResponse>",
                "DescribeInstances": stopped % f"Client.{code}InitiatedShutdown",
            }
            self.env["AWS_ENDPOINT_URL"] = self.serve(lambda *request, known=answers: (200, known[parse_qs(request[2])["Action"][0]]))
            self.assertIn(says, self.cli("status", "gpu").stdout)


class Account(StrictAccount):
    free_plan = False

    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=t", "-c", "user.email=t@example.org", *arguments], cwd=self.project, check=True)

    def set_quota(self, cpus):
        """Simulates Service Quotas, which the emulator lacks for EC2."""
        answer = (200, {}, json.dumps({"Quota": {"QuotaName": "Running On-Demand instances", "Value": cpus}}))
        self.intercept = lambda request: answer if request.action.endswith(":GetServiceQuota") else None

    def test_from_the_first_apply_to_destroy(self):
        self.project = self.home / "lab"
        self.write(FILE, README_PROJECT)
        self.git("init", "-q")
        self.assertIn("sign-in", on_terminal(self, "apply", code=1))  # and no question
        self.env["AWS_PROFILE"] = "expiring"
        ec2 = self.aws("ec2")

        self.set_quota(32.0)
        screen = on_terminal(self, "apply", answers=["yes"])
        self.assertRegex(
            screen,
            r"(?s)AWS account: Prepare.*adds the role csis-lab-us-east-2.*Estimated cost: \+\$.*Instance web: created.*connect \w+ --user \w+\s*$",
        )
        self.assertNotRegex(screen, r"module\.|aws_|disks|machines")
        self.assertLess(rows_of(screen), 50, screen)  # one more row said above that the modules were copied
        self.assertEqual(yaml.safe_load(self.read(FILE))["account_id"], "123456789012")
        web, gpu = self.instance("web"), self.instance("gpu")
        self.assertTrue(web["PublicIpAddress"] and gpu["PublicIpAddress"])
        self.assertEqual(ec2.describe_vpc_endpoints()["VpcEndpoints"], [])
        rules = [rule for group in ec2.describe_security_groups()["SecurityGroups"] for rule in group["IpPermissions"]]
        (vpc,) = ec2.describe_vpcs()["Vpcs"]
        self.assertEqual({one["CidrIp"] for rule in rules for one in rule["IpRanges"] + rule["Ipv6Ranges"]}, {vpc["CidrBlock"]})
        self.assertEqual((len(web["BlockDeviceMappings"]), len(gpu["BlockDeviceMappings"])), (2, 3))
        self.assertEqual(len(self.aws("dlm").get_lifecycle_policies()["Policies"]), 3)
        (file_system,) = self.aws("efs").describe_file_systems()["FileSystems"]
        (target,) = self.aws("efs").describe_mount_targets(FileSystemId=file_system["FileSystemId"])["MountTargets"]
        self.assertEqual(target["SubnetId"], web["SubnetId"])

        self.git("add", "-A")
        self.git("commit", "-qm", "Deploy")
        self.git("clone", "-q", ".", "../second")
        self.project = self.home / "second"
        self.assertEqual(self.changes(roots=3), [])

        self.cli("stop", "gpu", "--yes")
        self.edit(FILE, "g5.xlarge, users: [member]", "g5.2xlarge, users: [member, third]")
        self.edit(FILE, "storages:\n", "  - {name: third}\nstorages:\n  - {name: more}\n")
        self.edit(FILE, "[data, shared]", "[data, shared, more]")
        since = len(self.requests)
        self.cli("apply", "--yes")
        gpu = self.instance("gpu")
        self.assertEqual((gpu["State"]["Name"], gpu["InstanceType"], len(gpu["BlockDeviceMappings"])), ("stopped", "g5.2xlarge", 4))
        self.assertNotIn("ec2:StartInstances", [one.action for one in self.requests[since:]])

        self.set_quota(4.0)
        self.write(FILE, (before := self.read(FILE)) + "  - {name: big, image: gpu, machine_type: g5.4xlarge}\n")
        volumes = len(ec2.describe_volumes()["Volumes"])
        self.assertRegex(self.cli("apply", "--yes", code=1).text, "need 16 more vCPUs.*--quota-code L-DB2E81BA")
        self.assertEqual(len(ec2.describe_volumes()["Volumes"]), volumes)
        self.write(FILE, before)

        with self.subTest("a stopped instance is not terminated if its replacement exceeds the quota"):
            pins = self.read("meta-state/pins.yaml")
            self.cli("replace", "gpu")
            self.assertIn("need 8 more vCPUs", self.cli("apply", "--yes", code=1).text)
            self.assertEqual(self.instance("gpu")["InstanceId"], gpu["InstanceId"])
            self.write("meta-state/pins.yaml", pins)

        with self.subTest("a second clone repairs a role"):
            iam, role = self.aws("iam"), "csis-lab-us-east-2"
            attached = iam.list_attached_role_policies(RoleName=role)["AttachedPolicies"]
            iam.detach_role_policy(RoleName=role, PolicyArn=attached[0]["PolicyArn"])
            self.assertIn(attached[0]["PolicyName"], self.cli("validate", "--account", code=1).text)
            self.cli("bootstrap", "--yes")
            self.assertEqual(iam.list_attached_role_policies(RoleName=role)["AttachedPolicies"], attached)

        with self.subTest("an instance that AWS no longer lists is reported once, with the ways on"):
            self.assertRegex(on_terminal(self, "drift"), r"\AThe check found no drift")
            intercept, nothing = self.intercept, (200, {}, "<DescribeInstancesResponse><reservationSet/></DescribeInstancesResponse>")
            self.intercept = lambda request: nothing if request.action == "ec2:DescribeInstances" else None
            screens = [on_terminal(self, command, code=1) for command in ("drift", "plan", "status")]
            self.intercept = intercept
            for screen in screens:
                self.assertEqual(screen.partition("\nNext: ")[0].count("`cs-image-system replace web`"), 1, screen)
                self.assertNotRegex(screen, r"HARD|state-report|module\.|NOT JUDGED")
            self.cli("drift")

        self.cli("write-defaults")
        self.assertEqual(self.changes(roots=3), [])

        tags = self.instance_tags()
        member = json.loads(self.cli("iam-policy", "--member", "member").stdout)
        self.assertEqual(denied_by(member, [one for one in self.requests if one.action == "ec2:StopInstances"], tags), [])
        shell = Request("ssm:StartSession", "", "/", "", json.dumps({"Target": gpu["InstanceId"]}).encode())
        self.assertTrue(denied_by(member, [shell], tags))

        policies = json.loads(self.cli("iam-policy", "--bootstrap").stdout)
        screen = on_terminal(self, "destroy", "--delete-state", answers=["lab"])
        self.assertRegex(screen, r"estimated cost of \$\d{3}.*\nType the project's name(?s:.*)Instance web: deleted")
        self.assertEqual(screen.lower().count("estimated cost"), 1)
        for snapshot in ec2.describe_snapshots(Filters=[{"Name": "tag:csis_config", "Values": ["lab"]}])["Snapshots"]:
            ec2.delete_snapshot(SnapshotId=snapshot["SnapshotId"])
        self.assert_account_is_empty()
        self.assertEqual(denied_by(policies, self.requests, tags), [])
        self.assertEqual(self.rejected, [])


if "Account" in sys.argv[-1]:
    main(emulator=EMULATOR, tofu=TOFU, node=NODE_TOOLS, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
main()
