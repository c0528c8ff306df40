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
    machine_type: m6i.large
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
    user_data_sha256: 00aa640cea5ef18cef315b6196811b7af8f9dfd5638a0c7673b625ff0e769697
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
    machine_type: t3.small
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
    user_data_sha256: 393477ecc4d0831d0c6d89b380af1811aee8b5f55db2c317733f8bec3ad77b21
  db:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: engineering
    hostname: db-001
    identity_type: posix
    image: server
    launched: false
    machine_type: t3.large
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
    user_data_sha256: 699e126ccf0cdf9540a28d02229f7eba5f7bd3b79673de604fa0ccefc3521378
