instances:
  analysis:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: research
    hostname: analysis-001
    identity_type: posix
    image: workbench
    launched: false
    machine_type: t3.large
    mounts:
    - builder: disks
      device: /dev/xvdf
      group: research
      mount_point: /mnt/results
      public_read: false
      share_mode: '2770'
      storage: results
      type: ebs
    - builder: shares
      group: research
      mount_point: /mnt/homes
      public_read: false
      share_mode: '2770'
      storage: homes
      type: efs
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: 20ed0d0ebe62234392ed92758a303f92a85eb8b5a9391fd909504530f5e6d73d
  notebook:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: research
    hostname: notebook-001
    identity_type: posix
    image: workbench
    launched: false
    machine_type: t3.medium
    mounts:
    - builder: shares
      group: research
      mount_point: /mnt/homes
      public_read: false
      share_mode: '2770'
      storage: homes
      type: efs
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: d8c01cf2d8434ebf22cc94485971f8f3e8d7fd83c3735b14477306eefa2c9394
    userdata: echo "welcome to $(hostname)" > /etc/motd
