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
  time: '2027-01-04T14:59:20+00:00'
- architecture: x86_64
  build_id: ami-abc7df6da213b6faa
  external: true
  name: /aws/service/debian/release/13/latest/amd64
  origin: stock
  root_size: 15
  runtime: aws
  series: debian-13
  source: /aws/service/debian/release/13/latest/amd64
  time: '2027-01-04T14:59:20+00:00'
