# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
data "aws_subnet" "zone" {
  count = var.availability_zone == null ? 1 : 0
  id    = var.subnet_id
}

resource "aws_ebs_volume" "this" {
  availability_zone = coalesce(var.availability_zone, one(data.aws_subnet.zone[*].availability_zone))
  size              = var.size
  type              = var.volume_type
  encrypted         = var.encrypted
  tags              = merge({ Name = var.name }, var.tags)
}

output "volume_id" { value = aws_ebs_volume.this.id }
