storages:
  data:
    facts:
      archive: csis-data-archive
      builder: disks
      encrypted: 'true'
      size: '20'
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2026_12_29t00_56_03_854225
      to: active
    state: active
