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
    machine_type: t3.small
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
    user_data_sha256: 1eb2fda3cd8e04034c526976029f51c1b91ff988e1f4d9c01c3cf4a199b8a90c
  db:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: operators
    hostname: db-001
    identity_type: posix
    image: server
    launched: false
    machine_type: t3.large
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
    user_data_sha256: 89ce14ae14fcb992c3749363990cc597af4e08f9d7d00530b9f5e1aed04826ab
