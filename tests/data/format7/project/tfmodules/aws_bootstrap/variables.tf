# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
variable "name" {
  description = "Prefix of the names of security groups and endpoints."
  type        = string
  nullable    = false
}

variable "region" {
  description = "The provider's region."
  type        = string
  nullable    = false
}

variable "subnet_id" {
  description = "Subnet of the instances. Interface endpoints are created in it."
  type        = string
  nullable    = false
}

variable "state_buckets" {
  description = "Names of the state buckets to create."
  type        = set(string)
  default     = []
  nullable    = false
}

variable "instance_profiles" {
  description = "Roles and instance profiles to create, each with the bucket/prefix locations that it can read and write."
  type        = map(list(string))
  default     = {}
  nullable    = false
}

variable "readable_buckets" {
  description = "Buckets that a role can list and read in full, by the name of its instance profile."
  type        = map(list(string))
  default     = {}
  nullable    = false
}

variable "client_security_group" {
  description = "Whether to create a security group without rules that identifies the instances to EFS."
  type        = bool
  default     = false
  nullable    = false
}

variable "interface_endpoints" {
  description = "Services that get an interface endpoint, such as ssm."
  type        = set(string)
  default     = []
  nullable    = false
}

variable "s3_route_table_ids" {
  description = "Route tables that get an S3 gateway endpoint."
  type        = set(string)
  default     = []
  nullable    = false
}

variable "service_roles" {
  description = "Roles that AWS services assume, by name: backups (Data Lifecycle Manager) or schedules (EventBridge Scheduler)."
  type        = map(string)
  default     = {}
  nullable    = false
}

variable "role_settings" {
  description = "By role: its permissions boundary and tags, and for an instance's role a further inline policy and managed policies."
  type = map(object({
    boundary    = optional(string)
    tags        = optional(map(string), {})
    policy      = optional(string)
    policy_arns = optional(list(string), [])
  }))
  default  = {}
  nullable = false
}

variable "budget" {
  description = "A monthly budget for the whole account, and who gets mail about it. Null: none."
  type = object({
    dollars = number
    emails  = list(string)
  })
  default = null
}
