# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
resource "aws_route53_zone" "shared" { name = "example.com" }

resource "aws_route53_record" "www" {
  zone_id = aws_route53_zone.shared.zone_id
  name    = "www.example.com"
  type    = "A"
  ttl     = 300
  records = ["192.0.2.1"]
}
