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
    user_data_sha256: 212f8088c654dd7bc257b4057d4e372d15279663b273fdbb542c87a5ef62ed5c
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
    user_data_sha256: 67ba20946e16af30e77894890029ff9521ed946595c570977da4307fff08bda3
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
    user_data_sha256: ea05f304c17447ca3eb967aa3d643ba698bdb8253aaf292c2523fd5d5024e4e1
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
    user_data_sha256: 857bf09889a56fbc9e578a3377a124af17dae82aa25659e58e83f44cc842ea6e
