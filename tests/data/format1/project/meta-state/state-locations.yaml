workspaces:
  buckets:
    backend: local-state
    location: local://state/buckets.tfstate
    path: ../../../../state/buckets.tfstate
    run: 2026_12_25t04_54_06_146406
    type: local
  disks:
    backend: local-state
    location: local://state/disks.tfstate
    path: ../../../../state/disks.tfstate
    run: 2026_12_25t04_54_06_146406
    type: local
  machines:
    backend: local-state
    location: local://state/machines.tfstate
    path: ../../../../state/machines.tfstate
    run: 2026_12_25t04_54_06_146406
    type: local
  shares:
    backend: local-state
    location: local://state/shares.tfstate
    path: ../../../../state/shares.tfstate
    run: 2026_12_25t04_54_06_146406
    type: local
