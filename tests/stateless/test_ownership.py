# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Adoption, the ownership policy and records, with OpenTofu against the emulator."""

import json
import os
import re
import shlex
import subprocess
import time

from estate import PROVIDER, EstateTest, main

SETTINGS = "estate.csis.hcl"
VPC = 'resource "aws_vpc" "%s" { cidr_block = "10.%d.0.0/16" }\n'
TOPIC = 'resource "aws_sns_topic" "news" { name = "news" }\n'


class OwnershipTest(EstateTest):
    def create_vpc(self, number, tags=None):
        tagging = [{"ResourceType": "vpc", "Tags": [{"Key": k, "Value": v} for k, v in (tags or {"Name": "old"}).items()]}]
        return self.aws(f"client('ec2').create_vpc(CidrBlock='10.{number}.0.0/16', TagSpecifications={tagging})['Vpc']['VpcId']")

    def vpcs(self):
        listed = self.aws("client('ec2').describe_vpcs()['Vpcs']")
        return {vpc["VpcId"]: {tag["Key"]: tag["Value"] for tag in vpc.get("Tags", [])} for vpc in listed}

    def owned(self, address):
        return {"tofu-estate": self.estate, "tofu-address": address}


class Adoption(OwnershipTest):
    target = "sandbox"

    def test_report_then_adopt_and_release(self):
        match, twins = self.create_vpc(1), [self.create_vpc(2), self.create_vpc(2)]
        self.create_vpc(1, {"tofu-estate": "theirs"})
        leaving = self.create_vpc(3, self.owned("aws_vpc.leaving") | {"Name": "mine"})
        topic = self.aws("client('sns').create_topic(Name='news')['TopicArn']")
        self.write(PROVIDER + VPC % ("a", 1) + VPC % ("b", 2) + TOPIC)
        self.write('policy { undeclared_tagged = "untag" }\n', SETTINGS)

        report = self.report("apply", "--yes", "--report-foreign", code=3)
        self.assertEqual(report["applied"], False)
        for reason in ("already exists and has no ownership tags", "may duplicate aws_vpc.leaving"):
            self.assertIn(reason, "".join(report["gate"]["errors"]))
        foreign = report["foreign"]
        self.assertCountEqual([one["id"] for one in foreign["resources"]], [match, *twins, topic])
        self.assertEqual(foreign["otherEstates"], {"theirs": 1})
        candidates = {(one["address"], one["id"]): one["blocks"] for one in foreign["candidates"]}
        self.assertEqual(candidates, {("aws_vpc.a", match): False, ("aws_sns_topic.news", topic): True})
        self.assertIn("tofu-estate", self.vpcs()[leaving])

        decisions = (f"--adopt=aws_vpc.a={match}", "--policy=declared_untagged=adopt", "--allow-change=aws_vpc.b=recreate")
        report = self.report("apply", "--yes", *decisions)
        self.assertEqual([one["address"] for one in report["changes"] if one["action"] != "update"], ["aws_vpc.b"])
        self.assertEqual(report["released"], [{"address": "aws_vpc.leaving", "id": leaving}])
        vpcs = self.vpcs()
        self.assertEqual((vpcs[match], vpcs[leaving]), (self.owned("aws_vpc.a"), {"Name": "mine"}))


class Policies(OwnershipTest):
    target = "sandbox"

    def test_scoped_deletion(self):
        strays = [self.create_vpc(1), self.create_vpc(2)]
        used, lookalike = self.create_vpc(3), self.create_vpc(4)
        self.create_vpc(5, {"Keep": "yes"})
        self.create_vpc(6, {"tofu-estate": "theirs"})
        self.create_vpc(7, self.owned("aws_vpc.old") | {"Keep": "yes"})
        before = set(self.vpcs())
        self.write(PROVIDER + VPC % ("a", 4) + 'data "aws_vpc" "used" { cidr_block = "10.3.0.0/16" }\n')
        policy = 'policy {\nundeclared_untagged = "delete"\ntag_key = "Keep"\nthreshold = %d\nscope { types = ["aws_vpc"] }\n}\n'
        self.write(policy % 1, SETTINGS)
        error = self.stateless("apply", "--yes", code=1).stderr
        self.assertEqual([vpc for vpc in (*strays, used, lookalike) if vpc in error], strays)
        self.write(policy % 2, SETTINGS)
        self.assertIn("DESTROY NOT WHITELISTED", self.stateless("apply", "--yes", code=3).stderr)
        self.stateless("apply", "--yes", "--allow-destroy=aws_vpc.foreign")
        self.assertCountEqual(before - set(self.vpcs()), strays)

    def test_an_approval_covers_releases_and_the_region(self):
        match = self.create_vpc(1)
        self.write(PROVIDER + VPC % ("a", 1))
        self.assertIn(f"Possible duplicate: aws_vpc.a matches the existing {match}", self.stateless("plan", "--out=../ok").stderr)
        late = self.create_vpc(2, self.owned("aws_vpc.late"))
        self.write('provider "aws" {\nalias = "far"\nregion = "eu-west-1"\n}\n', "far.tf")
        error = self.stateless("apply", "--approved=../ok", "--undeclared=untag", "--allow-change=aws_vpc.a=recreate", code=3).stderr
        self.assertIn(f"({late}): untag, which was not planned", error)
        self.assertIn("eu-west-1 instead of", error)

    def test_removed_block_and_untagging_everything(self):
        vpcs = [self.create_vpc(1, self.owned("aws_vpc.a")), self.create_vpc(2, self.owned("aws_vpc.b"))]
        root = PROVIDER + VPC % ("a", 1) + "removed {\nfrom = aws_vpc.b\nlifecycle { destroy = false }\n}\n"
        untag = ("apply", "--yes", "--policy=declared_tagged=untag", "--allow-change=aws_vpc.b=forget")
        self.write(root + TOPIC)
        self.assertIn("no later run would find it", self.stateless(*untag, code=1).stderr)
        self.write(root)
        self.stateless(*untag)
        self.assertEqual([self.vpcs()[vpc] for vpc in vpcs], [{}, {}])

    def test_destroy_does_not_claim_to_have_kept_a_removed_resource(self):
        vpc = self.create_vpc(2, self.owned("aws_vpc.b"))
        self.write(PROVIDER + VPC % ("a", 1) + "removed {\nfrom = aws_vpc.b\nlifecycle { destroy = false }\n}\n")
        output = self.stateless("destroy", "--yes", "--allow-destroy=aws_vpc.b").stderr
        self.assertEqual("ownership tags removed" in output, vpc in self.vpcs())

    def test_record_only_markers_can_start_their_store(self):
        self.write(PROVIDER + 'resource "aws_vpc" "a" {\ncidr_block = "10.1.0.0/16"\nlifecycle { ignore_changes = [tags] }\n}\n')
        self.write('strict {\nmarkers "record" { addresses = ["aws_vpc.a"] }\n}\n', SETTINGS)
        self.stateless("apply", "--yes", "--init-records")
        self.stateless("plan", "--detailed-exitcode")

    def test_a_renamed_module_gets_a_hint_and_a_foreign_policy_is_ignored(self):
        self.create_vpc(1, self.owned("module.old.aws_vpc.a"))
        tags = [{"Key": key, "Value": value} for key, value in self.owned("aws_iam_user.a").items()]
        policy = json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Action": "*", "Resource": "*"}]})
        self.aws(f"client('iam').create_user(UserName='a', Tags={tags})")
        self.aws(f"client('iam').put_user_policy(UserName='a', PolicyName='theirs', PolicyDocument={policy!r})")
        self.write(VPC % ("a", 1), "m/main.tf")
        self.write(PROVIDER + 'module "new" { source = "./m" }\nresource "aws_iam_user" "a" { name = "a" }\n')
        self.write('policy { foreign = ["aws_iam_user_policy.undeclared"] }\n', SETTINGS)
        error = self.stateless("plan", code=3).stderr
        self.assertNotIn("theirs", error)
        hint = re.search(r"run: cs-image-system (stateless mv module.old module.new .*)", error)[1]
        self.execute(os.environ["CSIS_PROGRAM"], *shlex.split(hint), "--yes")
        self.assertIn("module.new.aws_vpc.a", str(self.aws("client('ec2').describe_tags()['Tags']")))

    def test_wrong_adoptions_are_rejected(self):
        theirs = self.create_vpc(1, {"tofu-estate": "theirs", "tofu-address": "aws_vpc.a"})
        self.write(PROVIDER + VPC % ("a", 1) + f'import {{\nto = aws_vpc.a\nid = "{theirs}"\n}}\n')
        error = self.stateless("plan", "--adopt=aws_vpc.typo=vpc-1", code=1).stderr
        self.assertIn("already managed in estate theirs", error)
        self.assertIn("Cannot adopt vpc-1 as aws_vpc.typo", error)

    def test_a_moved_module_keeps_its_untagged_resources(self):
        rule = 'resource "aws_s3_bucket_public_access_block" "a" { bucket = aws_s3_bucket.a.id }\n'
        self.write('resource "aws_s3_bucket" "a" { bucket = "moving" }\n' + rule, "m/main.tf")
        self.write(PROVIDER + 'module "old" { source = "./m" }\n')
        self.stateless("apply", "--yes")
        self.write(PROVIDER + 'module "other" { source = "./m" }\n')
        self.stateless("mv", "module.old", "module.other", "--yes", "--policy=declared_tagged=untag")
        self.write(PROVIDER + 'module "new" { source = "./m" }\nmoved {\nfrom = module.other\nto = module.new\n}\n')
        self.assertEqual(self.changes("apply", "--yes"), {"module.new.aws_s3_bucket.a": "update"})

    def test_the_gate_blocks_an_ordinary_plan_that_strips_the_tags(self):
        volume = 'resource "aws_ebs_volume" "ledger" {\navailability_zone = "us-east-2a"\nsize = 1\n}\n'
        self.write(PROVIDER + TOPIC + volume)
        self.tofu_init()
        self.execute("tofu", "apply", "-auto-approve")
        for root in (volume, volume.replace("ledger", "renamed")):
            self.write(PROVIDER + root)
            error = self.stateless("apply", "--yes", code=1).stderr
            self.assertRegex(error, r"aws_ebs_volume\.ledger.*import-state \S*terraform\.tfstate")
        self.write(PROVIDER + volume)
        elsewhere = (self.root / "terraform.tfstate").rename(self.folder / "pulled.tfstate")
        for backend in (f'backend "local" {{ path = "{elsewhere}" }}', "cloud {}", 'backend "s3" {}'):
            self.write(f"terraform {{\n{backend}\n}}\n", "backend.tf")
            self.assertRegex(self.stateless("apply", "--yes", "--target=cloud", code=1).stderr, "second time.*import-state")
        self.assertEqual(len(self.aws("[one['VolumeId'] for one in client('ec2').describe_volumes()['Volumes']]")), 1)
        self.write(PROVIDER + TOPIC + volume)
        self.stateless("import-state", elsewhere, "--yes", "--target=cloud")
        self.write(PROVIDER + TOPIC + volume + 'resource "aws_sns_topic" "later" { name = "later" }\n')
        self.assertEqual(self.changes("plan", "--target=cloud"), {"aws_sns_topic.later": "create"})
        self.write(PROVIDER + TOPIC + volume)
        (self.root / "backend.tf").unlink()
        elsewhere.rename(self.root / "terraform.tfstate")
        self.execute("tofu", "plan", "-out=tfplan")
        gate = (os.environ["CSIS_PROGRAM"], "gate-plan", "--planfile=tfplan", "--guards=guards.json")
        self.write('{"version": 1}', "guards.json")
        self.assertIn("(rule ownership-tags)", self.execute(*gate, code=3).stderr)
        allowed = {"address": "aws_sns_topic.news", "rule": "ownership-tags", "reason": "back to a state"}
        sanctions = [allowed, allowed | {"address": "aws_ebs_volume.ledger"}]
        self.write(json.dumps({"version": 1, "sanctions": sanctions}), "guards.json")
        self.execute(*gate)

        # The imported state stays in the folder, and outlives its resources.
        self.assert_converged()
        self.stateless("destroy", "--yes")
        self.assertEqual(self.changes("plan"), {"aws_ebs_volume.ledger": "create", "aws_sns_topic.news": "create"})


class Records(EstateTest):
    def setUp(self):
        super().setUp()
        self.write('records = ".."\nretry {\nmax_attempts = 7\nmode = "adaptive"\n}\n', SETTINGS)
        self.records = self.folder / self.estate / "records.json"

    def test_random_and_null_resources(self):
        log = self.folder / "provisioned"
        self.write(f"""{PROVIDER}
            resource "random_pet" "a" {{}}
            resource "aws_sns_topic" "a" {{ name = random_pet.a.id }}
            resource "null_resource" "a" {{
              provisioner "local-exec" {{ command = "echo $AWS_MAX_ATTEMPTS $AWS_RETRY_MODE >>{log}" }}
            }}
        """)
        created = self.changes("apply", "--yes")
        self.assertEqual(self.changes("apply", "--yes"), {})
        self.assertEqual(log.read_text(), "7 adaptive\n")
        self.write(PROVIDER + 'data "aws_region" "a" {}\n')
        removed = self.changes("apply", "--yes", *(f"--allow-destroy={address}" for address in created))
        self.assertEqual(removed, dict.fromkeys(created, "destroy"))
        self.assertEqual(json.loads(self.records.read_text())["records"], {})

    def test_strict_settings(self):
        self.write('records = ".."\nstrict {\nsecrets = "refuse"\nno_source_create = "refuse"\n}\n', SETTINGS)
        self.write(PROVIDER + 'resource "random_password" "a" { length = 9 }\n')
        self.assertIn("stateless.strict-secrets", self.stateless("apply", "--yes", code=1).stderr)
        self.write(PROVIDER + 'resource "random_pet" "a" {}\n')
        self.assertIn("--allow-change random_pet.a=recreate", self.stateless("apply", "--yes", code=3).stderr)
        self.assertTrue(self.report("apply", "--yes", "--allow-change=random_pet.a=recreate")["applied"])

    def test_a_killed_apply_keeps_its_earlier_records(self):
        # OpenTofu saves its state at a change that comes at least 20 seconds after the first.
        step = 'resource "null_resource" "%s" {\ndepends_on = [%s]\nprovisioner "local-exec" { command = "sleep %d" }\n}\n'
        steps = (("start", "", 0), ("first", "null_resource.start", 21), ("second", "null_resource.first", 60))
        self.write(PROVIDER + "".join(step % one for one in steps))
        with subprocess.Popen(self.command("apply", "--yes"), cwd=self.root, env=self.environment) as process:
            while not (self.records.exists() and "null_resource.first" in self.records.read_text()):
                self.assertIsNone(process.poll())
                time.sleep(0.2)
            process.kill()
        self.assertEqual(self.changes("plan"), {"null_resource.second": "create"})


if __name__ == "__main__":
    main()
