# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""After a failure or a change from outside, a run gets OpenTofu's plan or stops before it changes anything."""

import itertools
import json
import re
import shutil
import zipfile

from estate import PROVIDER, RootTest, main
from test_agreement import SETTINGS, CaseTest
from test_types import DATA

STORE = "csis-stateless-records"
HEALTHY = 'variable "healthy" { default = true }\nvariable "generation" { default = 1 }\n'


def consumer(value):
    """A later step that fails during the apply unless `healthy` is true."""
    return f"""resource "aws_ssm_parameter" "consumer" {{
      name = "/consumer"
      type = "String"
      insecure_value = {value}
      lifecycle {{
        precondition {{
          condition     = length({value}) > (var.healthy ? 0 : 999)
          error_message = "The consumer failed."
        }}
      }}
    }}
    """


def moved(moves):
    return "".join(f"moved {{\nfrom = {old}\nto = {new}\n}}\n" for old, new in moves)


class Check(RootTest):
    def ids(self, *arguments, code=1):
        return [one["id"] for one in self.report("check", *arguments, code=code)["findings"]]

    def test_workspaces_and_hidden_options(self):
        """Case workspace-ignored."""
        self.write(PROVIDER + 'resource "aws_vpc" "a" {}\n')
        for name, value, rule in [("TF_WORKSPACE", "staging", "workspace"), ("TF_CLI_ARGS_plan", "-var=level=secret", "tool-arguments")]:
            self.environment[name] = value
            self.assertEqual(self.ids(), ["stateless." + rule])
            said = self.stateless("apply", "--yes", "--tofu=false", code=1).stderr
            self.assertIn(f"[stateless.{rule}]", said)
            self.assertNotIn("secret", said)
            del self.environment[name]
        self.write("staging", ".terraform/environment")
        self.assertEqual(self.ids(), ["stateless.workspace"])
        self.environment |= {"TF_WORKSPACE": "default", "TF_CLI_ARGS": "-no-color -lock-timeout=1m"}
        self.assertEqual(self.ids(code=0), [])

    def test_check_agrees_with_the_plan(self):
        """Case check-admits-plan-refuses."""
        record = 'data "aws_route53_zone" "a" {}\nresource "aws_route53_record" "a" { zone_id = %s.zone_id }\n'
        self.write(PROVIDER + record % "data.aws_route53_zone.a" + 'resource "aws_scheduler_schedule" "a" {}\n')
        self.assertEqual(self.ids().count("stateless.unrecorded-removal"), 2)
        done = self.stateless("check", code=1)
        self.assertEqual((done.stdout + done.stderr).count("--init-records"), 1)
        self.assertTrue(self.report("check", code=1)["needsRecords"])
        self.stateless("check", "--records=.")
        zone = 'resource "aws_route53_zone" "own" {}\n'
        self.write(PROVIDER + zone + record % "data.aws_route53_zone.a")
        self.assertEqual([one["id"] for one in self.report("check")["undecided"]], ["stateless.unrecorded-removal"])
        self.write(PROVIDER + zone + record % "aws_route53_zone.own")
        self.assertEqual(self.report("check")["undecided"], [])


class Mishaps(CaseTest):
    def test_a_lost_instance_and_two_failures_without_records(self):
        """Cases count-shifts, failed-create-looks-done, deposed-forgotten (tagged) and no-destroy."""
        self.write(
            """resource "aws_eip" "site" {
                 count = 3
                 tags  = { Name = "site-${count.index}" }
               }
               output "addresses" { value = aws_eip.site[*].public_ip }""",
            "sites/main.tf",
        )
        root = f"""{PROVIDER}{HEALTHY}{consumer("aws_security_group.web.id")}
            module "sites" {{ source = "./sites" }}
            resource "aws_ssm_parameter" "site" {{
              count = 3
              name  = "/site/${{count.index}}"
              type  = "String"
              insecure_value = module.sites.addresses[count.index]
            }}
            resource "aws_security_group" "web" {{
              name_prefix = "web-${{var.generation}}-"
              lifecycle {{ create_before_destroy = true }}
            }}
            resource "aws_security_group_rule" "ssh" {{
              security_group_id = aws_security_group.web.id
              type = "ingress"
              protocol = "tcp"
              from_port = 22
              to_port = 22
              cidr_blocks = ["10.0.0.0/8"]
              count = var.generation == 1 ? 0 : 1
            }}
            resource "aws_ebs_volume" "data" {{
              count = var.generation - 1
              availability_zone = "us-east-2a"
              size = 1
              encrypted = true
              timeouts {{ create = var.healthy ? null : "1s" }}
            }}
            """
        self.write(root)
        self.stateless("apply", "--yes")
        groups = "[one['GroupId'] for one in client('ec2').describe_security_groups()['SecurityGroups'] if one['GroupName'] != 'default']"
        (old,) = self.aws(groups)
        second = ("--var=generation=2", "--allow-destroy=aws_security_group.web", "--allow-change=aws_security_group_rule.ssh=ingress")
        failed = self.stateless("apply", "--yes", *second, "--var=healthy=false", code=1)
        self.assertRegex(
            failed.stderr, r"The creation of aws_ebs_volume.data\[0\] \(vol-\w+\) did not finish, so the next plan replaces it"
        )
        first_site = "client('ec2').describe_addresses(Filters=[{'Name': 'tag:Name', 'Values': ['site-0']}])['Addresses'][0]"
        self.aws(f"bool(client('ec2').release_address(AllocationId={first_site}['AllocationId']))")

        report = self.report("apply", "--yes", *second, "--allow-destroy=aws_ebs_volume.data")
        self.assertEqual(
            {one["address"]: one["action"] for one in report["changes"]},
            {
                "module.sites.aws_eip.site[0]": "create",
                "aws_ssm_parameter.site[0]": "update",
                "aws_ebs_volume.data[0]": "replace",
                "aws_security_group.web": "destroy",
                "aws_ssm_parameter.consumer": "update",
            },
        )
        self.assertEqual([one["id"] for one in report["changes"] if one.get("deposed")], [old])
        self.assertNotIn(old, self.aws(groups))
        self.assert_converged("--var=generation=2")

        declined = self.stateless("destroy", "--var=generation=2", code=3)
        self.assertIn("10 to destroy", declined.stdout)
        self.assertEqual(len(self.aws(groups)), 1)
        self.stateless("destroy", "--var=generation=2", "--yes")
        self.assertEqual(self.aws(groups), [])
        self.assertEqual(
            self.aws("client('ec2').describe_addresses()['Addresses'] + client('ssm').describe_parameters()['Parameters']"), []
        )
        self.assertIn("Nothing to destroy", self.stateless("destroy", "--var=generation=2").stdout)

    def test_each_kind_of_tag_request_marks_a_failed_create(self):
        """The failure is simulated: a wrapper taints every resource after the apply."""
        blocks = {
            "aws_s3_bucket": 'bucket = "unfinished"',
            "aws_iam_user": 'name = "unfinished"',
            "aws_sns_topic": 'name = "unfinished"',
            "aws_cloudwatch_log_group": 'name = "unfinished"',
            "aws_route53_health_check": 'type = "TCP"\nport = 22\nip_address = "192.0.2.1"',
            "aws_backup_vault": 'name = "unfinished"',
            "aws_iam_user_policy_attachment": "user = aws_iam_user.a.name\npolicy_arn = aws_iam_policy.a.arn",
            "aws_iam_policy": 'policy = jsonencode({Version = "2012-10-17", Statement = [{Effect = "Deny", Action = "*", Resource = "*"}]})',
        }
        self.write(PROVIDER + "".join(f'resource "{kind}" "a" {{\n{body}\n}}\n' for kind, body in blocks.items()))
        wrapper = self.folder / "tofu"
        taint = """sed -i -E 's/"schema_version": ?([0-9]+),/&"status":"tainted",/g' csis-stateless.tfstate"""
        wrapper.write_text(f'#!/bin/sh\n[ "$1" = apply ] || exec tofu "$@"\ntofu "$@" && {taint}\nexit 1\n')
        wrapper.chmod(0o755)
        said = self.stateless("apply", "--yes", f"--tofu={wrapper}", code=1).stderr
        self.assertEqual(re.findall(r"creation of (\w+)\.a .* later plans cannot tell", said), ["aws_iam_user_policy_attachment"], said)
        changes = self.changes("plan", code=3)
        self.assertEqual({changes[f"{kind}.a"] for kind in blocks if "attachment" not in kind}, {"replace"})

    def test_records_are_set_up_and_remember_a_deposed_key(self):
        """Case deposed-forgotten."""
        self.write(f"""{PROVIDER}{HEALTHY}{consumer("aws_iam_access_key.robot.id")}
            resource "terraform_data" "generation" {{ input = var.generation }}
            resource "aws_iam_user" "robot" {{ name = "robot" }}
            resource "aws_iam_access_key" "robot" {{
              user = aws_iam_user.robot.name
              lifecycle {{
                create_before_destroy = true
                replace_triggered_by  = [terraform_data.generation]
              }}
            }}
            """)
        self.assertEqual(self.stateless("apply", "--yes", code=1).stderr.count("`stateless apply --init-records`"), 1)
        self.stateless("apply", "--init-records", code=3)
        self.assertEqual([file.name for file in self.root.iterdir()], ["main.tf"])
        self.stateless("apply", "--init-records", "--yes")
        self.assertEqual((self.root / STORE / ".gitignore").read_text(), "*\n")
        keys = "[one['AccessKeyId'] for one in client('iam').list_access_keys(UserName='robot')['AccessKeyMetadata']]"
        (old,) = self.aws(keys)
        second = ("--var=generation=2", "--allow-destroy=aws_iam_access_key.robot")
        self.stateless("apply", "--yes", *second, "--var=healthy=false", code=1)
        self.assertEqual(len(self.aws(keys)), 2)
        self.assertIn(f"- aws_iam_access_key.robot ({old})", self.stateless("apply", "--yes", *second).stdout)
        (new,) = self.aws(keys)
        self.assertNotEqual(new, old)

        # A second clone that lacks the settings file must not start a second store.
        first = self.root
        self.root = shutil.copytree(first, self.folder / "clone", ignore=shutil.ignore_patterns(SETTINGS, STORE))
        self.assertIn("uses a record store", self.stateless("apply", "--init-records", "--yes", code=1).stderr)
        self.root = first
        self.stateless("destroy", "--yes", "--var=generation=2")
        self.assertEqual(self.aws("client('iam').list_users()['Users']"), [])
        self.assertTrue(self.report("delete-records")["deleted"])

    def test_ownership_tags_and_the_working_copy_do_not_show(self):
        """Cases copied-tags-block-estate, default-tags-never-converge, working-copy-shows, rename-triggers-replacement
        and plan-hides-policy-edit."""
        self.write("{}", "api.json")
        self.write("{}", "conf/x/b.json")
        root = """provider "aws" {
              region = "us-east-2"
              default_tags { tags = { Team = "blue", tofu-estate = "ESTATE" } }
            }
            variable "bucket" { default = "brochures" }
            resource "aws_vpc" "main" {
              cidr_block = "10.7.0.0/16"
              tags       = { Team = "blue", Source = abspath(path.root), Name = "app-${basename(path.cwd)}" }
            }
            resource "aws_launch_template" "web" {
              tag_specifications {
                resource_type = "instance"
                tags          = aws_vpc.main.tags
              }
            }
            data "archive_file" "all" {
              type        = "zip"
              source_dir  = path.module
              output_path = "ARCHIVE"
            }
            resource "aws_ssm_parameter" "NAME" {
              name           = "/layout"
              type           = "String"
              insecure_value = "v1"
            }
            resource "aws_cloudwatch_log_group" "service" {
              for_each = fileset(path.module, "**/*.json")
              name     = trimsuffix(each.key, ".json")
              lifecycle { replace_triggered_by = [aws_ssm_parameter.NAME] }
            }
            resource "aws_iam_policy" "reader" {
              name   = "reader"
              policy = jsonencode({
                Version   = "2012-10-17"
                Statement = [{ Effect = "Allow", Action = ["s3:GetObject"], Resource = "arn:aws:s3:::${var.bucket}/*" }]
              })
            }
            """.replace("ESTATE", self.estate).replace("ARCHIVE", str(self.folder / "all.zip"))
        self.write(root.replace("NAME", "old"))
        self.stateless("apply", "--yes")
        self.assertEqual(
            sorted(zipfile.ZipFile(self.folder / "all.zip").namelist()), [".terraform.lock.hcl", "api.json", "conf/x/b.json", "main.tf"]
        )
        self.assertEqual(
            self.aws("[one['logGroupName'] for one in client('logs').describe_log_groups()['logGroups']]"), ["api", "conf/x/b"]
        )
        (template,) = self.aws("[one['LaunchTemplateId'] for one in client('ec2').describe_launch_templates()['LaunchTemplates']]")
        data = f"client('ec2').describe_launch_template_versions(LaunchTemplateId='{template}')['LaunchTemplateVersions'][0]"
        copied = self.aws(data + "['LaunchTemplateData']['TagSpecifications'][0]['Tags']")
        self.assertEqual({tag["Key"]: tag["Value"] for tag in copied}, {"Team": "blue", "Source": str(self.root), "Name": "app-root"})

        root = root.replace("NAME", "new")
        self.write(root + "moved {\nfrom = aws_ssm_parameter.old\nto = aws_ssm_parameter.new\n}\n")
        applied = self.stateless("apply", "--yes", "--var=bucket=payroll").stdout
        self.assertIn("0 to create, 2 to change, 0 to replace", applied)
        self.assertRegex(applied, r'\n +- +"Resource": "arn:aws:s3:::brochures/\*"\n +\+ +"Resource": "arn:aws:s3:::payroll/\*"\n')
        self.write(root.replace("aws_vpc.main.tags", "[aws_vpc.main][0].tags"))
        self.assertIn("[stateless.copied-tags]", self.stateless("apply", "--yes", "--var=bucket=payroll", code=1).stderr)


class Renames(CaseTest):
    """The new log group is sought by its name at the new address. OpenTofu then ignores its moved block, so the run makes all moves."""

    def declare(self, name, logs):
        self.write(
            f"""{PROVIDER}{HEALTHY}{consumer(f"aws_security_group.{name}.id")}
            resource "aws_security_group" "{name}" {{
              name_prefix = "web-${{var.generation}}-"
              lifecycle {{ create_before_destroy = true }}
            }}
            resource "aws_eip" "{name}" {{ for_each = toset(["443", "web"]) }}
            resource "aws_cloudwatch_log_group" "{name}" {{
              for_each = toset({json.dumps(logs)})
              name     = each.key
            }}
            """
        )

    def rename_after_a_failed_replacement(self, *first_options):
        self.declare("old", ["first"])
        self.stateless("apply", "--yes", *first_options)
        self.stateless("apply", "--yes", "--var=generation=2", "--var=healthy=false", "--allow-destroy=aws_security_group.old", code=1)
        self.declare("new", ["first", "second"])
        kinds = ("aws_security_group", "aws_eip", "aws_cloudwatch_log_group")
        self.write(moved((f"{kind}.old", f"{kind}.new") for kind in kinds), "moved.tf")
        changes = self.report("plan", "--var=generation=2", code=3)["changes"]
        self.assertEqual(
            {one["address"]: one["action"] for one in changes if one["action"] != "update"},
            {"aws_security_group.new": "destroy", 'aws_cloudwatch_log_group.new["second"]': "create"},
        )
        earlier = len(self.emulator.calls())
        self.stateless("apply", "--yes", "--var=generation=2", "--allow-destroy=aws_security_group.new")
        chain = ["PutParameter", "DeleteSecurityGroup"]
        self.assertEqual([call["Action"] for call in self.emulator.calls()[earlier:] if call["Action"] in chain], chain)
        self.assert_converged("--var=generation=2")

    def test_without_records(self):
        self.rename_after_a_failed_replacement()

    def test_with_records(self):
        self.rename_after_a_failed_replacement("--init-records")


class ModuleRenames(CaseTest):
    """The failed apply retags only a part of the module, so OpenTofu would ignore the moved block from then on."""

    def declare(self, *names):
        arguments = 'source = "./site"\nhealthy = var.healthy\ngeneration = var.generation'
        moves = moved(itertools.pairwise(f"module.{name}" for name in names))
        self.write(f'{PROVIDER}{HEALTHY}module "{names[-1]}" {{\n{arguments}\n}}\n{moves}')

    def rename_during_a_failed_replacement(self, *first_options):
        self.write(
            f"""{HEALTHY}{consumer("aws_security_group.web.id")}
            resource "aws_security_group" "web" {{
              name_prefix = "web-${{var.generation}}-"
              lifecycle {{ create_before_destroy = true }}
            }}
            """,
            "site/main.tf",
        )
        self.declare("first")
        self.stateless("apply", "--yes", *first_options)
        self.declare("first", "second")
        self.stateless("apply", "--yes", "--var=generation=2", "--var=healthy=false", "--allow-destroy=module.second", code=1)
        for names in (("first", "second"), ("first", "second", "third")):
            self.declare(*names)
            changes = self.report("plan", "--var=generation=2", code=3)["changes"]
            self.assertEqual(
                [(one["address"], one["action"], one.get("deposed")) for one in changes if one["action"] != "update"],
                [(f"module.{names[-1]}.aws_security_group.web", "destroy", True)],
            )
        self.stateless("apply", "--yes", "--var=generation=2", "--allow-destroy=module.third.aws_security_group.web")
        self.assert_converged("--var=generation=2")

    def test_without_records(self):
        self.rename_during_a_failed_replacement()

    def test_with_records(self):
        self.rename_during_a_failed_replacement("--init-records")


class NumericKeys(CaseTest):
    """A tag does not tell the key "80" from the index 80, and no kind of move may replace a resource because of that."""

    def declare(self, name, key, *, logs=(), last="22", moves=()):
        self.write(f'resource "aws_eip" "{name}" {{ count = 1 }}\n', "inner/main.tf")
        self.write(f'resource "aws_eip" "port" {{ for_each = toset(["{key}"]) }}\n', "inner/port.tf")
        self.write('resource "aws_eip" "this" { for_each = toset(["0"]) }\n', "site/main.tf")
        self.write(
            f"""{PROVIDER}
            resource "aws_eip" "port" {{ for_each = toset(["{key}", "{last}"]) }}
            module "{name}" {{
              source   = "./site"
              for_each = toset(["2024"])
            }}
            module "keyed" {{
              source   = "./site"
              for_each = toset(["{key}"])
            }}
            module "inner" {{
              source   = "./inner"
              for_each = toset(["0"])
            }}
            resource "aws_cloudwatch_log_group" "{name}" {{
              for_each = toset({json.dumps(["1", *logs])})
              name     = each.key
            }}
            """
            + moved(moves)
        )

    def move(self, *first_options):
        self.declare("old", "80")
        self.stateless("apply", "--yes", *first_options)
        addresses = "sorted(one['AllocationId'] for one in client('ec2').describe_addresses()['Addresses'])"
        before = self.aws(addresses)
        self.write(moved([("aws_eip.old", "aws_eip.new"), ('aws_eip.port["80"]', 'aws_eip.port["http"]')]), "inner/moved.tf")
        moves = [(f"{kind}.old", f"{kind}.new") for kind in ("module", "aws_cloudwatch_log_group")]
        moves += [(f'{block}["80"]', f'{block}["http"]') for block in ("aws_eip.port", "module.keyed")]
        self.declare("new", "http", moves=moves)
        self.assertEqual(list(self.changes("plan").values()), ["update"] * 6)
        # With a new log group, the run makes the moves instead of OpenTofu.
        self.declare("new", "http", logs=["2"], moves=moves)
        self.assertEqual(sorted(self.changes("apply", "--yes").values()), ["create"] + ["update"] * 6)
        self.declare("new", "http", logs=["2"], last="ssh", moves=moves)
        self.stateless("mv", 'aws_eip.port["22"]', 'aws_eip.port["ssh"]', "--yes")
        self.assert_converged()
        self.assertEqual(self.aws(addresses), before)

    def test_without_records(self):
        self.move()

    def test_with_records(self):
        self.move("--init-records")


class Upgrade(CaseTest):
    def test_records_of_earlier_releases(self):
        """Each commit wrote its records by applying main.tf. Do not regenerate them with a later one."""
        for records in (DATA / "records/9d67bf1", DATA / "records/855d8ee"):
            with self.subTest(records.name):
                stored = json.loads((records / "upgrade/records.json").read_text())["records"]
                self.estate = "upgrade"
                self.emulator.control("POST", "reset")
                parameter = stored["aws_ssm_parameter.key"]["instance"]["attributes"]
                tags = [{"Key": key, "Value": value} for key, value in parameter["tags"].items()]
                self.aws(
                    f"bool(client('ssm').put_parameter(Name='/upgrade/key', Type='String', Value={parameter['value']!r}, Tags={tags}))"
                )
                self.write((DATA / "records/main.tf").read_text())
                shutil.copytree(records, self.store / ".sandbox", dirs_exist_ok=True)
                self.assertIn(f"({len(stored)} resources)", self.stateless("plan", "--detailed-exitcode", self.records).stdout)


if __name__ == "__main__":
    main()
