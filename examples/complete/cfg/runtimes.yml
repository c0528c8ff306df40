# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Two regions of one account.

runtime_builders:
  - name: aws-ohio
    type: aws
    description: where everything runs
    aliases: [ohio]
    is_default: true
    region: us-east-2
    account_id: "123456789012"
    default_machine_type: t3.medium
    credentials:
      profile_name: complete
    # The default state backend of this runtime's root modules.
    state_configuration: team-bucket
    session_mechanism: ssm
    session_instance_profile: CompleteSession
    # Used only by a program that bakes images.
    iam_instance_profile: CompleteBake
    ephemeral: false
    retention_keep: 3
    on_failure: keep
    teardown_after: 2h
    networking:
      name: main
      network: vpc-0c0c0c0c0c0c00001
      addl_security_groups: [sg-0c0c0c0c0c0c00011, sg-0c0c0c0c0c0c00012]
      ssh_ingress_security_group_ids: [sg-0c0c0c0c0c0c00013]
      subnets:
        - name: private-a
          subnet_id: subnet-0c0c0c0c0c0c00021
          cidr: 10.1.1.0/24
          availability_zone: us-east-2a
          is_default: true
        - name: private-b
          subnet_id: subnet-0c0c0c0c0c0c00022
          cidr: 10.1.2.0/24
          availability_zone: us-east-2b
        - name: public-a
          subnet_id: subnet-0c0c0c0c0c0c00023
          cidr: 10.1.9.0/24
          availability_zone: us-east-2a
          public: true
      availability_zones:
        - name: us-east-2a
          is_default: true
        - name: us-east-2b

  - name: aws-oregon
    type: aws
    description: a second place, open from its own network only
    region: us-west-2
    default_machine_type: t3.small
    credentials:
      profile_name: complete
    networking:
      network: vpc-0c0c0c0c0c0c00002
      subnets:
        - subnet_id: subnet-0c0c0c0c0c0c00031
          availability_zone: us-west-2a
          is_default: true
