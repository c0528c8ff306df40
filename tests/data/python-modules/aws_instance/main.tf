# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
resource "aws_instance" "this" {
  ami                    = var.ami_id
  instance_type          = var.instance_type
  subnet_id              = var.subnet_id
  vpc_security_group_ids = var.vpc_security_group_ids
  iam_instance_profile   = var.iam_instance_profile
  user_data              = var.user_data
  tags                   = merge({ Name = var.name }, var.tags)
  lifecycle { ignore_changes = [user_data] }
}

resource "aws_volume_attachment" "this" {
  for_each    = var.ebs_volumes
  instance_id = aws_instance.this.id
  volume_id   = each.value.volume_id
  device_name = each.value.device_name
}
