# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Root modules that once got a wrong plan. Each now gets OpenTofu's plan, or is rejected before anything is created."""

import io
import json
import re
import shutil
import zipfile

from estate import PROVIDER, EstateTest, RootTest, main
from test_types import DATA, write_function

RECIPIENT = "age1yza4f98vt6kq8fuxq97eelmu7exd0uw06azgfwln0s4adfwrkf7qq2pnll"  # of complete.age-identity
SETTINGS = "estate.csis.hcl"
FAR = 'provider "aws" {\nalias = "far"\nregion = "eu-west-1"\n}\n'
SWITCHES = ("block_public_acls", "block_public_policy", "ignore_public_acls", "restrict_public_buckets")
BLOCK_ALL = "".join(f"{name} = true\n" for name in SWITCHES)


def case(name):
    return (DATA / f"cases/{name}.tf").read_text()


class Check(RootTest):
    def rejected(self, *arguments):
        errors = self.report("check", *arguments, code=1)["findings"]
        return sorted(one["message"].split("`")[1] if "`" in one["message"] else one["id"] for one in errors)

    def test_arguments_that_only_a_record_remembers(self):
        expected = {
            "edit-hidden-by-seed": ["default_action.authenticate_oidc.client_secret", "publish"],
            "restored-database-replaced": ["restore_source_name", "restore_to_latest_time", "restore_to_point_in_time"],
            "rotated-secret-reverted": ["secret_string", "stateless.unrecorded-removal"],
        }
        for name, arguments in expected.items():
            with self.subTest(name):
                self.write(PROVIDER + case(name))
                self.assertEqual(self.rejected("--var=edited=true"), arguments)
                self.stateless("check", "--var=edited=true", "--records=.")
                self.stateless("check", "--var=edited=true", "--allow-unrecorded")

    def test_a_default_needs_no_record(self):
        self.write(PROVIDER + 'variable "keep" { default = false }\nresource "aws_cloudwatch_log_group" "a" { skip_destroy = var.keep }\n')
        self.assertEqual(self.report("check")["undecided"], [])
        self.assertEqual(self.rejected("--var=keep=true"), ["skip_destroy"])
        self.write("allow_unrecorded = true\n", SETTINGS)
        self.stateless("check", "--var=keep=true")

    def test_arguments_that_only_matter_at_a_destroy(self):
        self.write(
            PROVIDER
            + 'resource "aws_volume_attachment" "a" { stop_instance_before_detaching = true }\n'
            + 'resource "aws_default_vpc" "a" { force_destroy = true }\n'
        )
        self.assertEqual(self.rejected(), ["force_destroy", "stateless.unrecorded-removal", "stop_instance_before_detaching"])

    def test_steering_arguments_that_no_tag_remembers(self):
        self.write(
            PROVIDER
            + 'resource "aws_volume_attachment" "a" { force_detach = true }\n'
            + 'resource "aws_autoscaling_group" "a" {\nforce_delete = true\ninstance_refresh { triggers = ["tag"] }\n}\n'
            + 'resource "aws_acm_certificate_validation" "a" {}\n'
        )
        self.assertEqual(self.rejected(), ["force_detach", "instance_refresh.triggers", *["stateless.unrecorded-removal"] * 2])

    def test_arguments_whose_change_alone_sends_a_request(self):
        arguments = {
            "aws_eip_association": "allow_reassociation",
            "aws_rds_cluster_instance": "apply_immediately",
            "aws_ecs_service": "force_new_deployment",
            "aws_launch_template": "update_default_version",
        }
        root = (
            PROVIDER + 'variable "on" {}\n' + "".join(f'resource "{kind}" "a" {{ {name} = var.on }}\n' for kind, name in arguments.items())
        )
        self.write(root + 'resource "aws_eip" "a" {}\n')
        self.assertEqual(self.rejected("--var=on=true"), list(arguments.values()))
        self.stateless("check", "--var=on=false")
        self.stateless("check", "--var=on=true", "--records=.")

    def test_a_second_region_is_left_to_the_plan(self):
        self.write(PROVIDER + FAR)
        self.assertEqual([one["id"] for one in self.report("check")["undecided"]], ["stateless.unrecorded-removal"])
        self.assertEqual(self.report("check", "--records=.")["undecided"], [])

    def test_a_provider_block_that_could_go_with_its_objects(self):
        cluster = 'provider "kubernetes" {}\nresource "kubernetes_namespace_v1" "a" {}\n'
        for other in (PROVIDER + 'resource "aws_sns_topic" "a" {}\n', 'provider "kubernetes" { alias = "other" }\n'):
            self.write(cluster + other)
            self.assertEqual(self.rejected(), ["stateless.unrecorded-removal"])
            self.stateless("check", "--records=.")
            self.stateless("check", "--allow-unrecorded")

    def test_record_only_markers_may_ignore_tags(self):
        self.write(PROVIDER + 'resource "aws_vpc" "a" {\nlifecycle { ignore_changes = [tags] }\n}\n')
        self.assertEqual(self.rejected("--records=."), ["stateless.ignore-changes"])
        self.assertIn('markers "record"', self.stateless("check", "--records=.", code=1).stderr)
        self.write('strict {\nmarker_repair = "never"\nmarkers "record" { addresses = ["aws_vpc.a"] }\n}\n', SETTINGS)
        self.stateless("check", "--records=.")
        self.assertIn("--init-records", self.stateless("check", code=1).stderr)


class CaseTest(EstateTest):
    target = "sandbox"

    def setUp(self):
        super().setUp()
        self.store = self.folder / "store"
        self.store.mkdir()
        self.records = f"--records={self.store}"
        self.file = self.store / ".sandbox" / self.estate / "records.json"

    def refusal(self, *arguments, code=1):
        """Runs an apply that must change nothing in AWS."""
        journal = self.emulator.journal
        before = journal.read_bytes()
        error = self.stateless("apply", "--yes", *arguments, code=code).stderr
        self.assertEqual(journal.read_bytes(), before)
        return error


class Estates(CaseTest):
    def test_an_existing_estate_gets_records(self):
        names = ("edit-hidden-by-seed", "narrowed-rule-stays-open", "rotated-secret-reverted")
        for name in names:
            self.write(case(name) + ("" if "edited" in case(name) else 'variable "edited" {}\n'), f"{name}/main.tf")
        calls = [f'module "{name.split("-")[0]}" {{\nsource = "./{name}"\nedited = var.edited\n}}\n' for name in names]
        header = PROVIDER + 'variable "edited" { default = false }\n'
        write_function(self.root)
        self.write(header + calls[1])
        self.assertIn("later change of `port`", self.refusal())
        # Without the attachment's port, and with a group that could be the rule's, only the plan finds a reason.
        narrowed = self.root / names[1] / "main.tf"
        whole = narrowed.read_text()
        group, attachment = whole.split('resource "aws_lb_target_group_attachment"')
        group += 'resource "aws_security_group" "other" {}\n'
        narrowed.write_text(group + 'resource "aws_lb_target_group_attachment"' + re.sub(r"\n *port *=.*", "", attachment))
        error = self.refusal()
        narrowed.write_text(whole)
        for address in ("aws_security_group_rule.ssh", 'aws_lb_target_group_attachment.ip["10.9.1.10"]'):
            self.assertIn(f"module.narrowed.{address} has no tags", error)

        self.write(header + "".join(calls))
        self.stateless("apply", "--yes", "--allow-unrecorded", "--allow-change=module.narrowed.aws_security_group_rule.ssh=ingress")
        self.aws("client('secretsmanager').put_secret_value(SecretId='rot', SecretString='rotated')")
        self.assertIn("--init-records", self.refusal(self.records))
        # The provider sends the listener's secret again, because nothing shows that it is the configured one.
        self.assertEqual(self.changes("apply", "--yes", self.records, "--init-records"), {"module.edit.aws_lb_listener.main": "update"})
        self.assertEqual(self.aws("client('secretsmanager').get_secret_value(SecretId='rot')['SecretString']"), "rotated")
        expected = {
            "module.edit.aws_lambda_function.fn": "update",
            "module.edit.aws_lb_listener.main": "update",
            "module.narrowed.aws_security_group_rule.ssh": "replace",
            'module.narrowed.aws_lb_target_group_attachment.ip["10.9.1.11"]': "destroy",
        }
        self.assertEqual(self.changes("plan", self.records, "--var=edited=true", code=3), expected)

    def test_a_new_region_does_not_duplicate_the_estate(self):
        moved = PROVIDER.replace("us-east-2", "eu-west-1")
        role = 'resource "aws_iam_policy" "a" {\nname = "a"\npolicy = jsonencode({Version = "2012-10-17", Statement = [%s]})\n}\n'
        role %= '{Effect = "Allow", Action = "s3:GetObject", Resource = "*"}'
        topic = 'resource "aws_sns_topic" "a" { name = "a" }\n'
        self.write(PROVIDER + role + topic)
        self.assertEqual(self.report("apply", "--yes")["notes"], [])
        self.write(moved + role + topic)
        error = self.refusal()
        self.assertIn("in eu-west-1, but it exists in us-east-2, for example as aws_sns_topic", error)
        self.assertEqual(self.changes("plan", "--allow-unrecorded"), {"aws_sns_topic.a": "create"})
        # The way that the message recommends.
        self.write(PROVIDER + role)
        self.stateless("apply", "--yes", "--allow-destroy=aws_sns_topic.a")
        self.write(moved + role + topic)
        self.assertEqual(self.changes("apply", "--yes"), {"aws_sns_topic.a": "create"})

    def test_restored_databases_are_not_replaced(self):
        key = "KeySchema=[dict(AttributeName='id', KeyType='HASH')], AttributeDefinitions=[dict(AttributeName='id', AttributeType='S')]"
        self.aws(f"client('dynamodb').create_table(TableName='source', BillingMode='PAY_PER_REQUEST', {key})")
        database = (
            "DBInstanceClass='db.t3.micro', Engine='postgres', AllocatedStorage=20, MasterUsername='lab', MasterUserPassword='only-a-test'"
        )
        self.aws(f"client('rds').create_db_instance(DBInstanceIdentifier='source', {database})")
        self.write(PROVIDER + case("restored-database-replaced"))
        self.stateless("apply", "--yes", self.records)
        self.assertLessEqual(set(self.changes("apply", "--yes", self.records).values()), {"update"})
        self.file.unlink()
        self.assertLessEqual(set(self.changes("apply", "--yes", self.records, "--init-records").values()), {"update"})

    def test_another_estate_keeps_its_dns_record(self):
        self.write(PROVIDER + case("dns-record-taken-over-owner"))
        self.stateless("apply", "--yes")
        self.estate += "-other"
        self.write(PROVIDER + case("dns-record-taken-over-other"))
        self.assertIn("stateless.unrecorded-removal", self.refusal())
        self.assertIn("--adopt 'aws_route53_record.www'", self.refusal(self.records, "--init-records"))
        self.assertEqual(self.changes("plan", self.records, "--adopt=aws_route53_record.www"), {"aws_route53_record.www": "update"})

    def test_a_parent_that_comes_through_a_variable(self):
        rule = 'type = "egress"\nprotocol = "tcp"\nfrom_port = 443\nto_port = 443\ncidr_blocks = ["10.0.0.0/8"]\n'
        self.write(f'variable "id" {{}}\nresource "aws_security_group_rule" "a" {{\n{rule}security_group_id = var.id\n}}\n', "rule/main.tf")
        root = (
            PROVIDER
            + 'resource "aws_vpc" "a" { cidr_block = "10.0.0.0/16" }\nresource "aws_security_group" "a" { vpc_id = aws_vpc.a.id }\n'
        )
        root += 'module "own" {\nsource = "./rule"\nid = aws_security_group.a.id\n}\n'
        self.write(root + 'module "default" {\nsource = "./rule"\nid = aws_vpc.a.default_security_group_id\n}\n')
        self.assertEqual(re.findall(r"(\S+) has no tags", self.refusal()), ["module.default.aws_security_group_rule.a"])

    def test_a_name_that_depends_on_a_new_resource(self):
        root = PROVIDER + 'resource "aws_kms_key" "a" {}\nresource "aws_kms_alias" "a" {\ntarget_key_id = aws_kms_key.a.id\nname = %s\n}\n'
        self.write(root % 'aws_kms_key.a.id == "" ? "alias/a" : null')
        self.assertIn("this value of `name` cannot be verified", self.refusal())
        self.write(root % '"alias/key-${aws_kms_key.a.id}"')
        self.stateless("apply", "--yes")
        self.assert_converged()

    def test_a_provider_block_removed_with_its_resources(self):
        near = PROVIDER + 'resource "aws_sns_topic" "near" { name = "near" }\n'
        self.write(near + FAR + 'resource "aws_sns_topic" "far" {\nprovider = aws.far\nname = "far"\n}\n')
        self.assertIn("several accounts or regions (123456789012/eu-west-1, 123456789012/us-east-2)", self.refusal())
        self.stateless("apply", "--yes", self.records)
        self.write(near)
        self.assertIn("Provider configuration not present", self.refusal(self.records))
        self.write('output "nothing" { value = 1 }\n')
        self.assertIn("stateless mode requires one", self.refusal())

    def test_volume_tags_leave_ownership_tags(self):
        self.write(PROVIDER + case("volume-tags-strip-ownership"))
        self.stateless("apply", "--yes")
        self.assert_converged()
        self.write(PROVIDER + case("volume-tags-strip-ownership").replace('"lab"', '"ops"'))
        self.stateless("apply", "--yes")
        volumes = [{tag["Key"]: tag["Value"] for tag in one["Tags"]} for one in self.aws("client('ec2').describe_volumes()['Volumes']")]
        owned = {"Team": "ops", "tofu-estate": self.estate, "tofu-address": "aws_ebs_volume.data"}
        self.assertCountEqual(volumes, [{"Team": "ops"}, owned])


class BucketSettings(CaseTest):
    def test_a_bucket_keeps_its_defaults_and_its_objects(self):
        bucket = PROVIDER + 'resource "aws_s3_bucket" "a" {\nbucket = "%s"\nforce_destroy = %s\n}\n'
        block = 'resource "aws_s3_bucket_public_access_block" "a" {\nbucket = aws_s3_bucket.a.id\n%s}\n'
        self.write(bucket % ("first", "false") + block % BLOCK_ALL)
        self.stateless("apply", "--yes", "--allow-unrecorded")
        # The bucket lacks the tag that names its settings, as it does after an apply by version 0.2.0.
        self.assertEqual(self.changes("plan"), {"aws_s3_bucket.a": "update"})
        statement = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::first/*"}
        policy = f'policy = jsonencode({{ Version = "2012-10-17", Statement = [{json.dumps(statement)}] }})'
        self.write(bucket % ("first", "false") + f'resource "aws_s3_bucket_policy" "a" {{\nbucket = aws_s3_bucket.a.id\n{policy}\n}}\n')
        self.assertIn("forbidden by the aws_s3_bucket_public_access_block of bucket first", self.refusal())

        # With a state, the replacement would use the force_destroy of the last apply.
        self.aws("client('s3').put_object(Bucket='first', Key='results', Body='1')")
        self.write(bucket % ("second", "true"))
        done = self.stateless("apply", "--yes", "--allow-destroy=aws_s3_bucket.a", "--allow-change=aws_s3_bucket.a=force-destroy", code=1)
        self.assertIn("`force_destroy` does not apply to the old resource", done.stdout + done.stderr)
        self.assertEqual(self.aws("client('s3').list_objects_v2(Bucket='first')['KeyCount']"), 1)

    def test_a_removed_setting_that_looks_like_a_default(self):
        parents = (
            PROVIDER
            + """
            resource "aws_s3_bucket" "a" {
              for_each = toset(["one", "two"])
              bucket   = each.key
            }
            resource "aws_s3_bucket" "other" { bucket = "other" }
            resource "aws_efs_file_system" "a" { availability_zone_name = "us-east-2a" }
        """
        )
        block = 'resource "aws_s3_bucket_public_access_block" "a" {\nfor_each = toset(%s)\nbucket = aws_s3_bucket.a[each.key].id\n%s}\n'
        others = """
            resource "aws_s3_bucket_ownership_controls" "a" {
              bucket = aws_s3_bucket.a["two"].bucket
              rule { object_ownership = "BucketOwnerEnforced" }
            }
            resource "aws_s3_bucket_server_side_encryption_configuration" "a" {
              bucket = aws_s3_bucket.a["two"].bucket
              rule {
                bucket_key_enabled = true
                apply_server_side_encryption_by_default { sse_algorithm = "AES256" }
              }
            }
            resource "aws_efs_backup_policy" "a" {
              file_system_id = aws_efs_file_system.a.id
              backup_policy { status = "ENABLED" }
            }
        """
        self.write(parents + block % ('["one"]', BLOCK_ALL))
        self.assertIn("does not show which new aws_s3_bucket", self.refusal())
        self.write(parents + block % ('["one", "two"]', BLOCK_ALL) + others)
        self.stateless("apply", "--yes")
        # AWS gives every new bucket these values, and the emulator does not.
        default = dict.fromkeys((name.title().replace("_", "") for name in SWITCHES), True)
        self.aws(f"client('s3').put_public_access_block(Bucket='other', PublicAccessBlockConfiguration={default})")
        # No block declared this bucket key, so it stays.
        encryption = {"Rules": [{"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "AES256"}, "BucketKeyEnabled": True}]}
        self.aws(f"client('s3').put_bucket_encryption(Bucket='other', ServerSideEncryptionConfiguration={encryption})")
        self.assert_converged()

        self.write(parents + block % ('["one"]', BLOCK_ALL))
        file_system = self.aws("client('efs').describe_file_systems()['FileSystems'][0]['FileSystemId']")
        removed = [
            'aws_s3_bucket_public_access_block.undeclared["two"]',
            'aws_s3_bucket_ownership_controls.undeclared["two"]',
            'aws_s3_bucket_server_side_encryption_configuration.undeclared["two"]',
            f'aws_efs_backup_policy.undeclared["{file_system}"]',
        ]
        allowed = [f"--allow-destroy={address}" for address in removed]
        self.assertEqual(self.changes("apply", "--yes", *allowed), dict.fromkeys(removed, "destroy"))
        self.assert_converged()

    def test_settings_that_aws_still_shows_after_a_destroy(self):
        bucket = PROVIDER + 'resource "aws_s3_bucket" "a" { bucket = "one" }\n'
        settings = """
            resource "aws_s3_bucket_acl" "a" {
              bucket = aws_s3_bucket.a.id
              acl    = "%s"
            }
            resource "aws_s3_bucket_server_side_encryption_configuration" "a" {
              bucket = aws_s3_bucket.a.id
              rule {
                apply_server_side_encryption_by_default { sse_algorithm = "AES256" }
              }
            }
        """
        self.write(bucket + settings % "private")
        self.stateless("apply", "--yes")
        self.write(bucket + settings % "log-delivery-write")
        changes = self.changes("apply", "--yes", "--allow-change=aws_s3_bucket_acl.a=bucket-acl")
        self.assertEqual(changes, {"aws_s3_bucket_acl.a": "update"})
        self.assertIn("LogDelivery", str(self.aws("client('s3').get_bucket_acl(Bucket='one')['Grants']")))

        self.write(bucket)
        removed = [f'aws_s3_bucket_{name}.undeclared["one"]' for name in ("acl", "server_side_encryption_configuration")]
        report = self.stateless("apply", "--yes", *(f"--allow-destroy={address}" for address in removed))
        output = report.stdout + report.stderr
        # If the destroy fails, the tag must still name the setting.
        for address in removed:
            self.assertLess(output.index(f"{address}: Destruction complete"), output.index("aws_s3_bucket.a: Modifying"))
        self.assert_converged()


class Stores(CaseTest):
    def pool_tags(self):
        pools = "client('cognito-idp').list_user_pools(MaxResults=9)['UserPools']"
        return self.aws(f"[client('cognito-idp').describe_user_pool(UserPoolId=p['Id'])['UserPool'].get('UserPoolTags') for p in {pools}]")

    def test_a_missing_or_outdated_store_stops_the_run(self):
        self.write(PROVIDER + case("wrong-records-overwrite"))
        self.stateless("apply", "--yes", self.records)
        self.assertEqual(
            self.pool_tags(), [{"tofu-estate": self.estate, "tofu-address": "aws_cognito_user_pool.users", "tofu-revision": "1"}]
        )
        first = self.file.read_bytes()
        self.file.unlink()
        self.assertIn("has no " + self.estate + "/records.json", self.refusal(self.records))
        error = self.refusal(self.records, "--init-records", code=3)
        for address in ("random_password.key", "aws_cognito_user_pool.users"):
            self.assertIn(f"--allow-change {address}=recreate", error)

        self.file.write_bytes(first)
        rotation = ("--var=generation=2", "--allow-destroy=random_password.key")
        changes = self.changes("apply", "--yes", self.records, *rotation)
        self.assertEqual(changes, {"random_password.key": "replace", "aws_ssm_parameter.key": "update"})
        self.file.write_bytes(first)
        self.assertIn("is older than its resources", self.refusal(self.records))
        self.assertEqual(self.changes("plan", self.records, "--accept-outdated-records"), {"aws_ssm_parameter.key": "update"})
        self.write(PROVIDER + 'resource "aws_sns_topic" "a" {}\n')
        self.assertIn("uses a record store", self.refusal())

    def test_a_store_without_revisions_is_upgraded_and_encrypted(self):
        """The first apply leaves what earlier versions left: plaintext records, and no tags on a type that they identify."""
        self.aws("client('s3').create_bucket(Bucket='files', CreateBucketConfiguration={'LocationConstraint': 'us-east-2'})")
        tags = "sorted(tag['Key'] for tag in client('s3').get_object_tagging(Bucket='files', Key='plain-name')['TagSet'])"
        self.write(PROVIDER + 'resource "aws_s3_object" "a" {\nbucket = "files"\nkey = "plain-name"\n}\n')
        self.write('strict {\nmarkers "record" { types = ["aws_s3_object"] }\n}\n', SETTINGS)
        self.stateless("apply", "--yes", self.records)
        self.assertEqual(self.aws(tags), [])
        self.file.write_text(json.dumps({key: value for key, value in json.loads(self.file.read_text()).items() if key != "revision"}))

        self.write("terraform {\nencryption {}\n}\n", "encryption.tf")
        on_cloud = ("apply", "--yes", "--target=cloud", f"--records={self.file.parents[1]}")  # the sandbox is exempt
        self.assertIn("would be in plaintext", self.stateless(*on_cloud, code=1).stderr)

        project, identity = self.folder / "project", DATA.parent / "complete.age-identity"
        self.execute(self.environment["CSIS_PROGRAM"], "init-config", project)
        (project / "cfg/keys.yml").write_text(f"encryption:\n  recipients: [{RECIPIENT}]\n")
        self.write(f'encryption {{ project = "{project}" }}\n', SETTINGS)
        self.environment.pop("CSIS_CONFIG_IDENTITY", None)
        self.assertIn("Set CSIS_CONFIG_IDENTITY", self.refusal(self.records))
        self.environment["CSIS_CONFIG_IDENTITY"] = str(identity)
        self.assertEqual(self.changes("apply", "--yes", self.records), {"aws_s3_object.a": "update"})
        self.assertEqual(self.aws(tags), ["tofu-address", "tofu-estate", "tofu-revision"])
        (self.root / SETTINGS).unlink()
        self.assertEqual(self.changes(*on_cloud), {})
        self.assertEqual(self.changes("apply", "--yes", self.records), {})
        self.assertNotIn(b"plain-name", self.file.read_bytes())
        if shutil.which("age"):
            self.assertIn("plain-name", self.execute("age", "-d", "-i", self.environment["CSIS_CONFIG_IDENTITY"], self.file).stdout)

    def test_files_keep_their_modes_and_reach_the_root_module(self):
        self.write("pass\n", "index.py")
        (self.root / "index.py").chmod(0o644)
        self.write(PROVIDER + case("zip-file-mode") + case("local-file-lost"))
        self.stateless("apply", "--yes", self.records)
        self.assert_converged(self.records)
        files = sorted(str(path.relative_to(self.root)) for path in self.root.rglob("*") if path.is_file())
        self.assertEqual(files, [".terraform.lock.hcl", "code.zip", "index.py", "main.tf", "out/pool.txt"])
        pool = self.aws("client('cognito-idp').list_user_pools(MaxResults=9)['UserPools'][0]['Id']")
        self.assertEqual((self.root / "out/pool.txt").read_text(), pool)

        uploaded = bytes.fromhex(self.aws("client('s3').get_object(Bucket='mode-code', Key='code.zip')['Body'].read().hex()"))
        with zipfile.ZipFile(io.BytesIO(uploaded)) as archive:
            self.assertEqual(archive.getinfo("index.py").external_attr >> 16 & 0o777, 0o644)
        (self.root / "code.zip").unlink()
        self.tofu_init()
        self.execute("tofu", "plan", "-target=data.archive_file.code")
        self.assertEqual((self.root / "code.zip").read_bytes(), uploaded)


if __name__ == "__main__":
    main()
