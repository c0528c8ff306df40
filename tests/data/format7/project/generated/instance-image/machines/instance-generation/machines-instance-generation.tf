# Terraform configuration for instances, by cs-image-system (machines)
terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 5.0, < 7.0"
    }
  }

  backend "s3" {}
}
provider "aws" {
  region              = "us-east-2"
  allowed_account_ids = ["123456789012"]
  max_retries         = 10
  alias               = "machines"
}
variable "room_ami_id" {
  type    = string
  default = ""
}
variable "sft_enrollment_token" {
  type        = string
  default     = ""
  description = "Identity enrollment token handed to instances at launch (TF_VAR_...); empty = no enrollment"
  sensitive   = true
}
data "terraform_remote_state" "disks" {
  backend = "s3"

  config = {
    bucket = "machine-learning-course-123456789012-us-east-2-state5e7d5e"
    key    = "machine-learning-course-/disks.tfstate"
    region = "us-east-2"
  }
}
data "terraform_remote_state" "efs" {
  backend = "s3"

  config = {
    bucket = "machine-learning-course-123456789012-us-east-2-state5e7d5e"
    key    = "machine-learning-course-/efs.tfstate"
    region = "us-east-2"
  }
}
data "terraform_remote_state" "s3" {
  backend = "s3"

  config = {
    bucket = "machine-learning-course-123456789012-us-east-2-state5e7d5e"
    key    = "machine-learning-course-/s3.tfstate"
    region = "us-east-2"
  }
}
data "aws_subnet" "csis_instances" {
  provider          = aws.machines
  default_for_az    = true
  availability_zone = "us-east-2a"
}
data "aws_vpc" "csis_instances" {
  provider = aws.machines
  id       = data.aws_subnet.csis_instances.vpc_id
}
resource "aws_security_group" "csis_instances" {
  provider    = aws.machines
  name_prefix = "csis-instances-"
  description = "cs-image-system instances: SSH from the session relay; all egress"
  vpc_id      = data.aws_vpc.csis_instances.id
  ingress {
    from_port   = 22
    to_port     = 22
    protocol    = "tcp"
    cidr_blocks = [data.aws_vpc.csis_instances.cidr_block]
  }
  egress {
    from_port   = 0
    to_port     = 0
    protocol    = "-1"
    cidr_blocks = ["0.0.0.0/0"]
  }
  tags = { Name = "csis-instances", csis_config = "machine-learning-course-2026" }
  # A security group cannot be deleted while it is attached,
  # so a replacement is created and attached to the instances
  # before the old one is deleted.
  lifecycle {
    create_before_destroy = true
  }
}
