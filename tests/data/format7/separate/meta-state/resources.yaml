instances:
  analysis:
    contents:
      accounts:
        member:
          details: 6002 5002 research /bin/bash
          key_ends:
          - '...y1zeIJpG'
          keys:
          - f2b72fb02e3396d2
          settings: fb19335301a0cac6
          sudo: true
        owner:
          details: 6001 5002 research /bin/bash
          key_ends:
          - '...y1zeIJpG'
          keys:
          - 7e30ff7e7abbd005
          settings: a4e34cfc00f9a0fb
          sudo: true
      fetches_accounts: false
      file_systems: {}
      instance: i-eadde015cbcd6561b
      reconciler: true
    file: instances/instances.yaml
    id: i-eadde015cbcd6561b
    module_tags:
    - Name
    parts:
      aws_instance.this: i-eadde015cbcd6561b
    root: machines
    settings:
      access.policies: none
      access.read: none
      access.write: none
      ami: ami-0a1b2c3d4e5f60031
      availability_zone: us-east-2a
      image_policy: pinned
      internet: 'false'
      live_updates: 'false'
      machine_type: t3.medium
      member_tags: 'false'
      networking.addl_security_groups: '[sg-0a1b2c3d4e5f60011]'
      networking.network: vpc-0a1b2c3d4e5f60001
      networking.ssh_ingress_security_group_ids: '[sg-0a1b2c3d4e5f60012]'
      permissions_boundary: none
      root_volume_size: '8'
      schedule.days: none
      schedule.start: none
      schedule.stop: none
      schedule.time_zone: none
      session_instance_profile: QuickstartSession
      source_image.type: debian
      stock_image.preinstalled: none
      subnet_id: subnet-0a1b2c3d4e5f60021
      users.moved_from: none
    tags:
      Name: analysis
storages:
  archive:
    file: storages/storages.yaml
    groups:
    - research
    parts:
      aws_s3_bucket.this: ''
      aws_s3_bucket_ownership_controls.this: ''
      aws_s3_bucket_public_access_block.this: ''
      aws_s3_object.group_prefix["research"]: ''
    root: buckets
    settings:
      backup: 'false'
      backup.keep_days: none
      bucket_name: plain-archive
      force_destroy: 'false'
      groups: '[research]'
      lifecycle.expire_days: none
      lifecycle.prefix: none
      lifecycle.storage_class: none
      lifecycle.transition_days: none
      public_access: blocked
      public_read: 'false'
    tags:
      Project: quickstart
  results:
    created_empty: vol-acbfbc7ceffa49d55
    file: storages/storages.yaml
    groups:
    - research
    id: vol-acbfbc7ceffa49d55
    module_tags:
    - Name
    parts:
      aws_ebs_volume.this: vol-acbfbc7ceffa49d55
    root: disks
    settings:
      availability_zone: us-east-2a
      backup: 'false'
      backup.every_hours: none
      backup.keep_days: none
      encrypted: 'true'
      groups: '[research]'
      iops: '3000'
      public_read: 'false'
      share_mode: '2770'
      size: '20'
      throughput: none
      volume_type: gp3
    tags:
      Name: results
      Project: quickstart
