instances:
  analysis: ami-0a1b2c3d4e5f60031
upgrades:
- kind: instance
  name: analysis
  op: bind
  run: 2026_12_26t03_56_09_995574
  to: ami-0a1b2c3d4e5f60031
