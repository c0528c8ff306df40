storages:
  - {name: results, groups: [research]}
  - {name: archive, type: buckets, bucket_name: plain-archive, groups: [research]}
