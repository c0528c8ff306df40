workspaces:
  disks:
    backend: shared-state
    bucket: lab-123456789012-us-east-2-state
    encrypt: true
    key: lab/disks.tfstate
    location: s3://lab-123456789012-us-east-2-state/lab/disks.tfstate
    region: us-east-2
    run: 2027_01_04t14_59_19_308304
    type: s3
    use_lockfile: true
  efs:
    backend: shared-state
    bucket: lab-123456789012-us-east-2-state
    encrypt: true
    key: lab/efs.tfstate
    location: s3://lab-123456789012-us-east-2-state/lab/efs.tfstate
    region: us-east-2
    run: 2027_01_04t14_59_19_308304
    type: s3
    use_lockfile: true
  machines:
    backend: shared-state
    bucket: lab-123456789012-us-east-2-state
    encrypt: true
    key: lab/machines.tfstate
    location: s3://lab-123456789012-us-east-2-state/lab/machines.tfstate
    region: us-east-2
    run: 2027_01_04t14_59_19_308304
    type: s3
    use_lockfile: true
  s3:
    backend: shared-state
    bucket: lab-123456789012-us-east-2-state
    encrypt: true
    key: lab/s3.tfstate
    location: s3://lab-123456789012-us-east-2-state/lab/s3.tfstate
    region: us-east-2
    run: 2027_01_04t14_59_19_308304
    type: s3
    use_lockfile: true
