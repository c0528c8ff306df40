# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Storages outlive instances. `groups` lists the groups whose instances can use one.

storages:
  # An EBS volume. Removing this entry takes a snapshot before the volume is deleted.
  - name: database
    final_snapshot: true
    groups: [engineering]
    # A snapshot every day.
    backup:
      keep_days: 14

  # An EFS file system. `protect` blocks any run that would delete it.
  - name: homes
    type: shares
    protect: true
    groups: [engineering, analysts]
    # A daily backup, kept for 35 days.
    backup:
      enabled: true
    lifecycle:
      # Files not accessed for 30 days move to Infrequent Access.
      ia_days: 30

  # Mode 2775 lets users outside the group read.
  - name: datasets
    type: shares
    protect: true
    groups: [analysts]
    share_mode: "2775"
    backup:
      enabled: true

  # An S3 bucket. Objects move to a cheaper class after 30 days.
  - name: exports
    type: buckets
    protect: true
    bucket_name: standard-posix-example-exports
    groups: [engineering, analysts]
    # Overwritten and deleted objects can be recovered for this long.
    backup:
      keep_days: 30
    lifecycle:
      transition_days: 30
      storage_class: STANDARD_IA
