# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

locals {
  adopted        = var.existing_file_system_id != null && var.existing_file_system_id != ""
  file_system_id = local.adopted ? one(data.aws_efs_file_system.adopted[*].id) : one(aws_efs_file_system.this[*].id)

  # One mount target a zone, keyed by the zone: moving one to another subnet of its zone is a replacement that
  # first deletes, as EFS demands.
  subnets       = concat([for id in var.mount_target_subnet_ids : data.aws_subnet.mount_target[id]], data.aws_subnet.default, values(data.aws_subnet.more))
  zone_subnets  = { for subnet in local.subnets : subnet.availability_zone => subnet.id... }
  mount_targets = { for zone, ids in local.zone_subnets : zone => ids[0] }
  reachable     = length(local.subnets) > 0
}

data "aws_efs_file_system" "adopted" {
  count = local.adopted ? 1 : 0

  file_system_id = var.existing_file_system_id
}

resource "aws_efs_file_system" "this" {
  count = local.adopted ? 0 : 1

  performance_mode = var.performance_mode
  throughput_mode  = coalesce(var.throughput_mode, var.transition_to_archive == null ? "bursting" : "elastic")
  encrypted        = var.encrypted
  tags             = merge({ Name = var.name }, var.tags)

  dynamic "lifecycle_policy" {
    for_each = var.transition_to_ia == null ? [] : [var.transition_to_ia]

    content {
      transition_to_ia = lifecycle_policy.value
    }
  }

  dynamic "lifecycle_policy" {
    for_each = var.transition_to_archive == null ? [] : [var.transition_to_archive]

    content {
      transition_to_archive = lifecycle_policy.value
    }
  }

  lifecycle {
    precondition {
      condition     = var.transition_to_archive == null || var.performance_mode == "generalPurpose"
      error_message = "Storage '${var.name}': an archive needs performance_mode generalPurpose."
    }
  }
}

# A group's access point confines clients to the group's directory. Users keep their own IDs, so file permissions apply.
resource "aws_efs_access_point" "this" {
  for_each = var.access_points

  file_system_id = local.file_system_id
  tags           = merge(var.tags, { Name = "${var.name}-${each.key}", "csis:group" = each.key })

  root_directory {
    path = each.value.path

    creation_info {
      owner_uid   = 0
      owner_gid   = each.value.gid
      permissions = each.value.permissions
    }
  }

  lifecycle {
    # Earlier versions forced uid 0. Removing that would replace the access point under its clients.
    ignore_changes = [posix_user]
  }
}

# 65534 is nobody: what others may not read, this access point does not show.
resource "aws_efs_access_point" "public_read" {
  count = var.public_read ? 1 : 0

  file_system_id = local.file_system_id
  tags           = merge(var.tags, { Name = "${var.name}-public-read" })

  posix_user {
    uid = 65534
    gid = 65534
  }

  root_directory {
    path = "/"
  }
}

data "aws_iam_role" "client" {
  for_each = var.access_point_roles

  name = each.value
}

# Once a file system has a policy, EFS denies every client that neither it nor the client's own IAM policy allows.
resource "aws_efs_file_system_policy" "this" {
  count = var.require_access_points ? 1 : 0

  file_system_id = local.file_system_id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [for point in concat(
      [for group, point in aws_efs_access_point.this : {
        arn         = point.arn
        file_system = point.file_system_arn
        principal   = contains(keys(var.access_point_roles), group) ? data.aws_iam_role.client[group].arn : "*"
        actions     = ["ClientMount", "ClientWrite", "ClientRootAccess"]
      }],
      [for point in aws_efs_access_point.public_read : { arn = point.arn, file_system = point.file_system_arn, principal = "*", actions = ["ClientMount"] }]
      ) : {
      Effect    = "Allow"
      Principal = { AWS = point.principal }
      Action    = formatlist("elasticfilesystem:%s", point.actions)
      Resource  = point.file_system
      Condition = {
        Bool         = { "aws:SecureTransport" = "true", "elasticfilesystem:AccessedViaMountTarget" = "true" }
        StringEquals = { "elasticfilesystem:AccessPointArn" = point.arn }
      }
    }]
  })
}

data "aws_subnet" "mount_target" {
  for_each = toset(var.mount_target_subnet_ids)

  id = each.value
}

data "aws_subnet" "default" {
  count = var.default_subnet_zone == null ? 0 : 1

  default_for_az    = true
  availability_zone = var.default_subnet_zone
}

data "aws_subnet" "more" {
  for_each = toset(var.more_default_subnet_zones)

  default_for_az    = true
  availability_zone = each.key
}

resource "aws_security_group" "mount_target" {
  count = local.reachable ? 1 : 0

  name_prefix = "csis-efs-${var.name}-"
  description = "NFS to the mount targets of ${var.name}"
  vpc_id      = var.vpc_id != null ? var.vpc_id : local.subnets[0].vpc_id
  tags        = merge({ Name = "${var.name}-mount-target" }, { for key, value in var.tags : key => value if key != "Name" })

  ingress {
    description     = "NFS from the clients"
    from_port       = 2049
    to_port         = 2049
    protocol        = "tcp"
    security_groups = var.client_security_group_ids
    self            = var.admit_own_group
  }

  lifecycle {
    create_before_destroy = true

    precondition {
      condition     = var.admit_own_group || length(var.client_security_group_ids) > 0
      error_message = "Storage '${var.name}': mount targets need client_security_group_ids, else nothing can reach them."
    }
  }
}

resource "aws_efs_mount_target" "this" {
  for_each = local.mount_targets

  file_system_id  = local.file_system_id
  subnet_id       = each.value
  security_groups = aws_security_group.mount_target[*].id
}

resource "aws_efs_backup_policy" "this" {
  count = var.backup ? 1 : 0

  file_system_id = local.file_system_id

  backup_policy {
    status = "ENABLED"
  }
}
