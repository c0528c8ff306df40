roots:
  disks:
    account: '123456789012'
    addresses: 2
    lineage: 162a6bdf-61f9-6faf-259c-7b9ea34c3561
    revision: 1
    run: 2026_12_29t00_56_03_854225
    serial: 4
  machines:
    account: '123456789012'
    addresses: 5
    lineage: 6d7a61d1-4fe7-90e3-789a-793cc602598f
    revision: 1
    run: 2026_12_29t00_56_03_854225
    serial: 5
