instances:
  room: ami-b4fe6a8fc4948625b
upgrades:
- kind: instance
  name: room
  op: bind
  run: 2027_01_06t06_40_52_021672
  to: ami-b4fe6a8fc4948625b
