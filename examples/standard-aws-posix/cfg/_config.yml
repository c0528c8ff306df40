# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Project settings. All files in cfg/ are read, in alphabetical order.

# Identifies the project in tags and resource names.
id: standard-aws-posix

config:
  # Allow applies: true, false, or a list of builders and runtimes.
  apply_storage: true
  apply_instances: true
  # Root modules store their state in the declared backend and read each other's outputs from it.
  use_state_backends: true
  module_source_base: ../../tfmodules
  csis_config_tag: true
  # A missing entry deletes nothing; use `remove`. Volumes get a snapshot before they are deleted.
  explicit_removal: true
  final_snapshots: true
  # An apply updates the accounts, mounts and file systems of running instances.
  live_updates: true
  # SSH public keys of csisadmin, an emergency account with sudo on every instance.
  admin_public_keys: []
  preflight:
    # `preflight --strict` fails if your AWS session expires sooner than this.
    expected_run_minutes: 30

# Extra patterns for the .gitignore files in generated/.
gitignore:
  - "*.log"
