# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Where machines and storage live, and where each root keeps its state.

runtime_builders:
  - name: aws-ohio
    type: aws
    is_default: true
    region: us-east-2
    account_id: "123456789012"
    default_machine_type: t3.medium
    # Machines are reached through the session manager; no port is open to the world.
    session_mechanism: ssm
    session_instance_profile: QuickstartSession
    credentials:
      profile_name: quickstart
    networking:
      network: vpc-0a1b2c3d4e5f60001
      # Worn by every machine beside the generated group. The file system lets these groups in.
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
  # One file a root, in the folder state/ of this tree. A team would use an S3 backend or the state server.
  - name: local-state
    type: local
    is_default: true
    path: state
