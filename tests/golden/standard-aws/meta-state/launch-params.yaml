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
    user_data_sha256: 6f7a11af0f65e261400c433fc05818076d2a870f73fce37021b0b8666454d45c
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
    user_data_sha256: 1b385f88a28a7cb78cca5fdb5377156d83031157df0fa0e4a6cf8afa7429c5ae
