# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
resource "aws_s3_bucket" "this" {
  bucket = var.bucket_name
  tags   = merge({ Name = var.bucket_name }, var.tags)
}

output "bucket_name" { value = aws_s3_bucket.this.bucket }
