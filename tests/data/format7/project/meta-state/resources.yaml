instances:
  room:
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
          details: 27593 5001 team /bin/bash
          key_ends:
          - '...y1zeIJpG'
          keys:
          - 7e30ff7e7abbd005
          settings: cd92c77f8a0ed494
          sudo: true
      fetches_accounts: true
      file_systems:
        data:
          size: '50'
          volume: vol-f6bcc8d5b89fad5c1
        files:
          size: ''
          volume: ''
        room-home:
          size: '20'
          volume: vol-1cf61fb8b1ffa7fff
        shared:
          size: ''
          volume: ''
      instance: i-cd90fc38674c0c2bf
      reconciler: true
      report:
        confirmed: true
        disks: {}
        notices: []
        problems: []
        simulated: true
        time: '2027-01-06T06:42:50Z'
        userdata: ''
      upkeep:
      - ssh keys
    file: csis.yaml
    final_snapshot: true
    id: i-cd90fc38674c0c2bf
    module_tags:
    - Name
    parts:
      aws_eip.ssh[0]: eipalloc-8f21fd06846ce0fcf
      aws_instance.this: i-cd90fc38674c0c2bf
      aws_security_group.ssh[0]: sg-959e7c7d71a24c388
      aws_ssm_parameter.accounts["0"]: /csis/csis-machine-learning-course--us-east-2/accounts/i-cd90fc38674c0c2bf/0
      aws_volume_attachment.this["data"]: /dev/xvdf:vol-f6bcc8d5b89fad5c1:i-cd90fc38674c0c2bf
      aws_volume_attachment.this["room-home"]: /dev/xvdg:vol-1cf61fb8b1ffa7fff:i-cd90fc38674c0c2bf
    root: machines
    settings:
      access.policies: none
      access.read: none
      access.write: none
      ami: ami-b4fe6a8fc4948625b
      availability_zone: us-east-2a
      image_policy: pinned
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
      session_instance_profile: csis-machine-learning-course--us-east-2
      source_image.type: amazon
      ssh_address: 127.221.205.162
      ssh_from: '[198.51.100.0/24]'
      stock_image.preinstalled: none
      subnet_id: default
      users.moved_from: none
    tags:
      Name: room
      csis_config: machine-learning-course-2026
      csis_internet: outbound
      csis_users_1: ':27593:'
      csis_users_3: ':38627:'
storages:
  data:
    created_empty: vol-f6bcc8d5b89fad5c1
    file: csis.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-f6bcc8d5b89fad5c1
    module_tags:
    - Name
    - csis_backup
    parts:
      aws_dlm_lifecycle_policy.this[0]: policy-00000000000000001
      aws_ebs_volume.this: vol-f6bcc8d5b89fad5c1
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
      size: '50'
      throughput: none
      volume_type: gp3
    tags:
      Name: data
      csis_backup: csis-machine-learning-course-2026-us-east-2-backups/data
      csis_config: machine-learning-course-2026
  files:
    file: csis.yaml
    groups:
    - team
    parts:
      aws_s3_bucket.this: ''
      aws_s3_bucket_ownership_controls.this: ''
      aws_s3_bucket_public_access_block.this: ''
      aws_s3_object.group_prefix["team"]: ''
    root: s3
    settings:
      backup: 'false'
      backup.keep_days: none
      bucket_name: machine-learning-course-123456789012-us-east-2-filesf18c9e
      force_destroy: 'false'
      groups: '[team]'
      lifecycle.expire_days: none
      lifecycle.prefix: none
      lifecycle.storage_class: none
      lifecycle.transition_days: none
      public_access: blocked
      public_read: 'false'
    tags:
      csis_config: machine-learning-course-2026
  room-home:
    created_empty: vol-1cf61fb8b1ffa7fff
    file: csis.implied.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-1cf61fb8b1ffa7fff
    module_tags:
    - Name
    - csis_backup
    parts:
      aws_dlm_lifecycle_policy.this[0]: policy-00000000000000002
      aws_ebs_volume.this: vol-1cf61fb8b1ffa7fff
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
      Name: room-home
      csis_backup: csis-machine-learning-course-2026-us-east-2-backups/room-home
      csis_config: machine-learning-course-2026
  shared:
    file: csis.yaml
    groups:
    - team
    id: fs-004dfa05
    module_tags:
    - Name
    parts:
      aws_efs_access_point.this["team"]: fsap-4852baeb
      aws_efs_file_system.this[0]: fs-004dfa05
      aws_efs_mount_target.this["us-east-2a"]: fsmt-9f3f5b03
      aws_security_group.mount_target[0]: sg-e157ebbe1df125c4e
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
      Name: shared
      csis_config: machine-learning-course-2026
