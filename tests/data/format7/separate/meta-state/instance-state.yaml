instances:
  analysis:
    current:
      how: observed
      instance_id: i-eadde015cbcd6561b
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
        mounts: []
        session: ssm
        user_data_sha256: 83180fd9193bb163d0082f87dba6e16bdd1b706f8a6c0b888640079b443abe70
      number: 1
      opened_at: '2027-01-06T06:43:37+00:00'
      opened_run: 2027_01_06t06_42_54_848911
      provider_hostname: ip-10-0-0-4.us-east-2.compute.internal
    generation:
      durable: 1
      ephemeral: 0
