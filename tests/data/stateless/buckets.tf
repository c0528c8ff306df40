# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_s3_bucket" "c" {
  object_lock_enabled = true
}

resource "aws_s3_bucket_object_lock_configuration" "c" {
  bucket = aws_s3_bucket.c.id
  rule {
    default_retention {
      mode = "GOVERNANCE"
      days = var.revision
    }
  }
}

resource "aws_s3_bucket_replication_configuration" "c" {
  bucket = aws_s3_bucket.c.id
  role   = aws_iam_role.c.arn
  rule {
    id       = "all"
    priority = 1
    filter {}
    delete_marker_replication {
      status = "Disabled"
    }
    status = "Enabled"
    destination {
      bucket = "arn:aws:s3:::access-logs"
    }
  }
}

resource "aws_s3_bucket_inventory" "c" {
  bucket                   = aws_s3_bucket.c.id
  name                     = "c"
  included_object_versions = "All"
  schedule {
    frequency = "Daily"
  }
  destination {
    bucket {
      format     = "CSV"
      bucket_arn = "arn:aws:s3:::access-logs"
    }
  }
}

resource "aws_s3_bucket_ownership_controls" "c" {
  bucket = aws_s3_bucket.c.id
  rule {
    object_ownership = "BucketOwnerPreferred"
  }
}

resource "aws_s3_bucket_server_side_encryption_configuration" "c" {
  bucket = aws_s3_bucket.c.id
  rule {
    apply_server_side_encryption_by_default {
      sse_algorithm = "aws:kms"
    }
  }
}

resource "aws_s3_bucket_public_access_block" "c" {
  bucket            = aws_s3_bucket.c.id
  block_public_acls = true
}

resource "aws_s3_object" "c" {
  bucket  = "access-logs"
  key     = "notice"
  content = "revision ${var.revision}"
}

resource "aws_s3_account_public_access_block" "c" {
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "aws_iam_account_password_policy" "c" {
  minimum_password_length = 15 + var.revision
}
