storages:
  ledger:
    facts:
      archive: csis-ledger-archive
      builder: disks
      encrypted: 'true'
      size: '20'
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2026_12_26t03_56_09_995574
      to: active
    state: active
  results:
    facts:
      archive: csis-results-archive
      builder: disks
      encrypted: 'true'
      size: '20'
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2026_12_26t03_56_09_995574
      to: active
    state: active
