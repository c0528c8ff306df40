# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_glue_job" "d" {
  name              = "d"
  role_arn          = "arn:aws:iam::123456789012:role/jobs"
  default_arguments = { "--mode" = "test" }
  execution_class   = "STANDARD"
  command {
    script_location = "s3://scripts/job.py"
  }
}

resource "aws_route53_resolver_rule" "d" {
  domain_name = "lab.example.org"
  rule_type   = "SYSTEM"
}
