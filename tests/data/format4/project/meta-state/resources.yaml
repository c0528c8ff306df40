instances:
  gpu:
    contents:
      accounts:
        member:
          keys:
          - f2b72fb02e3396d2
          settings: 346fbb62c5340e60
          sudo: false
        owner:
          keys:
          - 7e30ff7e7abbd005
          settings: cd92c77f8a0ed494
          sudo: true
      fetches_accounts: true
      file_systems:
        data:
          size: '600'
          volume: vol-057994e4a72984fb1
        gpu-home:
          size: '20'
          volume: vol-745235923f080a34c
        shared:
          size: ''
          volume: ''
      instance: i-e9216637e9cd8c3f0
      reconciler: true
      report:
        confirmed: true
        disks: {}
        notices: []
        problems: []
        simulated: true
        time: '2026-12-31T08:50:15Z'
        userdata: ''
      upkeep:
      - idle 60
    file: csis.yaml
    final_snapshot: true
    id: i-e9216637e9cd8c3f0
    parts:
      aws_instance.this: i-e9216637e9cd8c3f0
      aws_ssm_parameter.accounts["0"]: /csis/csis-lab-us-east-2/accounts/i-e9216637e9cd8c3f0/0
      aws_volume_attachment.this["data"]: /dev/xvdf:vol-057994e4a72984fb1:i-e9216637e9cd8c3f0
      aws_volume_attachment.this["gpu-home"]: /dev/xvdg:vol-745235923f080a34c:i-e9216637e9cd8c3f0
    root: machines
    settings:
      machine_type: g5.2xlarge
      root_volume_size: '30'
    tags:
      Name: gpu
      csis_config: lab
      csis_internet: outbound
      csis_users_1: ':27593:'
      csis_users_3: ':38627:'
  web:
    contents:
      accounts:
        member:
          keys:
          - f2b72fb02e3396d2
          settings: 346fbb62c5340e60
          sudo: false
        owner:
          keys:
          - 7e30ff7e7abbd005
          settings: cd92c77f8a0ed494
          sudo: true
      fetches_accounts: true
      file_systems:
        shared:
          size: ''
          volume: ''
        web-home:
          size: '20'
          volume: vol-e924ad35469b87c77
      instance: i-1d0032ab99c43f925
      reconciler: true
      report:
        confirmed: true
        disks: {}
        notices: []
        problems: []
        simulated: true
        time: '2026-12-31T08:50:15Z'
        userdata: ''
      upkeep:
      - package git -
      - package tmux -
    file: csis.yaml
    final_snapshot: true
    id: i-1d0032ab99c43f925
    parts:
      aws_instance.this: i-1d0032ab99c43f925
      aws_scheduler_schedule.this["start"]: default/csis-i-1d0032ab99c43f925-start
      aws_scheduler_schedule.this["stop"]: default/csis-i-1d0032ab99c43f925-stop
      aws_ssm_parameter.accounts["0"]: /csis/csis-lab-us-east-2/accounts/i-1d0032ab99c43f925/0
      aws_volume_attachment.this["web-home"]: /dev/xvdf:vol-e924ad35469b87c77:i-1d0032ab99c43f925
    root: machines
    settings:
      machine_type: t3.micro
      root_volume_size: '30'
    tags:
      Name: web
      csis_config: lab
      csis_internet: outbound
      csis_schedule: csis-lab-us-east-2-schedules
      csis_users_1: ':27593:'
      csis_users_3: ':38627:'
storages:
  data:
    created_empty: vol-057994e4a72984fb1
    file: csis.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-057994e4a72984fb1
    parts:
      aws_dlm_lifecycle_policy.this[0]: policy-00000000000000003
      aws_ebs_volume.this: vol-057994e4a72984fb1
    protect: true
    root: disks
    settings:
      size: '600'
      volume_type: gp3
    tags:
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
      public_access: blocked
      versioning: Enabled
    tags:
      csis_config: lab
  gpu-home:
    created_empty: vol-745235923f080a34c
    file: csis.implied.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-745235923f080a34c
    parts:
      aws_dlm_lifecycle_policy.this[0]: policy-00000000000000001
      aws_ebs_volume.this: vol-745235923f080a34c
    root: disks
    settings:
      size: '20'
      volume_type: gp3
    tags:
      Name: gpu-home
      csis_backup: csis-lab-us-east-2-backups/gpu-home
      csis_config: lab
  shared:
    file: csis.yaml
    groups:
    - team
    id: fs-670740e4
    parts:
      aws_efs_access_point.this["team"]: fsap-d8fb5624
      aws_efs_file_system.this[0]: fs-670740e4
      aws_efs_mount_target.this["us-east-2a"]: fsmt-be448c9f
      aws_security_group.mount_target[0]: sg-cafe3bafc8fbdaa4e
    root: efs
    share_mode: '2770'
    tags:
      Name: shared
      csis_config: lab
  web-home:
    created_empty: vol-e924ad35469b87c77
    file: csis.implied.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-e924ad35469b87c77
    parts:
      aws_dlm_lifecycle_policy.this[0]: policy-00000000000000002
      aws_ebs_volume.this: vol-e924ad35469b87c77
    root: disks
    settings:
      size: '20'
      volume_type: gp3
    tags:
      Name: web-home
      csis_backup: csis-lab-us-east-2-backups/web-home
      csis_config: lab
