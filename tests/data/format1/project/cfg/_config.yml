# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The tree as a whole. Every file of cfg/ is read, in the order of its name.

id: quickstart

config:
  # Roots may apply. A list of builders or runtimes instead of `true` opens just those.
  apply_storage: true
  apply_instances: true
  # Each root keeps its state where cfg/aws.yml says, and roots read each other's outputs from there.
  use_state_backends: true
  # The modules lie two folders up in the source tree. A copy made by `init-config` has them beside cfg/ instead.
  module_source_base: tfmodules
  # Every resource is tagged with the tree it belongs to.
  csis_config_tag: true
  # The administrator that every base image carries, so that no machine is ever without a way in.
  admin_public_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEz5j7pF8Dx5H3Y0ILQGtxDJHRPDui7bWMs6y1zeIJpG admin@example.org

# Below generated/ everything is committed except what a run leaves behind.
gitignore:
  - "*.log"
