accounts:
  aws:
    at: '2027-01-06T06:41:11+00:00'
    project: machine-learning-course-2026
    revision: 1
    roles:
      csis-machine-learning-course--us-east-2:
        storages: '[s3://machine-learning-course-123456789012-us-east-2-filesf18c9e/team]'
    run: 2027_01_06t06_40_52_021672
    settings:
      backup: '[csis-machine-learning-course-2026-us-east-2-backups]'
      instance_profile: '[csis-machine-learning-course--us-east-2]'
      state: '[machine-learning-course-123456789012-us-east-2-state5e7d5e]'
    who: operator on vm
roots:
  disks:
    account: '123456789012'
    addresses: 5
    explicit_removal: true
    final_snapshots: true
    lineage: 20cbf35d-b518-b501-9507-b6cf57abf0ef
    project: machine-learning-course-2026
    region: us-east-2
    revision: 1
    run: 2027_01_06t06_40_52_021672
    serial: 2
  efs:
    account: '123456789012'
    addresses: 5
    explicit_removal: true
    final_snapshots: true
    lineage: 95787647-7dbe-9240-8da0-7840e3ae10a3
    project: machine-learning-course-2026
    region: us-east-2
    revision: 1
    run: 2027_01_06t06_40_52_021672
    serial: 2
  machines:
    account: '123456789012'
    addresses: 17
    explicit_removal: true
    final_snapshots: true
    lineage: e489ad2d-eea0-9dac-2659-de9188602f43
    project: machine-learning-course-2026
    region: us-east-2
    revision: 2
    revoked:
    - at: '2027-01-06T06:42:44+00:00'
      group: team
      run: 2027_01_06t06_42_28_322409
      user: guest
      what: login
      who: operator
    - at: '2027-01-06T06:42:44+00:00'
      group: team
      run: 2027_01_06t06_42_28_322409
      user: guest
      what: cbe7f2273dfdc83c
      who: operator
    run: 2027_01_06t06_42_28_322409
    serial: 5
    uids:
      '27593':
      - owner
      '29440':
      - guest
      '38627':
      - member
    volumes:
      vol-1cf61fb8b1ffa7fff: i-cd90fc38674c0c2bf
      vol-f6bcc8d5b89fad5c1: i-cd90fc38674c0c2bf
  s3:
    account: '123456789012'
    addresses: 5
    explicit_removal: true
    final_snapshots: true
    lineage: e8814f94-9d37-ce0a-b4ce-352aac7bf2c5
    project: machine-learning-course-2026
    region: us-east-2
    revision: 1
    run: 2027_01_06t06_40_52_021672
    serial: 2
