builds:
- architecture: x86_64
  build_id: ami-b4fe6a8fc4948625b
  external: true
  name: /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64
  origin: stock
  root_size: 15
  runtime: aws
  series: linux
  source: /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64
  time: '2027-01-06T06:40:52+00:00'
