# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
id: demo
config:
  use_state_backends: true
  module_source_base: tfmodules
  admin_public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB admin]
  apply_storage: false
  apply_instances: false
