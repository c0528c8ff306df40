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
    machine_type: m6i.2xlarge
    mounts:
    - builder: disks
      device: /dev/xvdf
      group: research
      mount_point: /mnt/results
      public_read: false
      share_mode: '2775'
      storage: results
      type: ebs
    - builder: shares
      group: research
      mount_point: /mnt/homes
      public_read: false
      share_mode: '2770'
      storage: homes
      type: efs
    - builder: shares
      group: research
      mount_point: /mnt/reference
      public_read: true
      share_mode: '2770'
      storage: reference
      type: efs
    - builder: buckets
      group: research
      mount_point: /mnt/inbox
      public_read: false
      share_mode: '2770'
      storage: inbox
      type: s3
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: 4ad6b267d5545501af5f89dabf5f7a5a7e3b122d8724d7892878378149d67909
    userdata: '# Shell variables are written as in any script.

      echo "results at ${HOSTNAME:-here}" > /etc/motd'
  far:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: research
    hostname: far-001
    identity_type: posix
    image: workbench
    launched: false
    machine_type: t3.small
    mounts:
    - builder: disks-oregon
      device: /dev/xvdf
      group: research
      mount_point: /mnt/scratch
      public_read: false
      share_mode: '2770'
      storage: oregon-scratch
      type: ebs
    run: 2026_01_05t10_00_00_000009
    session: null
    user_data_sha256: 55dcb6836ff0927ed21ecc399a6194f80c66d229f5d88a0643e7b751f5a8ac47
  kiosk-trial:
    build: unbound
    enrollment: {}
    ephemeral: true
    group: visitors
    hostname: kiosk-trial-001
    identity_type: posix
    image: kiosk
    launched: false
    machine_type: t3.medium
    mounts: []
    run: 2026_01_05t10_00_00_000009
    session: ssm
    user_data_sha256: a4157224e8a1c961d4903f4de7fc99972f588fc1cfde8fd6724ea19da64e4287
  training:
    build: unbound
    enrollment: {}
    ephemeral: false
    group: research
    hostname: training-001
    identity_type: posix
    image: workbench-gpu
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
    user_data_sha256: 97bbfd14511c8abc46b4d5fddbdc2b92c1d58d8cd27849b95b96a02c9c34692f
