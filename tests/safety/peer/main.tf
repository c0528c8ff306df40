# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# The README's project as one plain root module, for bench_peer.py. It has the resources that a run creates, and the default settings.

terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 5.0, < 7.0"
    }
  }

  backend "s3" {
    bucket       = "peer-state"
    key          = "lab.tfstate"
    region       = "us-east-2"
    encrypt      = true
    use_lockfile = true
  }
}

provider "aws" {
  region              = "us-east-2"
  allowed_account_ids = ["123456789012"]
}

variable "ami" {
  type = string
}

variable "data_size" {
  type = number
}

variable "users" {
  type = map(object({ uid = number, key = string }))
}

variable "instances" {
  type = map(object({ type = string, users = list(string), tags = map(string) }))
}

variable "program_parts" {
  type = number
}

locals {
  zone    = "us-east-2a"
  volumes = merge({ data = var.data_size }, { for name in keys(var.instances) : "${name}-home" => 20 })
  attachments = merge(
    { data = { instance = "gpu", device = "/dev/xvdg" } },
    { for name in keys(var.instances) : "${name}-home" => { instance = name, device = "/dev/xvdf" } },
  )
}

data "aws_subnet" "default" {
  default_for_az    = true
  availability_zone = local.zone
}

data "aws_vpc" "default" {
  id = data.aws_subnet.default.vpc_id
}

resource "aws_ebs_volume" "this" {
  for_each = local.volumes

  availability_zone = local.zone
  size              = each.value
  type              = "gp3"
  encrypted         = true
  tags              = { Name = each.key, backup = each.key }
}

resource "aws_dlm_lifecycle_policy" "this" {
  for_each = local.volumes

  description        = "Backups of ${each.key}"
  execution_role_arn = "arn:aws:iam::123456789012:role/peer"

  policy_details {
    resource_types = ["VOLUME"]
    target_tags    = { backup = each.key }

    schedule {
      name = "daily"

      create_rule {
        interval      = 24
        interval_unit = "HOURS"
        times         = ["03:00"]
      }

      retain_rule {
        interval      = 14
        interval_unit = "DAYS"
      }
    }
  }
}

resource "aws_efs_file_system" "shared" {
  encrypted = true
  tags      = { Name = "shared" }
}

resource "aws_efs_access_point" "shared" {
  file_system_id = aws_efs_file_system.shared.id

  root_directory {
    path = "/team"

    creation_info {
      owner_uid   = 0
      owner_gid   = 5001
      permissions = "2770"
    }
  }
}

resource "aws_security_group" "shared" {
  name_prefix = "shared-"
  vpc_id      = data.aws_subnet.default.vpc_id

  ingress {
    from_port = 2049
    to_port   = 2049
    protocol  = "tcp"
    self      = true
  }
}

resource "aws_efs_mount_target" "shared" {
  file_system_id  = aws_efs_file_system.shared.id
  subnet_id       = data.aws_subnet.default.id
  security_groups = [aws_security_group.shared.id]
}

resource "aws_security_group" "instances" {
  name_prefix = "instances-"
  vpc_id      = data.aws_vpc.default.id

  ingress {
    from_port   = 22
    to_port     = 22
    protocol    = "tcp"
    cidr_blocks = [data.aws_vpc.default.cidr_block]
  }

  egress {
    from_port   = 0
    to_port     = 0
    protocol    = "-1"
    cidr_blocks = ["0.0.0.0/0"]
  }
}

resource "aws_ssm_parameter" "program" {
  count = var.program_parts

  name  = "/peer/program/${count.index}"
  type  = "String"
  value = "part ${count.index}"
}

resource "aws_instance" "this" {
  for_each = var.instances

  ami                         = var.ami
  instance_type               = each.value.type
  subnet_id                   = data.aws_subnet.default.id
  associate_public_ip_address = true
  vpc_security_group_ids      = [aws_security_group.instances.id, aws_security_group.shared.id]
  iam_instance_profile        = "peer"
  user_data                   = "#!/bin/sh\n"
  tags                        = merge({ Name = each.key, users = join(":", each.value.users) }, each.value.tags)

  root_block_device {
    encrypted = true
  }

  metadata_options {
    http_endpoint = "enabled"
    http_tokens   = "required"
  }
}

resource "aws_volume_attachment" "this" {
  for_each = local.attachments

  device_name = each.value.device
  volume_id   = aws_ebs_volume.this[each.key].id
  instance_id = aws_instance.this[each.value.instance].id
}

resource "aws_ssm_parameter" "accounts" {
  for_each = var.instances

  name  = "/peer/accounts/${aws_instance.this[each.key].id}"
  type  = "String"
  value = join("\n", [for name in each.value.users : "${name} ${var.users[name].uid} ${var.users[name].key}"])
}
