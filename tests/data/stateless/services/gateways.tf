# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_api_gateway_rest_api" "d" {
  name        = "d"
  description = "orders"
  endpoint_configuration {
    types = ["REGIONAL"]
  }
}

resource "aws_api_gateway_resource" "d" {
  rest_api_id = aws_api_gateway_rest_api.d.id
  parent_id   = aws_api_gateway_rest_api.d.root_resource_id
  path_part   = "{proxy+}"
}

resource "aws_api_gateway_authorizer" "d" {
  rest_api_id   = aws_api_gateway_rest_api.d.id
  name          = "users"
  type          = "COGNITO_USER_POOLS"
  provider_arns = ["arn:aws:cognito-idp:us-east-2:123456789012:userpool/us-east-2_users"]
}

resource "aws_api_gateway_method" "d" {
  rest_api_id        = aws_api_gateway_rest_api.d.id
  resource_id        = aws_api_gateway_resource.d.id
  http_method        = "GET"
  authorization      = "NONE"
  request_parameters = { "method.request.path.proxy" = true }
}

resource "aws_api_gateway_integration" "d" {
  rest_api_id             = aws_api_gateway_rest_api.d.id
  resource_id             = aws_api_gateway_resource.d.id
  http_method             = aws_api_gateway_method.d.http_method
  type                    = "HTTP"
  integration_http_method = "POST"
  uri                     = "https://example.org/orders"
  connection_type         = "INTERNET"
}

resource "aws_api_gateway_method_response" "d" {
  rest_api_id = aws_api_gateway_rest_api.d.id
  resource_id = aws_api_gateway_resource.d.id
  http_method = aws_api_gateway_method.d.http_method
  status_code = "200"
}

resource "aws_api_gateway_integration_response" "d" {
  rest_api_id = aws_api_gateway_rest_api.d.id
  resource_id = aws_api_gateway_resource.d.id
  http_method = aws_api_gateway_integration.d.http_method
  status_code = aws_api_gateway_method_response.d.status_code
}

resource "aws_api_gateway_api_key" "d" {
  name = "d"
}

resource "aws_api_gateway_usage_plan" "d" {
  name = "d"
  quota_settings {
    limit  = 100
    period = "DAY"
  }
  throttle_settings {
    burst_limit = 5
    rate_limit  = 10
  }
}

resource "aws_api_gateway_usage_plan_key" "d" {
  usage_plan_id = aws_api_gateway_usage_plan.d.id
  key_id        = aws_api_gateway_api_key.d.id
  key_type      = "API_KEY"
}

resource "aws_apigatewayv2_api" "d" {
  name          = "d"
  protocol_type = "HTTP"
}

resource "aws_apigatewayv2_stage" "d" {
  api_id      = aws_apigatewayv2_api.d.id
  name        = "$default"
  auto_deploy = true
  access_log_settings {
    destination_arn = "arn:aws:logs:us-east-2:123456789012:log-group:api"
    format          = "$context.requestId"
  }
  default_route_settings {
    throttling_burst_limit = 5
    throttling_rate_limit  = 10
  }
}

# The ID of a stage is its name, so this one has the same.
resource "aws_apigatewayv2_api" "other" {
  name          = "other"
  protocol_type = "HTTP"
}

resource "aws_apigatewayv2_stage" "other" {
  api_id = aws_apigatewayv2_api.other.id
  name   = "$default"
}

resource "aws_apigatewayv2_authorizer" "d" {
  api_id           = aws_apigatewayv2_api.d.id
  name             = "users"
  authorizer_type  = "JWT"
  identity_sources = ["$request.header.Authorization"]
  jwt_configuration {
    audience = ["web", "mobile"]
    issuer   = "https://example.org"
  }
}

resource "aws_apigatewayv2_integration" "d" {
  api_id             = aws_apigatewayv2_api.d.id
  integration_type   = "HTTP_PROXY"
  integration_method = "GET"
  integration_uri    = "https://example.org/orders"
}

resource "aws_apigatewayv2_route" "d" {
  api_id             = aws_apigatewayv2_api.d.id
  route_key          = "GET /orders/{id}"
  target             = "integrations/${aws_apigatewayv2_integration.d.id}"
  authorization_type = "JWT"
  authorizer_id      = aws_apigatewayv2_authorizer.d.id
}

resource "aws_apigatewayv2_vpc_link" "d" {
  name               = "d"
  security_group_ids = []
  subnet_ids         = [aws_subnet.d.id, aws_subnet.other.id]
}
