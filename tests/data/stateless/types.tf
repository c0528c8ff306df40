# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# One of each type that can be known again without a state, as far as the sandbox has it.

resource "aws_vpc" "a" {
  cidr_block = "10.20.0.0/16"
}

resource "aws_subnet" "a" {
  count = 2

  vpc_id            = aws_vpc.a.id
  cidr_block        = "10.20.${count.index}.0/24"
  availability_zone = "us-east-2${["a", "b"][count.index]}"
}

resource "aws_internet_gateway" "a" {
  vpc_id = aws_vpc.a.id
}

resource "aws_route_table" "a" {
  vpc_id = aws_vpc.a.id
}

resource "aws_route" "out" {
  route_table_id         = aws_route_table.a.id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.a.id
}

resource "aws_route_table_association" "a" {
  subnet_id      = aws_subnet.a[0].id
  route_table_id = aws_route_table.a.id
}

resource "aws_eip" "a" {
  domain = "vpc"
}

resource "aws_nat_gateway" "a" {
  allocation_id = aws_eip.a.id
  subnet_id     = aws_subnet.a[0].id
}

resource "aws_vpc_endpoint" "s3" {
  vpc_id       = aws_vpc.a.id
  service_name = "com.amazonaws.us-east-2.s3"
}

resource "aws_network_interface" "a" {
  subnet_id = aws_subnet.a[0].id
}

resource "aws_security_group" "a" {
  name   = "types-a"
  vpc_id = aws_vpc.a.id
}

resource "aws_vpc_security_group_ingress_rule" "ssh" {
  security_group_id = aws_security_group.a.id
  cidr_ipv4         = "10.0.0.0/8"
  from_port         = 22
  to_port           = 22
  ip_protocol       = "tcp"
}

resource "aws_security_group" "nfs" {
  name   = "types-b"
  vpc_id = aws_vpc.a.id
}

resource "aws_security_group_rule" "nfs" {
  security_group_id = aws_security_group.nfs.id
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 2049
  to_port           = 2049
  cidr_blocks       = ["10.0.0.0/8"]
}

resource "aws_ebs_volume" "a" {
  availability_zone = "us-east-2a"
  size              = 1
}

resource "aws_ebs_snapshot" "a" {
  volume_id = aws_ebs_volume.a.id
}

resource "aws_efs_file_system" "a" {
  encrypted = true
}

resource "aws_efs_access_point" "a" {
  file_system_id = aws_efs_file_system.a.id
}

resource "aws_efs_mount_target" "a" {
  file_system_id  = aws_efs_file_system.a.id
  subnet_id       = aws_subnet.a[0].id
  security_groups = [aws_security_group.nfs.id]
}

resource "aws_dynamodb_table" "a" {
  name         = "types-a"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"

  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_cloudwatch_log_group" "a" {
  name              = "/types/a"
  retention_in_days = 7
}

resource "aws_iam_role" "a" {
  name = "types-a"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy" "a" {
  name = "inline"
  role = aws_iam_role.a.name
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "s3:ListAllMyBuckets", Resource = "*" }]
  })
}

resource "aws_iam_instance_profile" "a" {
  name = "types-a"
  role = aws_iam_role.a.name
}

resource "aws_s3_bucket" "a" {
  bucket = "types-a-of-tests"
}

resource "aws_s3_bucket_versioning" "a" {
  bucket = aws_s3_bucket.a.id

  versioning_configuration {
    status = "Enabled"
  }
}

resource "aws_s3_bucket_server_side_encryption_configuration" "a" {
  bucket = aws_s3_bucket.a.id

  rule {
    apply_server_side_encryption_by_default {
      sse_algorithm = "AES256"
    }
  }
}

resource "aws_s3_bucket_cors_configuration" "a" {
  bucket = aws_s3_bucket.a.id

  cors_rule {
    allowed_methods = ["GET"]
    allowed_origins = ["https://example.org"]
  }
}
