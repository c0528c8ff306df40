accounts:
  aws:
    at: '2027-01-04T15:01:25+00:00'
    revision: 2
    revoked:
    - at: '2027-01-04T15:01:25+00:00'
      group: csis-lab-us-east-2
      run: 2027_01_04t15_01_19_547919
      user: s3://lab-archive
      what: access.read
      who: owner on vm
    roles:
      csis-lab-us-east-2:
        access.read: '[s3://partner-data]'
    run: 2027_01_04t15_01_19_547919
    settings:
      backup: '[csis-lab-us-east-2-backups]'
      budget_email: '[lab@example.org]'
      instance_profile: '[csis-lab-us-east-2]'
      monthly_budget: '2000'
      schedule: '[csis-lab-us-east-2-schedules]'
      state: '[lab-123456789012-us-east-2-state]'
      tags.Department: physics
    unmanaged:
    - lab-123456789012-us-east-2-state
    who: owner on vm
roots:
  disks:
    account: '123456789012'
    addresses: 7
    explicit_removal: true
    final_snapshots: true
    lineage: 763ea3bf-1bc1-6896-d221-fb4c8e68cdab
    project: lab
    region: us-east-2
    revision: 2
    run: 2027_01_04t15_01_19_547919
    serial: 6
  efs:
    account: '123456789012'
    addresses: 5
    explicit_removal: true
    final_snapshots: true
    lineage: da0c8a62-e700-9336-d667-bfad7076d212
    project: lab
    region: us-east-2
    revision: 2
    run: 2027_01_04t14_59_24_966221
    serial: 5
  machines:
    account: '123456789012'
    addresses: 18
    explicit_removal: true
    final_snapshots: true
    lineage: 64d9321b-d4d6-d05b-8cd5-a34d4c9d34ed
    project: lab
    region: us-east-2
    revision: 2
    revoked:
    - at: '2027-01-04T15:01:24+00:00'
      group: team
      run: 2027_01_04t15_01_19_547919
      user: leaver
      what: login
      who: owner
    - at: '2027-01-04T15:01:24+00:00'
      group: team
      run: 2027_01_04t15_01_19_547919
      user: leaver
      what: cbe7f2273dfdc83c
      who: owner
    run: 2027_01_04t15_01_19_547919
    serial: 8
    uids:
      '27593':
      - owner
      '38627':
      - member
      '51254':
      - leaver
    volumes:
      vol-ba807997ae667394c: i-9090186c55f14878b
      vol-da8a7547d2b7b25cf: i-57f20d994927f4f64
      vol-dda9824c17c64ee76: i-9090186c55f14878b
  s3:
    account: '123456789012'
    addresses: 7
    explicit_removal: true
    final_snapshots: true
    lineage: f0bc97f0-7289-373d-760f-ebb418afece4
    project: lab
    region: us-east-2
    revision: 2
    run: 2027_01_04t14_59_24_966221
    serial: 6
