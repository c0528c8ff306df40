# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Each instance reaches only its own buckets, secrets and accounts. OpenTofu is real, AWS is emulated, and IAM is simulated."""

import itertools
import json

import yaml
from lab import KEY, Lab, error
from policies import Check, decisions, denied_by

ROLE = "csis-lab-us-east-2"
ACCOUNT = "123456789012"


class Grants(Lab):
    def create(self, storages, instances):
        users = [{"name": name, "admin": name == "owner", "public_keys": [KEY]} for name in ("owner", "student")]
        self.buckets = {one["name"]: f"lab-{ACCOUNT}-us-east-2-{one['name']}" for one in storages}
        project = {"defaults": 2, "id": "lab", "region": "us-east-2", "account_id": ACCOUNT, "users": users}
        project |= {"storages": [one | {"type": "s3"} for one in storages], "instances": [one | {"home": "none"} for one in instances]}
        self.write("csis.yaml", yaml.safe_dump(project, sort_keys=False, width=200))

    def ids(self):
        return {name: one["InstanceId"] for name, one in self.instances().items()}

    def allowed(self, questions):
        """Of the tuples of instance ID, action, resource and context, those that the deployed policies allow."""
        iam, s3, buckets = self.aws("iam"), self.aws("s3"), {}
        role = [
            iam.get_role_policy(RoleName=ROLE, PolicyName=name)["PolicyDocument"]
            for name in iam.list_role_policies(RoleName=ROLE)["PolicyNames"]
        ]
        self.assertLessEqual(sum(len(json.dumps(one, separators=(",", ":"))) for one in role), 10240)
        for bucket in self.buckets.values():
            try:
                text = s3.get_bucket_policy(Bucket=bucket)["Policy"]
            except s3.exceptions.ClientError:
                continue
            self.assertLessEqual(len(text), 20480)
            buckets[bucket] = json.loads(text)
        checks = [
            Check(
                action,
                resource,
                (
                    ("aws:userid", f"AROATESTROLE:{instance}"),
                    ("aws:PrincipalArn", f"arn:aws:iam::{ACCOUNT}:role/{ROLE}"),
                    ("ec2:SourceInstanceARN", f"arn:aws:ec2:us-east-2:{ACCOUNT}:instance/{instance}"),
                    *context,
                ),
            )
            for instance, action, resource, context in questions
        ]
        return [one for one, answer in zip(questions, decisions(role, checks, buckets), strict=True) if answer == "Allowed"]

    def bucket_rights(self, ids):
        """For each pair of instance and storage with any right: `l` to list, `r` to read, `w` to write and `d` to delete."""
        questions = {}
        for (name, instance), (storage, bucket) in itertools.product(ids.items(), self.buckets.items()):
            arn = f"arn:aws:s3:::{bucket}"
            questions[instance, "s3:ListBucket", arn, (("s3:prefix", "team/"),)] = (name, storage, "l")
            for letter, action in zip("rwd", ("GetObject", "PutObject", "DeleteObject"), strict=True):
                questions[instance, f"s3:{action}", f"{arn}/team/file", ()] = (name, storage, letter)
        rights = {}
        for name, storage, letter in map(questions.get, self.allowed(list(questions))):
            rights[name, storage] = rights.get((name, storage), "") + letter
        return rights

    def readers(self, parameter, ids):
        tags = self.ssm.list_tags_for_resource(ResourceType="Parameter", ResourceId=parameter)["TagList"]
        context = tuple((f"aws:ResourceTag/{tag['Key']}", tag["Value"]) for tag in tags)
        arn = f"arn:aws:ssm:us-east-2:{ACCOUNT}:parameter{parameter}"
        allowed = {one[0] for one in self.allowed([(instance, "ssm:GetParameter", arn, context) for instance in ids.values()])}
        return {name for name, instance in ids.items() if instance in allowed}

    def assert_access_agrees(self, rights):
        listed = {}
        for instance in json.loads(self.cli("access", "--json").stdout)["instances"]:
            for one in sorted(instance["buckets"], key=lambda one: one["writable"]):
                listed[instance["name"], one["storage"]] = "lrwd" if one["writable"] else "lr"
        self.assertEqual(listed, rights)

    def assert_nothing_is_pending(self):
        self.assertRegex(self.cli("plan").text, "No changes")

    def store(self, *names):
        for name in names:
            self.ssm.put_parameter(Name=f"/csis/{ROLE}/{name}", Value="secret", Type="SecureString")


class Few(Grants):
    def test_from_the_first_apply_through_a_replacement_and_a_failure(self):
        userdata = f"aws ssm get-parameter --with-decryption --name /csis/{ROLE}/db"
        self.create(
            [{"name": "grades"}, {"name": "datasets", "public_read": True}, {"name": "unused"}],
            [
                {"name": "staff", "storages": ["grades", "datasets"], "userdata": userdata},
                {"name": "room", "storages": [{"name": "datasets", "read_only": True}]},
            ],
        )
        self.store("db", "common")
        since = len(self.requests)
        self.apply()
        self.commit()
        ours = [one for one in self.requests[since:] if one.action.endswith(("BucketPolicy", "TagsToResource", "TagsForResource"))]
        ours = [one for one in ours if "-state" not in one.path]
        self.assertEqual(denied_by(json.loads(self.cli("iam-policy").stdout), ours), [])
        rights = {("staff", "grades"): "lrwd", ("staff", "datasets"): "lrwd", ("room", "datasets"): "lr"}
        first = self.ids()
        self.assertEqual(self.bucket_rights(first), rights)
        self.assert_access_agrees(rights)
        self.assertEqual(self.readers(f"/csis/{ROLE}/db", first), {"staff"})
        self.assertEqual(self.readers(f"/csis/{ROLE}/common", first), {"staff", "room"})
        self.assertEqual(self.readers(f"/csis/{ROLE}/accounts/{first['staff']}/0", first), {"staff"})
        self.assert_nothing_is_pending()

        s3, own = self.aws("s3"), {"Sid": "Own", "Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::210987654321:root"}}
        own |= {"Action": "s3:GetObject", "Resource": f"arn:aws:s3:::{self.buckets['grades']}/*"}
        s3.put_bucket_policy(Bucket=self.buckets["grades"], Policy=json.dumps({"Version": "2012-10-17", "Statement": [own]}))
        with self.clone("ci"):
            self.assertIn("Let staff use bucket", self.cli("plan").text)
            self.cli("replace", "staff")
            self.apply()
            self.commit()
        self.git(f"pull -q {self.home / 'ci'}")
        ids = self.ids() | {"replaced": first["staff"]}
        self.assertEqual(self.bucket_rights(ids), rights)
        self.assertEqual(self.readers(f"/csis/{ROLE}/db", ids), {"staff"})
        self.assertIn(own, json.loads(s3.get_bucket_policy(Bucket=self.buckets["grades"])["Policy"])["Statement"])
        self.assert_nothing_is_pending()

        with self.editing() as project:
            project["instances"][1] |= {"storages": ["datasets"], "secrets": ["db"]}
            project["instances"] += [{"name": name, "home": "none", "storages": ["unused"]} for name in ("good", "bad")]
        self.intercept = lambda request: error("Unsupported") if request.action == "ec2:RunInstances" and b"=bad" in request.body else None
        self.apply(code=1)
        rights |= {("room", "datasets"): "lrwd", ("good", "unused"): "lrwd"}
        self.assertEqual(self.bucket_rights(self.ids()), rights)
        self.assertEqual(self.readers(f"/csis/{ROLE}/db", self.ids()), {"staff", "room"})

        with self.editing() as project:
            del project["instances"][3], project["instances"][1]["secrets"]
            project["instances"][0]["storages"] = ["datasets"]
        with self.denying("s3:PutBucketPolicy"):
            self.assertIn("PutBucketPolicy", self.apply(code=1).text)
        self.apply()
        del rights["staff", "grades"]
        self.assertEqual(self.bucket_rights(self.ids()), rights)
        self.assertEqual(self.readers(f"/csis/{ROLE}/db", self.ids()), {"staff"})
        self.cli("destroy", "--yes")


class Fifty(Grants):
    def test_the_policies_fit(self):
        """Each of twenty buckets has some instances, and all of them read one more and share a secret."""
        numbers = range(50)
        common = {"name": "common", "read_only": True}
        self.create(
            [{"name": f"b{number}"} for number in range(20)] + [{"name": "common"}],
            [{"name": f"i{number}", "storages": [f"b{number % 20}", common], "secrets": ["license"]} for number in numbers],
        )
        self.store("license")
        self.apply("--no-wait")
        rights = {(f"i{number}", f"b{number % 20}"): "lrwd" for number in numbers} | {(f"i{number}", "common"): "lr" for number in numbers}
        self.assertEqual(self.bucket_rights(self.ids()), rights)
        self.assert_access_agrees(rights)
        self.assertEqual(self.readers(f"/csis/{ROLE}/license", self.ids() | {"other": "i-0123456789abcdef0"}), set(self.ids()))
