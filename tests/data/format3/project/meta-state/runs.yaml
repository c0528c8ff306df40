runs:
- apply:
    base-image: no-script
    identity: no-script
    instance-image: not-attempted
    release: no-script
    retention: no-script
    storage: not-attempted
  dry_run: false
  error: null
  ok: true
  requested:
  - storage
  - instance-image
  run: 2026_12_29t00_55_52_164290
- apply:
    base-image: no-script
    identity: no-script
    instance-image: executed
    release: no-script
    retention: no-script
    storage: executed
  dry_run: false
  error: null
  ok: true
  requested:
  - storage
  - instance-image
  run: 2026_12_29t00_56_03_854225
