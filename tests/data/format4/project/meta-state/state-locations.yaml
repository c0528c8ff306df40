workspaces:
  disks:
    backend: local-state
    location: local://state/disks.tfstate
    path: ../../../../state/disks.tfstate
    run: 2026_12_31t08_46_06_830005
    type: local
  efs:
    backend: local-state
    location: local://state/efs.tfstate
    path: ../../../../state/efs.tfstate
    run: 2026_12_31t08_46_06_830005
    type: local
  machines:
    backend: local-state
    location: local://state/machines.tfstate
    path: ../../../../state/machines.tfstate
    run: 2026_12_31t08_46_06_830005
    type: local
  s3:
    backend: local-state
    location: local://state/s3.tfstate
    path: ../../../../state/s3.tfstate
    run: 2026_12_31t08_46_06_830005
    type: local
