instances:
  analysis:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: research
    hostname: analysis-001
    identity_type: posix
    image: workbench
    launched: true
    launched_run: 2026_12_25t04_54_06_146406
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
    run: 2026_12_25t04_54_06_146406
    session: ssm
    user_data_sha256: 2f8594e0a724faa0ceafc52aa4fb6519c2918900c9c3cf95adb824e479252968
