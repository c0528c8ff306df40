roots:
  disks:
    account: '123456789012'
    addresses: 7
    explicit_removal: true
    final_snapshots: true
    lineage: f106108b-ad9c-cb37-0ab6-6df52f08b714
    project: lab
    region: us-east-2
    revision: 2
    run: 2027_01_01t23_45_52_208769
    serial: 8
  efs:
    account: '123456789012'
    addresses: 5
    explicit_removal: true
    final_snapshots: true
    lineage: 364f8328-d827-c6bf-9133-c1fd584fe83a
    project: lab
    region: us-east-2
    revision: 1
    run: 2027_01_01t23_43_25_397010
    serial: 4
  machines:
    account: '123456789012'
    addresses: 17
    explicit_removal: true
    final_snapshots: true
    lineage: d1801298-31ef-8e91-f346-529cc5d0ccbf
    project: lab
    region: us-east-2
    revision: 2
    revoked:
    - at: '2027-01-01T23:45:58+00:00'
      group: team
      run: 2027_01_01t23_45_52_208769
      user: leaver
      what: login
      who: ''
    - at: '2027-01-01T23:45:58+00:00'
      group: team
      run: 2027_01_01t23_45_52_208769
      user: leaver
      what: cbe7f2273dfdc83c
      who: ''
    run: 2027_01_01t23_45_52_208769
    serial: 10
    uids:
      '27593':
      - owner
      '38627':
      - member
      '51254':
      - leaver
    volumes:
      vol-1de1d9ae3782630ba: i-b9938f6fb1d32ed7d
      vol-770386f2bd65efc00: i-b9938f6fb1d32ed7d
      vol-934342c49dbeb06b3: i-55c114d84cb15f663
  s3:
    account: '123456789012'
    addresses: 7
    explicit_removal: true
    final_snapshots: true
    lineage: f5500191-d313-05f9-4fee-c457fca6394e
    project: lab
    region: us-east-2
    revision: 1
    run: 2027_01_01t23_43_25_397010
    serial: 5
