# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Storages outlive instances. `groups` lists the groups whose instances can use one.

storages:
  # An EBS volume. Removing this entry takes a snapshot before the volume is deleted.
  - name: database
    final_snapshot: true
    groups: [operators]
    # A snapshot every day.
    backup:
      keep_days: 14

  # An S3 bucket. Objects move to a cheaper class after 30 days.
  - name: exports
    type: buckets
    protect: true
    bucket_name: standard-aws-example-exports
    groups: [operators]
    # Overwritten and deleted objects can be recovered for this long.
    backup:
      keep_days: 30
    lifecycle:
      transition_days: 30
      storage_class: STANDARD_IA
