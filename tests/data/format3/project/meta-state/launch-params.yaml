instances:
  web:
    build: ami-72cab188b518fb17e
    enrollment: {}
    ephemeral: false
    group: team
    hostname: web-001
    identity_type: posix
    image: linux
    launched: true
    launched_run: 2026_12_29t00_56_03_854225
    machine_type: t3.micro
    mounts:
    - builder: disks
      device: /dev/xvdf
      group: team
      mount_point: /data
      public_read: false
      share_mode: '2770'
      storage: data
      type: ebs
    run: 2026_12_29t00_56_03_854225
    session: ssm
    user_data_sha256: bd62458005c8a259d35382d382e37176f98217d70b76f1a263d735f248c815aa
