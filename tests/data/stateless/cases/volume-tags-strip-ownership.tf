# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
resource "aws_instance" "box" {
  ami               = "ami-0aaa0001"
  instance_type     = "t3.micro"
  volume_tags       = { Team = "lab" }
  availability_zone = "us-east-2a"
}

resource "aws_ebs_volume" "data" {
  availability_zone = "us-east-2a"
  size              = 1
  tags              = { Team = "lab" }
}

resource "aws_volume_attachment" "data" {
  device_name = "/dev/sdf"
  instance_id = aws_instance.box.id
  volume_id   = aws_ebs_volume.data.id
}
