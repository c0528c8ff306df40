instances:
  analysis:
    file: instances/instances.yaml
    id: i-685237040c77e37fa
    parts:
      aws_instance.this: i-685237040c77e37fa
      aws_volume_attachment.this["results"]: /dev/xvdf:vol-a646367b1438f2174:i-685237040c77e37fa
    root: machines
storages:
  ledger:
    file: storages/storages.yaml
    groups:
    - research
    id: vol-fb846bbed7ee6fb10
    parts:
      aws_ebs_volume.this: vol-fb846bbed7ee6fb10
    protect: true
    root: disks
  results:
    file: storages/storages.yaml
    groups:
    - research
    id: vol-a646367b1438f2174
    parts:
      aws_ebs_volume.this: vol-a646367b1438f2174
    root: disks
