# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Storage builders: one root module each.

storage_builders:
  - name: disks
    type: tf-aws-ebs
    aliases: [ebs]
    is_default: true
    executable: tofu
    runtime: ohio
    required_plugins:
      - name: aws
        source: hashicorp/aws
        version: ">= 5.0, < 7.0"
    size: 50
    variables:
      volume_type: gp3
      encrypted: true
      tags:
        Owner: platform
        Tier: standard

  - name: shares
    type: tf-aws-efs
    executable: tofu
    variables:
      performance_mode: generalPurpose
      encrypted: true
      tags:
        Owner: platform

  - name: buckets
    type: tf-aws-s3
    executable: tofu
    bucket_name: complete-example-default
    # Local state instead of the runtime's bucket.
    state_configuration: here
    variables:
      force_destroy: false
      tags:
        Owner: platform

  - name: disks-oregon
    type: tf-aws-ebs
    executable: tofu
    runtime: aws-oregon
    size: 20
