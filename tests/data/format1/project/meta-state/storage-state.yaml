storages:
  archive:
    facts:
      bucket_name: quickstart-example-archive
      builder: buckets
      type: s3
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2026_12_25t04_54_06_146406
      to: active
    state: active
  homes:
    facts:
      builder: shares
      type: efs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2026_12_25t04_54_06_146406
      to: active
    state: active
  results:
    facts:
      archive: csis-results-archive
      builder: disks
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2026_12_25t04_54_06_146406
      to: active
    state: active
  scratch:
    facts:
      archive: csis-scratch-archive
      builder: disks
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2026_12_25t04_54_06_146406
      to: active
    state: active
