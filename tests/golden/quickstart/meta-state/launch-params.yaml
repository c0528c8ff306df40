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
    user_data_sha256: 752347bae2232c189404b5553feddcbf126d56bc2416190a94878d1099b4d577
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
    user_data_sha256: 1f28a8eec4add9c80feb667bfaae6fce926935295a5a99c7ed3c3db945947fa9
    userdata: echo "welcome to $(hostname)" > /etc/motd
