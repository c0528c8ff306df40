# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The account changes only with consent that names it, and a reviewed change applies as it was reviewed."""

import shutil

from lab import Lab
from project import Run
from test_histories import KEY

ROLE, PARTNER, ARCHIVE = "csis-lab-us-east-2", "s3://partner-data", "s3://lab-archive"
PROJECT = f"""defaults: 2
id: lab
uuid: 5f0c7a52-3c1e-4f6b-9d58-0a7e2b91c4d3
region: us-east-2
account_id: "123456789012"
state: s3
users: [{{name: owner, admin: true, public_keys: [{KEY.format("A" * 19)}]}}]
storages: [{{name: data, size: 10}}, {{name: spare, size: 10}}]
instances: [{{name: web, home: none, storages: [data]}}]
"""


class Account(Lab):
    def granted(self):
        iam = self.aws("iam")
        if "csis-access" not in iam.list_role_policies(RoleName=ROLE)["PolicyNames"]:
            return []
        policy = str(iam.get_role_policy(RoleName=ROLE, PolicyName="csis-access")["PolicyDocument"])
        return [one for one in (PARTNER, ARCHIVE) if one.removeprefix("s3://") in policy]


class Withdrawals(Account):
    """Version 0.5 is simulated: its `bootstrap` changed the role and left no record."""

    def withdraw(self):
        self.aws("iam").delete_role_policy(RoleName=ROLE, PolicyName="csis-access")

    def assert_stays_withdrawn(self, *options):
        run = self.apply(*options, code=1)
        self.assertEqual((run.blocks(), self.granted()), (["revoked"], []))
        self.assertIn(f"--restore-access {PARTNER}", run.text)

    def test_access_that_was_withdrawn_without_a_record(self):
        self.write("csis.yaml", PROJECT + f"access: {{read: [{PARTNER}]}}\n")
        self.cli("bootstrap", "--yes", "--root-dir", shutil.copytree(self.project, self.home / "unrecorded"))
        self.apply("--no-readiness-check")
        self.commit()
        with self.clone("old"):
            pass
        self.write("csis.yaml", PROJECT)
        self.commit()
        self.withdraw()
        with self.working_in("old"):
            self.assert_stays_withdrawn()

        self.edit("csis.yaml", "spare, size: 10", "spare, size: 11")
        self.commit()
        self.apply()
        with self.working_in("old"):
            self.assertIn("meta-state is behind", self.cli("bootstrap", "--plan").text)
            self.cli("bootstrap", "--yes", "--sync", code=3)
            self.cli("bootstrap", "--yes", "--restore-access", PARTNER)
            self.assertEqual(self.granted(), [PARTNER])
            self.withdraw()  # now the record says that the role has it
            self.git("pull -q --no-rebase -s ours --no-edit ../lab main")
            self.edit("csis.yaml", "spare, size: 10", "spare, size: 11")
            self.assert_stays_withdrawn("--sync")

        self.write("csis.yaml", self.read("csis.yaml") + f"access: {{read: [{ARCHIVE}]}}\n")
        self.commit()
        with self.clone("ci"):
            self.cli("bootstrap", "--yes", "--sync", "--allow-change", "module.bootstrap=overwrite")
        self.assertEqual(self.granted(), [ARCHIVE])


class Answers(Account):
    def change(self, **keys):
        """Also grows the volume that nothing mounts, which takes one answer."""
        with self.editing() as project:
            project["storages"][1]["size"] += 1
            project |= keys

    def facts(self):
        budgets = self.aws("budgets").describe_budgets(AccountId="123456789012").get("Budgets", [])
        return self.volumes()["spare"]["Size"], [float(one["BudgetLimit"]["Amount"]) for one in budgets], self.granted()

    def answer(self, count, code=0):
        return Run(self.cli("apply", "--events", "-", answers="yes\n" * count, code=code))

    def test_a_pipe_and_a_review_file(self):
        self.write("csis.yaml", PROJECT)
        self.answer(0, code=1)
        self.assert_account_is_empty()
        self.answer(3)
        self.commit()
        for step in (self.piped_answers, self.a_review_without_the_account, self.a_reviewed_growth):
            print("step:", step.__name__, flush=True)
            step()

    def piped_answers(self):
        """Each answer goes to the next question, and the end of the input is a no."""
        self.change(config={"monthly_budget": 100, "budget_email": "lab@example.org"})
        self.answer(0, code=1)
        self.assertEqual(self.facts(), (10, [], []))
        self.assertEqual([question["root"] for question in self.answer(1, code=1).named("ask")], ["account", "disks"])
        self.assertEqual(self.facts(), (10, [100], []))

        self.change(access={"read": [PARTNER]})
        self.answer(2)
        self.assertEqual(self.facts(), (12, [100], [PARTNER]))

    def a_review_without_the_account(self):
        self.change(config={"monthly_budget": 200, "budget_email": "lab@example.org"})
        with self.denying("budgets:|iam:ListRolePolicies"):
            self.cli("plan", "--out", "../reviewed.json")
        run = Run(self.cli("apply", "--approved", "../reviewed.json", "--events", "-"))
        self.assertEqual(self.facts(), (13, [100], [PARTNER]))
        self.assertEqual([item["name"] for item in run.named("remaining")[0]["items"]], ["account"])

    def a_reviewed_growth(self):
        with self.editing() as project:
            project["config"]["monthly_budget"] = 100
            project["storages"][0]["size"] = 20
            project["users"].append({"name": "second", "public_keys": [KEY.format("B" * 19)]})
        self.commit()
        with self.clone("ci"):
            self.cli("plan", "--out", "../reviewed.json")
        with self.clone("ci"):
            self.cli("apply", "--approved", "../reviewed.json")
        self.assertEqual(self.volumes()["data"]["Size"], 20)
        self.assertIn("second", self.published())

        with self.editing() as project:
            project["storages"][0]["size"] = 30
            project["instances"][0]["tags"] = {"Owner": "lab"}
        self.cli("plan", "--out", "../reviewed.json")
        self.ec2.create_tags(Resources=[self.instances()["web"]["InstanceId"]], Tags=[{"Key": "Name", "Value": "renamed"}])
        self.assertIn("NOT REVIEWED", self.cli("apply", "--approved", "../reviewed.json", code=1).text)
        self.assertEqual(self.instances().keys(), {"renamed"})
