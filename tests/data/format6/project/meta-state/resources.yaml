instances:
  gpu:
    contents:
      accounts:
        member:
          details: 38627 5001 team /bin/bash
          key_ends:
          - '...y1zeIJpG'
          keys:
          - f2b72fb02e3396d2
          settings: 346fbb62c5340e60
          sudo: false
        owner:
          details: 27593 5001 team /bin/zsh
          key_ends:
          - '...y1zeIJpG'
          keys:
          - 7e30ff7e7abbd005
          settings: c659ac55cf5d0279
          sudo: true
      fetches_accounts: true
      file_systems:
        data:
          size: '600'
          volume: vol-dda9824c17c64ee76
        gpu-home:
          size: '20'
          volume: vol-ba807997ae667394c
        shared:
          size: ''
          volume: ''
      instance: i-9090186c55f14878b
      reconciler: true
      report:
        confirmed: true
        disks: {}
        notices: []
        problems: []
        simulated: true
        time: '2027-01-04T15:01:59Z'
        userdata: ''
      upkeep:
      - idle 60
    file: csis.yaml
    final_snapshot: true
    id: i-9090186c55f14878b
    module_tags:
    - Name
    - csis_schedule
    parts:
      aws_instance.this: i-9090186c55f14878b
      aws_scheduler_schedule.this["stop"]: default/csis-i-9090186c55f14878b-stop
      aws_ssm_parameter.accounts["0"]: /csis/csis-lab-us-east-2/accounts/i-9090186c55f14878b/0
      aws_volume_attachment.this["data"]: /dev/xvdf:vol-dda9824c17c64ee76:i-9090186c55f14878b
      aws_volume_attachment.this["gpu-home"]: /dev/xvdg:vol-ba807997ae667394c:i-9090186c55f14878b
    root: machines
    settings:
      access.policies: none
      access.read: '[s3://partner-data]'
      access.write: none
      ami: ami-abc7df6da213b6faa
      availability_zone: us-east-2a
      image_policy: pinned
      internal_ports: '[5432]'
      internet: 'true'
      live_updates: 'true'
      machine_type: g5.2xlarge
      member_tags: 'true'
      networking.addl_security_groups: none
      networking.network: default
      networking.ssh_ingress_security_group_ids: none
      permissions_boundary: none
      root_volume_size: '30'
      schedule.days: none
      schedule.start: none
      schedule.stop: '20:00'
      schedule.time_zone: UTC
      session_instance_profile: csis-lab-us-east-2
      source_image.type: debian
      stock_image.preinstalled: none
      subnet_id: default
      users.moved_from: none
    tags:
      Department: physics
      Name: gpu
      csis_config: lab
      csis_internet: outbound
      csis_schedule: csis-lab-us-east-2-schedules
      csis_users_1: ':27593:'
      csis_users_3: ':38627:'
  web:
    contents:
      accounts:
        member:
          details: 38627 5001 team /bin/bash
          key_ends:
          - '...y1zeIJpG'
          keys:
          - f2b72fb02e3396d2
          settings: 346fbb62c5340e60
          sudo: false
        owner:
          details: 27593 5001 team /bin/zsh
          key_ends:
          - '...y1zeIJpG'
          keys:
          - 7e30ff7e7abbd005
          settings: c659ac55cf5d0279
          sudo: true
      fetches_accounts: true
      file_systems:
        shared:
          size: ''
          volume: ''
        web-home:
          size: '20'
          volume: vol-da8a7547d2b7b25cf
      instance: i-57f20d994927f4f64
      reconciler: true
      report:
        confirmed: true
        disks: {}
        notices: []
        problems: []
        simulated: true
        time: '2027-01-04T15:01:59Z'
        userdata: ''
      upkeep:
      - package git -
      - package zsh -
      - docker 1
    file: csis.yaml
    final_snapshot: true
    id: i-57f20d994927f4f64
    module_tags:
    - Name
    parts:
      aws_instance.this: i-57f20d994927f4f64
      aws_ssm_parameter.accounts["0"]: /csis/csis-lab-us-east-2/accounts/i-57f20d994927f4f64/0
      aws_volume_attachment.this["web-home"]: /dev/xvdf:vol-da8a7547d2b7b25cf:i-57f20d994927f4f64
    root: machines
    settings:
      access.policies: none
      access.read: '[s3://partner-data]'
      access.write: none
      ami: ami-872866248817afe5f
      availability_zone: us-east-2a
      image_policy: pinned
      internal_ports: '[5432]'
      internet: 'true'
      live_updates: 'true'
      machine_type: t3.micro
      member_tags: 'true'
      networking.addl_security_groups: none
      networking.network: default
      networking.ssh_ingress_security_group_ids: none
      permissions_boundary: none
      root_volume_size: '30'
      schedule.days: none
      schedule.start: none
      schedule.stop: none
      schedule.time_zone: none
      session_instance_profile: csis-lab-us-east-2
      source_image.type: ubuntu
      stock_image.preinstalled: none
      subnet_id: default
      users.moved_from: none
    tags:
      Department: physics
      Name: web
      csis_config: lab
      csis_internet: outbound
      csis_users_1: ':27593:'
      csis_users_3: ':38627:'
storages:
  data:
    created_empty: vol-dda9824c17c64ee76
    file: csis.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-dda9824c17c64ee76
    module_tags:
    - Name
    - csis_backup
    parts:
      aws_dlm_lifecycle_policy.this[0]: policy-00000000000000003
      aws_ebs_volume.this: vol-dda9824c17c64ee76
    protect: true
    root: disks
    settings:
      availability_zone: us-east-2a
      backup: 'true'
      backup.every_hours: '168'
      backup.keep_days: '14'
      encrypted: 'true'
      groups: '[team]'
      iops: '3000'
      public_read: 'false'
      share_mode: '2770'
      size: '600'
      throughput: none
      volume_type: gp3
    tags:
      Department: physics
      Name: data
      csis_backup: csis-lab-us-east-2-backups/data
      csis_config: lab
  files:
    file: csis.yaml
    groups:
    - team
    parts:
      aws_s3_bucket.this: ''
      aws_s3_bucket_lifecycle_configuration.this[0]: ''
      aws_s3_bucket_ownership_controls.this: ''
      aws_s3_bucket_public_access_block.this: ''
      aws_s3_bucket_versioning.this[0]: ''
      aws_s3_object.group_prefix["team"]: ''
    root: s3
    settings:
      backup: 'true'
      backup.keep_days: '14'
      bucket_name: lab-123456789012-us-east-2-files
      force_destroy: 'false'
      groups: '[team]'
      lifecycle.expire_days: none
      lifecycle.prefix: none
      lifecycle.storage_class: none
      lifecycle.transition_days: none
      public_access: blocked
      public_read: 'false'
      versioning: Enabled
    tags:
      Department: physics
      csis_config: lab
  gpu-home:
    created_empty: vol-ba807997ae667394c
    file: csis.implied.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-ba807997ae667394c
    module_tags:
    - Name
    - csis_backup
    parts:
      aws_dlm_lifecycle_policy.this[0]: policy-00000000000000002
      aws_ebs_volume.this: vol-ba807997ae667394c
    root: disks
    settings:
      availability_zone: us-east-2a
      backup: 'true'
      backup.every_hours: '24'
      backup.keep_days: '14'
      encrypted: 'true'
      groups: '[team]'
      iops: '3000'
      public_read: 'false'
      share_mode: '2770'
      size: '20'
      throughput: none
      volume_type: gp3
    tags:
      Department: physics
      Name: gpu-home
      csis_backup: csis-lab-us-east-2-backups/gpu-home
      csis_config: lab
  scratch:
    file: csis.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-3569beb6697a6b3c4
    module_tags:
    - Name
    root: disks
    settings:
      availability_zone: us-east-2a
      backup: 'false'
      backup.every_hours: none
      backup.keep_days: none
      encrypted: 'true'
      groups: '[team]'
      iops: '3000'
      public_read: 'false'
      share_mode: '2770'
      size: '10'
      throughput: none
      volume_type: gp3
    snapshot:
      complete: true
      id: snap-e27df58ccc8b22fe2
      keep: true
      name: csis-scratch-final-vol-3569beb6697a6b3c4-2027_01_04t15_01_25_789840
      volume: vol-3569beb6697a6b3c4
    tags:
      Department: physics
      Name: scratch
      csis_config: lab
  shared:
    file: csis.yaml
    groups:
    - team
    id: fs-18f37c34
    module_tags:
    - Name
    parts:
      aws_efs_access_point.this["team"]: fsap-a6b54e73
      aws_efs_file_system.this[0]: fs-18f37c34
      aws_efs_mount_target.this["us-east-2a"]: fsmt-3490cca6
      aws_security_group.mount_target[0]: sg-0b3154cb25c886d4c
    root: efs
    settings:
      backup: 'false'
      config.file_system_id: none
      encrypted: 'true'
      groups: '[team]'
      lifecycle.archive_days: none
      lifecycle.ia_days: none
      mount_policy: none
      mount_target_zones: none
      mount_targets: attached
      networking.addl_security_groups: none
      networking.availability_zone: us-east-2a
      networking.subnets: none
      performance_mode: generalPurpose
      public_read: 'false'
      share_mode: '2770'
      throughput_mode: bursting
    share_mode: '2770'
    tags:
      Department: physics
      Name: shared
      csis_config: lab
  web-home:
    created_empty: vol-da8a7547d2b7b25cf
    file: csis.implied.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-da8a7547d2b7b25cf
    module_tags:
    - Name
    - csis_backup
    parts:
      aws_dlm_lifecycle_policy.this[0]: policy-00000000000000001
      aws_ebs_volume.this: vol-da8a7547d2b7b25cf
    root: disks
    settings:
      availability_zone: us-east-2a
      backup: 'true'
      backup.every_hours: '24'
      backup.keep_days: '14'
      encrypted: 'true'
      groups: '[team]'
      iops: '3000'
      public_read: 'false'
      share_mode: '2770'
      size: '20'
      throughput: none
      volume_type: gp3
    tags:
      Department: physics
      Name: web-home
      csis_backup: csis-lab-us-east-2-backups/web-home
      csis_config: lab
