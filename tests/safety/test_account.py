# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Every clone gets the same plan for the account, and whatever differs there is pending."""

import json
import re
import uuid

from lab import Lab
from test_histories import readme_project

ROLE, BUCKET, ACCOUNT = "csis-lab-us-east-2", "lab-123456789012-us-east-2-state", "123456789012"
DONE = "Everything is in effect"


class AccountTest(Lab):
    def declare(self, **keys):
        self.write("csis.yaml", "{}")
        with self.editing() as project:
            project |= readme_project() | {"storages": [], "instances": [{"name": "web", "home": "none"}]} | keys
        self.commit()

    def endpoints(self):
        found = self.ec2.describe_vpc_endpoints()["VpcEndpoints"]
        return {one["ServiceName"].split(".")[-1]: one for one in found if one["State"] != "deleted"}

    def pending(self):
        return {item["name"]: [one["key"] for one in item.get("settings", [])] for item in self.status()["changes"]["items"]}


class Repairs(AccountTest):
    def test_story(self):
        self.declare(uuid=str(uuid.uuid4()), state="s3", config={"monthly_budget": 500, "budget_email": ["lab@example.org"]})
        for step in (self.half_prepared, self.console, self.renamed):
            print("step:", step.__name__, flush=True)
            step()

    def half_prepared(self):
        with self.denying("s3:PutBucketVersioning|iam:AddRoleToInstanceProfile"):
            self.apply(code=1)
        self.assertNotIn("Status", self.aws("s3").get_bucket_versioning(Bucket=BUCKET))
        with self.clone("colleague"):
            self.assertIn(DONE, self.cli("apply", "--yes").text)
            self.assertEqual(list(self.project.glob("_bootstrap/*/*.tfstate*")), [])
        self.assertEqual(self.aws("s3").get_bucket_versioning(Bucket=BUCKET).get("Status"), "Enabled")
        self.assertEqual(len(self.aws("iam").get_instance_profile(InstanceProfileName=ROLE)["InstanceProfile"]["Roles"]), 1)

    def console(self):
        """This clone has the state of its failed apply, in which the budget exists."""
        self.cli("drift", "--strict")
        self.aws("budgets").delete_budget(AccountId=ACCOUNT, BudgetName="csis-lab")
        self.aws("iam").delete_role_policy(RoleName=ROLE, PolicyName="csis-parameters")
        self.aws("s3").put_bucket_versioning(Bucket=BUCKET, VersioningConfiguration={"Status": "Suspended"})
        drift = self.cli("drift", "--strict", code=1).text
        for text in ("lacks the policy csis-parameters", "monthly_budget", "has no versioning"):
            self.assertIn(text, drift)
        self.assertEqual(drift.count("bootstrap"), 1)  # for the bucket
        self.apply()
        self.assertNotIn("Drift", self.cli("review").stdout)
        self.cli("drift", "--strict")
        with self.denying("s3:GetBucketTagging"):
            self.assertIn("the parts of the account that could not be read", self.cli("drift", "--strict").text)
        self.commit()

    def renamed(self):
        self.cli("project", "rename", "institute")
        self.assertEqual(self.pending().get("account"), ["id"])
        self.assertIn(DONE, self.cli("apply", "--yes").text)
        for tags in (self.aws("iam").list_role_tags(RoleName=ROLE)["Tags"], self.aws("s3").get_bucket_tagging(Bucket=BUCKET)["TagSet"]):
            self.assertIn({"Key": "csis_config", "Value": "institute"}, tags)
        self.assertEqual(self.pending(), {})


class FirstApply(AccountTest):
    def test_long_ids_share_nothing(self):
        for year in ("2026", "2027"):
            with self.working_in(year):
                self.write("csis.yaml", f"defaults: 2\nid: machine-learning-course-{year}\nregion: us-east-2\ninstances: [{{name: web}}]\n")
                self.cli("bootstrap", "--yes")
                self.assertRegex(self.read("csis.yaml"), "(?s)account_id: .*state: s3.*original_id: machine-learning-[0-9a-f]{6}")
        self.assertEqual(len(self.aws("s3").list_buckets()["Buckets"]), 2)
        self.assertEqual(len(self.aws("iam").list_instance_profiles()["InstanceProfiles"]), 2)

    def test_the_keys_of_a_template_do_not_reach_aws(self):
        example = re.search(r"ssh-ed25519 \S+", (self.source / "examples/quickstart/groups/people.yaml").read_text())[0]
        self.declare(users=[{"name": "guest", "public_keys": [example]}])
        self.assertIn("an SSH key from a template", self.cli("apply", "--yes", code=1).text)
        self.assertEqual((self.instances(), self.aws("s3").list_buckets()["Buckets"]), ({}, []))


class Endpoints(AccountTest):
    def test_story(self):
        self.declare(state="local", instances=[{"name": "web", "home": "none", "internet": False}])
        self.apply()
        self.commit()
        self.ec2.delete_vpc_endpoints(VpcEndpointIds=[self.endpoints()["s3"]["VpcEndpointId"]])
        self.assertIn("endpoints of the project do not exist: s3", self.cli("drift", "--strict", code=1).text)
        self.apply()
        self.assertEqual(self.endpoints().keys(), {"ssm", "ssmmessages", "s3"})

        web = self.instances()["web"]
        other = self.ec2.run_instances(ImageId=web["ImageId"], MinCount=1, MaxCount=1, SubnetId=web["SubnetId"])["Instances"][0]
        self.cli("remove", "web")
        text = self.cli("apply", "--yes").text
        self.assertRegex(text, rf"(?s)endpoints are kept.*{other['InstanceId']}")
        self.assertNotIn(DONE, text)
        self.assertEqual(self.pending(), {"account": ["internet"]})
        self.assertIn("14.6", json.dumps(json.loads(self.cli("cost", "--json").stdout)))

        self.ec2.terminate_instances(InstanceIds=[other["InstanceId"]])
        self.assertIn(DONE, self.cli("apply", "--yes").text)
        self.assertEqual((self.endpoints(), self.pending()), ({}, {}))

    def test_the_network_of_others_changes_only_on_request(self):
        (subnet,) = self.ec2.describe_subnets(Filters=[{"Name": "availability-zone", "Values": ["us-east-2b"]}])["Subnets"]
        image = self.ec2.describe_images()["Images"][0]["ImageId"]
        other = self.ec2.run_instances(ImageId=image, MinCount=1, MaxCount=1, SubnetId=subnet["SubnetId"])["Instances"][0]
        self.declare(state="local", instances=[{"name": "web", "home": "none", "internet": False}])
        text = self.cli("bootstrap", "--yes", code=3).text
        self.assertIn(other["InstanceId"], text)
        self.assertEqual((self.endpoints(), self.aws("iam").list_roles()["Roles"]), ({}, []))
        allowed = sorted(set(re.findall(r"--allow-change '?((?:rtb|vpc)-\w+=shared-network)", text)))
        self.assertEqual([one[:3] for one in allowed], ["rtb", "vpc"])
        self.cli("bootstrap", "--yes", *(f"--allow-change={one}" for one in allowed))
        self.assertEqual(self.endpoints().keys(), {"ssm", "ssmmessages", "s3"})

    def test_what_exists_is_not_announced(self):
        self.aws("iam").create_instance_profile(InstanceProfileName="from-it")
        self.aws("s3").create_bucket(Bucket="from-it-state", CreateBucketConfiguration={"LocationConstraint": "us-east-2"})
        self.declare(state="s3", instance_profile="from-it", state_bucket="from-it-state", instances=[{"name": "web"}])
        text = self.cli("plan").text
        self.assertIn("adds the role csis-", text)
        self.assertNotRegex(text, "adds the (role|bucket) from-it")
