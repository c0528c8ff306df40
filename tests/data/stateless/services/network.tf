# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

resource "aws_vpc" "d" {
  cidr_block = "10.4.0.0/16"
}

resource "aws_subnet" "d" {
  vpc_id            = aws_vpc.d.id
  cidr_block        = "10.4.1.0/24"
  availability_zone = "us-east-2a"
}

resource "aws_subnet" "other" {
  vpc_id            = aws_vpc.d.id
  cidr_block        = "10.4.2.0/24"
  availability_zone = "us-east-2b"
}
