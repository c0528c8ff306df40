# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_iam_group" "r" {
  name = "staff"
}

resource "aws_iam_user" "r" {
  count = 2
  name  = "member-${count.index}"
}

resource "aws_iam_policy" "r" {
  policy = local.read_policy
}

resource "aws_iam_group_policy" "r" {
  group  = aws_iam_group.r.name
  policy = local.read_policy
}

resource "aws_iam_group_policy_attachment" "r" {
  group      = aws_iam_group.r.name
  policy_arn = aws_iam_policy.r.arn
}

resource "aws_iam_group_membership" "r" {
  name  = "staff"
  group = aws_iam_group.r.name
  users = [aws_iam_user.r[0].name]
}

resource "aws_iam_group" "guests" {
  name = "guests"
}

resource "aws_iam_user_group_membership" "r" {
  user   = aws_iam_user.r[1].name
  groups = [aws_iam_group.guests.name]
}

resource "aws_iam_user_login_profile" "r" {
  user = aws_iam_user.r[0].name
}

resource "aws_iam_user_ssh_key" "r" {
  username   = aws_iam_user.r[0].name
  encoding   = "SSH"
  public_key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB"
}

resource "aws_iam_account_alias" "r" {
  account_alias = "lab"
}

resource "aws_lambda_layer_version" "r" {
  layer_name = "r"
  filename   = "function.zip"
}

resource "aws_ecs_task_definition" "r" {
  family                = "r"
  container_definitions = jsonencode([{ name = "app", image = "app", memory = 128 }])
}

resource "aws_appautoscaling_target" "r" {
  service_namespace  = "dynamodb"
  resource_id        = "table/r"
  scalable_dimension = "dynamodb:table:ReadCapacityUnits"
  min_capacity       = 1
  max_capacity       = 2
}

resource "aws_appautoscaling_policy" "r" {
  name               = "r"
  service_namespace  = "dynamodb"
  resource_id        = aws_appautoscaling_target.r.resource_id
  scalable_dimension = "dynamodb:table:ReadCapacityUnits"
  policy_type        = "TargetTrackingScaling"
  target_tracking_scaling_policy_configuration {
    target_value = 70
    predefined_metric_specification {
      predefined_metric_type = "DynamoDBReadCapacityUtilization"
    }
  }
}

resource "aws_cloudwatch_dashboard" "r" {
  dashboard_name = "r"
  dashboard_body = jsonencode({ widgets = [], start = "-PT${var.revision}H" })
}

resource "aws_spot_instance_request" "r" {
  ami           = "ami-0aaa0001"
  instance_type = "t3.micro"
}

resource "aws_api_gateway_rest_api" "recorded" {
  name = "recorded"
  body = jsonencode({
    openapi = "3.0.1"
    info    = { title = "recorded", version = "1" }
    paths = { "/orders" = { get = {
      responses                       = { "200" = { description = "orders" } }
      x-amazon-apigateway-integration = { type = "HTTP_PROXY", httpMethod = "GET", uri = "https://example.org" }
    } } }
  })
}

resource "aws_api_gateway_deployment" "recorded" {
  rest_api_id = aws_api_gateway_rest_api.recorded.id
  triggers    = { body = sha1(aws_api_gateway_rest_api.recorded.body) }
}

resource "aws_api_gateway_stage" "recorded" {
  rest_api_id   = aws_api_gateway_rest_api.recorded.id
  deployment_id = aws_api_gateway_deployment.recorded.id
  stage_name    = "live"
}
