builds:
- architecture: x86_64
  build_id: ami-72cab188b518fb17e
  external: true
  name: /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64
  origin: stock
  runtime: aws
  series: linux
  source: /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64
  time: '2026-12-29T00:55:53+00:00'
