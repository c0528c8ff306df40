runs:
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
  run: 2026_12_26t03_56_09_995574
