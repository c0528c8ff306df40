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
    user_data_sha256: 4f5e95caf67bf3e7580f22d21d5a78fed7005851698bccd3e65cf0a212091d61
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
    user_data_sha256: 954e5a3c51ba0701fce035d3cb5375780e2a4b5ec955434b83807ba24024b782
