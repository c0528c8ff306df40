builds:
- architecture: x86_64
  build_id: ami-872866248817afe5f
  external: true
  name: /aws/service/canonical/ubuntu/server/24.04/stable/current/amd64/hvm/ebs-gp3/ami-id
  origin: stock
  root_size: 15
  runtime: aws
  series: ubuntu-24.04
  source: /aws/service/canonical/ubuntu/server/24.04/stable/current/amd64/hvm/ebs-gp3/ami-id
  time: '2026-12-31T08:46:07+00:00'
- architecture: x86_64
  build_id: ami-b085d9f3e91801f2b
  external: true
  name: /aws/service/deeplearning/ami/x86_64/base-oss-nvidia-driver-gpu-amazon-linux-2023/latest/ami-id
  origin: stock
  root_size: 15
  runtime: aws
  series: gpu
  source: /aws/service/deeplearning/ami/x86_64/base-oss-nvidia-driver-gpu-amazon-linux-2023/latest/ami-id
  time: '2026-12-31T08:46:07+00:00'
- architecture: x86_64
  build_id: ami-abc7df6da213b6faa
  external: true
  name: /aws/service/debian/release/13/latest/amd64
  origin: stock
  root_size: 15
  runtime: aws
  series: debian-13
  source: /aws/service/debian/release/13/latest/amd64
  time: '2026-12-31T08:48:20+00:00'
