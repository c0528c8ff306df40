# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
locals {
  id = coalesce(var.existing_file_system_id, one(aws_efs_file_system.this[*].id))
}

resource "aws_efs_file_system" "this" {
  count     = var.existing_file_system_id == null ? 1 : 0
  encrypted = var.encrypted
  tags      = merge({ Name = var.name }, var.tags)
}

resource "aws_efs_access_point" "group" {
  for_each       = var.access_points
  file_system_id = local.id
  tags           = { Name = "${var.name}-${each.key}" }
  root_directory { path = each.value.path }
}

resource "aws_security_group" "mount_targets" {
  count  = min(1, length(var.mount_target_subnet_ids))
  vpc_id = var.vpc_id
}

resource "aws_security_group_rule" "mount_target_nfs" {
  count                    = length(var.client_security_group_ids)
  security_group_id        = aws_security_group.mount_targets[0].id
  source_security_group_id = var.client_security_group_ids[count.index]
  type                     = "ingress"
  protocol                 = "tcp"
  from_port                = 2049
  to_port                  = 2049
}

resource "aws_efs_mount_target" "this" {
  count           = length(var.mount_target_subnet_ids)
  file_system_id  = local.id
  subnet_id       = var.mount_target_subnet_ids[count.index]
  security_groups = aws_security_group.mount_targets[*].id
}

output "file_system_id" { value = local.id }
output "access_point_ids" { value = { for group, point in aws_efs_access_point.group : group => point.id } }
