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
    user_data_sha256: 055043a94a23d548053422d2d758002321a9e0bc6ed68e1774750faa47ab2b2a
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
    user_data_sha256: 980828ec283faea576241fb1891b95eaf62284b37626934152e52f78755e8ef8
    userdata: echo "welcome to $(hostname)" > /etc/motd
