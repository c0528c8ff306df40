workspaces:
  disks:
    backend: local-state
    location: local://state/disks.tfstate
    path: ../../../../state/disks.tfstate
    run: 2026_12_29t00_55_52_164290
    type: local
  machines:
    backend: local-state
    location: local://state/machines.tfstate
    path: ../../../../state/machines.tfstate
    run: 2026_12_29t00_55_52_164290
    type: local
