# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
variable "name" { default = null }
variable "ami_id" { default = null }
variable "ami_name_pattern" { default = null }
variable "instance_type" { default = null }
variable "associate_public_ip_address" { default = null }
variable "vpc_security_group_ids" { default = null }
variable "subnet_id" { default = null }
variable "iam_instance_profile" { default = null }
variable "tags" { default = {} }
variable "user_data" { default = null }
variable "ebs_volumes" { default = {} }
