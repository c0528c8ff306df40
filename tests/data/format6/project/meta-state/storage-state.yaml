storages:
  data:
    facts:
      archive: csis-data-archive
      builder: disks
      encrypted: 'true'
      size: '600'
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_04t14_59_24_966221
      to: active
    state: active
  files:
    facts:
      bucket_name: lab-123456789012-us-east-2-files
      builder: s3
      type: s3
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_04t14_59_24_966221
      to: active
    state: active
  gpu-home:
    facts:
      archive: csis-gpu-home-archive
      builder: disks
      encrypted: 'true'
      size: '20'
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_04t14_59_24_966221
      to: active
    state: active
  scratch:
    facts:
      archive: csis-scratch-archive
      builder: disks
      encrypted: 'true'
      size: '10'
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_04t14_59_24_966221
      to: active
    - action: undeclared
      from: active
      generation: 1
      run: 2027_01_04t15_01_19_547919
      to: destroyed
    state: destroyed
  shared:
    facts:
      builder: efs
      encrypted: 'true'
      type: efs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_04t14_59_24_966221
      to: active
    state: active
  web-home:
    facts:
      archive: csis-web-home-archive
      builder: disks
      encrypted: 'true'
      size: '20'
      type: ebs
    generation: 1
    history:
    - from: null
      generation: 1
      run: 2027_01_04t14_59_24_966221
      to: active
    state: active
