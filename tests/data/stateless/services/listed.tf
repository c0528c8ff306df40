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

resource "aws_appconfig_application" "d" {
  name = "d"
}

resource "aws_appconfig_configuration_profile" "d" {
  application_id = aws_appconfig_application.d.id
  name           = "d"
  location_uri   = "hosted"
  type           = "AWS.Freeform"
}

resource "aws_scheduler_schedule_group" "d" {
  name = "d"
}

resource "aws_scheduler_schedule" "d" {
  name                = "nightly"
  group_name          = aws_scheduler_schedule_group.d.name
  schedule_expression = "rate(1 day)"
  flexible_time_window {
    mode = "OFF"
  }
  target {
    arn      = "arn:aws:sqs:us-east-2:123456789012:jobs"
    role_arn = "arn:aws:iam::123456789012:role/jobs"
    input    = "start"
  }
}
