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
    user_data_sha256: 621bb3cb749800284073c694269fb67769b42efebca48c7b5f173811bb24790d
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
    user_data_sha256: d2db3683562cb82d52fbdd5e2f096b626dd7c5e4d77e9c44eca84713bb522c99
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
    user_data_sha256: 961032f2f4ed3c108aca203f3380603d51550cd09bac726dee166d376034448d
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
    user_data_sha256: 2a6bd8c9af259b1dddce351153eb8493149a03bc3e5adf979705f3a694637bbe
