# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# A project with an alternative for every reference, so that each field can be edited by itself.
id: fields
config:
  apply_storage: true
  apply_instances: true
  use_state_backends: true
  module_source_base: tfmodules
  live_updates: true
  admin_public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG]
executables:
  - {name: tofu, type: tofu, binary: tofu}
state_backends:
  - {name: here, type: local, is_default: true, path: state}
runtime_builders:
  - name: aws
    type: aws
    is_default: true
    region: us-east-2
    default_machine_type: t3.micro
    session_mechanism: ssm
    session_instance_profile: fields
    networking:
      network: vpc-01234567
      addl_security_groups: [sg-01234567]
      availability_zones: [{name: us-east-2b}, {name: us-east-2a, is_default: true}]
      subnets:
        - {subnet_id: subnet-89abcdef, availability_zone: us-east-2b}
        - {subnet_id: subnet-01234567, is_default: true}
  - name: second
    type: aws
    region: us-east-2
    default_machine_type: t3.small
    networking:
      network: vpc-89abcdef
      availability_zones: [{name: us-east-2c, is_default: true}]
      subnets: [{subnet_id: subnet-76543210, is_default: true}]
group_builders:
  - {name: people, type: posix, is_default: true}
  - {name: guests, type: posix, shell: /bin/sh}
user_builders:
  - {name: accounts, type: posix, is_default: true}
  - {name: more, type: posix}
os_builders:
  - name: base
    type: amazon
    is_default: true
    family: amazon
    family_version: "2023"
    stock_image: {owner: amazon, name: al2023-*}
    identity_types: [posix]
    storage_types: [ebs, efs, s3]
    runtimes: [{name: aws-base, image_builder: stock}]
image_builders:
  - {name: stock, type: packer-ebs, is_default: true}
  - {name: remote, type: packer-ebs, runtime: second}
instance_builders:
  - {name: machines, type: tofu, is_default: true, executable: tofu}
  - {name: reserve, type: tofu, executable: tofu}
storage_builders:
  - {name: disks, type: tf-aws-ebs, is_default: true, executable: tofu}
  - {name: shares, type: tf-aws-efs, executable: tofu}
  - {name: buckets, type: tf-aws-s3, executable: tofu, bucket_name: fields-files}
