defaults: 2
id: lab
region: us-east-2
account_id: "123456789012"
tags: {Department: physics}
state: s3
internal_ports: [5432]
access: {read: [s3://partner-data, s3://lab-archive]}
config: {monthly_budget: 2000, budget_email: lab@example.org}
users:
  - {name: owner, admin: true, shell: zsh, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG]}
  - {name: member, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBBBBBBBBBBBBBBBBBBBtxDJHRPDui7bWMs6y1zeIJpG]}
  - {name: leaver, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAICCCCCCCCCCCCCCCCCCCtxDJHRPDui7bWMs6y1zeIJpG]}
storages:
  - {name: data, size: 500 GiB, backup: weekly, protect: true}
  - {name: scratch, size: 10 GiB}
  - {name: shared, type: efs}
  - {name: files, type: s3, backup: true}
instances:
  - {name: web, image: ubuntu-24.04, packages: [git, zsh], docker: true, storages: [shared]}
  - {name: gpu, image: debian-13, machine_type: g5.xlarge, users: [member], idle_stop: 1h, schedule: {stop: "20:00", time_zone: UTC}, storages: [data, shared]}
