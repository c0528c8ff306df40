# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulates what the plain emulator lacks: sign-in, throttling, DNS settings and instance roles."""

import json
import os
import shutil
import subprocess
import time

from refusals import Refusal
from strictaws import ISSUE_KEY, StrictAccount
from support import EMULATOR, SOURCE, STORAGES, TOFU, main
from terminal import on_terminal

BROAD, NARROW = "AmazonSSMManagedInstanceCore", "AmazonSSMManagedEC2InstanceDefaultPolicy"


class StrictEmulator(StrictAccount):
    def test_all(self):
        """One emulator serves all of them, because it takes seconds to start."""
        for check in (
            self.ca_bundle,
            self.model,
            self.single_region,
            self.questions,
            self.discovery,
            self.dns_settings,
            self.placeholder_bucket,
            self.neighbors,
            self.instance_roles,
        ):
            with self.subTest(check.__name__):
                self.project, self.intercept = self.home, lambda request: None
                check()
        self.assertEqual(self.rejected, [])

    def add_profile(self, name, settings):
        self.write(".aws/config", self.read(".aws/config") + f"[profile {name}]\nregion = us-east-2\n{settings}\n")

    def ca_bundle(self):
        pem = self.home / "proxy.pem"
        options = "req -x509 -newkey ed25519 -nodes -subj /CN=proxy -addext subjectAltName=IP:127.0.0.1".split()
        subprocess.run(["openssl", *options, "-keyout", pem, "-out", pem], check=True, capture_output=True)
        settings = f"credential_process = issue-key\nendpoint_url = {self.start_proxy(pem)}\nmax_attempts = 1"
        self.add_profile("untrusting", settings)
        self.add_profile("trusting", f"{settings}\nca_bundle = {pem}")
        plain = self.env.pop("AWS_ENDPOINT_URL")
        try:
            self.assertIn("certificate", self.cli("init-config", "tls", "--profile", "untrusting", code=1).text)
            self.cli("init-config", "tls", "--profile", "trusting")
        finally:
            self.env["AWS_ENDPOINT_URL"] = plain

    def model(self):
        import botocore.config
        import botocore.exceptions
        import botocore.session

        client = botocore.session.get_session().create_client
        keys = {"aws_access_key_id": f"ASIAEXPIRES{int(time.time()) + 600}", "aws_secret_access_key": "mocksecret"}
        options = {"endpoint_url": self.env["AWS_ENDPOINT_URL"], "config": botocore.config.Config(parameter_validation=False)} | keys
        for service, operation, arguments, problem in (
            ("ssm", "put_parameter", {"Name": "/a", "Type": "String", "Value": "x" * 4097}, "Value has 4097 characters"),
            (
                "dlm",
                "tag_resource",
                {"ResourceArn": "arn:aws:dlm:a:1:policy/a", "Tags": {"Cost Center": "1"}},
                "Tags key 'Cost Center' does",
            ),
            ("iam", "get_role", {"RoleName": "x" * 65}, "RoleName has the size 65"),
            ("ec2", "delete_volume", {}, "VolumeId is missing"),
            ("s3", "put_bucket_versioning", {"Bucket": "one", "VersioningConfiguration": {"Status": "On"}}, "'On' is not one of"),
        ):
            with self.assertRaises(botocore.exceptions.ClientError):
                getattr(client(service, "us-east-2", **options), operation)(**arguments)
            self.assertIn(problem, " ".join(self.invalid))
            self.invalid.clear()

    def single_region(self):
        denial = "You are not authorized to perform: ec2:DescribeVpcs with an explicit deny in a service control policy"
        self.once("ec2:DescribeVpcs", Refusal("ec2:DescribeVpcs", 403, "UnauthorizedOperation", denial, "EC2's errors").reply())
        text = self.cli("init", "confined", "--from", "minimal", "--profile", "expiring", code=1).text
        self.assertRegex(text, "(?s)service control policy.*only one region: .*eu-north-1")

    def questions(self):
        screen = on_terminal(self, "init", "asked", answers=["misspelled", "expiring", "", "me", "none"])
        self.assertIn("Enter one of these", screen)
        self.assertRegex(self.read("asked/csis.yaml"), "(?s)(?=.*profile: expiring)(?=.*region: us-east-2)(?=.*123456789012)")

    def create_bucket(self, name):
        self.aws("s3").create_bucket(Bucket=name, CreateBucketConfiguration={"LocationConstraint": "us-east-2"})

    def discovery(self):
        def fault(code):
            return 400, {}, json.dumps({"__type": code})

        def throttle_queues(request):
            if request.action == "sqs:ListQueues":
                first.append(time.monotonic())
                return fault("ThrottlingException") if first[-1] < first[0] + 2 else None

        first, self.intercept = [], throttle_queues
        pending = [
            self.once("kinesis:ListStreams", fault("LimitExceededException")),
            self.once("lambda:ListFunctions", (200, {}, '{"Functions": [], "NextMarker": "ab+c/d=="}')),
            self.once("lambda:ListFunctions", (403, {"x-amzn-ErrorType": "ExpiredTokenException"}, '{"message": "expired"}')),
        ]
        self.create_bucket("records")
        self.write(
            "estate/main.tf",
            'provider "aws" {\n  region = "us-gov-west-1"\n  profile = "expiring"\n}\nresource "aws_sqs_queue" "one" { name = "one" }\n',
        )
        # The same key would not be tried again, so each call needs a new one.
        self.program("issue-key", ISSUE_KEY.replace("mocktoken", "'$$'"))
        self.project /= "estate"
        self.requests.clear()
        text = self.cli("stateless", "plan", "--estate", "e", "--all-services", "--records", "s3://records/a+b?region=us-east-2").text
        self.assertIn("1 to create", text)
        self.assertNotRegex(text, "(?i)lambda|kinesis|cloudfront")
        self.assertEqual(pending, [[], [], []])
        self.assertGreater(len(first), 4)
        self.assertRegex(" ".join(request.query for request in self.requests), "(?s)(?=.*a%2Bb)(?=.*ab%2Bc)")
        self.assertEqual([request for request in self.requests if request.action.startswith("cloudfront:")], [])

    def dns_settings(self):
        ec2 = self.aws("ec2")
        vpc = ec2.create_vpc(CidrBlock="10.9.0.0/16")["Vpc"]["VpcId"]
        subnet = ec2.create_subnet(VpcId=vpc, CidrBlock="10.9.1.0/24", AvailabilityZone="us-east-2a")["Subnet"]["SubnetId"]
        for service in ("ssm", "ssmmessages"):
            name = f"com.amazonaws.us-east-2.{service}"
            ec2.create_vpc_endpoint(VpcId=vpc, ServiceName=name, VpcEndpointType="Interface", SubnetIds=[subnet], PrivateDnsEnabled=False)
        self.init_project("dns", "--from", "standard-aws-posix", "--vpc", vpc)
        for command in (["bootstrap", "--yes"], ["validate", "--account"]):
            text = self.cli(*command, code=1).text
            self.assertIn(f"--vpc-id {vpc} --enable-dns-hostnames", text)
            self.assertEqual(text.count("--private-dns-enabled"), 2)
        ec2.modify_vpc_attribute(VpcId=vpc, EnableDnsHostnames={"Value": True})
        text = self.cli("validate", "--account", code=1).text
        self.assertNotIn("dns-hostnames", text)
        self.assertIn("These roles do not exist: csis-dns-us-east-2", text)

    def placeholder_bucket(self):
        self.project = self.home / "placeholder"
        self.write("csis.yaml", "defaults: 2\nid: early\nregion: us-east-2\nprofile: expiring\nstate: s3\ninstances: [{name: web}]\n")
        self.cli("write-defaults")
        self.assertIn("amzn-s3-demo-early-state is a placeholder", self.cli("bootstrap", "--yes", code=1).text)
        self.assertEqual([role for role in self.aws("iam").list_roles()["Roles"] if "early" in role["RoleName"]], [])

    def neighbors(self):
        ec2 = self.aws("ec2")
        vpc = ec2.create_vpc(CidrBlock="10.8.0.0/16")["Vpc"]["VpcId"]
        ec2.modify_vpc_attribute(VpcId=vpc, EnableDnsHostnames={"Value": True})
        subnets = [
            ec2.create_subnet(VpcId=vpc, CidrBlock=f"10.8.{i}.0/24", AvailabilityZone=f"us-east-2{zone}")["Subnet"]["SubnetId"]
            for i, zone in enumerate("abc")
        ]
        ec2.associate_route_table(RouteTableId=ec2.create_route_table(VpcId=vpc)["RouteTable"]["RouteTableId"], SubnetId=subnets[2])
        options = {"ImageId": ec2.register_image(Name="other")["ImageId"], "InstanceType": "t3.micro", "MinCount": 1, "MaxCount": 1}
        sharing, _ = (ec2.run_instances(SubnetId=one, **options)["Instances"][0]["InstanceId"] for one in subnets[1:])
        cause = f"which others use: {sharing}. Their"
        self.assertIn(cause, self.cli("self-test", "--profile", "expiring", "--vpc", vpc, "--dry-run", code=1).stderr)
        self.init_project("shared", "--vpc", vpc)
        self.assertIn(cause, self.cli("bootstrap", "--yes", code=3).text)

    def instance_roles(self):
        iam, role = self.aws("iam"), "csis-roles-us-east-2"
        self.init_project("roles")
        self.edit(STORAGES, "groups: [operators]\n    # Overwritten", "public_read: true\n    # Overwritten")
        old = self.home / "old-version"
        shutil.copytree(SOURCE / "tfmodules", old / "tfmodules")
        (old / "examples").mkdir()
        self.write(old / "tfmodules/aws_bootstrap/main.tf", (SOURCE / "tfmodules/aws_bootstrap/main.tf").read_text().replace(NARROW, BROAD))
        self.env["CSIS_DATA_DIR"] = str(old)
        self.assertIn("Not checked: whether instances can reach SSM", self.cli("bootstrap", "--yes", "--no-endpoints").stdout)
        del self.env["CSIS_DATA_DIR"]
        text = self.cli("validate", "--account", code=1).text
        self.assertIn("has no route to Systems Manager", text)
        self.assertIn(f"role {role} can read all secrets", text)
        self.assertIn(f"limits it to /csis/{role}/", self.cli("bootstrap", "--yes", "--no-endpoints").text)
        self.assertNotIn("Parameter Store", self.cli("validate", "--account", code=1).text)
        self.assertEqual([one["PolicyName"] for one in iam.list_attached_role_policies(RoleName=role)["AttachedPolicies"]], [NARROW])
        (parameters, others), (buckets,) = (
            iam.get_role_policy(RoleName=role, PolicyName=name)["PolicyDocument"]["Statement"]
            for name in ("csis-parameters", "csis-buckets")
        )
        self.assertEqual(parameters["Resource"], f"arn:aws:ssm:*:123456789012:parameter/csis/{role}/*")
        self.assertEqual((others["Effect"], others["Resource"]), ("Deny", parameters["Resource"]))
        self.assertEqual(buckets["Action"], ["s3:GetObject", "s3:ListBucket"])
        self.assertIn("arn:aws:s3:::roles-123456789012-us-east-2-exports/*", buckets["Resource"])


main(emulator=EMULATOR, tofu=TOFU, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
