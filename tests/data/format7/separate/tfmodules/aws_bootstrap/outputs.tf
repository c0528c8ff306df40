# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
output "client_security_group_id" {
  description = "ID of the client security group, or null."
  value       = one(aws_security_group.clients[*].id)
}
