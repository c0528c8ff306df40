# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# State backends.

state_backends:
  - name: here
    type: local
    description: a folder of this tree
    is_default: true
    path: state

  - name: team-bucket
    type: s3
    description: a bucket with locks and encryption
    aliases: [bucket]
    bucket: complete-example-state
    key: trees/complete
    region: us-east-2
    encrypt: true
    use_lockfile: true
    profile: complete
    allowed_account_ids: ["123456789012"]
    max_retries: 8
    skip_metadata_api_check: true
