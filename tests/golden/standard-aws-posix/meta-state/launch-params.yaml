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
    user_data_sha256: 6cac923d1027a93365b3903e591c56d1e29579b7840255f9cd74b00eff7d153d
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
    user_data_sha256: a58091452e5c99cc1c4f34cd23caad9a32d9886ee7944f34b5c40dccd4d36b12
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
    user_data_sha256: d790cefef639da16596cb67d8d7885d08869c16f00e57bd4032c354fb2023fee
