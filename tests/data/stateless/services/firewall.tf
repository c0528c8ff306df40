# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_lb" "d" {
  name     = "d"
  internal = true
  subnets  = [aws_subnet.d.id, aws_subnet.other.id]
}

resource "aws_wafv2_ip_set" "d" {
  name               = "d"
  scope              = "REGIONAL"
  ip_address_version = "IPV4"
  addresses          = ["192.0.2.0/24", "203.0.113.7/32"]
}

resource "aws_wafv2_regex_pattern_set" "d" {
  name  = "d"
  scope = "REGIONAL"
  regular_expression {
    regex_string = "^/admin"
  }
  regular_expression {
    regex_string = "^/private"
  }
}

resource "aws_wafv2_rule_group" "d" {
  name     = "d"
  scope    = "REGIONAL"
  capacity = 10
  rule {
    name     = "countries"
    priority = 1
    action {
      block {}
    }
    statement {
      geo_match_statement {
        country_codes = ["AQ", "BV"]
      }
    }
    visibility_config {
      cloudwatch_metrics_enabled = false
      metric_name                = "d"
      sampled_requests_enabled   = false
    }
  }
  visibility_config {
    cloudwatch_metrics_enabled = false
    metric_name                = "d"
    sampled_requests_enabled   = false
  }
}

resource "aws_wafv2_web_acl" "d" {
  name  = "d"
  scope = "REGIONAL"
  default_action {
    allow {}
  }
  rule {
    name     = "addresses"
    priority = 1
    action {
      block {}
    }
    statement {
      ip_set_reference_statement {
        arn = aws_wafv2_ip_set.d.arn
      }
    }
    visibility_config {
      cloudwatch_metrics_enabled = false
      metric_name                = "d"
      sampled_requests_enabled   = false
    }
  }
  visibility_config {
    cloudwatch_metrics_enabled = false
    metric_name                = "d"
    sampled_requests_enabled   = false
  }
}

resource "aws_wafv2_web_acl_association" "d" {
  web_acl_arn  = aws_wafv2_web_acl.d.arn
  resource_arn = aws_lb.d.arn
}

resource "aws_wafv2_web_acl_logging_configuration" "d" {
  resource_arn            = aws_wafv2_web_acl.d.arn
  log_destination_configs = ["arn:aws:logs:us-east-2:123456789012:log-group:aws-waf-logs-d"]
}
