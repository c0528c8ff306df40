instances:
  analysis:
    build: unbound
    enrollment: {}
    ephemeral: false
    fetches_program: true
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
    user_data_sha256: af5c121ea636b70ef4b73b3349b644859d81892ad0116581a4095a8a12f9bb9d
  notebook:
    build: unbound
    enrollment: {}
    ephemeral: false
    fetches_program: true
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
    user_data_sha256: 996cd4f22135a17c44df9af278465dfad6bf5454e157674f410056de2e4d43e8
    userdata: echo "welcome to $(hostname)" > /etc/motd
