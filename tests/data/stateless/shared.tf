# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

locals {
  account = { AWS = "arn:aws:iam::123456789012:root" }
  read_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Sid = "Revision${var.revision}", Effect = "Allow", Action = "s3:GetObject", Resource = "*" }]
  })
  resource_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Sid = "Revision${var.revision}", Effect = "Allow", Principal = local.account, Action = "*", Resource = "*" }]
  })
}
