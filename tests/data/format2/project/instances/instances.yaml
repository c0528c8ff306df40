instances:
  - {name: analysis, image: workbench, storages: [{name: results, mount_point: /mnt/results}]}
