# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
resource "aws_secretsmanager_secret" "rot" { name = "rot" }

resource "aws_secretsmanager_secret_version" "rot" {
  secret_id     = aws_secretsmanager_secret.rot.id
  secret_string = "initial"
}
