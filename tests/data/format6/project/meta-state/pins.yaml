instances:
  gpu: ami-abc7df6da213b6faa
  web: ami-872866248817afe5f
upgrades:
- kind: instance
  name: gpu
  op: bind
  run: 2027_01_04t14_59_19_308304
  to: ami-abc7df6da213b6faa
- kind: instance
  name: web
  op: bind
  run: 2027_01_04t14_59_19_308304
  to: ami-872866248817afe5f
