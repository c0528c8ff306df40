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
  run: 2027_01_01t23_43_18_945044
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
  run: 2027_01_01t23_43_25_397010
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
  run: 2027_01_01t23_45_52_208769
