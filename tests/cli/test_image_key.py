# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What `image` in csis.yaml accepts and warns of, and what else ages, before anything is deployed."""

import json
import unittest

import jsonschema
import yaml
from support import ProjectTest

DEBIAN = "/aws/service/debian/release/12/latest/amd64"


class ImageKey(ProjectTest):
    def problems(self, keys, top=""):
        self.project = self.home / "lab"
        self.write("csis.yaml", f"defaults: 2\nid: lab\nregion: us-east-1\n{top}\ninstances:\n  - {{name: web, {keys}}}\n")
        found = json.loads(self.cli("validate", "--json", code=None).stdout)
        return {one["id"]: one["message"] for one in found if one["severity"] != "info"}

    def test_amis_and_parameters(self):
        for image, generated in {"ami-0123456789abcdef0": "ami-0123456789abcdef0", DEBIAN: DEBIAN, f"resolve:ssm:{DEBIAN}": DEBIAN}.items():
            self.assertEqual(self.problems(f"image: '{image}', docker: true, updates: security"), {})
            self.assertIn(f'"{generated}"', self.generate())
            jsonschema.validate(yaml.safe_load(self.read("csis.yaml")), json.loads(self.cli("schema", "csis.yaml").stdout))

    def test_other_text_is_rejected(self):
        for image in ("ami-123", "rocky", '/a"${b}', "/a b", "/" + "a" * 300):
            self.assertIn("It can also be an AMI ID", self.problems(f"image: '{image}'")["reference.unresolved"])
        self.assertIn("Did you mean 'ubuntu-24.04'", self.problems("image: ubuntu")["reference.unresolved"].replace("— did", "Did"))
        self.assertEqual(list(self.problems(f"image: {DEBIAN}", "config: {live_updates: false}")), ["instance.detect-os"])
        self.assertIn("image.first-boot", self.problems(f"image: {DEBIAN}", "users: [{name: admin, public_keys: []}]"))

    def test_the_gpu_image_needs_a_gpu_that_it_can_drive(self):
        for kind in ("g4dn.xlarge", "g5g.xlarge", "g6.xlarge", "p5.4xlarge", "g7.2xlarge"):
            self.assertEqual(self.problems(f"image: gpu, machine_type: {kind}"), {})
        for kind in ("t3.large", "m7g.large"):
            self.assertIn(f"{kind} has no GPU", self.problems(f"image: gpu, machine_type: {kind}")["instance.gpu-image"])
        for kind in ("p3dn.24xlarge", "g4ad.xlarge", "g6f.large"):
            self.assertIn("cannot drive", self.problems(f"image: gpu, machine_type: {kind}")["instance.gpu-image"])
        self.assertNotIn("image: gpu", self.problems("machine_type: p3dn.24xlarge")["instance.gpu-driver"])

    def test_preflight_names_the_end_of_support(self):
        for version, count in (("1.10.2", 1), ("1.99.0", 0)):
            self.program(
                "tofu", f"""case "$*" in *-json*) echo '{{"terraform_version": "{version}"}}';; *) echo OpenTofu v{version};; esac"""
            )
            self.assertEqual(self.cli("preflight", code=None).stdout.count("is past its support"), count)

    def test_every_template_with_live_updates_installs_security_updates(self):
        for name in "minimal lab class database europe gpu jupyter quickstart standard-aws standard-aws-posix".split():
            self.project = self.home
            self.cli("init", name, "--from", name)
            (file,) = [*(self.home / name).glob("csis.yaml"), *(self.home / name).glob("instances/*")]
            for instance in yaml.safe_load(file.read_text())["instances"]:
                (entry,) = json.loads(self.cli("--root-dir", name, "explain", instance["name"], "--json").stdout)
                self.assertIn(("updates", "security"), [(one["key"], one["value"]) for one in entry["values"]], name)


if __name__ == "__main__":
    unittest.main()
