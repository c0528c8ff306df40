instances:
  gpu:
    build: ami-b085d9f3e91801f2b
    enrollment: {}
    ephemeral: false
    group: team
    hostname: gpu-002
    identity_type: posix
    image: debian-13
    launched: true
    launched_run: 2026_12_31t08_48_19_944217
    machine_type: g5.2xlarge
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
    - builder: disks
      device: /dev/xvdg
      group: team
      mount_point: /home
      public_read: false
      share_mode: '2770'
      storage: gpu-home
      type: ebs
    run: 2026_12_31t08_49_30_286127
    session: ssm
    user_data_sha256: 25f0b6e358a5c5aa020778f35fefc1a8b240e6de166e3ec6f1100b2e0ad1dda2
  web:
    build: ami-872866248817afe5f
    enrollment: {}
    ephemeral: false
    group: team
    hostname: web-001
    identity_type: posix
    image: ubuntu-24.04
    launched: true
    launched_run: 2026_12_31t08_46_14_004176
    machine_type: t3.micro
    mounts:
    - builder: efs
      group: team
      mount_point: /mnt/shared
      public_read: false
      share_mode: '2770'
      storage: shared
      type: efs
    - builder: disks
      device: /dev/xvdf
      group: team
      mount_point: /home
      public_read: false
      share_mode: '2770'
      storage: web-home
      type: ebs
    run: 2026_12_31t08_49_30_286127
    session: ssm
    user_data_sha256: 8d8ba29458ae35145455107ccefa94b4578a8d761016508a026a7a2c79e55f8b
