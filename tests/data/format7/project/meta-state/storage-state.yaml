storages:
  data:
    facts:
      archive: csis-data-archive
      builder: disks
      encrypted: 'true'
      size: '50'
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_06t06_40_52_021672
      to: active
    state: active
  files:
    facts:
      bucket_name: machine-learning-course-123456789012-us-east-2-filesf18c9e
      builder: s3
      type: s3
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_06t06_40_52_021672
      to: active
    state: active
  room-home:
    facts:
      archive: csis-room-home-archive
      builder: disks
      encrypted: 'true'
      size: '20'
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_06t06_40_52_021672
      to: active
    state: active
  shared:
    facts:
      builder: efs
      encrypted: 'true'
      type: efs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_06t06_40_52_021672
      to: active
    state: active
