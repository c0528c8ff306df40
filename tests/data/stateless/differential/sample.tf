# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
resource "aws_vpc" "sample" {
  cidr_block = "10.60.0.0/16"
}

resource "aws_security_group" "sample" {
  vpc_id = aws_vpc.sample.id
}

resource "aws_security_group_rule" "sample" {
  security_group_id = aws_security_group.sample.id
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 22
  to_port           = 22
  cidr_blocks       = ["10.1.0.0/16", "203.0.113.7/32"]
}

resource "aws_iam_role" "sample" {
  name               = "sample"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "lambda.amazonaws.com" } }] })
}

resource "aws_iam_role_policy" "sample" {
  role   = aws_iam_role.sample.name
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }] })
}

resource "aws_lambda_function" "sample" {
  function_name    = "sample"
  role             = aws_iam_role.sample.arn
  runtime          = "python3.12"
  handler          = "main.handle"
  filename         = "function.zip"
  source_code_hash = filebase64sha256("function.zip")
}
