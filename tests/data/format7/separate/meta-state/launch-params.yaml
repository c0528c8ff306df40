instances:
  analysis:
    build: ami-0a1b2c3d4e5f60031
    enrollment: {}
    ephemeral: false
    group: research
    hostname: analysis-001
    identity_type: posix
    image: workbench
    launched: true
    launched_run: 2027_01_06t06_42_54_848911
    machine_type: t3.medium
    mounts: []
    run: 2027_01_06t06_42_54_848911
    session: ssm
    user_data_sha256: 83180fd9193bb163d0082f87dba6e16bdd1b706f8a6c0b888640079b443abe70
