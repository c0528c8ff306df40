# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_sqs_queue" "b" {
  name_prefix = "lab-"
}

resource "aws_sqs_queue" "dead" {
  name = "dead"
}

resource "aws_sqs_queue_policy" "b" {
  queue_url = aws_sqs_queue.b.url
  policy    = local.resource_policy
}

resource "aws_sqs_queue_redrive_policy" "b" {
  queue_url      = aws_sqs_queue.b.url
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dead.arn, maxReceiveCount = 3 })
}

resource "aws_sqs_queue_redrive_allow_policy" "dead" {
  queue_url            = aws_sqs_queue.dead.url
  redrive_allow_policy = jsonencode({ redrivePermission = "allowAll" })
}

resource "aws_sns_topic" "b" {
  name = "b"
}

resource "aws_sns_topic_policy" "b" {
  arn    = aws_sns_topic.b.arn
  policy = local.resource_policy
}

resource "aws_sns_topic_subscription" "b" {
  topic_arn = aws_sns_topic.b.arn
  protocol  = "sqs"
  endpoint  = aws_sqs_queue.b.arn
}

resource "aws_cloudwatch_log_group" "b" {
  name_prefix = "lab-"
}

resource "aws_cloudwatch_log_stream" "b" {
  name           = "b"
  log_group_name = aws_cloudwatch_log_group.b.name
}

resource "aws_cloudwatch_log_metric_filter" "b" {
  name           = "b"
  log_group_name = aws_cloudwatch_log_group.b.name
  pattern        = "ERROR"
  metric_transformation {
    name      = "errors"
    namespace = "lab"
    value     = "1"
  }
}

resource "aws_cloudwatch_event_bus" "b" {
  name = "b"
}

resource "aws_cloudwatch_event_rule" "b" {
  name                = "b"
  schedule_expression = "rate(1 day)"
}

resource "aws_cloudwatch_event_target" "b" {
  rule = aws_cloudwatch_event_rule.b.name
  arn  = aws_sqs_queue.b.arn
}

resource "aws_kinesis_stream" "b" {
  name        = "b"
  shard_count = 1
}
