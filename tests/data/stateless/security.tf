# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_iam_role" "b" {
  name_prefix        = "lab-"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "lambda.amazonaws.com" } }] })
}

resource "aws_iam_policy" "b" {
  name_prefix = "lab-"
  policy      = local.read_policy
}

resource "aws_iam_role_policy_attachment" "b" {
  role       = aws_iam_role.b.name
  policy_arn = aws_iam_policy.b.arn
}

resource "aws_iam_user" "b" {
  name = "b"
}

resource "aws_iam_user_policy" "b" {
  user   = aws_iam_user.b.name
  policy = local.read_policy
}

resource "aws_iam_user_policy_attachment" "b" {
  user       = aws_iam_user.b.name
  policy_arn = aws_iam_policy.b.arn
}

resource "aws_iam_openid_connect_provider" "b" {
  url             = "https://login.lab.example"
  client_id_list  = ["app"]
  thumbprint_list = [sha1("lab")]
}

resource "aws_kms_key" "b" {
  deletion_window_in_days = 7
}

resource "aws_kms_alias" "b" {
  name          = "alias/b"
  target_key_id = aws_kms_key.b.key_id
}

resource "aws_secretsmanager_secret" "b" {
  name_prefix = "lab-"
}

resource "aws_secretsmanager_secret_version" "b" {
  secret_id     = aws_secretsmanager_secret.b.id
  secret_string = "only-a-test"
}

resource "aws_secretsmanager_secret_policy" "b" {
  secret_arn = aws_secretsmanager_secret.b.arn
  policy     = local.resource_policy
}

resource "aws_ssm_parameter" "b" {
  name  = "/lab/b"
  type  = "String"
  value = "revision ${var.revision}"
}
