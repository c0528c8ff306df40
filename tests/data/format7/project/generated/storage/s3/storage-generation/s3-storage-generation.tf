# Terraform configuration for storages, by cs-image-system (s3)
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
  alias               = "s3"
}
