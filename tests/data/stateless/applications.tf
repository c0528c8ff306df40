# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_iam_role" "c" {
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "lambda.amazonaws.com" } }] })
}

resource "aws_iam_saml_provider" "c" {
  name                   = "c"
  saml_metadata_document = format("<metadata>%01000d</metadata>", 0)
}

resource "aws_kms_key" "c" {}

resource "aws_kms_key_policy" "c" {
  key_id = aws_kms_key.c.id
  policy = local.resource_policy
}

resource "aws_lambda_function" "c" {
  function_name    = "c"
  role             = aws_iam_role.c.arn
  runtime          = "python3.12"
  handler          = "main.handle"
  filename         = "function.zip"
  source_code_hash = filebase64sha256("function.zip")
}

resource "aws_lambda_function_url" "c" {
  function_name      = aws_lambda_function.c.function_name
  authorization_type = "AWS_IAM"
}

resource "aws_sqs_queue" "c" {}

resource "aws_lambda_event_source_mapping" "c" {
  function_name    = aws_lambda_function.c.arn
  event_source_arn = aws_sqs_queue.c.arn
}

resource "aws_cloudwatch_log_group" "c" {}

resource "aws_cloudwatch_log_subscription_filter" "c" {
  name            = "c"
  log_group_name  = aws_cloudwatch_log_group.c.name
  filter_pattern  = "ERROR"
  destination_arn = aws_lambda_function.c.arn
}

resource "aws_cloudwatch_metric_alarm" "c" {
  alarm_name          = "c"
  namespace           = "lab"
  metric_name         = "errors"
  statistic           = "Sum"
  period              = 60
  evaluation_periods  = 1
  comparison_operator = "GreaterThanThreshold"
  threshold           = var.revision
}

resource "aws_sfn_state_machine" "c" {
  role_arn   = aws_iam_role.c.arn
  definition = jsonencode({ StartAt = "End", States = { End = { Type = "Succeed" } } })
}

resource "aws_eks_cluster" "c" {
  name     = "c"
  role_arn = aws_iam_role.c.arn
  vpc_config {
    subnet_ids = aws_subnet.c[*].id
  }
}

resource "aws_eks_node_group" "c" {
  cluster_name  = aws_eks_cluster.c.name
  node_role_arn = aws_iam_role.c.arn
  subnet_ids    = aws_subnet.c[*].id
  scaling_config {
    min_size     = 0
    max_size     = 1
    desired_size = 0
  }
}

resource "aws_ecs_cluster" "c" {
  name = "c"
}

resource "aws_ecs_service" "c" {
  name            = "c"
  cluster         = aws_ecs_cluster.c.id
  task_definition = "shared:1"
}
