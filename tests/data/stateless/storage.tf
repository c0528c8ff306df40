# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_s3_bucket" "b" {
  bucket_prefix = "lab-"
}

resource "aws_s3_bucket_acl" "b" {
  bucket = aws_s3_bucket.b.id
  acl    = "log-delivery-write"
}

resource "aws_s3_bucket_logging" "b" {
  bucket        = aws_s3_bucket_acl.b.bucket
  target_bucket = "access-logs"
  target_prefix = "logs/"
}

resource "aws_s3_bucket_accelerate_configuration" "b" {
  bucket = aws_s3_bucket.b.id
  status = "Enabled"
}

resource "aws_efs_file_system" "b" {}

resource "aws_efs_file_system_policy" "b" {
  file_system_id = aws_efs_file_system.b.id
  policy         = local.resource_policy
}

resource "aws_efs_backup_policy" "b" {
  file_system_id = aws_efs_file_system.b.id
  backup_policy {
    status = "ENABLED"
  }
}

resource "aws_db_subnet_group" "b" {
  subnet_ids = aws_subnet.b[*].id
}

resource "aws_db_parameter_group" "b" {
  family = "postgres16"
}

resource "aws_rds_cluster_parameter_group" "b" {
  family = "aurora-postgresql16"
}

resource "aws_db_instance" "b" {
  identifier_prefix           = "lab-"
  engine                      = "postgres"
  instance_class              = "db.t3.micro"
  allocated_storage           = 20
  username                    = "lab"
  manage_master_user_password = true
  skip_final_snapshot         = true
  db_subnet_group_name        = aws_db_subnet_group.b.name
}

resource "aws_redshift_subnet_group" "b" {
  name       = "b"
  subnet_ids = aws_subnet.b[*].id
}

resource "aws_s3_bucket_policy" "a" {
  bucket = aws_s3_bucket.a.id
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Principal = local.account, Action = "s3:*", Resource = "${aws_s3_bucket.a.arn}/*" }] })
}

resource "aws_s3_bucket_public_access_block" "a" {
  bucket                  = aws_s3_bucket.a.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "aws_s3_bucket_ownership_controls" "a" {
  bucket = aws_s3_bucket.a.id
  rule {
    object_ownership = "BucketOwnerEnforced"
  }
}

resource "aws_s3_bucket_website_configuration" "a" {
  bucket = aws_s3_bucket.a.id
  index_document {
    suffix = "index.html"
  }
}

resource "aws_s3_bucket_notification" "a" {
  bucket = aws_s3_bucket.a.id
  queue {
    queue_arn = aws_sqs_queue.dead.arn
    events    = ["s3:ObjectCreated:*"]
  }
}

resource "aws_s3_bucket_lifecycle_configuration" "a" {
  bucket = aws_s3_bucket.a.id
  rule {
    id     = "old"
    status = "Enabled"
    filter {
      prefix = "old/"
    }
    expiration {
      days = 30
    }
  }
}
