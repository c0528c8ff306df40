# Terraform configuration for storages, by cs-image-system (disks)
terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 5.0, < 7.0"
    }
  }
}
provider "aws" {
  region              = "us-east-2"
  profile             = "quickstart"
  allowed_account_ids = ["123456789012"]
  alias               = "disks"
}
