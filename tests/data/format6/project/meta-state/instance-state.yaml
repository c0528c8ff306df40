instances:
  gpu:
    current:
      how: observed
      instance_id: i-9090186c55f14878b
      kind: durable
      launch_params:
        build: ami-abc7df6da213b6faa
        enrollment: {}
        ephemeral: false
        fetches_program: true
        group: team
        hostname: gpu-001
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
        user_data_sha256: 827ef71bd8121dc6cd848a714a70c23be33b32385630b8275c137b1fd8898fa4
      number: 1
      opened_at: '2027-01-04T15:01:17+00:00'
      opened_run: 2027_01_04t14_59_24_966221
      provider_hostname: ip-172-31-0-5.us-east-2.compute.internal
    generation:
      durable: 1
      ephemeral: 0
    history:
    - at: '2027-01-04T15:01:59+00:00'
      event: resized
      from: g5.xlarge
      kind: durable
      number: 1
      run: 2027_01_04t15_01_19_547919
      to: g5.2xlarge
  web:
    current:
      how: observed
      instance_id: i-57f20d994927f4f64
      kind: durable
      launch_params:
        build: ami-872866248817afe5f
        enrollment: {}
        ephemeral: false
        fetches_program: true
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
        user_data_sha256: 0fe0046e049f3b04f2c510685b70cd2a6c0b477e8693571528b458d5bb5a16dc
      number: 1
      opened_at: '2027-01-04T15:01:17+00:00'
      opened_run: 2027_01_04t14_59_24_966221
      provider_hostname: ip-172-31-0-6.us-east-2.compute.internal
    generation:
      durable: 1
      ephemeral: 0
