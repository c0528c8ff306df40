# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Project settings. All files in cfg/ are read, in alphabetical order.

id: complete

# The directory for generated files, relative to the project.
generation_directory: generated
# The form of `execution.timestamp` in templates.
dateformat: "%Y%m%d_%H%M%S"

gitignore:
  - "*.log"
  - "*.tmp"

# Who can decrypt the project's encrypted values.
encryption:
  recipients:
    - age17rxgruwuwh59qsn4ghlt8jkgau4eftkhtlsqgg7p2dfhtkjs4qfsjmfe5n

# Matches that the public-safe scan should ignore.
public_safe:
  allow:
    - "path:docs/*"

config:
  # `true` allows every root module to apply. A list allows only those builders and runtimes.
  apply_identity: false
  apply_storage: [aws-ohio]
  apply_instances: [aws-ohio]
  apply_release: false
  use_state_backends: true
  module_source_base: ../../tfmodules
  csis_config_tag: true
  # A missing entry deletes nothing; use `remove`. Volumes get a snapshot before they are deleted.
  explicit_removal: true
  final_snapshots: true
  admin_public_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEz5j7pF8Dx5H3Y0ILQGtxDJHRPDui7bWMs6y1zeIJpG admin@example.org
  # Requirements for releasing a build.
  require_mod_tests: false
  require_image_tests: true
  require_released_builds: false
  preflight:
    # Minutes that a session must still last when a run starts.
    expected_run_minutes: 45
  # Builder types that another system manages.
  known_types: [warehouse]
  # You can add your own keys. Templates read this one as `config.team`.
  team: platform
