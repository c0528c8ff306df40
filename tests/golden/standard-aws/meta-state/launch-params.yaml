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
      mount_point: /mnt/storage
      public_read: false
      share_mode: '2770'
      storage: exports
      type: s3
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: 4b24605b3c38bcb1862352f72cd8cdfbef01c55530f0d1b78b93e28b21d52ebd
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
    user_data_sha256: 134386bad3ef24ac05fa29f21d05c98194cc64b0901ec927da342041809b0a04
