instances:
  gpu: ami-b085d9f3e91801f2b
  web: ami-872866248817afe5f
pending_replacements: {}
upgrades:
- kind: instance
  name: gpu
  op: bind
  run: 2026_12_31t08_46_06_830005
  to: ami-b085d9f3e91801f2b
- kind: instance
  name: web
  op: bind
  run: 2026_12_31t08_46_06_830005
  to: ami-872866248817afe5f
- from: ami-b085d9f3e91801f2b
  kind: instance
  name: gpu
  op: replace
  run: 2026_12_31t08_48_19_883806
  to: ami-b085d9f3e91801f2b
