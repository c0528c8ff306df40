# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What the Python program's projects, hooks and CI recipes rely on."""

import json
import subprocess

from baking import IMAGES, BakingProject
from support import BUILDERS, INSTANCES, SOURCE, main

ACCESS_KEY = "AKIA" + "Q" * 16


class Offline(BakingProject):
    def git(self, *arguments):
        subprocess.run(["git", *arguments], cwd=self.project, env=self.env, capture_output=True, check=True)

    def test_every_template_is_safe_to_publish(self):
        self.env["CSIS_CONFIG_IDENTITY"] = str(next(SOURCE.glob("tests/**/complete.age-identity")))
        for template in (path.name for path in (SOURCE / "examples").iterdir() if path.is_dir()):
            with self.subTest(template):
                self.cli("init", str(self.home / template), "--from", template)
                self.project = self.home / template
                self.generate()
                self.git("init")
                self.git("add", ".")
                self.write("_private/decrypted", ACCESS_KEY)
                for options in ([], ["--tree", "."], ["--staged", "--tree", str(self.project)]):
                    self.cli("public-safe", *options)
        self.cli("public-safe", "--tree", "_private", code=1)
        self.assertIn("_private/decrypted", self.cli("public-safe", "--tree", ".", "--include-ignored", code=1).text)
        self.write("untracked", ACCESS_KEY)
        self.assertIn("untracked: aws-access-key", self.cli("public-safe", "--tree", ".", code=1).text)

    def test_keys_of_a_bake(self):
        self.add_modifications()
        self.edit(BUILDERS, "    family: debian\n", '    family: debian\n    tags: {OS: "of-{{ this.family }}"}\n')
        self.edit(IMAGES, "- name: tools\n", "- name: tools\n        tags: {}\n")
        self.assertEqual(self.cli("validate").text.count("it is used for baking"), 1)
        self.turn_on()
        self.assertIn("a modification is not an AWS resource", self.cli("validate").text)
        self.cli("bake", "--plan")
        self.cli("run", "base-image", "--no-apply", "--no-tool")
        self.assertIn('"of-debian"', self.read("generated/base-image/bake/*/*/build.pkr.hcl"))
        self.assertIn("must be baked first: debian-13@", self.cli("--no-dry-run", "run", "base-image", "--no-state-query", code=1).text)

    def test_an_image_with_the_name_of_its_os_builder(self):
        for file in (IMAGES, INSTANCES):
            self.write(file, self.read(file).replace("workbench", "debian-13"))
        self.assertIn("has the name of an OS builder", self.cli("validate").text)
        self.assertIn("ami-0a1b2c3d4e5f60031", self.generate())
        self.turn_on()
        self.assertIn("rename one of the two", self.cli("bake", "--plan", code=1).text)

    def test_an_ephemeral_instance_is_not_planned_if_nothing_may_apply(self):
        self.write(INSTANCES, "instances: [{name: probe, image: workbench, ephemeral: true}]")
        self.edit("cfg/_config.yml", "apply_instances: true", "apply_instances: false")
        self.generate()
        self.assertRegex(self.read("generated/instance-image/run-instance-image.sh"), "plan .*ephemeral_present=false")

    def test_live_updates_work_with_its_modules(self):
        self.use_python_modules()
        build = {"build_id": "ami-0c1", "series": "workbench", "input_fingerprint": "0" * 64}
        self.write("meta-state/lineage.yaml", json.dumps({"builds": [build]}))
        self.edit(BUILDERS, "stock_image:", "# stock_image:")
        self.write("storages/storages.yaml", "storages: []")
        self.write(INSTANCES, "instances: [{name: analysis, image: workbench}]")
        self.assertIn("modules cannot publish the accounts", self.cli("validate").text)
        self.assertNotRegex(self.generate(), "accounts =|aws_ssm_parameter")
        self.write(INSTANCES, "instances: [{name: analysis, image: workbench, packages: [git]}]")
        self.cli("validate")
        self.write("storages/storages.yaml", "storages: [{name: homes, groups: [research]}]")
        self.write(INSTANCES, "instances: [{name: analysis, image: workbench, home: homes}]")
        self.assertIn("has no backups", self.cli("validate", code=None).text)

    def test_an_instance_that_the_accounts_do_not_reach_is_named(self):
        self.write("meta-state/lineage.yaml", json.dumps({"builds": [{"build_id": "ami-0c1", "series": "workbench"}]}))
        self.edit(BUILDERS, "stock_image:", "# stock_image:")
        self.assertNotIn("only the accounts of its AMI", self.cli("validate").text)
        self.write("meta-state/resources.yaml", json.dumps({"instances": {"analysis": {"id": "i-1", "root": "machines"}}}))
        self.assertIn("instance 'analysis' has only the accounts of its AMI", self.cli("validate").text)


main()
