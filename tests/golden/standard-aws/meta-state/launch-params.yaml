instances:
  app:
    build: unbound
    enrollment: {}
    ephemeral: false
    fetches_program: true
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
    user_data_sha256: 4e53929f8b064cc9122ca6cdeb566fd6dd958a42df674412c09a9909db6c7f6e
  db:
    build: unbound
    enrollment: {}
    ephemeral: false
    fetches_program: true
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
    user_data_sha256: cd7ac5e3bc58f32ad6738c3aa81efc6cdb3c2768bc5855231f837b01e2fa9988
