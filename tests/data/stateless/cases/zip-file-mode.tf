# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
data "archive_file" "code" {
  type        = "zip"
  source_file = "${path.module}/index.py"
  output_path = "${path.module}/code.zip"
}

resource "aws_s3_bucket" "code" { bucket = "mode-code" }

resource "aws_s3_object" "code" {
  bucket = aws_s3_bucket.code.id
  key    = "code.zip"
  source = data.archive_file.code.output_path
}
