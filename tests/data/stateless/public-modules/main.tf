# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Calls seven unmodified terraform-aws-modules, which the test copies to ./modules.

provider "aws" {
  region = "us-east-2"
}

module "vpc" {
  source             = "./modules/terraform-aws-vpc"
  name               = "lab"
  cidr               = "10.40.0.0/16"
  azs                = ["us-east-2a", "us-east-2b"]
  public_subnets     = ["10.40.0.0/24", "10.40.1.0/24"]
  private_subnets    = ["10.40.2.0/24", "10.40.3.0/24"]
  enable_nat_gateway = true
  single_nat_gateway = true
}

module "bucket" {
  source                                = "./modules/terraform-aws-s3-bucket"
  bucket_prefix                         = "lab-"
  acl                                   = "private"
  control_object_ownership              = true
  object_ownership                      = "ObjectWriter"
  versioning                            = { enabled = true }
  attach_deny_insecure_transport_policy = true

  skip_destroy_public_access_block = false # the default needs records
}

module "instance" {
  source                      = "./modules/terraform-aws-ec2-instance"
  name                        = "lab"
  ami                         = "ami-0aaa0001"
  subnet_id                   = module.vpc.private_subnets[0]
  create_iam_instance_profile = true
}

module "group" {
  source              = "./modules/terraform-aws-security-group"
  name                = "web"
  vpc_id              = module.vpc.vpc_id
  ingress_cidr_blocks = ["10.40.0.0/16", "10.41.0.0/16"]
  ingress_rules       = ["https-443-tcp", "ssh-tcp"]
  ingress_with_self   = [{ rule = "all-all" }]
  egress_rules        = ["all-all"]
}

module "files" {
  source                       = "./modules/terraform-aws-efs"
  name                         = "lab"
  mount_targets                = { a = { subnet_id = module.vpc.private_subnets[0] } }
  security_group_vpc_id        = module.vpc.vpc_id
  security_group_ingress_rules = { vpc = { cidr_ipv4 = "10.40.0.0/16" } }
}

module "queue" {
  source     = "./modules/terraform-aws-sqs"
  name       = "lab"
  create_dlq = true
}

module "role" {
  source = "./modules/terraform-aws-iam/modules/iam-role"
  name   = "lab"
  trust_policy_permissions = {
    Instances = { actions = ["sts:AssumeRole"], principals = [{ type = "Service", identifiers = ["ec2.amazonaws.com"] }] }
  }
  create_inline_policy      = true
  inline_policy_permissions = { Read = { actions = ["s3:GetObject"], resources = ["*"] } }
}
