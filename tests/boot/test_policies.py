# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The policies that `iam-policy` prints. IAM is simulated."""

import json

import yaml
from policies import NODE_TOOLS, Check, denied_by
from support import README_PROJECT, STORAGES, ProjectTest, main


class Size(ProjectTest):
    def policies(self, *options):
        return json.loads(self.cli("iam-policy", *options).stdout)

    def test_bootstrap_gets_its_own_policy_only_if_it_needs_one(self):
        self.cli("init-config", "posix", "--from", "standard-aws-posix")
        self.write("one/csis.yaml", "defaults: 2\nid: one\nregion: us-east-2\ninstances: [{name: web}]\n")
        self.assertIn("s3:::one-${aws:PrincipalAccount}-us-east-2-state/", self.cli("iam-policy", "--root-dir", "one").stdout)
        self.cli("init-config", "small", "--from", "quickstart")
        self.write("small/instances/instances.yaml", "instances: []\n")
        builders = yaml.safe_load(self.read("small/cfg/builders.yml"))
        self.write("small/cfg/builders.yml", yaml.safe_dump(builders | {"instance_builders": []}))
        self.assertEqual(self.policies("--bootstrap", "--root-dir", "small")["Version"], "2012-10-17")
        self.project /= "posix"
        result = self.cli("iam-policy", "--bootstrap")
        self.assertIn("--part 1 to --part 3", result.stderr)
        parts = json.loads(result.stdout)
        self.assertEqual(parts, [*self.policies(), self.policies("--bootstrap", "--part", "3")])
        self.assertEqual(denied_by(parts, [Check("route53:AssociateVPCWithHostedZone", "*")]), [])
        self.assertIn("the last is --part 3", self.cli("iam-policy", "--bootstrap", "--part", "4", code=1).stderr)

    def test_the_parts_stay_as_version_0_6_prints_them(self):
        """Scripts attach them by number. Each is known by its first statement."""
        account = "account_id: '123456789012'\n"
        one = "defaults: 2\nid: one\nregion: us-east-2\nstate: local\ninstances: [{name: web}]\n"
        files = {"instance": one, "bucket": one + account + "storages: [{name: files, type: s3}]\n", "readme": README_PROJECT + account}
        for shape, everyday, bootstrap in (
            ("instance", ["Read"], "BootstrapRoles"),
            ("bucket", ["Read", "GrantVolumeKey"], "BootstrapRoles"),
            ("readme", ["Read"], "BootstrapStateBucket"),
            ("lab", ["Read"], "BootstrapStateBucket"),
            ("class", ["Read"], "BootstrapStateBucket"),
            ("quickstart", ["Read"], "BootstrapRoles"),
            ("standard-aws", ["Read"], "BootstrapStateBucket"),
            ("standard-aws-posix", ["Read", "GrantVolumeKey"], "BootstrapStateBucket"),
        ):
            self.write(f"{shape}/csis.yaml", files[shape]) if shape in files else self.cli("init", shape, "--from", shape)
            for options, expected in (([], everyday), (["--bootstrap"], [*everyday, bootstrap])):
                printed = self.policies(*options, "--root-dir", shape)
                parts = printed if len(expected) > 1 else [printed]
                self.assertEqual([part["Statement"][0]["Sid"] for part in parts], expected, shape)

    def test_no_statement_is_dropped_to_save_room(self):
        for edit in ("id: lab", "id: genomics-lab", "id: lab\nconfig: {monthly_budget: 5, budget_email: [a@example.org]}"):
            self.write("one/csis.yaml", README_PROJECT.replace("id: lab", edit + "\naccount_id: '123456789012'"))
            for options in ([], ["--bootstrap"]):
                self.assertIn("kms:CreateGrant", self.cli("iam-policy", *options, "--root-dir", "one").stdout)

    def test_many_buckets_divide_a_statement(self):
        buckets = [f"bucket-{number}-{'x' * 50}" for number in range(60)]
        entries = "".join(f"  - {{name: b{i}, type: buckets, bucket_name: {name}, groups: [research]}}\n" for i, name in enumerate(buckets))
        self.write(STORAGES, self.read(STORAGES) + entries)
        parts = self.policies()
        for policy in parts:
            self.assertEqual(len({one["Sid"] for one in policy["Statement"]}), len(policy["Statement"]))
        checks = [Check("s3:CreateBucket", f"arn:aws:s3:::{name}") for name in [*buckets, "other"]]
        checks += [Check("s3:PutObject", f"arn:aws:s3:::{name}/key") for name in buckets]
        self.assertEqual(denied_by(parts, checks), [("s3:CreateBucket", "arn:aws:s3:::other")])

    def test_conditions_and_resources_count(self):
        elsewhere = Check("ec2:StopInstances", "*", (("aws:RequestedRegion", "eu-west-1"),))
        checks = [elsewhere, Check("ec2:StartInstances", "*"), Check("s3:PutObject", "*")]
        self.assertEqual(denied_by(self.policies(), checks), [("ec2:StopInstances", "*"), ("s3:PutObject", "*")])


main(node=NODE_TOOLS)
