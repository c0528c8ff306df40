# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The README's project in a simulated account that denies roles without a boundary, and volumes without a tag."""

import json
import os
import shutil
import subprocess
import sys
from urllib.parse import parse_qs

from policies import NODE_TOOLS, Check, decisions, denied_by
from strictaws import StrictAccount, error
from support import EMULATOR, README_PROJECT, TOFU, ProjectTest, main

FILE = "csis.yaml"
ROLE = "csis-lab-us-east-2"
POLICY = "arn:aws:iam::123456789012:policy/"
REGISTRY = "arn:aws:iam::aws:policy/AmazonEC2ContainerRegistryReadOnly"
ALLOW_POLICY = ["--allow-change", "module.bootstrap.aws_iam_role_policy_attachment.access=policy"]
KEYS = f"""account_id: "123456789012"
tags: {{CostCenter: "4711", Cost Center: "12"}}
ignore_tags: ["org:*"]
permissions_boundary: {POLICY}lab
access:
  read: [s3://open-data, s3://partner/shared/2024]
  write: [s3://lab-archive/results/]
  policies: [{REGISTRY}]
config: {{monthly_budget: 500, budget_email: [lab@example.org]}}
"""
PROJECT = (
    README_PROJECT.replace("users:\n", KEYS + "users:\n")
    .replace("backup: true", "backup: weekly")
    .replace("type: efs", "type: efs, throughput_mode: elastic")
    .replace("idle_stop: 1h", "idle_stop: 1h, docker: true")
    .replace("name: member,", "name: member, shell: sh,")
)
S3_CHECKS = {
    Check("s3:GetObject", "arn:aws:s3:::open-data/a"): True,
    Check("s3:ListBucket", "arn:aws:s3:::open-data"): True,
    Check("s3:PutObject", "arn:aws:s3:::open-data/a"): False,
    Check("s3:GetObject", "arn:aws:s3:::partner/shared/2024/a"): True,
    Check("s3:GetObject", "arn:aws:s3:::partner/shared/20245"): False,
    Check("s3:ListBucket", "arn:aws:s3:::partner", (("s3:prefix", "shared/2024/"),)): True,
    Check("s3:ListBucket", "arn:aws:s3:::partner", (("s3:prefix", "shared/"),)): False,
    Check("s3:PutObject", "arn:aws:s3:::lab-archive/results/a"): True,
    Check("s3:DeleteBucket", "arn:aws:s3:::lab-archive"): False,
    Check("ssm:GetParameter", f"arn:aws:ssm:us-east-2:123456789012:parameter/csis/{ROLE}/accounts/reconciler/lab-machines/0"): True,
}


class Offline(ProjectTest):
    def setUp(self):
        super().setUp()
        self.project = self.home / "lab"

    def test_bad_values_are_named_at_their_line(self):
        for old, new, message in (
            ("s3://open-data", "s3://open-*", "without wildcards"),
            ("s3://open-data", "'s3://open-data/${aws:userid}'", "without wildcards"),
            ("s3://open-data", "s3://lab-123456789012-us-east-2-state/x", "names the state bucket"),
            (f"{POLICY}lab", "lab", "is not the ARN"),
            ("CostCenter", "csis_config", "is reserved"),
            ("CostCenter", "'org:unit'", "both set and ignored"),
            ('"4711"', '"${file()}"', "does not fit every resource"),
            ("monthly_budget: 500, ", "", "needs a `monthly_budget`"),
            ("lab@example.org", "lab", "different addresses"),
            ("backup: weekly", "backup: {every_hours: 168, keep_days: 3}", "expire before the next"),
            ("mode: elastic", "mode: bursting, lifecycle: {archive_days: 90}", "needs `throughput_mode: elastic`"),
            ("shell: sh", "shell: 'a b'", "`shell` is ignored"),
            ("[git]", "[docker]", "is not Docker"),
            ("docker: true", "availability_zone: eu-west-1a", "is not a zone of us-east-2"),
        ):
            with self.subTest(new):
                self.write(FILE, PROJECT.replace(old, new))
                lines = [line for line in self.cli("validate", code=None).text.splitlines() if message in line]
                self.assertEqual(len(lines), 1, self.cli("validate", code=None).text)
                self.assertRegex(lines[0], r"csis\.yaml:\d+")

    def test_an_existing_role_and_a_zone_survive_write_defaults(self):
        self.write(FILE, PROJECT.replace("docker: true", "availability_zone: us-east-2b") + "instance_profile: from-it\n")
        before = self.generate()
        self.assertIn('iam_instance_profile = "from-it"', before)
        self.assertEqual(before.count('"us-east-2b"'), 4)  # the instance, two volumes and a mount target
        self.cli("write-defaults")
        self.assertEqual(self.generate(), before)


class Managed(StrictAccount):
    free_plan = False

    def setUp(self):
        super().setUp()
        self.env["AWS_PROFILE"], self.project, self.denied = "expiring", self.home / "lab", []
        self.ec2, self.iam, self.intercept = self.aws("ec2"), self.aws("iam"), self.organization
        everything = json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "*", "Resource": "*"}]})
        for name in ("lab", "other"):
            self.iam.create_policy(PolicyName=name, PolicyDocument=everything)

    def organization(self, request):
        form = {name: values[0] for name, values in parse_qs(request.body.decode(errors="replace")).items()}
        tagged = {form.get(name.partition(".Tag.")[0] + ".ResourceType") for name, value in form.items() if value == "CostCenter"}
        needed = {"ec2:RunInstances": {"instance", "volume"}, "ec2:CreateVolume": {"volume"}, "ec2:CreateSnapshot": {"snapshot"}}
        if request.action.endswith(":GetServiceQuota"):
            return 200, {}, json.dumps({"Quota": {"QuotaName": "On-Demand", "Value": 0 if "quota" in self.denied else 32}})
        if request.action in self.denied:
            return 400, {}, json.dumps({"__type": "AccessDeniedException", "Message": "a service control policy denies it"})
        if needed.get(request.action, set()) - tagged or (request.action == "iam:CreateRole" and "PermissionsBoundary" not in form):
            return error("AccessDenied", 403)
        return None

    def boundary(self, role):
        return self.iam.get_role(RoleName=role)["Role"].get("PermissionsBoundary", {}).get("PermissionsBoundaryArn")

    def budgets(self):
        return self.aws("budgets").describe_budgets(AccountId="123456789012").get("Budgets", [])


class Account(Managed):
    def volume(self, name):
        (found,) = self.ec2.describe_volumes(Filters=[{"Name": "tag:Name", "Values": [name]}])["Volumes"]
        return found

    def test_from_bootstrap_to_destroy(self):
        group = self.ec2.create_security_group(GroupName="from-it", Description="-")["GroupId"]
        self.write(FILE, PROJECT + f"security_groups: [{group}]\n")
        self.assertIn("The account is ready", self.cli("bootstrap", "--yes", *ALLOW_POLICY).text)
        self.check_the_role()
        self.assertNotRegex(self.cli("apply", "--yes").text, r"\S{400}")
        self.assertIn("member has root access to gpu through Docker", self.cli("review").stdout)
        gpu = self.instance("gpu")
        self.assertEqual(gpu["MetadataOptions"]["HttpPutResponseHopLimit"], 2)
        self.assertIn(group, [one["GroupId"] for one in gpu["SecurityGroups"]])
        self.assertEqual(self.aws("efs").describe_file_systems()["FileSystems"][0]["ThroughputMode"], "elastic")
        self.assertEqual(self.weekly_backups(), 1)
        self.assertIn(f"role/{ROLE}, declared for: s3://open-data", self.cli("status", "--all").stdout)
        self.assertIn("This account has spent $0", self.cli("cost").stdout)

        git = "git init -q && git add -A && git -c user.name=t -c user.email=t@example.org commit -qm Deploy && git clone -q . ../second"
        subprocess.run(git, shell=True, cwd=self.project, check=True)
        self.project = self.home / "second"
        self.ec2.create_tags(Resources=[self.volume("data")["VolumeId"]], Tags=[{"Key": "org:owner", "Value": "it"}])
        self.assertEqual(self.changes(roots=3), [])
        self.move()
        self.take_access_away()

        policies, tags = json.loads(self.cli("iam-policy", "--bootstrap").stdout), self.instance_tags()
        self.cli("destroy", "--yes", "--delete-state")
        self.ec2.delete_security_group(GroupId=group)
        self.assert_account_is_empty()
        self.assertEqual((self.budgets(), denied_by(policies, self.requests, tags), self.rejected), ([], [], []))

    def weekly_backups(self):
        dlm = self.aws("dlm")
        policies = [dlm.get_lifecycle_policy(PolicyId=one["PolicyId"])["Policy"] for one in dlm.get_lifecycle_policies()["Policies"]]
        schedules = [one["PolicyDetails"]["Schedules"][0] for one in policies]
        self.assertTrue(all({"Key": "CostCenter", "Value": "4711"} in one["TagsToAdd"] for one in schedules))
        return sum("CronExpression" in one["CreateRule"] and not one["CreateRule"].get("Times") for one in schedules)

    def check_the_role(self):
        names = self.iam.list_role_policies(RoleName=ROLE)["PolicyNames"]
        created = [self.iam.get_role_policy(RoleName=ROLE, PolicyName=name)["PolicyDocument"] for name in names]
        printed = json.loads(self.cli("iam-policy", "--roles").stdout)["roles"]
        for policies in (created, printed[0]["inline_policy"]):
            self.assertEqual([one == "Allowed" for one in decisions(policies, S3_CHECKS)], list(S3_CHECKS.values()))
        for role in printed:
            attached = self.iam.list_attached_role_policies(RoleName=role["name"])["AttachedPolicies"]
            self.assertCountEqual(role["managed_policies"], [one["PolicyArn"] for one in attached])
            self.assertEqual(role["trust_policy"], self.iam.get_role(RoleName=role["name"])["Role"]["AssumeRolePolicyDocument"])

    def move(self):
        old = {name: self.volume(name)["VolumeId"] for name in ("data", "gpu-home")}
        move = ["move", "gpu", "--yes", "--zone"]
        self.cli(*move, "us-east-2b")
        self.cli(*move, "us-east-2a")
        self.assertEqual(json.loads(self.cli("status", "--json").stdout)["changes"]["items"], [])
        self.cli(*move, "us-east-2b")
        self.cli("start", "gpu")
        self.assertIn("has run since the snapshot", self.cli("apply", "--yes", code=1).text)
        earlier, nothing = self.intercept, (200, {}, "<DescribeInstancesResponse><reservationSet/></DescribeInstancesResponse>")
        self.intercept = lambda request: (
            nothing if request.action == "ec2:DescribeInstances" and b"InstanceId." not in request.body else earlier(request)
        )
        self.assertIn("may have run since the snapshot", self.cli("apply", "--yes", "--no-state-query", code=1).text)
        self.intercept = earlier
        self.cli(*move, "us-east-2b")

        self.ec2.create_tags(Resources=[self.volume("web-home")["VolumeId"]], Tags=[{"Key": "BackupPlan", "Value": "gold"}])
        self.edit(FILE, "storages:\n", "storages:\n  - {name: web-home, backup: weekly}\n")
        self.cli("apply", "--yes")
        self.assertRegex(self.cli("review").stdout, "removes the tag BackupPlan, .* from web-home")
        self.assertIn("The root volume does not move", self.cli("review").stdout)
        self.assertNotIn(" new /", self.read("generated/*/*/*/user-data-gpu*"))
        for name, volume in old.items():
            moved = self.volume(name)
            (source,) = self.ec2.describe_snapshots(SnapshotIds=[moved["SnapshotId"]])["Snapshots"]
            self.assertEqual((moved["AvailabilityZone"], moved["State"], source["VolumeId"]), ("us-east-2b", "in-use", volume))
        self.assertEqual(self.aws("efs").describe_file_systems()["FileSystems"][0]["NumberOfMountTargets"], 2)
        self.assertEqual((self.weekly_backups(), self.changes(roots=3)), (2, []))

    def take_access_away(self):
        self.edit(FILE, f"  policies: [{REGISTRY}]\n", "")
        self.assertNotIn("Everything is in effect", self.cli("apply", "--yes", "--no-readiness-check").text)

        self.edit(FILE, "monthly_budget: 500", "monthly_budget: 900")
        self.assertNotIn("Changed outside: module.bootstrap.aws_iam_role.service", self.cli("apply", "--yes").text)
        self.assertNotIn(REGISTRY, str(self.iam.list_attached_role_policies(RoleName=ROLE)))
        self.assertEqual(float(self.budgets()[0]["BudgetLimit"]["Amount"]), 900)


class NoCapacity(Managed):
    def test_an_instance_that_never_launched_can_format_its_volume_after_a_move(self):
        self.write(
            FILE,
            README_PROJECT.replace("state: s3\n", KEYS.partition("access:")[0]).partition("storages:")[0] + "instances: [{name: web}]\n",
        )
        self.cli("bootstrap", "--yes")
        with self.refusing("vCPU quota"):  # it ends as a lack of capacity does, without a minute of retries
            self.cli("apply", "--yes", code=1)
        self.assertIn("us-east-2b\n", self.cli("move", "web", "--list-zones").stdout)
        self.assertIn("is not a zone of", self.cli("move", "web", "--zone", "b", code=1).text)
        self.assertIn("Not approved", self.cli("move", "web", "--zone", "us-east-2b", answers="n\n", code=1).text)
        self.cli("move", "web", "--zone", "us-east-2b", "--yes")
        self.assertIn("Everything is in effect", self.cli("apply", "--yes").text)
        self.assertEqual(self.instance("web")["Placement"]["AvailabilityZone"], "us-east-2b")
        self.assertIn(" new /home", self.read("generated/*/*/*/user-data-web*"))
        self.assertEqual(self.changes(), [])
        self.warn_without_claiming_success()

    def warn_without_claiming_success(self):
        applied = self.read(FILE)
        self.iam.untag_role(RoleName=ROLE, TagKeys=[tag["Key"] for tag in self.iam.list_role_tags(RoleName=ROLE)["Tags"]])
        shutil.rmtree(self.project / "_bootstrap")  # so the role is somebody else's
        self.denied = ["budgets:CreateBudget"]
        for key, warning in (
            ("config: {monthly_budget: 500, budget_email: [lab@example.org]}", "do not rely on its mail"),
            ("access: {read: [s3://open-data]}", "`access` does not change the role"),
        ):
            self.write(FILE, f"{applied}{key}\n")
            printed = self.cli("apply", "--yes").text
            self.assertRegex(printed, warning)
            self.assertNotIn("Everything is in effect", printed)
        self.intercept = lambda request: error("AccessDenied", 403) if request.action == "iam:GetRole" else None
        printed = self.cli("apply", "--yes").text
        self.assertIn("`access` may not be in effect", printed)
        self.assertIn("`permissions_boundary` may not be in effect", printed)
        self.assertNotIn("Everything is in effect", printed)


class Bootstrap(Managed):
    def test_boundaries_budgets_and_quotas(self):
        self.write(FILE, PROJECT.replace("state: s3\n", ""))
        self.assertIn("every user of the instances would get", self.cli("bootstrap", "--yes", code=3).text)
        self.denied = ["budgets:CreateBudget", "quota"]
        printed = self.cli("bootstrap", "--yes", *ALLOW_POLICY).text
        self.assertRegex(printed, "(?s)this is left.*do not rely on its mail.*more vCPUs")
        self.assertNotIn("account is ready", printed)

        self.denied = ["budgets:DescribeBudget"]
        self.assertIsNone(json.loads(self.cli("cost", "--json").stdout)["account_spent"])
        self.assertIn("this month is unknown", self.cli("cost").stdout)
        self.iam.put_role_permissions_boundary(RoleName=ROLE, PermissionsBoundary=POLICY + "other")
        self.edit(FILE, f"permissions_boundary: {POLICY}lab\n", "")
        self.assertIn("was left out", self.cli("bootstrap", "--yes").text)
        self.assertEqual((self.boundary(ROLE), self.boundary(ROLE + "-backups")), (POLICY + "other", None))
        self.assertNotIn("Changed outside", self.cli("bootstrap", "--yes").text)

    def test_a_subnet_of_the_institution(self):
        vpc = self.ec2.create_vpc(CidrBlock="10.9.0.0/16")["Vpc"]["VpcId"]
        subnet = self.ec2.create_subnet(VpcId=vpc, CidrBlock="10.9.1.0/24", AvailabilityZone="us-east-2a")["Subnet"]["SubnetId"]
        self.write(FILE, PROJECT + f"subnet_id: {subnet}\n")
        printed = self.cli("validate", "--account", code=1).text
        self.assertRegex(printed, "(?s)'web' could not install its packages.*Nobody could log in")
        self.assertNotRegex(printed, "is not in VPC|'gpu' could not install")

        item = f"<subnetId>{subnet}</subnetId><vpcId>{vpc}</vpcId><availabilityZone>us-east-2a</availabilityZone><ownerId>210987654321</ownerId>"
        shared = 200, {}, f"<DescribeSubnetsResponse><subnetSet><item>{item}</item></subnetSet></DescribeSubnetsResponse>"
        self.intercept = lambda request: shared if request.action == "ec2:DescribeSubnets" else None
        printed = self.cli("validate", "--account", code=1).text
        self.assertIn("another account owns subnet", printed)
        self.assertNotIn("Nobody could log in", printed)


if "Offline" not in sys.argv[-1]:
    main(emulator=EMULATOR, tofu=TOFU, node=NODE_TOOLS, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
main()
