roots:
  buckets:
    account: '123456789012'
    addresses: 4
    lineage: 6f305dd6-14e1-a0c5-79c4-324d148f19f8
    run: 2026_12_25t04_54_06_146406
    serial: 1
  disks:
    account: '123456789012'
    addresses: 2
    lineage: e76d15ea-7f03-fd90-fc03-209e2f40a167
    run: 2026_12_25t04_54_06_146406
    serial: 1
  machines:
    account: '123456789012'
    addresses: 3
    lineage: 3e0a4f25-0f9f-0b56-e500-e007a10d1d07
    run: 2026_12_25t04_54_06_146406
    serial: 2
  shares:
    account: '123456789012'
    addresses: 6
    lineage: 3c565c22-f4e9-12aa-afe0-28e1cfd9ff8c
    run: 2026_12_25t04_54_06_146406
    serial: 1
