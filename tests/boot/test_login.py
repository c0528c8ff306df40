# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""`aws login` with the real AWS CLI, from every condition of a profile and through the end of a session."""

import os
import re
import time

from login_keys import KEY_SIZE, resize_keys
from signin_service import AWS_CLI, SESSION, SignInService
from strictaws import GRACE, StrictAccount
from support import EMULATOR, IDENTITY, KEY, TOFU, ProjectTest, main

CONFIG = ".aws/config"


class Profiles(ProjectTest):
    def setUp(self):
        super().setUp()
        self.project, self.service = self.home, SignInService(self)

    def test_an_unfinished_profile_is_finished(self):
        for before, options, region in (
            ("", ["--region", "eu-north-1"], "eu-north-1"),
            ("[profile lab]\nregion =\n", ["--region", "us-east-2"], "us-east-2"),
            ("[profile lab]\nregion = us-west-2\n", [], "us-west-2"),
            (f"[profile lab]\nlogin_session = {SESSION}\n", ["--region", "us-east-2"], "us-east-2"),
            (f"[profile lab]\nlogin_session = {SESSION}\nregion = eu-west-1\n", ["--region", "us-east-2"], "eu-west-1"),
        ):
            with self.subTest(before):
                self.write(CONFIG, before)
                text = self.cli("sign-in", "lab", *options).text
                self.assertEqual("keeps its region" in text, region == "eu-west-1")
                self.assertEqual(re.findall("(?m)^(?:region|login_session) = (.*)", self.read(CONFIG)).count(region), 1)
                self.assertIn(SESSION, self.read(CONFIG))
                self.assertEqual((self.service.logins.pop(), self.service.renewals.pop()), (region, region))

    def test_a_refusal_names_the_way_on_and_saves_nothing(self):
        self.write(CONFIG, before := f"[profile old]\nlogin_session = {SESSION}\n")
        self.assertIn("has no region. Sign in again, and give its region", self.cli("sign-in", "old", code=1).text)
        self.assertIn("To create it, give its region", self.cli("sign-in", "lab", code=1).text)
        self.service.denial = "INSUFFICIENT_PERMISSIONS"
        self.assertIn("SignInLocalDevelopmentAccess", self.cli("sign-in", "lab", "--region", "us-east-2", code=1).text)
        self.assertEqual(self.read(CONFIG), before)

    def test_a_role_signs_in_to_its_source(self):
        role = "[profile role]\nregion = us-east-2\nrole_arn = arn:aws:iam::123456789012:role/lab\nsource_profile = lab\n"
        self.write(CONFIG, role + "[profile lab]\nregion = eu-north-1\n")
        self.env["AWS_MAX_ATTEMPTS"] = "1"
        # The service has no STS, so the role itself cannot be assumed.
        self.assertIn("returned no credentials", self.cli("sign-in", "role", code=1).text)
        self.assertEqual((self.service.logins, self.service.renewals, self.service.misdirected), (["eu-north-1"], ["eu-north-1"], []))
        self.assertTrue(self.read(CONFIG).startswith(role))

    def test_the_next_day_in_a_project_of_another_region(self):
        self.env |= {"AWS_ENDPOINT_URL": self.serve(lambda *request: (200, IDENTITY) if "Caller" in request[2] else (400, ""))}
        self.env["AWS_REGION"] = "ap-south-1"
        self.cli("sign-in", "lab", "--region", "eu-north-1")
        self.write("one/csis.yaml", "defaults: 2\nid: one\nregion: us-east-2\nprofile: lab\ninstances: [{name: web}]\n")
        self.project /= "one"
        self.service.denial = "TOKEN_EXPIRED"
        self.assertIn("cs-image-system sign-in lab", self.cli("validate", "--account", "--refresh", code=None).text)
        self.service.denial = ""
        resize_keys(self.home, KEY_SIZE - 1)
        self.assertRegex(self.cli("validate", "--account", "--refresh", code=None).text, "(?s)sign-in lab.*UNSUPPORTED_KEY_FORMAT")
        self.cli("sign-in", "lab")
        self.service.renewals.clear()
        self.assertNotIn("sign-in lab", self.cli("validate", "--account", "--refresh", code=None).text)
        self.assertEqual(
            (self.service.logins, set(self.service.renewals), self.service.misdirected), (["eu-north-1"] * 2, {"eu-north-1"}, [])
        )


class Applies(StrictAccount):
    def test_tokens_and_the_session_end_during_an_apply(self):
        service = SignInService(self)
        self.write(CONFIG, "")
        self.write("key.pub", KEY)
        self.cli("sign-in", "lab", "--region", "eu-north-1")
        self.init_project("lab", "--from", "minimal", "--region", "us-east-2", "--ssh-key", "key.pub", profile="lab")
        self.write(self.home / "tmp/keep", "")
        self.env["TMPDIR"] = str(self.home / "tmp")
        service.token_life = 15

        def outlive_the_token(action, denial):
            def intercept(request):
                if request.action == action:
                    self.intercept, service.denial = lambda request: None, denial
                    time.sleep(service.token_life + GRACE + 1)

            self.intercept = intercept

        outlive_the_token("ec2:CreateVolume", "")
        self.cli("apply", "--yes")
        self.assertEqual(self.rejected, [])
        self.edit("csis.yaml", "size: 20", "size: 30")
        outlive_the_token("ec2:ModifyVolume", "TOKEN_EXPIRED")
        self.assertRegex(
            " ".join(self.cli("apply", "--yes", code=1).text.split()),
            "Your AWS session has ended. Sign in, and then try again. Sign in to AWS: `cs-image-system sign-in",
        )
        self.rejected.clear()  # the attempt to release the lease, with the last token
        service.denial, service.token_life = "", 240
        self.cli("sign-in", "lab")
        # Without a session, that run could not unlock its state in the bucket.
        self.cli("apply", "--yes", *re.search(r"--release-lock [\w-]+", self.cli("apply", "--yes", code=1).text)[0].split())
        self.assertIn(30, [one["Size"] for one in self.aws("ec2").describe_volumes()["Volumes"]])

        # Version 0.5 saved no region.
        self.cli("sign-in", "old", "--region", "us-east-2")
        self.write(self.home / CONFIG, f"[profile lab]\nlogin_session = {SESSION}\n")
        self.assertEqual(self.changes(), [])
        self.assertEqual((service.misdirected, self.rejected, list(self.home.glob("tmp/csis-aws*"))), ([], [], []))


main(aws=AWS_CLI, emulator=EMULATOR, tofu=TOFU, provider_mirror=os.environ.get("CSIS_PROVIDER_MIRROR"))
