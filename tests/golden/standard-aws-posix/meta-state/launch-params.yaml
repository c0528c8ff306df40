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
    user_data_sha256: af0860dc635689ffa15ca58e60abb961c80f5ec0ec602a78d9498ec7db0b1bf9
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
      mount_point: /mnt/storage
      public_read: false
      share_mode: '2770'
      storage: exports
      type: s3
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: 2823d7bb13326fbe91e72e42eb98f9b9ceee3b2080d3baebe8ae5dcc58afe900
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
    user_data_sha256: e5b180b9119410eadb0ce32fead0706f843fe9dc73258e75937b22cd9d011fd1
