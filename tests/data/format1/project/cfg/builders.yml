# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The builders. Each storage or instance builder owns one root: one plan, one gate, one apply.

group_builders:
  - name: people
    type: posix
    is_default: true

user_builders:
  - name: accounts
    type: posix
    is_default: true

os_builders:
  - name: debian-13
    type: debian
    is_default: true
    family: debian
    family_version: "13"
    # What a machine of this system can be told about: an image may only use what its base declares.
    identity_types: [posix]
    storage_types: [ebs, efs, s3]
    runtimes:
      - name: aws-debian-13
        image_builder: bake

image_builders:
  - name: bake
    type: packer-ebs
    is_default: true

instance_builders:
  - name: machines
    type: tofu
    is_default: true
    executable: tofu
    required_plugins: &aws
      - name: aws
        source: hashicorp/aws
        version: ">= 5.0, < 7.0"

storage_builders:
  - name: disks
    type: tf-aws-ebs
    is_default: true
    executable: tofu
    required_plugins: *aws
    # GB, for every disk of this builder.
    size: 20
    variables:
      volume_type: gp3
      encrypted: true
      tags:
        Project: quickstart

  - name: shares
    type: tf-aws-efs
    executable: tofu
    required_plugins: *aws
    variables:
      performance_mode: generalPurpose
      encrypted: true
      tags:
        Project: quickstart

  - name: buckets
    type: tf-aws-s3
    executable: tofu
    required_plugins: *aws
    bucket_name: quickstart-example-data
    variables:
      tags:
        Project: quickstart
