# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_vpc" "c" {
  cidr_block = "10.40.0.0/16"
}

resource "aws_subnet" "c" {
  count             = 2
  vpc_id            = aws_vpc.c.id
  cidr_block        = "10.40.${count.index}.0/24"
  availability_zone = "us-east-2${["a", "b"][count.index]}"
}

resource "aws_security_group" "c" {
  vpc_id = aws_vpc.c.id
}

resource "aws_acm_certificate" "c" {
  count             = 2
  domain_name       = "c${count.index}.lab.example"
  validation_method = "DNS"
}

resource "aws_acm_certificate_validation" "c" {
  certificate_arn = aws_acm_certificate.c[0].arn
}

resource "aws_alb" "c" {
  internal        = true
  subnets         = aws_subnet.c[*].id
  security_groups = [aws_security_group.c.id]
}

resource "aws_alb_target_group" "c" {
  port     = 80
  protocol = "HTTP"
  vpc_id   = aws_vpc.c.id
}

resource "aws_alb_listener" "c" {
  load_balancer_arn = aws_alb.c.arn
  port              = 443
  protocol          = "HTTPS"
  certificate_arn   = aws_acm_certificate.c[0].arn
  default_action {
    type             = "forward"
    target_group_arn = aws_alb_target_group.c.arn
  }
}

resource "aws_alb_listener_rule" "c" {
  listener_arn = aws_alb_listener.c.arn
  priority     = 10
  action {
    type             = "forward"
    target_group_arn = aws_alb_target_group.c.arn
  }
  condition {
    path_pattern {
      values = ["/api"]
    }
  }
}

resource "aws_lb_listener_certificate" "c" {
  listener_arn    = aws_alb_listener.c.arn
  certificate_arn = aws_acm_certificate.c[1].arn
}

resource "aws_elb" "c" {
  internal        = true
  subnets         = aws_subnet.c[*].id
  security_groups = [aws_security_group.c.id]
  listener {
    instance_port     = 80
    instance_protocol = "http"
    lb_port           = 80
    lb_protocol       = "http"
  }
}

resource "aws_launch_configuration" "c" {
  image_id      = "ami-0aaa0001"
  instance_type = "t3.micro"
  user_data     = "#!/bin/sh\necho ${var.revision}\n"
  lifecycle {
    create_before_destroy = true
  }
}

resource "aws_launch_configuration" "named" {
  name          = "named"
  image_id      = "ami-0aaa0001"
  instance_type = "t3.micro"
}

resource "aws_autoscaling_group" "c" {
  min_size             = 0
  max_size             = var.revision
  vpc_zone_identifier  = aws_subnet.c[*].id
  launch_configuration = aws_launch_configuration.c.name
}

resource "aws_autoscaling_attachment" "c" {
  autoscaling_group_name = aws_autoscaling_group.c.name
  lb_target_group_arn    = aws_alb_target_group.c.arn
}

resource "aws_autoscaling_lifecycle_hook" "c" {
  autoscaling_group_name = aws_autoscaling_group.c.name
  name                   = "drain"
  lifecycle_transition   = "autoscaling:EC2_INSTANCE_TERMINATING"
  heartbeat_timeout      = 60
}

resource "aws_cloudfront_origin_access_control" "c" {
  name                              = "c"
  origin_access_control_origin_type = "s3"
  signing_behavior                  = "always"
  signing_protocol                  = "sigv4"
}

resource "aws_cloudfront_distribution" "c" {
  enabled             = false
  wait_for_deployment = false
  origin {
    domain_name = "files.s3.amazonaws.com"
    origin_id   = "files"
  }
  default_cache_behavior {
    allowed_methods        = ["GET", "HEAD"]
    cached_methods         = ["GET", "HEAD"]
    target_origin_id       = "files"
    viewer_protocol_policy = "https-only"
    forwarded_values {
      query_string = false
      cookies {
        forward = "none"
      }
    }
  }
  restrictions {
    geo_restriction {
      restriction_type = "none"
    }
  }
  viewer_certificate {
    cloudfront_default_certificate = true
    ssl_support_method             = "sni-only"
  }
}
