# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Arguments that AWS does not store, such as `force_destroy`, in the emulator (simulated)."""

import json

from estate import PROVIDER, main
from test_agreement import CaseTest
from test_differential import RECORDER

BUCKET = 'resource "aws_s3_bucket" "a" {\nbucket = "results"\nforce_destroy = %s\n}\n'
SECRET = 'resource "aws_secretsmanager_secret" "a" {\nname = "%s"\nrecovery_window_in_days = %d\n}\n'
FUNCTION = """
resource "aws_lambda_function" "%s" {
  function_name = "%s"
  role          = "arn:aws:iam::123456789012:role/code"
  runtime       = "python3.12"
  handler       = "main.handle"
  s3_bucket     = "packages"
  s3_key        = %s
}
"""
GROUP = """
resource "aws_launch_template" "a" {
  image_id      = "ami-0aaa0001"
  instance_type = "t3.micro"
}
resource "aws_autoscaling_group" "a" {
  availability_zones = ["us-east-2a"]
  min_size           = 0
  max_size           = 1
  launch_template { id = aws_launch_template.a.id }
  instance_refresh {
    strategy = "Rolling"
    %s
  }
}
"""
DATABASE = """
resource "aws_db_instance" "a" {
  identifier                = "orders"
  db_name                   = "second"
  engine                    = "postgres"
  instance_class            = "db.t3.micro"
  allocated_storage         = 20
  delete_automated_backups  = %s
  final_snapshot_identifier = "last"
}
"""
ARM = "--allow-change=aws_s3_bucket.a=force-destroy"


class Remembered(CaseTest):
    def tags(self):
        return {one["Key"]: one["Value"] for one in self.aws("client('s3').get_bucket_tagging(Bucket='results')['TagSet']")}

    def test_a_destroy_uses_the_values_of_the_last_apply(self):
        self.write(PROVIDER + BUCKET % "true" + SECRET % ("first", 0))
        self.stateless("apply", "--yes")
        self.assertEqual(self.tags()["tofu-arguments"], "force_destroy=true")
        self.assert_converged()

        self.write(PROVIDER + BUCKET % "true" + SECRET % ("second", 7))
        changes = self.changes("apply", "--yes", "--allow-destroy=aws_secretsmanager_secret.a")
        self.assertEqual(changes, {"aws_secretsmanager_secret.a": "replace"})
        secrets = "client('secretsmanager').list_secrets(IncludePlannedDeletion=True)['SecretList']"
        self.assertEqual([one["Name"] for one in self.aws(secrets)], ["second"])

        self.aws("client('s3').put_object(Bucket='results', Key='one', Body='1')")
        self.write(PROVIDER + SECRET % ("second", 7))
        self.assertEqual(self.changes("apply", "--yes", "--allow-destroy=aws_s3_bucket.a"), {"aws_s3_bucket.a": "destroy"})
        self.assertEqual(self.aws("client('s3').list_buckets()['Buckets']"), [])

    def test_an_existing_bucket_is_not_emptied_without_approval(self):
        # This leaves the tags of version 0.2.0.
        self.write(PROVIDER + BUCKET % "true")
        self.stateless("apply", "--yes", "--allow-unrecorded")
        self.assertNotIn("tofu-arguments", self.tags())
        self.assertIn("force-destroy", self.refusal(code=3))
        self.assertEqual(self.changes("apply", "--yes", ARM), {"aws_s3_bucket.a": "update"})

        # A run that would not add the tag still keeps it current.
        self.write(PROVIDER + BUCKET % "false")
        self.assertEqual(self.changes("apply", "--yes", "--allow-unrecorded"), {"aws_s3_bucket.a": "update"})
        self.aws("client('s3').put_object(Bucket='results', Key='one', Body='1')")
        self.write(PROVIDER)
        self.assertIn("BucketNotEmpty", self.stateless("apply", "--yes", "--allow-destroy=aws_s3_bucket.a", code=1).stderr)
        self.assertEqual(self.aws("client('s3').list_objects_v2(Bucket='results')['KeyCount']"), 1)

    def create_database(self, name):
        tags = [{"Key": "tofu-estate", "Value": self.estate}, {"Key": "tofu-address", "Value": "aws_db_instance.a"}]
        database = {"DBInstanceIdentifier": "orders", "DBName": name, "Engine": "postgres", "DBInstanceClass": "db.t3.micro"}
        self.aws(f"client('rds').create_db_instance(**{database}, AllocatedStorage=20, Tags={tags})")

    def planned_change(self, action, code):
        recorder, plan = self.folder / "recorder", self.folder / "plan.json"
        recorder.write_text(RECORDER % plan)
        recorder.chmod(0o755)
        self.assertEqual(self.changes("plan", f"--tofu={recorder}", code=code), {"aws_db_instance.a": action})
        return json.loads(plan.read_text())["resource_changes"][0]["change"]

    def test_a_replaced_database_keeps_its_backups_if_the_tag_is_silent(self):
        self.create_database("first")
        self.write(PROVIDER + DATABASE % "false")
        # The provider destroys the old database with its prior values.
        prior = self.planned_change("replace", code=3)["before"]
        expected = {"delete_automated_backups": False, "skip_final_snapshot": False, "final_snapshot_identifier": "last"}
        self.assertEqual({name: prior[name] for name in expected}, expected)

        # With --allow-unrecorded, the tag leaves out a value that was sensitive or unknown.
        tags = [{"Key": "tofu-arguments", "Value": "final_snapshot_identifier=last"}]
        self.aws(f"client('rds').add_tags_to_resource(ResourceName={prior['arn']!r}, Tags={tags})")
        prior = self.planned_change("replace", code=3)["before"]
        self.assertEqual({name: prior[name] for name in expected}, expected)

    def test_a_removed_database_loses_its_backups_only_if_the_tag_says_so(self):
        self.create_database("second")
        self.write(PROVIDER)
        self.assertIs(self.planned_change("destroy", code=3)["before"]["delete_automated_backups"], False)

        # The provider waits minutes after an update of a database, so the planned tags are written directly.
        self.write(PROVIDER + DATABASE.replace("delete_automated_backups  = %s", ""))
        planned = self.planned_change("update", code=0)["after"]
        tags = [{"Key": key, "Value": value} for key, value in planned["tags"].items()]
        self.aws(f"client('rds').add_tags_to_resource(ResourceName={planned['arn']!r}, Tags={tags})")
        self.write(PROVIDER)
        self.assertIs(self.planned_change("destroy", code=3)["before"]["delete_automated_backups"], True)

    def test_an_instance_refresh(self):
        update = {"aws_autoscaling_group.a": "update"}
        self.write(PROVIDER + GROUP % "preferences { min_healthy_percentage = 50 }")
        self.stateless("apply", "--yes")
        self.assert_converged()
        self.write(PROVIDER + GROUP % "preferences { min_healthy_percentage = 60 }")
        self.assertEqual(self.changes("plan"), update)

        # With this trigger, a change of our own tags would replace the instances.
        tags = "client('autoscaling').describe_auto_scaling_groups()['AutoScalingGroups'][0]['Tags']"
        before = self.aws(tags)
        self.write(PROVIDER + GROUP % 'triggers = ["tag"]')
        self.assertIn("`instance_refresh.triggers`", self.refusal())
        self.assertEqual(self.changes("apply", "--yes", self.records, "--init-records"), update)
        self.assertEqual(self.aws(tags), before)
        self.assert_converged(self.records)

    def test_a_rename_starts_no_instance_refresh(self):
        def renamed(triggers):
            return PROVIDER + GROUP.replace('group" "a"', 'group" "b"') % triggers

        moved = "moved {\nfrom = aws_autoscaling_group.a\nto = aws_autoscaling_group.b\n}\n"
        self.write(PROVIDER + GROUP % 'triggers = ["tag"]')
        self.stateless("apply", "--yes", self.records)
        self.write(renamed('triggers = ["tag"]'))
        move = ("mv", "aws_autoscaling_group.a", "aws_autoscaling_group.b", "--yes", self.records)
        self.assertIn("stateless.instance-refresh", self.stateless(*move, code=1).stderr)
        self.write(renamed('triggers = ["tag"]') + moved)
        self.assertIn("stateless.instance-refresh", self.refusal(self.records))

        # The emulator has no instance refresh, so an apply that started one would fail.
        for triggers in ("", 'triggers = ["tag"]'):
            self.write(renamed(triggers) + moved)
            self.assertEqual(self.changes("apply", "--yes", self.records), {"aws_autoscaling_group.b": "update"})
        self.assert_converged(self.records)

    def test_an_adoption_starts_no_instance_refresh(self):
        self.write(PROVIDER + GROUP % 'triggers = ["tag"]')
        self.stateless("apply", "--yes", "--allow-unrecorded")
        group = self.aws("client('autoscaling').describe_auto_scaling_groups()['AutoScalingGroups'][0]")
        self.aws(f"client('autoscaling').delete_tags(Tags={group['Tags']})")
        adopt = f"--adopt=aws_autoscaling_group.a={group['AutoScalingGroupName']}"
        self.assertIn("stateless.instance-refresh", self.refusal("--allow-unrecorded", adopt))

    def test_values_that_a_tag_cannot_hold(self):
        values = {"unknown": "timestamp()", "secret": 'sensitive("hidden")', "spaced": '"a b=c"', "long": '"%s"' % ("a" * 250)}
        self.write(PROVIDER + "".join(FUNCTION % (name, name, value) for name, value in values.items()))
        errors = self.refusal()
        for name in values:
            self.assertIn(f"aws_lambda_function.{name}: a tag cannot hold the value of `s3_key`", errors)
        self.assertNotIn("hidden", errors)


if __name__ == "__main__":
    main()
