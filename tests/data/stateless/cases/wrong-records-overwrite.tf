# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
variable "generation" { default = 1 }

resource "random_password" "key" {
  length  = 20
  special = false
  keepers = { generation = var.generation }
}

resource "aws_ssm_parameter" "key" {
  name  = "/app/encryption-key"
  type  = "SecureString"
  value = random_password.key.result
}

resource "aws_cognito_user_pool" "users" { name = "users" }

resource "aws_ssm_parameter" "pool" {
  name  = "/app/pool"
  type  = "String"
  value = aws_cognito_user_pool.users.id
}
