# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Storages outlive instances. `groups` lists the groups whose instances can use one.

storages:
  # An EBS volume. Removing this entry takes a snapshot before the volume is deleted.
  - name: database
    final_snapshot: true
    groups: [operators]
    tags:
      Backup: daily

  # An S3 bucket. Objects move to a cheaper class after 30 days and are DELETED after a year.
  - name: exports
    type: buckets
    protect: true
    bucket_name: standard-aws-example-exports
    groups: [operators]
    lifecycle:
      transition_days: 30
      storage_class: STANDARD_IA
      expire_days: 365
