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
    user_data_sha256: 452ffe581af5b40de974f30c26c3558b49a90e4e87b60130d24fd73b0e06999b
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
    user_data_sha256: 25676bfeda56fe3b71e71b1f0da2efc90ca296f6b2e863cb80e1347c7627302e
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
    user_data_sha256: 9bedae1f0e2000ec2efce46fa677a3054dd831a41a6ccd7333b40b2fa15eb3a1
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
    user_data_sha256: cad233517f9cb7d2dffe4d9d72a0ecf08500efcae686cdc2bc45b0c7e8c70b5d
