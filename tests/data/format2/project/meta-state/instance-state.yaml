instances:
  analysis:
    current:
      how: observed
      instance_id: i-685237040c77e37fa
      kind: durable
      launch_params:
        build: ami-0a1b2c3d4e5f60031
        enrollment: {}
        ephemeral: false
        group: research
        hostname: analysis-001
        identity_type: posix
        image: workbench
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
        session: ssm
        user_data_sha256: 6ccd5d0f2fdc1a7a2b53ac3de55a60f8065d8488ab9f9a11560618b556213968
      number: 1
      opened_at: '2026-12-26T03:57:40+00:00'
      opened_run: 2026_12_26t03_56_09_995574
      provider_hostname: ip-10-0-0-4.us-east-2.compute.internal
    generation:
      durable: 1
      ephemeral: 0
