# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# OpenTofu state is stored and locked in S3. `bootstrap` creates the bucket.

state_backends:
  - name: team-state
    type: s3
    is_default: true
    bucket: standard-posix-example-state
    key: trees/standard-aws-posix
    region: us-east-1
    profile: standard
    encrypt: true
    use_lockfile: true
