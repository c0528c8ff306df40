# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# A disk for one machine, a file system for many, a bucket for objects.

storages:
  # One machine at a time: a second one that mounts it is refused.
  - name: results
    groups: [research]

  # Not mounted by anybody yet.
  - name: scratch
    groups: [research]
    tags:
      Keep: "no"

  # Mounted by as many machines as there are; each group sees its own folder.
  - name: homes
    type: shares
    groups: [research, operators]
    lifecycle:
      # Files nobody opened for a month move to the cheaper class.
      ia_days: 30

  - name: archive
    type: buckets
    bucket_name: quickstart-example-archive
    groups: [research]
