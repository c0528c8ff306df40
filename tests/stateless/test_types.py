# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Takes every tested type of the catalog through its life in the emulator.

An ordinary OpenTofu refresh of an exported state shows what really exists, without any of our discovery.
"""

import json
import os
import re
import shutil
import zipfile

from estate import SOURCE, EstateTest, main

DATA = SOURCE / "tests/data/stateless"
CATALOG = json.loads((SOURCE / "core/stateless/catalog/catalog.json").read_text())["types"]
PROVIDER = 'variable "revision" { default = 1 }\nprovider "aws" {\ndefault_tags { tags = { Revision = var.revision } }\n}\n'
RESOURCE = re.compile(r'^resource "(\w+)" "(\w+)" \{(?:\}|.*?^\})\n', re.M | re.S)
# These set what AWS sets by default. With --allow-unrecorded, no tag shows that they were declared.
DEFAULTS = {f"aws_s3_bucket_{name}.a" for name in ("ownership_controls", "public_access_block", "server_side_encryption_configuration")}
DEFAULTS.add("aws_s3_bucket_acl.b")
# Removal is documented as undetected for these, or the provider never deletes them.
SURVIVORS = {
    "aws_default_subnet.c",
    "aws_default_vpc.c",
    "aws_cloudfront_origin_access_control.c",
    "aws_ec2_tag.c",
    "aws_iam_account_password_policy.c",
    "aws_launch_configuration.named",
    "aws_s3_account_public_access_block.c",
    "aws_s3_object.c",
}


def type_of(address):
    return address.split(".")[0]


def blocks_of(addresses):
    return {address.split("[")[0] for address in addresses}


def write_function(folder):
    with zipfile.ZipFile(folder / "function.zip", "w") as archive:
        archive.writestr(zipfile.ZipInfo("main.py"), "def handle(event, context): pass\n")


def create_prerequisites(test):
    test.aws("client('s3').create_bucket(Bucket='access-logs', CreateBucketConfiguration={'LocationConstraint': 'us-east-2'})")
    test.aws("client('s3').put_bucket_acl(Bucket='access-logs', ACL='log-delivery-write')")
    test.aws("client('ecs').register_task_definition(family='shared', containerDefinitions=[dict(name='a', image='a', memory=128)])")


class TypesTest(EstateTest):
    target = "sandbox"
    options = ()

    def load(self, paths):
        self.fixtures = "".join(path.read_text() for path in sorted(paths))
        self.blocks = {".".join(labels) for labels in RESOURCE.findall(self.fixtures)}
        self.tagged = {block for block in self.blocks if CATALOG[type_of(block)]["found"] in ("tags", "name")}
        self.configure()
        write_function(self.root)

    def configure(self, without=()):
        self.write(PROVIDER + RESOURCE.sub(lambda block: "" if ".".join(block.groups()) in without else block[0], self.fixtures))

    def apply(self, *arguments, destroy=()):
        allowed = [f"--allow-destroy={address}" for address in destroy]
        return self.changes("apply", "--yes", "--parallelism=60", *self.options, *arguments, *allowed)

    def export(self):
        self.stateless("export-state", self.folder / "exported.tfstate", *self.options)
        self.assertEqual(set(self.existing()), self.blocks)

    def existing(self):
        """The attributes of the exported resources that the provider still finds, by block."""
        witness = self.folder / "witness"
        witness.mkdir(exist_ok=True)
        (witness / "main.tf").write_text('provider "aws" {}\n')
        state = shutil.copy(self.folder / "exported.tfstate", witness / "terraform.tfstate")
        self.execute("tofu", f"-chdir={witness}", "init", "-plugin-dir=" + os.environ["CSIS_PROVIDER_MIRROR"])
        self.execute("tofu", f"-chdir={witness}", "apply", "-refresh-only", "-auto-approve", "-no-color", "-concise", "-parallelism=60")
        resources = json.loads(state.read_text())["resources"]
        return {f"{one['type']}.{one['name']}": instance["attributes"] for one in resources for instance in one["instances"]}


class Discovered(TypesTest):
    folder_of_fixtures = DATA
    replaced = frozenset({"aws_launch_configuration.c"})
    survivors = SURVIVORS

    def command(self, *arguments):
        return super().command(*arguments, "--allow-unrecorded")

    def test_life(self):
        self.load(self.folder_of_fixtures.glob("*.tf"))
        self.create()
        self.assert_converged()
        self.environment["TF_VAR_revision"] = "2"
        self.update()
        self.export()
        self.untag()
        self.report_foreign()
        self.tag_again()
        self.remove_children()
        self.remove_all()

    def create(self):
        create_prerequisites(self)
        self.assertEqual(blocks_of(self.apply()), self.blocks)

    def update(self):
        updated = self.apply(
            "--allow-change=aws_efs_file_system_policy.b=policy", "--allow-change=aws_s3_object.c=object-content", destroy=self.replaced
        )
        self.assertEqual({address for address, action in updated.items() if action != "update"}, self.replaced)
        self.assertEqual(self.tagged - blocks_of(updated), set())

    def untag(self):
        self.configure(without=self.blocks)
        self.assertEqual(self.apply("--undeclared=untag", "--all-services"), {})
        existing = self.existing()
        self.assertEqual(set(existing), self.blocks)
        tags = {block: existing[block].get("tags_all", existing[block].get("tag")) for block in self.tagged}
        expected = {block: [] if CATALOG[type_of(block)].get("tagBlocks") else {"Revision": "2"} for block in self.tagged}
        self.assertEqual({block: found for block, found in tags.items() if found != expected[block]}, {})

    def report_foreign(self):
        types = {CATALOG[type_of(block)].get("like", type_of(block)) for block in self.tagged}
        self.write(f"policy {{\nscope {{ types = {json.dumps(sorted(types))} }}\n}}\n", "estate.csis.hcl")
        report = self.report("foreign")
        (self.root / "estate.csis.hcl").unlink()
        self.assertEqual(report["notSearched"], {})
        self.assertEqual({one["type"] for one in report["resources"]}, types)

    def tag_again(self):
        self.configure()
        self.stateless("import-state", self.folder / "exported.tfstate", "--yes", "--parallelism=60")

    def remove_children(self):
        children = {block for block in self.blocks if "parent" in CATALOG[type_of(block)] and "launch_configuration" not in block}
        self.configure(without=children)
        removed = self.apply(destroy={f"{type_of(block)}.undeclared" for block in children})
        self.assertCountEqual(map(type_of, removed), map(type_of, children - DEFAULTS))
        self.assert_converged()

    def remove_all(self):
        self.configure(without=self.blocks)
        removed = self.apply("--all-services", destroy=[*self.tagged, "aws_launch_configuration.undeclared"])
        self.assertEqual(self.tagged - blocks_of(removed), set())
        self.assert_converged("--all-services")
        self.assertEqual(set(self.remaining()), self.survivors)

    def remaining(self):
        existing = self.existing()
        # The provider can still read these two after their deletion.
        self.assertFalse(existing.pop("aws_secretsmanager_secret_policy.b")["policy"])
        self.assertNotIn(existing.pop("aws_backup_plan.c")["id"], self.aws("str(client('backup').list_backup_plans())"))
        return existing


class Services(Discovered):
    """API Gateway, WAF and other services that need none of the other fixtures."""

    folder_of_fixtures = DATA / "services"
    replaced = frozenset()
    survivors = frozenset()

    def remaining(self):
        return self.existing()


class Recorded(TypesTest):
    def test_life(self):
        self.options = (f"--records={self.folder}",)
        self.load([DATA / "shared.tf", DATA / "recorded/main.tf"])
        self.assertEqual(blocks_of(self.apply()), self.blocks)
        self.assert_converged(*self.options)
        self.environment["TF_VAR_revision"] = "2"
        self.assertEqual(set(self.apply().values()), {"update"})
        self.export()
        self.configure(without=self.blocks)
        self.assertEqual(blocks_of(self.apply(destroy=self.blocks)), self.blocks)
        self.assertEqual(set(self.existing()), set())


if __name__ == "__main__":
    main()
