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
  run: 2027_01_04t14_59_19_308304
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
  run: 2027_01_04t14_59_24_966221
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
  run: 2027_01_04t15_01_19_547919
