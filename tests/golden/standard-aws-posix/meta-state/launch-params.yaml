instances:
  analysis:
    build: unbound
    enrollment: {}
    ephemeral: false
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
    user_data_sha256: bb8ed125c36cbbc9f49384514f5abda6fadf0bac081fe6ec28d88e76db22fbab
    userdata: echo "welcome to $(hostname)" > /etc/motd
  app:
    build: unbound
    enrollment: {}
    ephemeral: false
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
      mount_point: /mnt/exports
      public_read: false
      share_mode: '2770'
      storage: exports
      type: s3
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: 7926fef89ceeef41e7334b9b1e94818559941d7ad689e0d2b3fc369cc494e067
  db:
    build: unbound
    enrollment: {}
    ephemeral: false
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
    user_data_sha256: d4d72227dcff29657efcf60b9d14124cdc83b91f0de53e01cdc53bd9c868f0f4
