instances:
  analysis:
    build: ami-0a1b2c3d4e5f60031
    enrollment: {}
    ephemeral: false
    group: research
    hostname: analysis-001
    identity_type: posix
    image: workbench
    launched: true
    launched_run: 2026_12_26t03_56_09_995574
    machine_type: t3.medium
    mounts:
    - builder: disks
      device: /dev/xvdf
      group: research
      mount_point: /mnt/results
      public_read: false
      share_mode: '2770'
      storage: results
      type: ebs
    run: 2026_12_26t03_56_09_995574
    session: ssm
    user_data_sha256: 6ccd5d0f2fdc1a7a2b53ac3de55a60f8065d8488ab9f9a11560618b556213968
