# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The settings file and onboarding. Neither needs OpenTofu or AWS."""

import os

from estate import PROVIDER, RootTest, main

SETTINGS = "estate.csis.hcl"


class Settings(RootTest):
    def command(self, *arguments):
        return [os.environ["CSIS_PROGRAM"], "stateless", *arguments]

    def test_mistakes_name_their_line_and_the_fix(self):
        self.write(PROVIDER)
        mistakes = {
            'estate = "App"': "lowercase letters",
            "estate = var.name": "literal value",
            'polcy { undeclared_tagged = "keep" }': "policy.undeclared_tagged",
            'policy { declared_tagged = "delete" }': "converge, keep, report, untag",
            "policy { threshold = 0 }": "from 1 to",
            "policy { threshold = 1.5 }": "whole number",
            'policy { tag_value = "yes" }': "requires policy.tag_key",
            "policy {\nscope { types = [] }\n}": "one or more",
            'policy {\nscope { types = ["aws_vcp"] }\n}': "'aws_vcp'",
            'policy {\nscope { services = ["ec3"] }\n}': "'ec3'",
            "retry { max_attempts = 31 }": "from 1 to 30",
            'retry { mode = "legacy" }': "standard, adaptive",
            "strict { discovery = true }\nstrict { discovery = false }": "set twice",
            'strict { marker_repair = "never" }': 'requires a markers "record" block',
            'strict {\nmarkers "record" { types = ["aws_route"] }\n}': "not a resource type with tags",
            'encryption { recipients = ["age1typo"] }': "public age keys",
            "estate = = 1": "error",
        }
        for text, advice in mistakes.items():
            with self.subTest(text):
                self.write(text + "\n", SETTINGS)
                error = self.stateless("check", code=1).stderr
                self.assertIn(f"{SETTINGS}:{min(2, len(text.splitlines()))}:", error)
                self.assertIn(advice, error)

    def test_the_whole_account_cannot_be_deleted(self):
        self.write(PROVIDER)
        self.assertIn("Add a scope", self.stateless("check", "--policy=undeclared_untagged=delete", code=1).stderr)

    def test_the_file_applies_from_any_directory(self):
        self.write(PROVIDER + 'resource "aws_not_in_the_catalog" "a" {}\n', "app/main.tf")
        self.stateless("check", "app", code=1)
        self.write('estate = "app"\nrecords = "kept"\n', "app/" + SETTINGS)
        report = self.report("check", "app")
        self.assertEqual((report["estate"], report["records"]), ("app", str(self.root / "app/kept")))
        self.assertIn("Omit --estate", self.stateless("check", "app", "--estate=other", code=1).stderr)
        self.write('records = "kept"\nstrict { discovery = true }\n', "app/" + SETTINGS)
        self.stateless("check", "app", code=1)

    def test_onboarding_prints_a_patch_that_keeps_the_rest(self):
        backend = '  backend "s3" {\n    key = "é"\n  }\n'
        source = '# Ours\nterraform {\n  # pinned\n  required_version = ">= 1"\n' + backend + "}"
        for ending, rest in (("\n", "\n" + PROVIDER), ("\r\n", "\n"), ("\n", "")):
            with self.subTest(ending=ending, rest=rest):
                (self.root / SETTINGS).unlink(missing_ok=True)
                self.write((source + rest).replace("\n", ending), "my main.tf")
                (self.folder / "patch").write_text(self.report("onboard", "--estate=app", "--records=${kept}")["patch"])
                self.assertEqual(os.listdir(self.root), ["my main.tf"])
                self.execute("patch", "-p1", "--binary", "--input=../patch")
                expected = (source + rest).replace(backend, "").replace("\n", ending)
                self.assertEqual((self.root / "my main.tf").read_bytes().decode(), expected)
                self.assertEqual(self.report("check")["records"], str(self.root / "${kept}"))
                self.assertEqual(self.report("onboard"), {"estate": "app", "status": "already-onboarded", "patch": ""})

    def test_onboarding_does_not_drop_options(self):
        self.write(PROVIDER)
        self.write("retry { max_attempts = 2 }\n", SETTINGS)
        self.assertIn("Set `estate` there", self.stateless("onboard", "--estate=app", code=1).stderr)

    def test_an_apply_cannot_approve_itself(self):
        self.assertIn("Omit --out", self.stateless("apply", "--out=ok", "--approved=./ok", code=1).stderr)

    def test_onboarding_suggests_a_name(self):
        self.write(PROVIDER, "01 Shop/envs/Prod_EU/main.tf")
        self.assertEqual(self.report("onboard", "01 Shop/envs/Prod_EU")["estate"], "shop-envs-prod-eu")


if __name__ == "__main__":
    main()
