# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_default_vpc" "c" {}

resource "aws_default_subnet" "c" {
  availability_zone = "us-east-2a"
}

resource "aws_route_table" "c" {
  vpc_id = aws_vpc.c.id
}

resource "aws_vpc_endpoint" "gateway" {
  vpc_id       = aws_vpc.c.id
  service_name = "com.amazonaws.us-east-2.s3"
}

resource "aws_vpc_endpoint_route_table_association" "c" {
  vpc_endpoint_id = aws_vpc_endpoint.gateway.id
  route_table_id  = aws_route_table.c.id
}

resource "aws_vpc_endpoint" "interface" {
  vpc_id            = aws_vpc.c.id
  service_name      = "com.amazonaws.us-east-2.ssm"
  vpc_endpoint_type = "Interface"
}

resource "aws_vpc_endpoint_subnet_association" "c" {
  vpc_endpoint_id = aws_vpc_endpoint.interface.id
  subnet_id       = aws_subnet.c[0].id
}

resource "aws_ec2_managed_prefix_list" "c" {
  name           = "partners"
  address_family = "IPv4"
  max_entries    = 2
}

resource "aws_ec2_managed_prefix_list_entry" "c" {
  prefix_list_id = aws_ec2_managed_prefix_list.c.id
  cidr           = "192.0.2.0/24"
}

resource "aws_ec2_tag" "c" {
  resource_id = aws_default_vpc.c.default_security_group_id
  key         = "Revision"
  value       = var.revision
}

resource "aws_ec2_transit_gateway" "c" {
  default_route_table_association = "disable"
  default_route_table_propagation = "disable"
}

resource "aws_ec2_transit_gateway_vpc_attachment" "c" {
  transit_gateway_id = aws_ec2_transit_gateway.c.id
  vpc_id             = aws_vpc.c.id
  subnet_ids         = aws_subnet.c[*].id
}

resource "aws_customer_gateway" "c" {
  bgp_asn    = 65001
  ip_address = "192.0.2.2"
  type       = "ipsec.1"
}

resource "aws_vpn_gateway" "c" {
  vpc_id = aws_vpc.c.id
}

resource "aws_vpn_connection" "c" {
  customer_gateway_id = aws_customer_gateway.c.id
  vpn_gateway_id      = aws_vpn_gateway.c.id
  type                = "ipsec.1"
}

resource "aws_route53_zone" "c" {
  name = "private.example"
  vpc {
    vpc_id = aws_vpc.c.id
  }
  lifecycle {
    ignore_changes = [vpc]
  }
}

resource "aws_route53_zone_association" "c" {
  zone_id = aws_route53_zone.c.id
  vpc_id  = aws_default_vpc.c.id
}
