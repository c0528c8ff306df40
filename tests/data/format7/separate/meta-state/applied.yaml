accounts:
  aws-ohio:
    settings:
      instance_profile: '[QuickstartSession]'
      internet: '[ssm, ssmmessages]'
    unmanaged:
    - QuickstartSession
roots:
  buckets:
    account: '123456789012'
    addresses: 4
    lineage: afdfada0-0edf-c68b-c99f-7dacb4607864
    project: plain
    region: us-east-2
    run: 2027_01_06t06_42_54_848911
    serial: 1
  disks:
    account: '123456789012'
    addresses: 1
    lineage: 5b3c7a85-02eb-1716-4038-666195a35ef7
    project: plain
    region: us-east-2
    run: 2027_01_06t06_42_54_848911
    serial: 1
  machines:
    account: '123456789012'
    addresses: 2
    lineage: 4f27f184-f403-94a1-940e-0a8514123186
    project: plain
    region: us-east-2
    run: 2027_01_06t06_42_54_848911
    serial: 1
    uids:
      '6001':
      - owner
      '6002':
      - member
