# Terraform configuration for instances, by cs-image-system (machines-oregon)
terraform {
  required_providers {
    aws = {
      source = "hashicorp/aws"
    }
  }

  backend "local" {}
}
provider "aws" {
  region      = "us-west-2"
  profile     = "complete"
  max_retries = 10
  alias       = "machines_oregon"
}
variable "far_ami_id" {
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
    bucket                  = "complete-example-state"
    key                     = "trees/complete/disks.tfstate"
    region                  = "us-east-2"
    profile                 = "complete"
    allowed_account_ids     = ["123456789012"]
    skip_metadata_api_check = true
    max_retries             = 8
  }
}
data "terraform_remote_state" "shares" {
  backend = "s3"

  config = {
    bucket                  = "complete-example-state"
    key                     = "trees/complete/shares.tfstate"
    region                  = "us-east-2"
    profile                 = "complete"
    allowed_account_ids     = ["123456789012"]
    skip_metadata_api_check = true
    max_retries             = 8
  }
}
data "terraform_remote_state" "buckets" {
  backend = "local"

  config = {
    path = "../../../../state/buckets.tfstate"
  }
}
data "terraform_remote_state" "disks_oregon" {
  backend = "local"

  config = {
    path = "../../../../state/disks_oregon.tfstate"
  }
}
data "aws_vpc" "csis_instances" {
  provider = aws.machines_oregon
  id       = "vpc-0c0c0c0c0c0c00002"
}
resource "aws_security_group" "csis_instances" {
  provider    = aws.machines_oregon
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
  tags = { Name = "csis-instances", csis_config = "complete" }
  # A security group cannot be deleted while it is attached,
  # so a replacement is created and attached to the instances
  # before the old one is deleted.
  lifecycle {
    create_before_destroy = true
  }
}
