# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Types that Cloud Control lists, untagged children and Lambda code, against the emulator (simulated)."""

import zipfile

from estate import PROVIDER, EstateTest, RootTest, main

ACTIVITY = 'resource "aws_sfn_activity" "a" {\n  name = "work"\n}\n'
API = """
resource "aws_apigatewayv2_api" "a" {
  name          = "a"
  protocol_type = "HTTP"
}
resource "aws_apigatewayv2_integration" "a" {
  count              = 2
  api_id             = aws_apigatewayv2_api.a.id
  integration_type   = "HTTP_PROXY"
  integration_method = "GET"
  integration_uri    = "https://example.org"
}
resource "aws_apigatewayv2_route" "a" {
  api_id    = aws_apigatewayv2_api.a.id
  route_key = "GET /orders"
  target    = "integrations/${aws_apigatewayv2_integration.a[1].id}"
}
"""
FUNCTIONS = """
resource "aws_lambda_function" "file" {
  function_name = "file"
  role          = "arn:aws:iam::123456789012:role/code"
  runtime       = "python3.12"
  handler       = "main.handle"
  filename      = "function.zip"
}
resource "aws_lambda_function" "object" {
  function_name = "object"
  role          = "arn:aws:iam::123456789012:role/code"
  runtime       = "python3.12"
  handler       = "main.handle"
  s3_bucket     = "packages"
  s3_key        = "v1/function.zip"
}
"""


class Check(RootTest):
    def test_a_mapped_type_needs_two_explicit_options(self):
        self.write(PROVIDER + ACTIVITY)
        for options, expected in (
            ((), {"stateless.unadmitted-type"}),
            (("--allow-unrecorded",), {"stateless.unadmitted-type"}),
            (("--cloud-control",), {"stateless.unrecorded-argument"}),
            (("--cloud-control", "--allow-unrecorded", "--strict"), {"stateless.strict"}),
            (("--cloud-control", "--allow-unrecorded"), set()),
        ):
            with self.subTest(options):
                report = self.report("check", *options, code=1 if expected else 0)
                self.assertEqual({one["id"] for one in report["findings"]}, expected)


class Estates(EstateTest):
    target = "sandbox"

    def test_a_mapped_type_is_found_and_removed(self):
        options = ("--cloud-control", "--allow-unrecorded")
        self.aws("client('stepfunctions').create_activity(name='theirs')")
        self.write(PROVIDER + ACTIVITY)
        self.assertEqual(self.changes("apply", "--yes", *options), {"aws_sfn_activity.a": "create"})
        self.assert_converged(*options)
        self.write(PROVIDER)
        self.assertIn("Pass --cloud-control", self.stateless("plan", code=1).stderr)
        removed = self.changes("apply", "--yes", "--allow-destroy=aws_sfn_activity.a", *options)
        self.assertEqual(removed, {"aws_sfn_activity.a": "destroy"})
        self.assertEqual(self.aws("[one['name'] for one in client('stepfunctions').list_activities()['activities']]"), ["theirs"])

    def write_package(self, code):
        with zipfile.ZipFile(self.root / "function.zip", "w") as archive:
            archive.writestr(zipfile.ZipInfo("main.py"), code)

    def test_plans_that_only_a_record_could_decide_are_rejected(self):
        self.write_package("first")
        self.aws(
            "[client('iam').create_role(RoleName='code', AssumeRolePolicyDocument='{}'),"
            " client('s3').create_bucket(Bucket='packages', CreateBucketConfiguration={'LocationConstraint': 'us-east-2'}),"
            " client('s3').upload_file('function.zip', 'packages', 'v1/function.zip')]"
        )
        self.write(PROVIDER + API + FUNCTIONS)
        self.assertEqual(set(self.changes("apply", "--yes", "--parallelism=20").values()), {"create"})
        self.assert_converged()

        # OpenTofu uploads the same code again from another key.
        self.aws("client('s3').upload_file('function.zip', 'packages', 'copy/function.zip')")
        self.write(PROVIDER + API + FUNCTIONS.replace("v1/", "copy/"))
        self.assertEqual(self.changes("plan"), {"aws_lambda_function.object": "update"})

        # With a state, OpenTofu would update the route and leave both functions alone.
        self.write_package("second")
        self.aws("client('s3').upload_file('function.zip', 'packages', 'v1/function.zip')")
        self.write(PROVIDER + API.replace("/orders", "/carts") + FUNCTIONS)
        errors = self.stateless("plan", code=1).stderr
        self.assertIn("aws_lambda_function.file: the deployed code", errors)
        self.assertIn("aws_lambda_function.object: the deployed code", errors)

        # A new key explains the new code, so it needs no hash.
        self.aws("client('s3').upload_file('function.zip', 'packages', 'v2/function.zip')")
        self.write_package("first")
        self.write(PROVIDER + API + FUNCTIONS.replace("v1/", "v2/"))
        self.assertEqual(self.changes("plan"), {"aws_lambda_function.object": "update"})
        self.write_package("second")

        hashed = FUNCTIONS.replace("  handler", '  source_code_hash = filebase64sha256("function.zip")\n  handler')
        self.write(PROVIDER + API.replace("/orders", "/carts") + hashed)
        self.assertIn("edited into the other", self.stateless("plan", code=1).stderr)
        self.write(PROVIDER + API + hashed)
        self.assertEqual(self.changes("plan"), {"aws_lambda_function.file": "update", "aws_lambda_function.object": "update"})


if __name__ == "__main__":
    main()
