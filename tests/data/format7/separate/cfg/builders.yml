# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Builders. Each storage or instance builder generates one OpenTofu root module.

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
    stock_image: {ami_id: ami-0a1b2c3d4e5f60031, preinstalled: [efs]} # an example ID that the sandbox provides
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
    # Size in GiB of a volume that has no size of its own.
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
