# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Project settings. All files in cfg/ are read, in alphabetical order.

id: quickstart

config:
  # Allow applies: true, false, or a list of builders and runtimes.
  apply_storage: true
  apply_instances: true
  # Root modules store their state in the declared backend and read each other's outputs from it.
  use_state_backends: true
  # The location of the OpenTofu modules, relative to the project.
  module_source_base: ../../tfmodules
  # Tag every resource with the project's ID.
  csis_config_tag: true
  # An apply updates the accounts, mounts and file systems of running instances.
  live_updates: true
  # SSH public keys of csisadmin, an emergency account with sudo on every instance.
  admin_public_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEz5j7pF8Dx5H3Y0ILQGtxDJHRPDui7bWMs6y1zeIJpG admin@example.org

# Extra patterns for the .gitignore files in generated/.
gitignore:
  - "*.log"
