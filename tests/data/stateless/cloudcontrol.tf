# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_apigatewayv2_api" "c" {
  name          = "c"
  protocol_type = "HTTP"
}

resource "aws_appconfig_application" "c" {
  name = "c"
}

resource "aws_athena_workgroup" "c" {
  name = "c"
  configuration {
    publish_cloudwatch_metrics_enabled = false
  }
}

resource "aws_backup_vault" "c" {
  name = "lab"
}

resource "aws_backup_plan" "c" {
  name = "lab"
  rule {
    rule_name         = "daily"
    target_vault_name = aws_backup_vault.c.name
    schedule          = "cron(0 5 ? * * *)"
  }
}

resource "aws_prometheus_workspace" "c" {}

resource "aws_scheduler_schedule_group" "c" {
  name_prefix = "lab-"
}
