# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole estates, with OpenTofu and the AWS provider against the emulator."""

import base64
import json
import os
import re
import shutil
import subprocess

from estate import PROVIDER, SOURCE, EstateTest, main

DATA = SOURCE / "tests/data/stateless"


def allowing(addresses):
    return [f"--allow-destroy={address}" for address in addresses]


class Sample(EstateTest):
    def test_converges_and_notices_removals(self):
        shutil.copy(DATA / "sample/main.tf", self.root)
        self.write("allow_unrecorded = true\n", "estate.csis.hcl")  # for the S3 object
        self.write("a" * 6_000_000, "large.bin")
        self.stateless("apply", "--yes")
        self.assertIn("-", self.aws("client('s3').head_object(Bucket='sample-files', Key='large file')['ETag']"))
        self.assert_converged()

        self.write("b" * 6_000_000, "large.bin")
        removed = ["aws_iam_role_policy.undeclared", "aws_route.undeclared", "aws_security_group_rule.undeclared"]
        changes = self.changes("apply", "--yes", "--var=ports=[443]", "--var=extras=0", *allowing(removed))
        self.assertCountEqual(
            [(address.split("[")[0], action) for address, action in changes.items()],
            [(address, "destroy") for address in removed] + [("aws_s3_object.large", "update")],
        )
        (group,) = self.aws("[g for g in client('ec2').describe_security_groups()['SecurityGroups'] if g['GroupName'] == 'doors']")
        self.assertEqual([rule["FromPort"] for rule in group["IpPermissions"]], [443])
        self.assertEqual(len(group["IpPermissionsEgress"]), 1)
        policies = "[client('iam').list_role_policies(RoleName=r['RoleName'])['PolicyNames'] for r in client('iam').list_roles()['Roles']]"
        self.assertEqual(self.aws(policies), [[]])


class Upgrade(EstateTest):
    def prepare(self):
        """Creates resources with the tags of the first release, and a configuration that adds one more."""
        self.estate = "upgrade"
        for more in ({"tofu-address": "aws_ebs_volume.keyed:a@db"}, {"tofu-address": "aws_ebs_volume.pool:0", "tofu-slot": "4"}):
            tags = [{"Key": key, "Value": value} for key, value in (more | {"tofu-estate": "upgrade"}).items()]
            tagging = [{"ResourceType": "volume", "Tags": tags}]
            self.aws(f"client('ec2').create_volume(AvailabilityZone='us-east-2a', Size=1, TagSpecifications={tagging})")
        volume = 'resource "aws_ebs_volume" "%s" {\n%s\navailability_zone = "us-east-2a"\nsize = 1\n}\n'
        self.write(PROVIDER + volume % ("keyed", 'for_each = toset(["a.b"])') + volume % ("pool", "count = 2"))

    def test_tags_and_approval_of_the_first_release(self):
        self.prepare()
        error = self.stateless("apply", f"--approved={DATA}/first-release.approval", code=3).stderr
        self.assertRegex(error, r"Plan again.*\n +accounts and regions: ")  # that file names no target
        self.assertNotIn("with other values", error)
        self.assertEqual(self.changes("apply", "--yes"), {"aws_ebs_volume.pool[1]": "create"})


class SandboxRecords(EstateTest):
    def test_real_records_are_not_touched(self):
        self.write(PROVIDER)
        self.environment["CSIS_TARGET"] = "sandbox"
        # The lease is written before the run fails at init.
        self.stateless("apply", f"--records={self.folder}", "--tofu=false", code=1)
        self.assertEqual(list(self.folder.rglob("lease.json")), [self.folder / ".sandbox" / self.estate / "lease.json"])
        self.execute("git", "init", self.folder)
        self.execute("git", "check-ignore", self.folder / ".sandbox" / self.estate / "records.json")


class Providers(EstateTest):
    def test_alias_assumed_role_and_remote_module(self):
        module = self.folder / "module"
        module.mkdir()
        (module / "main.tf").write_text('resource "aws_sns_topic" "a" { name_prefix = "far-" }\n')
        git = ["git", "-C", module, "-c", "user.name=test", "-c", "user.email=test@example.invalid"]
        for step in (["init"], ["add", "."], ["commit", "-m", "Add a topic"]):
            self.execute(*git, *step)
        self.write(f"""{PROVIDER}
            provider "aws" {{
              alias  = "far"
              region = basename("regions/eu-west-1")
              dynamic "assume_role" {{
                for_each = ["123456789012"]
                content {{ role_arn = "arn:aws:iam::${{assume_role.value}}:role/deploy" }}
              }}
            }}
            module "far" {{
              source    = "git::{module.as_uri()}"
              providers = {{ aws = aws.far }}
            }}
            module "linked" {{ source = "{module}" }}
            resource "aws_vpc" "old" {{ cidr_block = "10.7.0.0/16" }}
        """)
        self.write("allow_unrecorded = true\n", "estate.csis.hcl")  # for the second region
        vpc = self.aws("client('ec2').create_vpc(CidrBlock='10.7.0.0/16')['Vpc']['VpcId']")
        applied = self.stateless("apply", "--yes", f"--adopt=aws_vpc.old={vpc}")
        self.assertIn(f"~ aws_vpc.old ({vpc})", applied.stdout)
        self.assertIn("arn:aws:sns:eu-west-1:123456789012:far-", applied.stderr)
        self.assert_converged()
        # The emulator has one account, so the session name is what shows that discovery assumed the role.
        journal = self.emulator.journal.read_text().splitlines()
        requests = b"\n".join(base64.b64decode(json.loads(line)["body"]) for line in journal)
        self.assertIn(b"role%2Fdeploy&RoleSessionName=csis-studio", requests)
        self.assertEqual(self.execute(*git, "status", "--porcelain").stdout, "")


class Team(EstateTest):
    def test_lease_records_and_export(self):
        self.aws("client('s3').create_bucket(Bucket='records', CreateBucketConfiguration={'LocationConstraint': 'us-east-2'})")
        records = "--records=s3://records/team"
        kept = PROVIDER + 'resource "terraform_data" "token" {}\nresource "aws_sns_topic" "a" { name = terraform_data.token.id }\n'
        self.write(kept + 'resource "aws_iam_group" "a" { name = "staff" }\n')
        command = self.command("apply", "--yes", records)
        options = {"cwd": self.root, "env": self.environment, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
        runs = [subprocess.Popen(command, **options) for _ in range(2)]
        printed = "".join(run.communicate()[0] for run in runs)
        self.assertEqual(sorted(run.returncode for run in runs), [0, 1], printed)
        self.assertIn("Another apply holds the lease", printed)

        self.write(kept)
        changes = self.changes("apply", "--yes", "--lease", records, "--allow-destroy=aws_iam_group.a")
        self.assertEqual(changes, {"aws_iam_group.a": "destroy"})

        self.stateless("export-state", "terraform.tfstate", records)
        self.assertEqual((self.root / "terraform.tfstate").stat().st_mode & 0o777, 0o600)
        self.stateless("export-state", "terraform.tfstate", records, code=1)
        self.tofu_init()
        plan = self.execute("tofu", "plan", "-no-color").stdout
        self.assertIn("0 to add, 1 to change, 0 to destroy", plan)
        self.assertEqual(set(re.findall(r'- "(\S+)"', plan)), {"tofu-address", "tofu-estate", "tofu-revision"})

        def put(key, body):
            self.aws(f"client('s3').put_object(Bucket='records', Key='team/{key}', Body={json.dumps(body)!r})")

        put("retired/records.json", {"format": 1, "estate": "retired", "records": {}})
        put("leased/lease.json", {})
        self.assertEqual(self.report("list-records", records), {"estates": ["retired", self.estate]})
        self.assertIn("still records resources", self.stateless("delete-records", records, code=1).stderr)
        current, self.estate = self.estate, "retired"
        self.assertEqual([self.report("delete-records", records)["deleted"] for _ in range(2)], [True, False])
        self.assertEqual(self.stateless("list-records", records).stdout, current + "\n")


class PublicModules(EstateTest):
    def test_apply_then_empty_plan(self):
        modules = os.environ.get("CSIS_PUBLIC_MODULES")
        if not modules:
            self.skipTest("CSIS_PUBLIC_MODULES does not name a directory with checkouts of terraform-aws-modules")
        shutil.copytree(modules, self.root / "modules", ignore=shutil.ignore_patterns(".git", "examples"))
        shutil.copy(DATA / "public-modules/main.tf", self.root)
        self.stateless("check")
        created = self.changes("apply", "--yes", "--parallelism=50")
        self.assertEqual(len({address.split(".")[1] for address in created}), 7)
        self.assert_converged()


if __name__ == "__main__":
    main()
