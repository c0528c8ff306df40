instances:
  analysis:
    current:
      how: observed
      instance_id: i-8246cf37aaf553d9c
      kind: durable
      launch_params:
        build: unbound
        enrollment: {}
        ephemeral: false
        group: research
        hostname: analysis-001
        identity_type: posix
        image: workbench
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
        session: ssm
        user_data_sha256: 2f8594e0a724faa0ceafc52aa4fb6519c2918900c9c3cf95adb824e479252968
      number: 1
      opened_at: '2026-12-25T04:58:01+00:00'
      opened_run: 2026_12_25t04_54_06_146406
      provider_hostname: ip-10-0-0-5.us-east-2.compute.internal
    generation:
      durable: 1
      ephemeral: 0
