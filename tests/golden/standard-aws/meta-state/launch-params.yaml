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
    user_data_sha256: 6bb2150ea5dc1d13ff33fb680634549b1960fdaca81386fab3e016022bace496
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
    user_data_sha256: e552859b75581db348b5084dfc9a2fe780d3e4b27a85bda21cf3056b6466bc9d
