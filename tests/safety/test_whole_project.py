# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""One apply covers the account too, every clone sees what was applied, and nothing that is billed goes unmentioned."""

import yaml
from lab import Lab, error
from terminal import on_terminal
from test_histories import KEY, readme_project

ROLE, ARCHIVE = "csis-lab-us-east-2", "s3://lab-archive/results"
SECOND_KEY = KEY.format("C" * 19)


class WholeProject(Lab):
    def pending(self):
        return {item["name"]: [one["key"] for one in item.get("settings", [])] for item in self.status()["changes"]["items"]}

    def has_access(self):
        return "csis-access" in self.aws("iam").list_role_policies(RoleName=ROLE)["PolicyNames"]

    def test_a_team(self):
        for step in (self.first_apply, self.tags, self.access, self.ci, self.revocation, self.unfinished_launches, self.refused_type):
            print("step:", step.__name__, flush=True)
            step()

    def first_apply(self):
        project = readme_project() | {"tags": {"CostCenter": "4712"}}
        del project["account_id"]
        project["users"][0]["public_keys"].append(SECOND_KEY)
        project["instances"].pop()
        text = yaml.safe_dump(project, sort_keys=False)
        self.write("csis.yaml", text)
        self.assertIn("account", self.pending())
        self.assertIn("AWS account: Prepare", on_terminal(self, "apply", answers=["no"], code=1))
        self.assert_account_is_empty()
        self.assertEqual(self.read("csis.yaml"), text)
        self.assertNotIn("state", self.cli("validate").text)

        # As a killed apply leaves it.
        leftover = f"/csis/{ROLE}/accounts/reconciler/lab-machines/0"
        self.ssm.put_parameter(Name=leftover, Value="old", Type="String")
        self.commit()
        self.cli("plan", "--out", "../reviewed.json")
        self.cli("apply", "--approved", "../reviewed.json")
        self.assertNotEqual(self.ssm.get_parameter(Name=leftover)["Parameter"]["Value"], "old")
        self.assertEqual(self.pending(), {})
        self.commit()

        since = len(self.requests)
        self.assertEqual(self.apply().named("remaining")[0]["items"], [])
        roles = {one.action for one in self.requests[since:] if one.action.startswith(("iam:", "budgets:"))}
        self.assertEqual(roles, {"iam:GetInstanceProfile", "iam:GetRole", "iam:GetRolePolicy", "iam:ListAttachedRolePolicies"})

    def tags(self):
        web = self.instances()["web"]
        (group,) = [one["GroupId"] for one in web["SecurityGroups"] if one["GroupName"].startswith("csis-instances")]
        self.ec2.authorize_security_group_ingress(GroupId=group, IpProtocol="tcp", FromPort=8888, ToPort=8890, CidrIp="0.0.0.0/0")
        with self.editing() as project:
            project["tags"] = {"CostCenter": "4713"}
            project["internal_ports"] = [5432]
            project["config"] = {"monthly_budget": 500, "budget_email": ["lab@example.org"]}
            project["storages"].append({"name": "more"})  # so that the instances are planned after the approval
            project["instances"][0]["storages"].append("more")
        self.assertEqual(self.pending()["account"], ["budget_email", "monthly_budget", "tags.CostCenter"])
        summary = on_terminal(self, "apply", answers=["yes"]).partition("Type yes")[0]
        self.assertIn("closes port 8888-8890", summary)
        self.assertRegex(summary, r"internal_ports: none → \[5432\], which gives the project's other instances\s+wider\s+access")
        rules = self.ec2.describe_security_groups(GroupIds=[group])["SecurityGroups"][0]["IpPermissions"]
        sources = {one["FromPort"]: [pair["GroupId"] for pair in one["UserIdGroupPairs"]] for one in rules}
        self.assertEqual(sources, {22: [], 5432: [group]})
        self.assertIn("monthly_budget: none → 500", summary)
        self.assertNotRegex(summary, r"module\.|aws_|bootstrap")
        volumes = self.ec2.describe_volumes()["Volumes"]
        self.assertEqual([{"Key": "CostCenter", "Value": "4713"} in one["Tags"] for one in volumes], [True] * 4)
        self.assertEqual(len(self.aws("budgets").describe_budgets(AccountId="123456789012")["Budgets"]), 1)

        with self.editing() as project:
            project["tags"] = {"CostCenter": "4714"}
            project["internal_ports"] = ["5432-5440"]
        screen = on_terminal(self, "apply", answers=["yes"])
        self.assertEqual(screen.count("internal_ports: [5432] → [5432-5440]"), 1, screen)
        self.assertNotRegex(screen, "(opens|closes) port|Shared resources")
        self.assertEqual(self.changes(roots=3), [])
        self.commit()

    def access(self):
        with self.editing() as project:
            project["access"] = {"write": [ARCHIVE]}
        self.commit()
        with self.denying("iam:Put"):
            refused = self.apply(code=1)
        self.assertEqual(refused.blocks(), ["account"])
        self.assertRegex(refused.text, r"AWS denied iam:PutRolePolicy\. Ask your administrator .*`cs-image-system bootstrap")
        with self.clone("administrator"):
            self.assertIn(f"every user of the instances gets {ARCHIVE}", self.cli("bootstrap", "--yes").text)
        self.assertTrue(self.has_access())
        self.assertEqual(self.pending(), {})

        with self.editing() as project:
            del project["access"]
        self.assertIn(f"the instances lose {ARCHIVE}", self.cli("apply", "--yes").text)
        self.git("stash -q -- csis.yaml")  # the meta-state stays
        self.assertEqual(self.apply(code=1).blocks(), ["revoked"])
        self.git("stash pop -q")
        self.commit()
        origin, self.project = self.project, self.home / "administrator"
        self.git("checkout -q .")
        self.assertIn("meta-state is behind", self.cli("bootstrap", "--yes", code=3).text)
        self.assertEqual(self.changed_files(), [])
        self.assertIn("module.bootstrap=overwrite", self.cli("bootstrap", "--yes", "--sync", code=3).text)
        overwrite = ["--allow-change", "module.bootstrap=overwrite"]
        self.assertIn(f"gives back write access to {ARCHIVE}", self.cli("bootstrap", "--yes", *overwrite, code=3).text)
        self.assertFalse(self.has_access())
        self.project = origin

    def ci(self):
        with self.editing() as project:
            project["instances"].append({"name": "calc"})
            project["users"].append({"name": "third", "admin": True, "public_keys": [KEY.format("D" * 19)]})
        self.commit()
        with self.clone("ci"):
            self.apply()
        calc = self.instances()["calc"]["InstanceId"]
        self.assertEqual([(one["state"], one["id"]) for one in self.status()["instances"]][1], ("running", calc))
        self.assertEqual(self.pending(), {})
        self.assertIn(calc, self.cli("connect", "calc", "--print").stdout)
        self.cli("stop", "calc", "--yes")
        self.cli("start", "calc")
        self.assertIn("no drift", self.cli("drift").text)
        self.git("checkout -q generated")
        self.assertEqual([line for line in self.changed_files() if "meta-state" in line], [])

        self.assertIn(f"deletes {calc}", self.cli("remove", "calc").text)
        self.cli("remove", "user", "third")
        self.assertEqual(self.pending()["web"], ["users"])
        with self.denying("s3:"):
            status = self.status()
        self.assertEqual(status["instances"][1]["id"], calc)
        self.assertRegex(status["age"], r"deployed on 20.*when the backend was last read")
        self.commit()
        self.apply()
        self.commit()

    def revocation(self):
        """A colleague adds a user and does not push. The owner loses a laptop."""
        colleague_key = KEY.format("E" * 19)
        with self.clone("ci"):
            with self.editing() as project:
                project["users"].append({"name": "fifth", "public_keys": [colleague_key]})
            self.apply()
        with self.editing() as project:
            project["users"][0]["public_keys"].remove(SECOND_KEY)
        self.cli("state", "sync")
        screen = on_terminal(self, "apply", answers=["yes"], code=1)
        self.assertRegex(screen, r"(?s)CHECKOUT BEHIND.*Revoke a key of owner on web anyway")
        self.assertEqual([key in self.published() for key in (SECOND_KEY, colleague_key)], [False, True])

        with self.editing() as project:
            project["users"].append({"name": "fifth", "public_keys": [colleague_key]})
        self.apply("--allow-change", "module.instance_web=overwrite")
        self.commit()
        with self.editing() as project:
            project["users"][0]["public_keys"].append(SECOND_KEY)
        self.assertIn("A revoked key of owner works again on web", self.cli("plan").text)
        self.git("checkout -q .")

    def unfinished_launches(self):
        with self.editing() as project:
            project["instances"].append({"name": "trial", "home": "none"})
        since = len(self.requests)
        self.assertTrue(
            self.interrupt_apply(
                lambda request: (
                    request.action == "ec2:DescribeInstances" and any(one.action == "ec2:RunInstances" for one in self.requests[since:])
                )
            )
        )
        trial = self.instances()["trial"]["InstanceId"]
        self.assertEqual(self.status()["instances"][1]["id"], trial)
        self.assertIn("its launch did not finish", self.cli("status").stdout)
        self.assertIn(f"deletes {trial}", self.cli("remove", "trial").text)

        tags = [{"Key": "Name", "Value": "lost"}, {"Key": "csis_config", "Value": "lab"}]
        image = self.instances()["web"]["ImageId"]
        lost = self.ec2.run_instances(ImageId=image, MinCount=1, MaxCount=1, TagSpecifications=[{"ResourceType": "instance", "Tags": tags}])
        volume = self.ec2.create_volume(
            AvailabilityZone="us-east-2a", Size=1, TagSpecifications=[{"ResourceType": "volume", "Tags": tags[1:]}]
        )
        ids = [lost["Instances"][0]["InstanceId"], volume["VolumeId"]]
        self.assertEqual([one["id"] for one in self.status()["unrecorded"]], ids)
        for text in (self.cli("drift", "--strict", code=1).text, self.apply().text):
            self.assertRegex(text, rf"(?s){ids[0]} \(lost\) has this project's tag.*{ids[1]}")
        self.assertEqual(self.instances().keys(), {"web", "lost"})
        self.commit()

    def refused_type(self):
        with self.editing() as project:
            project["instances"][0]["machine_type"] = "t3.large"
        self.intercept = lambda request: error("InvalidParameterCombination") if b"InstanceType.Value" in request.body else None
        self.assertRegex(self.apply(code=1).text, r"left instance web stopped\. Start web: `cs-image-system start web")
        self.assertEqual(self.status()["instances"][0]["state"], "stopped")
