# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

locals {
  zone_given  = var.availability_zone != null && var.availability_zone != ""
  from_subnet = !local.zone_given && var.subnet_id != null
  zone        = local.zone_given ? var.availability_zone : one(data.aws_subnet.this[*].availability_zone)

  restored = var.snapshot_name != null && var.snapshot_name != ""

  # EC2 has a default for gp3 but demands a number for io1, io2 and io2a.
  provisioned = contains(["io1", "io2", "io2a"], var.volume_type)
  iops        = var.iops == null && local.provisioned ? min(max(50 * var.size, 100), 3000) : var.iops

  backup_tags = var.backup == null ? {} : { csis_backup = "${var.backup.role}/${var.name}" }
  project_tag = { for key, value in var.tags : key => value if key == "csis_config" }
}

data "aws_subnet" "this" {
  count = local.from_subnet ? 1 : 0

  id = var.subnet_id
}

data "aws_ebs_snapshot" "restored" {
  count = local.restored ? 1 : 0

  most_recent = true
  owners      = ["self"]

  filter {
    name   = "tag:Name"
    values = [var.snapshot_name]
  }
}

resource "aws_ebs_volume" "this" {
  availability_zone = local.zone
  size              = var.size
  type              = var.volume_type
  iops              = local.iops
  throughput        = var.throughput
  encrypted         = var.encrypted
  snapshot_id       = local.restored ? one(data.aws_ebs_snapshot.restored[*].id) : var.snapshot_id
  tags              = merge({ Name = var.name }, var.tags, local.backup_tags)

  lifecycle {
    # Where the content came from is history: a newer snapshot of that name must not replace a volume in use.
    ignore_changes = [snapshot_id]

    precondition {
      condition     = local.zone_given || local.from_subnet
      error_message = "Storage '${var.name}' has no place: give availability_zone, or subnet_id to take the zone from."
    }
  }
}

data "aws_caller_identity" "current" {
  count = var.backup == null ? 0 : 1
}

data "aws_partition" "current" {
  count = var.backup == null ? 0 : 1
}

resource "aws_dlm_lifecycle_policy" "this" {
  count = var.backup == null ? 0 : 1

  description        = "Backups of ${replace(var.name, "/[^0-9A-Za-z_-]/", "_")}"
  execution_role_arn = "arn:${data.aws_partition.current[0].partition}:iam::${data.aws_caller_identity.current[0].account_id}:role/${var.backup.role}"
  tags               = local.project_tag

  policy_details {
    resource_types = ["VOLUME"]
    target_tags    = local.backup_tags

    schedule {
      # Snapshots that were taken under another name would never expire.
      name        = "csis"
      tags_to_add = merge(var.backup_tags, local.project_tag, { Name = "csis-${var.name}-backup", csis_storage = var.name })

      create_rule {
        cron_expression = var.backup_cron
        interval        = var.backup_cron == null ? var.backup.every_hours : null
        interval_unit   = var.backup_cron == null ? "HOURS" : null
        times           = var.backup_cron == null ? ["03:00"] : []
      }

      retain_rule {
        interval      = var.backup.keep_days
        interval_unit = "DAYS"
      }
    }
  }
}
