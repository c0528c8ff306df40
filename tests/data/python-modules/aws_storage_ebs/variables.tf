# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
variable "name" { default = null }
variable "size" { default = null }
variable "volume_type" { default = null }
variable "encrypted" { default = null }
variable "snapshot_name" { default = null }
variable "availability_zone" { default = null }
variable "subnet_id" { default = null }
variable "tags" { default = {} }
