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
    user_data_sha256: b47b764025ddc71c3714ab1182e0d3a143dec9e0930b78254b47fec74b6baea3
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
    user_data_sha256: 36e945c899b6b6f5aed77042653715a64918b5975782078991977b0400bb6c57
    userdata: echo "welcome to $(hostname)" > /etc/motd
