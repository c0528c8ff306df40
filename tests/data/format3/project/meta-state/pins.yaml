instances:
  web: ami-72cab188b518fb17e
upgrades:
- kind: instance
  name: web
  op: bind
  run: 2026_12_29t00_55_52_164290
  to: ami-72cab188b518fb17e
