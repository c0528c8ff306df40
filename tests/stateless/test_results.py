# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What an apply sends to AWS, and in which order. The plans of these root modules look right either way."""

import io
import json
import re
import time
import zipfile

from estate import PROVIDER, EstateTest, main

UPLOAD = """
resource "aws_s3_object" "NAME" {
  bucket      = aws_s3_bucket.builds.id
  key         = "NAME"
  source      = SOURCE
  source_hash = data.archive_file.NAME.output_md5
}
"""
BUCKET = 'resource "aws_s3_bucket" "builds" { bucket = "builds" }\n'
ROLE = """
resource "aws_iam_role" "job" {
  name               = "job"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "states.amazonaws.com" } }]
  })
}
locals {
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "logs:PutLogEvents", Resource = "*" }] })
}
"""


def upload(name, source, *arguments):
    archive = "\n".join([f'data "archive_file" "{name}" {{', 'type = "zip"', *arguments, "}"])
    return archive + UPLOAD.replace("SOURCE", source).replace("NAME", name)


class Results(EstateTest):
    target = "sandbox"

    def refusal(self, *arguments):
        before = self.emulator.journal.read_text()
        message = self.stateless(*arguments, "--yes", code=1).stderr
        self.assertEqual(self.emulator.journal.read_text(), before)
        return message


class Values(Results):
    def uploaded(self, key):
        body = self.aws(f"client('s3').get_object(Bucket='builds', Key='{key}')['Body'].read().hex()")
        return zipfile.ZipFile(io.BytesIO(bytes.fromhex(body)))

    def test_ephemeral_variables_and_a_second_clone(self):
        self.write(
            PROVIDER
            + """
            variable "name" {}
            variable "user" { ephemeral = true }
            variable "password" {
              ephemeral = true
              default   = "unset"
            }
            resource "aws_ssm_parameter" "login" {
              name             = var.name
              type             = "SecureString"
              value_wo         = "${var.user}:${var.password}"
              value_wo_version = 1
            }
            """
        )
        self.write('user = "admin"\n', "login.tfvars")
        self.environment["XDG_STATE_HOME"] = str(self.folder / "logs")
        variables = ["--var=name=/login", "--var=password=tiger=lily", "--var-file=login.tfvars"]
        done = self.stateless("apply", "--yes", "--init-records", *variables)
        self.assertEqual(
            self.aws("client('ssm').get_parameter(Name='/login', WithDecryption=True)['Parameter']['Value']"), "admin:tiger=lily"
        )
        kept = "".join(path.read_text() for path in self.folder.rglob("*") if path.is_file())
        self.assertIn("-var=password=", kept)
        self.assertNotIn("tiger", kept + done.stdout + done.stderr)

        self.assertRegex((self.root / ".terraform.lock.hcl").read_text(), r'hashicorp/aws" \{\s+version += "6[\d.]+"\s+\}')
        (self.root / "csis-stateless-records").rename(self.folder / "first-clone")
        self.assertIn("applied from another clone", self.refusal("apply", *variables))
        records = next((self.folder / "first-clone").rglob("records.json"))
        self.aws("client('s3').create_bucket(Bucket='team', CreateBucketConfiguration={'LocationConstraint': 'us-east-2'})")
        self.aws(f"client('s3').upload_file('{records}', 'team', 'prod/{self.estate}/records.json')")
        self.assert_converged("--records=s3://team/prod", *variables)

    def test_absolute_and_relative_paths_name_the_same_build(self):
        contents = ["source_content = var.release", 'source_content_filename = "release"']
        root = PROVIDER + BUCKET + 'variable "release" {}\n'
        root += upload("out", "abspath(data.archive_file.out.output_path)", 'output_path = "${path.module}/out.zip"', *contents)
        root += upload("back", '"build/back.zip"', 'output_path = "${path.cwd}/build/back.zip"', *contents)
        self.write(root)
        allowed = [f"--allow-change=aws_s3_object.{name}=object-source" for name in ("out", "back")]
        for release in ("one", "two"):
            self.stateless("apply", "--yes", "--init-records", f"--var=release={release}", *allowed)
            self.assertEqual([self.uploaded(name).read("release").decode() for name in ("out", "back")], [release] * 2)

        root = root.replace("= var.release", "= terraform_data.build.id")
        self.write(root + 'resource "terraform_data" "build" {\nprovisioner "local-exec" { command = "ls ${path.cwd}" }\n}\n')
        message = self.refusal("apply", "--var=release=three", *allowed)
        for block in ("aws_s3_object.out", "aws_s3_object.back"):
            self.assertIn(f"{block} could miss a file", message)
        self.assertNotIn("terraform_data.build could miss", message)

    def test_a_build_by_absolute_path_keeps_the_times_of_its_files(self):
        self.write("touch -d 2020-01-01 built", "build.sh")
        self.write("import json, os; print(json.dumps({'time': str(os.path.exists('built') and os.stat('built').st_mtime)}))", "age.py")
        self.write(
            PROVIDER
            + """
            resource "aws_sns_topic" "jobs" {
              name = "jobs"
              provisioner "local-exec" { command = "sh ${abspath(path.module)}/build.sh" }
            }
            resource "terraform_data" "notify" {
              depends_on = [aws_sns_topic.jobs]
              provisioner "local-exec" { command = "ls ${path.cwd}" }
            }
            data "external" "age" { program = ["python3", "age.py"] }
            output "age" { value = data.external.age.result.time }
            """
        )
        self.stateless("apply", "--yes", "--init-records")
        built = (self.root / "built").stat().st_mtime
        self.assertEqual(time.localtime(built).tm_year, 2020)
        self.stateless("apply", "--yes", f"--outputs={self.folder}/outputs.json")
        self.assertEqual(json.loads((self.folder / "outputs.json").read_text())["outputs"]["age"]["value"], str(built))

    def test_a_pinned_provider_can_be_upgraded(self):
        self.write(PROVIDER + 'resource "random_id" "a" { byte_length = 1 }\nresource "aws_sns_topic" "a" { name = "a" }\n')
        self.stateless("apply", "--yes", "--init-records")
        lock = self.root / ".terraform.lock.hcl"
        current = lock.read_text()
        outdated = re.sub(r'(?<=random" \{)(\s+version += )"[\d.]+"', r'\1"3.6.0"', current)
        self.write("# ours\n" + outdated, lock.name)
        self.write('terraform {\nrequired_providers {\nrandom = { version = "~> 3.9" }\n}\n}\n', "versions.tf")
        self.assertIn("run again with --upgrade-providers.", self.stateless("plan", code=1).stderr)
        self.assert_converged("--upgrade-providers")
        self.assertTrue(lock.read_text().startswith("# ours\n" + current.split("\n\n")[0]), lock.read_text())
        self.assertNotIn("3.6.0", lock.read_text())
        self.assert_converged()

    def test_the_records_are_not_uploaded(self):
        arguments = ["source_dir = path.module", 'output_path = "site.zip"', 'excludes = ["site.zip", "*.tf", "*.hcl", "*.tfstate*"]']
        root = PROVIDER + BUCKET + upload("site", '"site.zip"', *arguments)
        self.write(root)
        self.write("hello", "index.html")
        self.assertIn('Add "csis-stateless-records" to its `excludes`', self.refusal("apply", "--init-records"))
        self.write(root.replace('"*.tf"', '"*.tf", "csis-stateless-records"'))
        self.stateless("apply", "--yes", "--init-records")
        self.assertEqual(self.uploaded("site").namelist(), ["index.html"])
        self.write(root.replace('"*.tf"', '"*.tf", "**/csis-*/**"'))
        self.assert_converged()


class Order(Results):
    def test_removed_instances_follow_their_blocks(self):
        self.write(
            PROVIDER
            + ROLE
            + """
            variable "color" {}
            locals {
              jobs    = var.color == "blue" ? 1 : 0
              current = module.logs.name
            }
            resource "aws_iam_role_policy" "job" {
              count  = local.jobs
              role   = aws_iam_role.job.id
              policy = local.policy
            }
            resource "aws_iam_role_policy_attachment" "job" {
              count      = local.jobs
              role       = aws_iam_role.job.id
              policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"
            }
            resource "aws_sfn_state_machine" "job" {
              count      = local.jobs
              name       = "job"
              role_arn   = aws_iam_role.job.arn
              definition = jsonencode({ StartAt = "end", States = { end = { Type = "Succeed" } } })
              depends_on = [aws_iam_role_policy.job, aws_iam_role_policy_attachment.job]
            }
            # By its type alone, a user would be deleted after a state machine.
            resource "aws_iam_user" "caller" {
              count      = local.jobs
              name       = "caller"
              depends_on = [aws_sfn_state_machine.job]
            }
            module "logs" {
              source = "./logs"
              color  = var.color
            }
            resource "aws_ssm_parameter" "current" {
              name           = "/current"
              type           = "String"
              insecure_value = local.current
            }
            """
        )
        self.write(
            """
            variable "color" {}
            resource "aws_cloudwatch_log_group" "this" {
              for_each = toset([var.color])
              name     = each.key
              lifecycle { create_before_destroy = true }
            }
            output "name" { value = aws_cloudwatch_log_group.this[var.color].name }
            """,
            "logs/main.tf",
        )
        self.stateless("apply", "--yes", "--var=color=blue")
        earlier = len(self.emulator.calls())
        blocks = [
            "module.logs",
            "aws_iam_user.caller",
            "aws_sfn_state_machine.job",
            "aws_iam_role_policy.undeclared",
            "aws_iam_role_policy_attachment.undeclared",
        ]
        self.stateless("apply", "--yes", "--var=color=green", *(f"--allow-destroy={block}" for block in blocks))
        actions = [call["Action"] for call in self.emulator.calls()[earlier:]]
        for chain in (
            ["DeleteUser", "DeleteStateMachine", "DeleteRolePolicy"],
            ["DeleteStateMachine", "DetachRolePolicy"],
            ["CreateLogGroup", "PutParameter", "DeleteLogGroup"],
        ):
            self.assertEqual([action for action in actions if action in chain], chain)

    def test_a_destroy_continues_after_some_resources_are_gone(self):
        self.write(
            PROVIDER
            + """
            import {
              for_each = toset(["first", "second"])
              to       = aws_cloudwatch_log_group.old[each.key]
              id       = each.key
            }
            resource "aws_cloudwatch_log_group" "old" {
              for_each = toset(["first", "second"])
              name     = each.key
            }
            resource "aws_ecs_service" "web" {
              name    = "web"
              cluster = "shared"
              deployment_controller { type = "EXTERNAL" }
            }
            """
        )
        self.aws("[client('logs').create_log_group(logGroupName=name) for name in ('first', 'second')]")
        self.aws("client('ecs').create_cluster(clusterName='shared')")
        self.stateless(
            "apply",
            "--yes",
            "--allow-unrecorded",
            *(f'--allow-change=aws_cloudwatch_log_group.old["{name}"]=import' for name in ("first", "second")),
        )
        self.aws("client('logs').delete_log_group(logGroupName='first')")
        self.aws("client('ecs').delete_service(cluster='shared', service='web', force=True)")
        self.assertEqual(self.changes("destroy", "--yes", "--allow-unrecorded"), {'aws_cloudwatch_log_group.old["second"]': "destroy"})
        self.assertEqual(self.aws("client('logs').describe_log_groups()['logGroups']"), [])


class RoundTrip(Results):
    def continue_with_a_state(self, *options):
        notes = self.stateless("export-state", "terraform.tfstate").stderr
        self.tofu_init()
        self.execute("tofu", "apply", "-auto-approve", *options)
        return notes

    def test_a_password_that_changed_in_the_state(self):
        self.write(
            PROVIDER
            + """
            resource "random_password" "admin" { length = 20 }
            resource "random_password" "unchanged" { length = 20 }
            resource "aws_cloudwatch_log_group" "app" { name = "app" }
            output "admin" { value = nonsensitive(random_password.admin.result) }
            """
        )

        def password(file):
            return json.loads((self.root / file).read_text())["outputs"]["admin"]["value"]

        self.stateless("apply", "--yes", "--init-records", "--outputs=first.json")
        self.continue_with_a_state("-replace=random_password.admin")
        self.assertRegex(
            self.refusal("import-state", "terraform.tfstate"), r"(?s)different values for random_password\.admin\..*--prefer=state"
        )
        for side, source in (("records", "first.json"), ("state", "terraform.tfstate")):
            self.stateless("import-state", "terraform.tfstate", "--yes", f"--prefer={side}")
            records = json.loads(next(self.root.rglob("records.json")).read_text())["records"]
            self.assertEqual(records["random_password.admin"]["instance"]["attributes"]["result"], password(source))

    def test_names_that_stateless_mode_derives(self):
        policy = 'resource "aws_iam_role_policy" "first" {\nrole = aws_iam_role.job.id\nname_prefix = "job-"\npolicy = local.policy\n}\n'
        root = (
            PROVIDER
            + ROLE
            + policy
            + """
            resource "aws_launch_configuration" "pool" {
              name_prefix   = "pool-"
              image_id      = "ami-0aaa0001"
              instance_type = "t3.micro"
              lifecycle { create_before_destroy = true }
            }
            resource "aws_autoscaling_group" "pool" {
              name                 = "pool"
              availability_zones   = ["us-east-2a"]
              launch_configuration = aws_launch_configuration.pool.name
              min_size             = 0
              max_size             = 0
            }
            resource "aws_apigatewayv2_api" "proxy" {
              name          = "proxy"
              protocol_type = "HTTP"
            }
            resource "aws_apigatewayv2_integration" "proxy" {
              api_id             = aws_apigatewayv2_api.proxy.id
              integration_type   = "HTTP_PROXY"
              integration_method = "GET"
              integration_uri    = "https://origin.example/"
            }
            """
        )
        self.write(root)
        self.stateless("apply", "--yes")
        name = self.aws("client('autoscaling').describe_launch_configurations()['LaunchConfigurations'][0]['LaunchConfigurationName']")
        self.write(root.replace('"pool-"', f'"{name[:-26]}"'))  # as the export advises
        self.assert_converged()
        self.write(root)
        notes = self.continue_with_a_state("-replace=aws_apigatewayv2_integration.proxy")
        self.assertRegex(notes, r'aws_launch_configuration.pool: OpenTofu replaces it.*name_prefix = "pool-\w{26}-"')
        self.assertIn("aws_apigatewayv2_integration.proxy: OpenTofu removes the description", notes)
        message = self.refusal("import-state", "terraform.tfstate")
        for block in ("aws_launch_configuration.pool", "aws_apigatewayv2_integration.proxy"):
            self.assertRegex(message, f"{block} has no tags.*--init-records")
        tagged = self.changes("import-state", "terraform.tfstate", "--yes", "--init-records")
        self.assertCountEqual(tagged, ["aws_iam_role.job", "aws_autoscaling_group.pool", "aws_apigatewayv2_api.proxy"])

        # A renamed policy keeps its name, which a new one at its old address must not get.
        renamed = root.replace('"first"', '"second"')
        self.write(renamed + "moved {\nfrom = aws_iam_role_policy.first\nto = aws_iam_role_policy.second\n}\n")
        self.assertEqual(self.changes("apply", "--yes"), {"aws_iam_role_policy.second": "no-op"})
        self.write(renamed + policy)
        self.assertEqual(self.changes("apply", "--yes"), {"aws_iam_role_policy.first": "create"})
        self.assertEqual(len(self.aws("client('iam').list_role_policies(RoleName='job')['PolicyNames']")), 2)
        self.assert_converged()


if __name__ == "__main__":
    main()
