# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Signs in with the real AWS CLI. Every service, including instance metadata, is a mock on a loopback port."""

import hashlib
import json
import re
import shutil

from support import IDENTITY, ProjectTest, main

LATER = "2099-01-01T00:00:00Z"


def keys(name):
    return {"AccessKeyId": name, "SecretAccessKey": "mocksecret", "Token": "mocktoken", "SessionToken": "mocktoken", "Expiration": LATER}


class SignIn(ProjectTest):
    def setUp(self):
        super().setUp()
        self.signers = set()
        self.url = self.serve(self.respond)
        self.env |= dict.fromkeys(
            ["AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_SSO", "AWS_EC2_METADATA_SERVICE_ENDPOINT", "HTTPS_PROXY"], self.url
        )

    def respond(self, path, headers, body):
        if "GetCallerIdentity" in body:
            self.signers.add(re.search(r"Credential=(\w+)", headers["Authorization"])[1])
            return 200, IDENTITY
        if "WebIdentityToken=jwt" in body:
            fields = "".join(f"<{key}>{value}</{key}>" for key, value in keys("WEB").items())
            return 200, f"<R><AssumeRoleWithWebIdentityResult><Credentials>{fields}</Credentials></AssumeRoleWithWebIdentityResult></R>"
        if headers["x-amz-sso_bearer_token"] == "fresh":
            return 200, {
                "roleCredentials": {
                    "accessKeyId": "SSO",
                    "secretAccessKey": "mocksecret",
                    "sessionToken": "mocktoken",
                    "expiration": 4 * 10**12,
                }
            }
        answers = {
            "/token": {"accessToken": "fresh", "expiresIn": 3600},
            "/container": keys("CONTAINER"),
            "/latest/api/token": "token",
            "/latest/meta-data/iam/security-credentials/": "role",
            "/latest/meta-data/iam/security-credentials/role": keys("INSTANCE"),
        }
        return (200, answers[path]) if path in answers else (400, "")

    def profile(self, text):
        self.write(self.home / ".aws/config", "[profile quickstart]\n" + text)

    def no_profile(self):
        self.edit("cfg/aws.yml", "profile_name: quickstart", "")

    def check(self, *signers):
        text = self.cli("validate", "--account", "--refresh", code=None).text
        self.assertEqual(self.signers, set(signers), text)
        self.assertNotIn("mocksecret", text)
        return text

    def test_expired_sso_token_is_refreshed(self):
        session = f"[sso-session team]\nsso_region=us-east-2\nsso_start_url={self.url}\n"
        self.profile("sso_session=team\nsso_account_id=123456789012\nsso_role_name=admin\n" + session)
        token = {
            "accessToken": "stale",
            "expiresAt": "2020-01-01T00:00:00Z",
            "refreshToken": "r",
            "clientId": "c",
            "clientSecret": "s",
            "registrationExpiresAt": LATER,
        }
        self.write(self.home / f".aws/sso/cache/{hashlib.sha1(b'team').hexdigest()}.json", json.dumps(token))
        self.check("SSO")

    def test_web_identity_in_a_profile(self):
        self.write("token", "jwt-token")
        self.profile(f"role_arn=arn:aws:iam::123456789012:role/ci\nweb_identity_token_file={self.project}/token\n")
        self.check("WEB")

    def test_web_identity_in_the_environment(self):
        self.no_profile()
        self.write("token", "jwt-token")
        self.env |= {"AWS_ROLE_ARN": "arn:aws:iam::123456789012:role/ci", "AWS_WEB_IDENTITY_TOKEN_FILE": f"{self.project}/token"}
        self.check("WEB")

    def test_container_role(self):
        self.no_profile()
        self.env["AWS_CONTAINER_CREDENTIALS_FULL_URI"] = self.url + "/container"
        self.check("CONTAINER")

    def test_instance_role(self):
        self.profile("region=us-east-2\n")
        self.env["AWS_EC2_METADATA_DISABLED"] = "false"
        self.env["AWS_EC2_METADATA_SERVICE_ENDPOINT"] += "/"  # older versions of the CLI require it
        self.check("INSTANCE")

    def test_single_quotes_in_credential_process(self):
        self.profile(f"credential_process=printf %s '{json.dumps(keys('PROCESS') | {'Version': 1})}'\n")
        self.check("PROCESS")

    def test_sign_in_creates_a_profile_and_keeps_an_existing_one(self):
        """The browser's part, `aws sso login`, is simulated: it stores a token that the mock accepts."""
        portal = "https://example.awsapps.com/start"
        cache = self.home / f".aws/sso/cache/{hashlib.sha1(portal.encode()).hexdigest()}.json"
        self.write(self.home / "token", json.dumps({"accessToken": "fresh", "expiresAt": LATER}))
        wrapper = self.home / "wrapper/aws"
        self.write(wrapper, f'#!/bin/sh\n[ "$1" = sso ] && exec install -D ~/token {cache}\nexec {shutil.which("aws")} "$@"\n')
        wrapper.chmod(0o755)
        self.env["PATH"] = f"{wrapper.parent}:{self.env['PATH']}"
        options = ["--region", "us-east-2", "--start-url", portal, "--account", "123456789012", "--role", "admin"]
        self.assertIn("exists with other settings", self.cli("sign-in", "quickstart", *options, code=1).text)
        self.assertIn("is not valid here", self.cli("sign-in", "a]\nb", *options, code=2).text)
        self.profile("")
        (self.home / ".aws/config").unlink()
        self.assertIn("is signed in", self.cli("sign-in", "quickstart", *options).text)
        self.profile(f"sso_start_url = {portal}\n")  # as an interruption leaves it
        self.assertIn("is signed in", self.cli("sign-in", "quickstart", *options).text)
        self.check("SSO")

    def test_no_credentials(self):
        self.no_profile()
        self.assertIn("the AWS CLI returned no credentials", self.check())
        self.env["PATH"] = str(self.home)
        self.assertIn("require the AWS CLI", self.check())


main(aws=shutil.which("aws"))
