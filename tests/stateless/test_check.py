# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`stateless check` decides by values, and reports separately what it cannot decide."""

import json

from estate import PROVIDER, RootTest, main

REGIONAL = 'variable "region" { default = null }\nresource "aws_vpc" "a" { region = var.region }\n'


class Check(RootTest):
    def expect(self, *arguments, errors=(), undecided=()):
        report = self.report("check", *arguments, code=1 if errors else 0)
        for key, rules in (("findings", errors), ("undecided", undecided)):
            self.assertEqual([one["id"] for one in report[key]], ["stateless." + rule for rule in rules])
            for one in report[key]:
                self.assertIn("main.tf", json.dumps(one))

    def test_resource_region(self):
        self.write(PROVIDER + REGIONAL)
        self.expect()
        self.expect("--var", "region=us-east-2")
        self.expect("--var", "region=eu-west-1", errors=["resource-region"])

    def test_count_through_a_module_and_locals(self):
        self.write(PROVIDER + 'variable "on" { default = false }\nmodule "m" {\nsource = "./m"\non = var.on\n}\n')
        module = 'variable "on" { type = bool }\nlocals {\na = local.b\nb = var.on ? 1 : 0\n}\n'
        self.write(module + 'resource "aws_msk_cluster" "a" { count = local.a }\n', "m/main.tf")
        self.expect()
        self.expect("--var", "on=true", errors=["unadmitted-type"])
        self.write(module + 'resource "aws_msk_cluster" "a" { count = abs(local.a) }\n', "m/main.tf")
        self.expect(undecided=["unadmitted-type"])
        self.stateless("check", "--strict", code=1)

    def test_provider_region(self):
        self.write('variable "home" {}\nlocals { home = var.home }\nprovider "aws" { region = local.home }\n')
        self.expect(undecided=["provider-place"])
        self.expect("--var", "home=us-east-2")

    def test_remote_module(self):
        self.write(PROVIDER + 'module "far" {\nsource = "git::https://example.invalid/m.git"\nregion = "eu-west-1"\n}\n')
        self.expect(undecided=["module-unread"])
        self.assertIn("module.far", self.stateless("check").stderr)
        self.write(json.dumps({"Modules": [{"Key": "far", "Dir": ".terraform/modules/far"}]}), ".terraform/modules/modules.json")
        self.write(REGIONAL, ".terraform/modules/far/main.tf")
        self.expect(errors=["resource-region"])

    def test_module_that_calls_itself(self):
        self.write('module "again" { source = "./" }\n')
        self.expect(errors=["module-limit"])

    def test_what_needs_records(self):
        self.write(PROVIDER + 'resource "random_id" "a" {}\nresource "aws_db_instance" "a" { password = "x" }\n')
        self.expect(errors=["logical-resource", "needs-records"])
        self.expect("--records", ".")

    def test_record_store_mistakes(self):
        self.write(PROVIDER)
        self.assertIn("requires --records", self.stateless("apply", "--lease", code=1).stderr)
        self.assertIn("does not exist", self.stateless("apply", "--records", "typo", code=1).stderr)


if __name__ == "__main__":
    main()
