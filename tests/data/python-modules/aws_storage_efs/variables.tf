# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
variable "name" { default = null }
variable "existing_file_system_id" { default = null }
variable "performance_mode" { default = null }
variable "encrypted" { default = null }
variable "tags" { default = {} }
variable "access_points" { default = {} }
variable "public_read" { default = null }
variable "transition_to_ia" { default = null }
variable "transition_to_archive" { default = null }
variable "vpc_id" { default = null }
variable "mount_target_subnet_ids" { default = [] }
variable "client_security_group_ids" { default = [] }
