storages:
  archive:
    facts:
      bucket_name: plain-archive
      builder: buckets
      type: s3
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_06t06_42_54_848911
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
      run: 2027_01_06t06_42_54_848911
      to: active
    state: active
