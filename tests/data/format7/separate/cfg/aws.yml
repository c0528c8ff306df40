# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The AWS account and network, and the state backend.

runtime_builders:
  - name: aws-ohio
    type: aws
    is_default: true
    region: us-east-2
    account_id: "123456789012"
    default_machine_type: t3.medium
    # Instances are reached through AWS Systems Manager and have no public address.
    session_mechanism: ssm
    session_instance_profile: QuickstartSession
    credentials:
      profile_name: quickstart
    networking:
      network: vpc-0a1b2c3d4e5f60001
      # Attached to every instance. EFS accepts connections from these groups.
      addl_security_groups:
        - sg-0a1b2c3d4e5f60011
      ssh_ingress_security_group_ids:
        - sg-0a1b2c3d4e5f60012
      subnets:
        - name: private-a
          subnet_id: subnet-0a1b2c3d4e5f60021
          availability_zone: us-east-2a
          is_default: true
        - name: private-b
          subnet_id: subnet-0a1b2c3d4e5f60022
          availability_zone: us-east-2b
        - name: public-c
          subnet_id: subnet-0a1b2c3d4e5f60023
          availability_zone: us-east-2c
          public: true

state_backends:
  # One state file per root module, in state/. For a team, use S3 or the state server.
  - name: local-state
    type: local
    is_default: true
    path: state
