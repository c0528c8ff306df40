# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
variable "edited" { default = false }

resource "aws_vpc" "main" { cidr_block = "10.9.0.0/16" }

resource "aws_security_group_rule" "ssh" {
  security_group_id = aws_vpc.main.default_security_group_id
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 22
  to_port           = 22
  cidr_blocks       = var.edited ? ["10.1.0.0/16"] : ["10.1.0.0/16", "203.0.113.7/32"]
}

resource "aws_lb_target_group" "ip" {
  name        = "narrowed"
  port        = 80
  protocol    = "HTTP"
  target_type = "ip"
  vpc_id      = aws_vpc.main.id
}

resource "aws_lb_target_group_attachment" "ip" {
  for_each         = toset(var.edited ? ["10.9.1.10"] : ["10.9.1.10", "10.9.1.11"])
  target_group_arn = aws_lb_target_group.ip.arn
  target_id        = each.key
  port             = 80
}
