instances:
  app:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: operators
    hostname: app-001
    identity_type: posix
    image: server
    launched: false
    machine_type: t3.micro
    mounts:
    - builder: buckets
      group: operators
      mount_point: /mnt/exports
      public_read: false
      share_mode: '2770'
      storage: exports
      type: s3
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: f5d07865416236a04dd6233f7996a40b630b2d28f2ea20cef0f6a8201f1a3620
  db:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: operators
    hostname: db-001
    identity_type: posix
    image: server
    launched: false
    machine_type: t3.small
    mounts:
    - builder: disks
      device: /dev/xvdf
      group: operators
      mount_point: /var/lib/database
      public_read: false
      share_mode: '2770'
      storage: database
      type: ebs
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: 6ebda452a59df9d3854537941580b9bf8482890cb6a7af009eaa3d9bc74b00e2
