# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_key_pair" "b" {
  key_name_prefix = "lab-"
  public_key      = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB test"
}

resource "aws_instance" "b" {
  ami                         = "ami-0aaa0001"
  instance_type               = "t3.micro"
  subnet_id                   = aws_subnet.b[0].id
  user_data_base64            = base64gzip("#!/bin/sh\n")
  user_data_replace_on_change = true
}

resource "aws_ebs_volume" "b" {
  availability_zone = "us-east-2a"
  size              = 1
}

resource "aws_volume_attachment" "b" {
  device_name = "/dev/sdf"
  volume_id   = aws_ebs_volume.b.id
  instance_id = aws_instance.b.id
}

resource "aws_eip" "b" {}

resource "aws_eip_association" "b" {
  allocation_id = aws_eip.b.id
  instance_id   = aws_instance.b.id
}

resource "aws_launch_template" "b" {
  name_prefix   = "lab-"
  image_id      = "ami-0aaa0001"
  instance_type = "t3.micro"
}

resource "aws_autoscaling_group" "b" {
  name_prefix         = "lab-"
  min_size            = 0
  max_size            = var.revision
  vpc_zone_identifier = aws_subnet.b[*].id
  launch_template {
    id      = aws_launch_template.b.id
    version = "$Latest"
  }
}

resource "aws_autoscaling_schedule" "b" {
  autoscaling_group_name = aws_autoscaling_group.b.name
  scheduled_action_name  = "night"
  min_size               = 0
  max_size               = 1
  desired_capacity       = 0
  recurrence             = "0 20 * * *"
}

resource "aws_autoscaling_policy" "b" {
  autoscaling_group_name = aws_autoscaling_group.b.name
  name                   = "up"
  adjustment_type        = "ChangeInCapacity"
  scaling_adjustment     = 1
}

resource "aws_lambda_function" "b" {
  function_name    = "b"
  role             = aws_iam_role.b.arn
  runtime          = "python3.12"
  handler          = "main.handle"
  filename         = "function.zip"
  source_code_hash = filebase64sha256("function.zip")
}

resource "aws_lambda_permission" "b" {
  function_name = aws_lambda_function.b.function_name
  action        = "lambda:InvokeFunction"
  principal     = "sns.amazonaws.com"
}

resource "aws_lambda_alias" "b" {
  function_name    = aws_lambda_function.b.function_name
  name             = "live"
  function_version = "$LATEST"
}

resource "aws_lambda_function_event_invoke_config" "b" {
  function_name          = aws_lambda_function.b.function_name
  maximum_retry_attempts = 1
}

resource "aws_ecs_cluster" "b" {
  name = "b"
}

resource "aws_ecr_repository" "b" {
  name = "app"
}

resource "aws_ecr_repository_policy" "b" {
  repository = aws_ecr_repository.b.name
  policy     = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Principal = local.account, Action = "ecr:BatchGetImage" }] })
}

resource "aws_ecr_lifecycle_policy" "b" {
  repository = aws_ecr_repository.b.name
  policy     = jsonencode({ rules = [{ rulePriority = 1, action = { type = "expire" }, selection = { tagStatus = "any", countType = "imageCountMoreThan", countNumber = 5 } }] })
}
