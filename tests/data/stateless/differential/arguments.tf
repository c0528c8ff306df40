# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Arguments that the provider reads only once they are set, and lists to shorten. These refer to the other fixtures.

resource "aws_route53_record" "alias" {
  zone_id = aws_route53_zone.b.zone_id
  name    = "alias"
  type    = "A"
  alias {
    name                   = aws_lb.b.dns_name
    zone_id                = aws_lb.b.zone_id
    evaluate_target_health = true
  }
}

resource "aws_route53_record" "weighted" {
  zone_id        = aws_route53_zone.b.zone_id
  name           = "weighted"
  type           = "A"
  ttl            = 60
  records        = ["192.0.2.1", "192.0.2.2"]
  set_identifier = "one"
  weighted_routing_policy {
    weight = 10
  }
}

resource "aws_security_group_rule" "described" {
  security_group_id = aws_security_group.nfs.id
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 22
  to_port           = 22
  cidr_blocks       = ["10.1.0.0/16", "203.0.113.7/32"]
  description       = "ssh"
}

resource "aws_security_group" "inline" {
  vpc_id = aws_vpc.a.id
  ingress {
    protocol    = "tcp"
    from_port   = 22
    to_port     = 22
    cidr_blocks = ["10.1.0.0/16", "203.0.113.7/32"]
  }
}

resource "aws_network_acl_rule" "icmp" {
  network_acl_id = aws_network_acl.b.id
  rule_number    = 110
  protocol       = "icmp"
  rule_action    = "allow"
  cidr_block     = "10.0.0.0/8"
  icmp_type      = 3
  icmp_code      = 4
}

resource "aws_flow_log" "subnet" {
  subnet_id            = aws_subnet.b[0].id
  traffic_type         = "ALL"
  log_destination_type = "s3"
  log_destination      = aws_s3_bucket.b.arn
}

resource "aws_instance" "script" {
  ami                         = "ami-0aaa0001"
  instance_type               = "t3.micro"
  subnet_id                   = aws_subnet.b[0].id
  vpc_security_group_ids      = [aws_security_group.b.id, aws_default_security_group.b.id]
  associate_public_ip_address = true
  user_data                   = "#!/bin/sh\necho up\n"
  root_block_device {
    volume_size = 20
  }
}

resource "aws_launch_template" "credits" {
  image_id = "ami-0aaa0001"
  credit_specification {
    cpu_credits = "standard"
  }
}

resource "aws_lambda_permission" "source" {
  function_name  = aws_lambda_function.b.function_name
  statement_id   = "source"
  action         = "lambda:InvokeFunction"
  principal      = "sns.amazonaws.com"
  source_arn     = aws_sns_topic.b.arn
  source_account = "123456789012"
}

resource "aws_cloudwatch_event_rule" "pattern" {
  name          = "pattern"
  event_pattern = jsonencode({ source = ["aws.ec2"] })
}

resource "aws_cloudwatch_event_target" "retried" {
  rule      = aws_cloudwatch_event_rule.pattern.name
  target_id = "retried"
  arn       = aws_sqs_queue.b.arn
  dead_letter_config {
    arn = aws_sqs_queue.dead.arn
  }
  retry_policy {
    maximum_event_age_in_seconds = 600
    maximum_retry_attempts       = 2
  }
  input_transformer {
    input_paths    = { id = "$.id" }
    input_template = "\"<id>\""
  }
}

resource "aws_cloudwatch_metric_alarm" "query" {
  alarm_name          = "query"
  evaluation_periods  = 1
  comparison_operator = "GreaterThanThreshold"
  threshold           = 1
  metric_query {
    id          = "one"
    expression  = "TIME_SERIES(1)"
    return_data = true
  }
}

resource "aws_dynamodb_table" "sorted" {
  name             = "sorted"
  billing_mode     = "PAY_PER_REQUEST"
  hash_key         = "id"
  range_key        = "time"
  stream_enabled   = true
  stream_view_type = "KEYS_ONLY"
  attribute {
    name = "id"
    type = "S"
  }
  attribute {
    name = "time"
    type = "N"
  }
}

resource "aws_db_parameter_group" "tuned" {
  family = "postgres16"
  parameter {
    name  = "log_connections"
    value = "1"
  }
  parameter {
    name  = "log_disconnections"
    value = "1"
  }
}

resource "aws_rds_cluster" "named" {
  engine                      = "aurora-postgresql"
  database_name               = "lab"
  master_username             = "lab"
  manage_master_user_password = true
  skip_final_snapshot         = true
  db_subnet_group_name        = aws_db_subnet_group.b.name
}

resource "aws_rds_cluster_instance" "named" {
  cluster_identifier   = aws_rds_cluster.named.id
  engine               = aws_rds_cluster.named.engine
  instance_class       = "db.t3.medium"
  db_subnet_group_name = aws_db_subnet_group.b.name
}

resource "aws_ssm_parameter" "plain" {
  name           = "/lab/plain"
  type           = "String"
  insecure_value = "plain"
}
