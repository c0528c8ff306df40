# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Buckets.

storages:
  - name: inbox
    type: buckets
    bucket_name: complete-example-inbox
    groups: [visitors, research]
    lifecycle:
      transition_days: 30
      storage_class: STANDARD_IA
      prefix: incoming/

  - name: handbook
    type: buckets
    bucket_name: complete-example-handbook
    # Anyone in the account may read.
    public_read: true
