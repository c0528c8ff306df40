instances:
  analysis:
    build: unbound
    enrollment: {}
    ephemeral: false
    fetches_program: true
    group: analysts
    hostname: analysis-001
    identity_type: posix
    image: desk
    launched: false
    machine_type: t3.small
    mounts:
    - builder: shares
      group: analysts
      mount_point: /mnt/homes
      public_read: false
      share_mode: '2770'
      storage: homes
      type: efs
    - builder: shares
      group: analysts
      mount_point: /mnt/datasets
      public_read: false
      share_mode: '2775'
      storage: datasets
      type: efs
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: cf9e3f53ad647e20239822e1d14bea6d0098430377a3e0e911b777e6b9a381b4
    userdata: echo "welcome to $(hostname)" > /etc/motd
  app:
    build: unbound
    enrollment: {}
    ephemeral: false
    fetches_program: true
    group: engineering
    hostname: app-001
    identity_type: posix
    image: server
    launched: false
    machine_type: t3.micro
    mounts:
    - builder: shares
      group: engineering
      mount_point: /mnt/homes
      public_read: false
      share_mode: '2770'
      storage: homes
      type: efs
    - builder: buckets
      group: engineering
      mount_point: /mnt/storage
      public_read: false
      share_mode: '2770'
      storage: exports
      type: s3
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: 577a2701fff7aed007aa366016296bfacc390df2b99bd69dae3ac75a536dfaa3
  db:
    build: unbound
    enrollment: {}
    ephemeral: false
    fetches_program: true
    group: engineering
    hostname: db-001
    identity_type: posix
    image: server
    launched: false
    machine_type: t3.small
    mounts:
    - builder: disks
      device: /dev/xvdf
      group: engineering
      mount_point: /var/lib/database
      public_read: false
      share_mode: '2770'
      storage: database
      type: ebs
    - builder: shares
      group: engineering
      mount_point: /mnt/homes
      public_read: false
      share_mode: '2770'
      storage: homes
      type: efs
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: 96d7805611676bfd04164f2c1714109a265ba02e4ab98ccecc25afa9dde363ed
