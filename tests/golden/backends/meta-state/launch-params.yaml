instances:
  web:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: devs
    hostname: web-001
    identity_type: posix
    image: workbench
    launched: false
    machine_type: t3.small
    mounts:
    - builder: disks
      device: /dev/xvdf
      group: devs
      mount_point: /mnt/data
      public_read: false
      share_mode: '2770'
      storage: data
      type: ebs
    - builder: shares
      group: devs
      mount_point: /mnt/homes
      public_read: false
      share_mode: '2770'
      storage: homes
      type: efs
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: 96c331e4951350d09c5516d207c712bee3b0daecf75857a8b2e931a7b3bd6454
