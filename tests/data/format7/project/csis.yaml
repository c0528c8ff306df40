defaults: 2
id: machine-learning-course-2026
region: us-east-2
account_id: '123456789012'
state: s3
users:
  - {name: owner, admin: true, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG]}
  - {name: member, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBBBBBBBBBBBBBBBBBBBtxDJHRPDui7bWMs6y1zeIJpG]}
storages:
  - {name: data, size: 50, backup: true}
  - {name: shared, type: efs}
  - {name: files, type: s3}
instances:
  - {name: room, ssh_from: [198.51.100.0/24], storages: [data, shared, files]}
