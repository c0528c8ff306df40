# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
resource "aws_cognito_user_pool" "users" { name = "users" }

resource "local_file" "note" {
  filename = "${path.module}/out/pool.txt"
  content  = aws_cognito_user_pool.users.id
}
