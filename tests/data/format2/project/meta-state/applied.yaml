roots:
  disks:
    account: '123456789012'
    addresses: 2
    lineage: 83bc3474-43dd-8816-d550-1e796e0e7388
    run: 2026_12_26t03_56_09_995574
    serial: 1
  machines:
    account: '123456789012'
    addresses: 3
    lineage: b6c6b6e5-b082-a731-4cd0-bfdb443ddc72
    run: 2026_12_26t03_56_09_995574
    serial: 2
