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
  - name: amazon-linux
    type: amazon
    is_default: true
    family: amazon
    family_version: "2023"
    # Looked up at the first plan and then pinned. `upgrade instance` moves an instance to a newer AMI.
    stock_image:
      ssm_parameter: /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64
    # The identity and storage types that images of this OS support.
    identity_types: [posix]
    storage_types: [ebs, s3]
    runtimes:
      - name: aws-amazon-linux
        image_builder: bake

image_builders:
  # Links images to a runtime. Baking is off until `config` has `bake_images: true`.
  - name: bake
    type: packer-ebs
    is_default: true

instance_builders:
  - name: machines
    type: tofu
    is_default: true
    executable: tofu
    # The anchor shares this provider version with the builders below.
    required_plugins: &providers
      - name: aws
        source: hashicorp/aws
        version: ">= 5.0, < 7.0"

storage_builders:
  # A storage can override the size and the volume type.
  - name: disks
    type: tf-aws-ebs
    is_default: true
    executable: tofu
    required_plugins: *providers
    size: 50
    variables:
      volume_type: gp3
      encrypted: true

  - name: buckets
    type: tf-aws-s3
    executable: tofu
    required_plugins: *providers
    # Used by a storage that has no bucket_name. Bucket names are global.
    bucket_name: standard-aws-example-data
