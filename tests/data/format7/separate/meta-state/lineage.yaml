builds:
- build_id: ami-0a1b2c3d4e5f60031
  external: true
  origin: stock
  runtime: aws-ohio
  series: workbench
  source: ami-0a1b2c3d4e5f60031
  time: '2027-01-06T06:42:55+00:00'
