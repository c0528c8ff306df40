instances:
  room:
    build: ami-b4fe6a8fc4948625b
    enrollment: {}
    ephemeral: false
    fetches_program: true
    group: team
    hostname: room-001
    identity_type: posix
    image: linux
    launched: true
    launched_run: 2027_01_06t06_40_52_021672
    machine_type: t3.micro
    mounts:
    - builder: disks
      device: /dev/xvdf
      group: team
      mount_point: /mnt/data
      public_read: false
      share_mode: '2770'
      storage: data
      type: ebs
    - builder: efs
      group: team
      mount_point: /mnt/shared
      public_read: false
      share_mode: '2770'
      storage: shared
      type: efs
    - builder: s3
      group: team
      mount_point: /mnt/files
      public_read: false
      share_mode: '2770'
      storage: files
      type: s3
    - builder: disks
      device: /dev/xvdg
      group: team
      mount_point: /home
      public_read: false
      share_mode: '2770'
      storage: room-home
      type: ebs
    run: 2027_01_06t06_42_28_322409
    session: ssm
    user_data_sha256: cffa41d8bf19302eaacc6420442010cd708b2daa0b32d81c3afb7319da0fa8bd
