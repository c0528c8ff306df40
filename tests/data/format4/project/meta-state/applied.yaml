roots:
  disks:
    account: '123456789012'
    addresses: 7
    explicit_removal: true
    final_snapshots: true
    lineage: 8a7d1940-87b3-a2f9-38ae-1cf76d430cae
    project: lab
    region: us-east-2
    revision: 2
    run: 2026_12_31t08_49_30_286127
    serial: 8
  efs:
    account: '123456789012'
    addresses: 5
    explicit_removal: true
    final_snapshots: true
    lineage: 2b14d75c-04fb-1032-4b05-f3b073558bd4
    project: lab
    region: us-east-2
    revision: 1
    run: 2026_12_31t08_46_14_004176
    serial: 4
  machines:
    account: '123456789012'
    addresses: 11
    explicit_removal: true
    final_snapshots: true
    lineage: 2fe86bcc-35a1-02de-6c4b-f21cc437303c
    project: lab
    region: us-east-2
    revision: 3
    run: 2026_12_31t08_49_30_286127
    serial: 16
    uids:
      '27593':
      - owner
      '38627':
      - member
    volumes:
      vol-057994e4a72984fb1: ''
      vol-745235923f080a34c: ''
      vol-e924ad35469b87c77: i-1d0032ab99c43f925
  s3:
    account: '123456789012'
    addresses: 7
    explicit_removal: true
    final_snapshots: true
    lineage: 0a6e9169-b154-0c1a-1c67-cf82880fe142
    project: lab
    region: us-east-2
    revision: 1
    run: 2026_12_31t08_46_14_004176
    serial: 5
