workspaces:
  disks:
    backend: local-state
    location: local://state/disks.tfstate
    path: ../../../../state/disks.tfstate
    run: 2027_01_01t23_43_18_945044
    type: local
  efs:
    backend: local-state
    location: local://state/efs.tfstate
    path: ../../../../state/efs.tfstate
    run: 2027_01_01t23_43_18_945044
    type: local
  machines:
    backend: local-state
    location: local://state/machines.tfstate
    path: ../../../../state/machines.tfstate
    run: 2027_01_01t23_43_18_945044
    type: local
  s3:
    backend: local-state
    location: local://state/s3.tfstate
    path: ../../../../state/s3.tfstate
    run: 2027_01_01t23_43_18_945044
    type: local
