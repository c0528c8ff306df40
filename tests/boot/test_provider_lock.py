# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Which AWS provider a project locks, with the real OpenTofu and Terraform. The newer provider is the tested one, renamed."""

import os
import pathlib
import re
import shutil

from support import TOFU, ProjectTest, main

MIRROR = os.environ.get("CSIS_PROVIDER_MIRROR")
TERRAFORM = os.environ.get("CSIS_TERRAFORM_CURRENT")
NEWER = "6.999.0"


class ProviderLock(ProjectTest):
    def setUp(self):
        super().setUp()
        self.start_emulator()
        self.program("tofu", f'exec {TOFU} "$@"')
        self.env["CSIS_PROVIDER_MIRROR"] = str(self.home / "mirror")
        (self.package,) = pathlib.Path(MIRROR).glob("registry.terraform.io/hashicorp/aws/*")
        self.offer(self.package.name, NEWER)
        self.write("instances/instances.yaml", "instances: []\n")
        self.write("storages/storages.yaml", "storages: [{name: data, groups: [research], availability_zone: us-east-2a}]\n")

    def offer(self, *versions):
        shutil.rmtree(self.home / "mirror", ignore_errors=True)
        for version in versions:
            for platform in self.package.iterdir():
                link = self.home / "mirror/registry.terraform.io/hashicorp/aws" / version / platform.name
                link.parent.mkdir(parents=True)
                link.symlink_to(platform)

    def locked(self, *command, says=False):
        text = self.cli(*command or ["plan", "storage", "--no-readiness-check"]).text
        self.assertEqual(text.count("mirror lacks version " + self.package.name), int(says), text)
        lock = self.read("generated/storage/*/*/.terraform.lock.hcl")
        self.assertIn('"h1:', lock)
        return set(re.findall(r'(?m)^  version += "(.*)"', lock))

    def start_again(self):
        for folder in ("generated", "_private"):
            shutil.rmtree(self.project / folder, ignore_errors=True)

    def test_the_second_root_module_starts_with_the_checksums_of_the_first(self):
        """OpenTofu uses its plugin cache only for a provider whose checksum is locked."""
        self.write("instances/instances.yaml", "instances: [{name: web, image: workbench}]\n")
        self.program("tofu", f'case " $* " in *" init "*) grep -c h1: .terraform.lock.hcl >>{self.home}/hashes;; esac; exec {TOFU} "$@"')
        self.cli("run", "storage", "instance-image", "--no-apply")
        first, *later = (self.home / "hashes").read_text().split()
        self.assertEqual((first, set(later)), ("0", {"1"}))

    def test_a_new_project_starts_on_the_tested_version(self):
        self.assertEqual(self.locked(), {self.package.name})
        self.assertEqual(self.locked("plan", "storage", "--no-readiness-check", "--upgrade-providers"), {NEWER})
        self.assertEqual(self.locked(), {NEWER})

        self.start_again()
        self.assertEqual(self.locked("run", "storage", "--no-apply"), {self.package.name})

        self.start_again()
        self.offer(NEWER)
        self.assertEqual(self.locked(says=True), {NEWER})

        self.start_again()
        self.offer(self.package.name, NEWER)
        builders = self.read("cfg/builders.yml")
        self.edit("cfg/builders.yml", ">= 5.0, < 7.0", ">= 6.900")
        self.assertEqual(self.locked(), {NEWER})

        self.start_again()
        self.write("cfg/builders.yml", builders)
        self.program("tofu", f'exec {TERRAFORM} "$@"')
        self.assertEqual(self.locked(), {self.package.name})


main(tofu=TOFU, terraform=TERRAFORM, provider_mirror=MIRROR)
