# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
variable "bucket_name" { default = null }
variable "force_destroy" { default = null }
variable "lifecycle_rules" { default = null }
variable "group_prefixes" { default = null }
variable "public_read" { default = null }
variable "tags" { default = {} }
