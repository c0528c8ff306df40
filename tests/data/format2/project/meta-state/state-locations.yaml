workspaces:
  disks:
    backend: local-state
    location: local://state/disks.tfstate
    path: ../../../../state/disks.tfstate
    run: 2026_12_26t03_56_09_995574
    type: local
  machines:
    backend: local-state
    location: local://state/machines.tfstate
    path: ../../../../state/machines.tfstate
    run: 2026_12_26t03_56_09_995574
    type: local
