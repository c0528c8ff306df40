# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# EBS volumes for one instance, an EFS file system for many, and an S3 bucket.

storages:
  # An EBS volume can be attached to only one instance.
  - name: results
    groups: [research]

  # Not mounted by any instance.
  - name: scratch
    groups: [research]
    tags:
      Keep: "no"

  # Any number of instances can mount EFS. Each group has its own directory.
  - name: homes
    type: shares
    groups: [research, operators]
    lifecycle:
      # Files not accessed for 30 days move to Infrequent Access.
      ia_days: 30

  - name: archive
    type: buckets
    bucket_name: quickstart-example-archive
    groups: [research]
