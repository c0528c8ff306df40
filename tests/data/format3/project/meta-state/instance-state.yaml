instances:
  web:
    current:
      how: observed
      instance_id: i-11be1ed33c543a01e
      kind: durable
      launch_params:
        build: ami-72cab188b518fb17e
        enrollment: {}
        ephemeral: false
        group: team
        hostname: web-001
        identity_type: posix
        image: linux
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
        session: ssm
        user_data_sha256: bd62458005c8a259d35382d382e37176f98217d70b76f1a263d735f248c815aa
      number: 1
      opened_at: '2026-12-29T00:57:37+00:00'
      opened_run: 2026_12_29t00_56_03_854225
      provider_hostname: ip-172-31-0-4.ec2.internal
    generation:
      durable: 1
      ephemeral: 0
