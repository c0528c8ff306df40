# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_vpc" "b" {
  cidr_block = "10.30.0.0/16"
}

resource "aws_subnet" "b" {
  count             = 2
  vpc_id            = aws_vpc.b.id
  cidr_block        = "10.30.${count.index}.0/24"
  availability_zone = "us-east-2${["a", "b"][count.index]}"
}

resource "aws_route_table" "b" {
  vpc_id = aws_vpc.b.id
}

resource "aws_security_group" "b" {
  name_prefix = "lab-"
  vpc_id      = aws_vpc.b.id
}

resource "aws_vpc_security_group_egress_rule" "b" {
  security_group_id = aws_security_group.b.id
  ip_protocol       = "-1"
  cidr_ipv4         = "10.0.0.0/8"
}

resource "aws_default_security_group" "b" {
  vpc_id = aws_vpc.b.id
}

resource "aws_default_route_table" "b" {
  default_route_table_id = aws_vpc.b.default_route_table_id
}

resource "aws_default_network_acl" "b" {
  default_network_acl_id = aws_vpc.b.default_network_acl_id
  lifecycle {
    ignore_changes = [subnet_ids]
  }
}

resource "aws_network_acl" "b" {
  vpc_id = aws_vpc.b.id
}

resource "aws_network_acl_rule" "b" {
  network_acl_id = aws_network_acl.b.id
  rule_number    = 100
  protocol       = "tcp"
  rule_action    = "allow"
  cidr_block     = "10.0.0.0/8"
  from_port      = 443
  to_port        = 443
}

resource "aws_vpc_dhcp_options" "b" {
  domain_name         = "lab.internal"
  domain_name_servers = ["10.30.0.2"]
}

resource "aws_vpc_dhcp_options_association" "b" {
  vpc_id          = aws_vpc.b.id
  dhcp_options_id = aws_vpc_dhcp_options.b.id
}

resource "aws_vpc_ipv4_cidr_block_association" "b" {
  vpc_id     = aws_vpc.b.id
  cidr_block = "10.31.0.0/16"
}

resource "aws_egress_only_internet_gateway" "b" {
  vpc_id = aws_vpc.b.id
}

resource "aws_customer_gateway" "b" {
  bgp_asn    = 65000
  ip_address = "192.0.2.1"
  type       = "ipsec.1"
}

resource "aws_vpn_gateway" "b" {}

resource "aws_vpn_gateway_attachment" "b" {
  vpc_id         = aws_vpc.b.id
  vpn_gateway_id = aws_vpn_gateway.b.id
}

resource "aws_flow_log" "b" {
  vpc_id               = aws_vpc.b.id
  traffic_type         = "ALL"
  log_destination_type = "s3"
  log_destination      = aws_s3_bucket.b.arn
}

resource "aws_ec2_managed_prefix_list" "b" {
  name           = "offices"
  address_family = "IPv4"
  max_entries    = 2
}

resource "aws_ec2_transit_gateway" "b" {}

resource "aws_ec2_transit_gateway_route_table" "b" {
  transit_gateway_id = aws_ec2_transit_gateway.b.id
}

resource "aws_vpc_peering_connection" "b" {
  vpc_id      = aws_vpc.b.id
  peer_vpc_id = aws_vpc.a.id
  auto_accept = true
}

resource "aws_route53_zone" "b" {
  name = "lab.example"
}

resource "aws_route53_record" "b" {
  zone_id = aws_route53_zone.b.zone_id
  name    = "www"
  type    = "A"
  ttl     = 60
  records = ["192.0.2.1"]
}

resource "aws_route53_health_check" "b" {
  type              = "HTTP"
  fqdn              = "www.lab.example"
  port              = 80
  failure_threshold = 3
  request_interval  = 30
}

resource "aws_acm_certificate" "b" {
  domain_name       = "www.lab.example"
  validation_method = "DNS"
}

resource "aws_lb" "b" {
  name_prefix     = "lab-"
  internal        = true
  subnets         = aws_subnet.b[*].id
  security_groups = [aws_security_group.b.id]
}

resource "aws_lb_target_group" "b" {
  name_prefix = "lab-"
  port        = 80
  protocol    = "HTTP"
  vpc_id      = aws_vpc.b.id
}

resource "aws_lb_target_group_attachment" "b" {
  target_group_arn = aws_lb_target_group.b.arn
  target_id        = aws_instance.b.id
  port             = 80
}

resource "aws_lb_listener" "b" {
  load_balancer_arn = aws_lb.b.arn
  port              = 80
  protocol          = "HTTP"
  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.b.arn
  }
}

resource "aws_lb_listener_rule" "b" {
  listener_arn = aws_lb_listener.b.arn
  priority     = 10
  action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.b.arn
  }
  condition {
    path_pattern {
      values = ["/api"]
    }
  }
}
