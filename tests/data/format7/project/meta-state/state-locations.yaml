workspaces:
  disks:
    backend: shared-state
    bucket: machine-learning-course-123456789012-us-east-2-state5e7d5e
    encrypt: true
    key: machine-learning-course-/disks.tfstate
    location: s3://machine-learning-course-123456789012-us-east-2-state5e7d5e/machine-learning-course-/disks.tfstate
    region: us-east-2
    run: 2027_01_06t06_40_52_021672
    type: s3
    use_lockfile: true
  efs:
    backend: shared-state
    bucket: machine-learning-course-123456789012-us-east-2-state5e7d5e
    encrypt: true
    key: machine-learning-course-/efs.tfstate
    location: s3://machine-learning-course-123456789012-us-east-2-state5e7d5e/machine-learning-course-/efs.tfstate
    region: us-east-2
    run: 2027_01_06t06_40_52_021672
    type: s3
    use_lockfile: true
  machines:
    backend: shared-state
    bucket: machine-learning-course-123456789012-us-east-2-state5e7d5e
    encrypt: true
    key: machine-learning-course-/machines.tfstate
    location: s3://machine-learning-course-123456789012-us-east-2-state5e7d5e/machine-learning-course-/machines.tfstate
    region: us-east-2
    run: 2027_01_06t06_40_52_021672
    type: s3
    use_lockfile: true
  s3:
    backend: shared-state
    bucket: machine-learning-course-123456789012-us-east-2-state5e7d5e
    encrypt: true
    key: machine-learning-course-/s3.tfstate
    location: s3://machine-learning-course-123456789012-us-east-2-state5e7d5e/machine-learning-course-/s3.tfstate
    region: us-east-2
    run: 2027_01_06t06_40_52_021672
    type: s3
    use_lockfile: true
