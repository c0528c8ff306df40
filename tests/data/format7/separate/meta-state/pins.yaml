instances:
  analysis: ami-0a1b2c3d4e5f60031
upgrades:
- kind: instance
  name: analysis
  op: bind
  run: 2027_01_06t06_42_54_848911
  to: ami-0a1b2c3d4e5f60031
