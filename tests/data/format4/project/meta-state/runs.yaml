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
  run: 2026_12_31t08_46_06_830005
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
  run: 2026_12_31t08_46_14_004176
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
  run: 2026_12_31t08_48_19_944217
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
  run: 2026_12_31t08_49_30_286127
