instances:
  gpu:
    current:
      how: observed
      instance_id: i-e9216637e9cd8c3f0
      kind: durable
      launch_params:
        build: ami-b085d9f3e91801f2b
        enrollment: {}
        ephemeral: false
        group: team
        hostname: gpu-002
        identity_type: posix
        image: debian-13
        machine_type: g5.2xlarge
        mounts:
        - builder: disks
          device: /dev/xvdf
          group: team
          mount_point: /mnt/data
          public_read: false
          share_mode: '2770'
          storage: data
          type: ebs
        - builder: efs
          group: team
          mount_point: /mnt/shared
          public_read: false
          share_mode: '2770'
          storage: shared
          type: efs
        - builder: disks
          device: /dev/xvdg
          group: team
          mount_point: /home
          public_read: false
          share_mode: '2770'
          storage: gpu-home
          type: ebs
        session: ssm
        user_data_sha256: 25f0b6e358a5c5aa020778f35fefc1a8b240e6de166e3ec6f1100b2e0ad1dda2
      number: 2
      opened_at: '2026-12-31T08:49:29+00:00'
      opened_run: 2026_12_31t08_48_19_944217
      provider_hostname: ip-172-31-0-7.us-east-2.compute.internal
    generation:
      durable: 2
      ephemeral: 0
    history:
    - closed_at: '2026-12-31T08:49:29+00:00'
      closed_run: 2026_12_31t08_48_19_944217
      how: observed
      instance_id: i-2cee9a4e59040eb0b
      kind: durable
      launch_params:
        build: ami-b085d9f3e91801f2b
        enrollment: {}
        ephemeral: false
        group: team
        hostname: gpu-001
        identity_type: posix
        image: gpu
        machine_type: g5.xlarge
        mounts:
        - builder: disks
          device: /dev/xvdf
          group: team
          mount_point: /mnt/data
          public_read: false
          share_mode: '2770'
          storage: data
          type: ebs
        - builder: efs
          group: team
          mount_point: /mnt/shared
          public_read: false
          share_mode: '2770'
          storage: shared
          type: efs
        - builder: disks
          device: /dev/xvdg
          group: team
          mount_point: /home
          public_read: false
          share_mode: '2770'
          storage: gpu-home
          type: ebs
        session: ssm
        user_data_sha256: 9c21930045e3d24b28a28469caaa07b66552f9337ee085ee30ebdb65792245b2
      number: 1
      opened_at: '2026-12-31T08:48:19+00:00'
      opened_run: 2026_12_31t08_46_14_004176
      provider_hostname: ip-172-31-0-6.us-east-2.compute.internal
      why: replaced
    - at: '2026-12-31T08:50:15+00:00'
      event: resized
      from: g5.xlarge
      kind: durable
      number: 2
      run: 2026_12_31t08_49_30_286127
      to: g5.2xlarge
  web:
    current:
      how: observed
      instance_id: i-1d0032ab99c43f925
      kind: durable
      launch_params:
        build: ami-872866248817afe5f
        enrollment: {}
        ephemeral: false
        group: team
        hostname: web-001
        identity_type: posix
        image: ubuntu-24.04
        machine_type: t3.micro
        mounts:
        - builder: efs
          group: team
          mount_point: /mnt/shared
          public_read: false
          share_mode: '2770'
          storage: shared
          type: efs
        - builder: disks
          device: /dev/xvdf
          group: team
          mount_point: /home
          public_read: false
          share_mode: '2770'
          storage: web-home
          type: ebs
        session: ssm
        user_data_sha256: 8d8ba29458ae35145455107ccefa94b4578a8d761016508a026a7a2c79e55f8b
      number: 1
      opened_at: '2026-12-31T08:48:19+00:00'
      opened_run: 2026_12_31t08_46_14_004176
      provider_hostname: ip-172-31-0-5.us-east-2.compute.internal
    generation:
      durable: 1
      ephemeral: 0
